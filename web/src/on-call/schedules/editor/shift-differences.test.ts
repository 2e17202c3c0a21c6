import { expect, it } from 'vitest';
import { shiftDifferences } from './shift-differences.js';

/** Takes shifts such as `ann 0 7`, and returns differences such as `0 7 +ben -ann`. */
function compare(before: readonly string[], after: readonly string[], from = 0, until = 100): string[] {
  const shiftOf = (text: string) => {
    const [username = '', start, end] = text.split(' ');
    return { accountId: username, username, start: Number(start), end: Number(end) };
  };
  return shiftDifferences(before.map(shiftOf), after.map(shiftOf), from, until).map(
    ({ start, end, gained, lost }) => `${start} ${end} +${gained.join()} -${lost.join()}`,
  );
}

it('lists who gains and loses each shift, cut to the period', () => {
  expect(compare(['ann 0 7', 'ben 7 14', 'ann 14 21'], ['cat 0 7', 'ben 7 14', 'cat 14 21'], 2, 20)).toEqual([
    '2 7 +cat -ann',
    '14 20 +cat -ann',
  ]);
});

it('leaves out people who stay on call, even if their shift is split', () => {
  expect(compare(['ann 0 9', 'dan 7 9'], ['ann 0 4', 'ann 4 9', 'ben 2 6', 'cat 2 6'])).toEqual([
    '2 6 +ben,cat -',
    '7 9 + -dan',
  ]);
});

it('joins the days of a turn with office hours', () => {
  expect(compare(['ann 0 1', 'ann 2 3'], ['ben 0 1', 'ben 2 3'])).toEqual(['0 3 +ben -ann']);
});
