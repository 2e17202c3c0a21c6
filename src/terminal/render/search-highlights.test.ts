import { expect, it } from 'vitest';
import { row, type Row } from './row.js';
import { highlightMatches } from './search-highlights.js';

/** Rows as one text, with what is marked in brackets. */
function shown(rows: readonly Row[]): string {
  return rows.map((spans) => spans.map(({ text, found }) => (found ? `[${text}]` : text)).join('')).join('/');
}

it.each([
  [['a report'], ['report'], 'a [report]'],
  [['Jahresbe', 'richt 東', '京都'], ['bericht', '東京'], 'Jahres[be]/[richt] [東]/[京]都'],
  [['two ', 'words'], ['two words'], '[two ]/[words]'],
  [['an ant can'], ['an'], '[an] [an]t can'],
  [['1+1 (one)'], ['+1 (', 'x'], '1[+1 (]one)'],
  [['nothing'], [' ', ''], 'nothing'],
])('marks in %j what was found: %j', (texts, words, marked) => {
  expect(
    shown(
      highlightMatches(
        texts.map((text) => row(text)),
        words,
      ),
    ),
  ).toBe(marked);
});

it('leaves the name before a text, and the looks of its parts', () => {
  const rows = [
    [{ text: 'ben', bold: true }, { text: ': ' }, { text: 'ask b', italic: true }, { text: 'en' }],
  ];
  expect(highlightMatches(rows, ['ben'], 4)).toEqual([
    [
      { text: 'ben', bold: true },
      { text: ': ' },
      { text: 'ask ', italic: true },
      { text: 'b', italic: true, found: true },
      { text: 'en', found: true },
    ],
  ]);
});
