import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { asText, csvOf } from './csv.js';

it.each([
  ['=HYPERLINK("x")', `'=HYPERLINK("x")`],
  ['+49 30', "'+49 30"],
  ['-ann', "'-ann"],
  ['@ann', "'@ann"],
  [' ＝1', "' ＝1"],
  ['Ann;=1+1', "Ann;'=1+1"],
  ['007', "'007"],
  ['1e5', "'1e5"],
  ['2027-01', "'2027-01"],
  ['true', "'true"],
  ['Ann-Marie O’Neil', 'Ann-Marie O’Neil'],
  ['3po', '3po'],
  ['', ''],
])('keeps %j as text', (cell, expected) => {
  expect(asText(cell)).toBe(expected);
});

it('is read back unchanged by a CSV parser', () => {
  const cell = fc.string({ unit: fc.constantFrom('a', 'é', ' ', '"', ',', ';', '\t', '\r', '\n') });
  fc.assert(
    fc.property(fc.array(fc.tuple(cell, cell), { minLength: 1 }), (rows) => {
      expect(parse(csvOf(rows))).toEqual(rows);
    }),
  );
});
