import fc from 'fast-check';
import { expect, it } from 'vitest';
import { literal, withEscapes } from './literal-text.js';
import { shownText } from './markup-node.js';
import { codeSpan, labelledLink } from './markup-writer.js';
import { parseMarkup } from './parse-markup.js';

const pieces = [
  ...'* ** _ __ ~ ~~ ` [ ] ( ) \\ &lt; < > | # ! --- === a b C:\\d'.split(' '),
  ' a',
  'b ',
  '# c',
];
const texts = (...more: string[]) =>
  fc.array(fc.constantFrom(...pieces, ...more), { minLength: 1, maxLength: 12 }).map((all) => all.join(''));

it.each(['snake_case 2*3 [x] a|b <b> R&D #ops', 'C:\\a\\_b', 'https://a.example/_b_?c=*'])(
  'adds nothing to %j',
  (text) => {
    expect(withEscapes(literal(text))).toBe(text);
  },
);

it('plain text is shown as it is', () => {
  const property = fc.property(
    texts('\n', '```', '[a](https://a.example) ', ' https://a.example/b '),
    (text) => {
      expect(shownText(parseMarkup(withEscapes(literal(text))))).toBe(text);
    },
  );
  fc.assert(property, { numRuns: 500 });
});

it('a link keeps its label and its address', () => {
  const property = fc.property(texts(), fc.constantFrom('b', 'b_(c)', 'b?c=d&e'), (text, path) => {
    const [label, href] = [text.replace(/ +/g, ' ').trim(), `https://a.example/${path}`];
    const nodes = parseMarkup(withEscapes(labelledLink(literal(label), href)));
    expect(nodes.filter((node) => 'href' in node)).toMatchObject([{ href }]);
    expect([label, `${label} (${href})`]).toContain(shownText(nodes));
  });
  fc.assert(property, { numRuns: 200 });
});

it.each([']C:\\d[]*', 'disk C:[90%]]'])('a link shows no added backslash in the label %j', (label) => {
  const nodes = parseMarkup(withEscapes(labelledLink(literal(label), 'https://a.example/')));
  expect([nodes.map(({ kind }) => kind), shownText(nodes)]).toEqual([['labelled'], label]);
});

it.each(['a', '`a`', ' a ', 'a ` b `` c'])('code keeps %j', (code) => {
  expect(shownText(parseMarkup(codeSpan(code)))).toBe(code);
});
