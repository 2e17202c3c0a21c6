import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { excerptOf } from './excerpt.js';
import { SearchTerm, foldText, gramsOf, hasLink } from './words.js';

const oneOf = (signs: string) => fc.constantFrom(...Array.from(signs));
const letters = fc.oneof(
  oneOf('abcdéÉßŁøxyz0129 ._-/"\n'),
  oneOf('東京大阪한국어ไทยがカｶａＡ'),
  oneOf('привЁГдеΣςσעִבמحُکي'),
  fc.constantFrom('e\u0301', '\u1100\u1161', '👍', '👍🏽', '\u00ad', '\u200d', 'कि', '𝔸', '\ud83d'),
);
const text = fc.array(letters, { maxLength: 40 }).map((parts) => parts.join(''));
const cut = fc.tuple(text, fc.nat(60), fc.integer({ min: 1, max: 8 }));

describe('words', () => {
  it.each([
    ["don't", 'don’t'],
    ["l'été", 'l’été'],
    ['eu-west', 'eu\u2011west'],
    ['9-17', '9–17'],
    ['a "b"', 'a „b“'],
  ])('are the same with the signs of a keyboard and those of a phone: %s', (plain, fine) => {
    expect(excerptOf(fine, [new SearchTerm(plain)])).toEqual([{ text: fine, found: true }]);
    expect(excerptOf(plain, [new SearchTerm(fine)])).toEqual([{ text: plain, found: true }]);
  });

  it('are cut between whole letters, also in Adlam', () => {
    const grams = gramsOf(foldText('𞤀𞤣𞤤𞤢𞤥'));
    expect([...grams]).toEqual(['·𞤢𞤣', '𞤢𞤣𞤤', '𞤣𞤤𞤢', '𞤤𞤢𞤥']);
    for (const typed of ['𞤢𞤣', '𞤣𞤤𞤢']) expect(grams).toContain(new SearchTerm(typed).grams[0]);
  });

  it('lead to every text that contains a term', () => {
    const property = fc.property(cut, fc.boolean(), ([whole, at, length], isPrefix) => {
      const folded = foldText(whole);
      const term = new SearchTerm(
        Array.from(folded)
          .slice(at, at + length)
          .join(''),
        isPrefix,
      );
      fc.pre(term.folded !== '' && term.findIn(folded) >= 0);
      const grams = gramsOf(folded);
      expect(term.grams.filter((gram) => !grams.has(gram))).toEqual([]);
    });
    fc.assert(property, { numRuns: 3_000, seed: 7 });
  });

  it('are marked where they are', () => {
    const property = fc.property(cut, ([whole, at, length]) => {
      const typed = Array.from(whole.normalize('NFC'))
        .slice(at, at + length)
        .join('');
      const term = new SearchTerm(typed);
      const parts = excerptOf(whole, [term]);
      const shown = parts.map((part) => part.text).join('');
      expect(shown).toBe(whole.normalize('NFC'));
      const isFound = term.folded !== '' && term.findIn(foldText(whole)) >= 0;
      expect(parts.some(({ found }) => found)).toBe(isFound);
      for (const part of parts) if (part.found) expect(foldText(part.text)).toContain(term.folded);
    });
    fc.assert(property, { numRuns: 1_500, seed: 7 });
  });

  it('begin a long excerpt shortly before the first match, and end it with a whole letter', () => {
    const parts = excerptOf(`${'long ago '.repeat(50)}a needle ${'👍'.repeat(300)}`, [
      new SearchTerm('needle'),
    ]);
    expect(parts[0]?.text.startsWith('…')).toBe(true);
    expect(parts[1]).toEqual({ text: 'needle', found: true });
    const all = parts.map((part) => part.text).join('');
    expect(all.length).toBeLessThan(260);
    expect(all.isWellFormed()).toBe(true);
  });
});

it('has:link finds all that is shown as a link', () => {
  const links = ['https://a.example', 'see www.only.example', 'ann@chat.example'];
  expect(
    [...links, 'awww.nice', 'www.', '@ann', 'icon@2x.png', '`https://a.example`'].filter(hasLink),
  ).toEqual(links);
});
