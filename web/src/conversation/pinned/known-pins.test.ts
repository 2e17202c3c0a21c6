import { expect, it } from 'vitest';
import { withKnownPins } from './known-pins.js';

const pins = (text: string, ...seqs: number[]) => seqs.map((seq) => ({ seq, text }));

it('keeps known pins that cannot be read now, but none that was unpinned or is already there', () => {
  expect(withKnownPins(pins('new', 9, 3), [7, 5, 3], pins('old', 9, 8, 5, 3))).toEqual([
    ...pins('new', 9),
    ...pins('old', 5),
    ...pins('new', 3),
  ]);
});
