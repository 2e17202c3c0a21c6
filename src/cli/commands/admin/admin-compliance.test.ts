import { expect, it } from 'vitest';
import { holdLine } from './admin-compliance.js';

it('says whether a legal hold was begun or ended, or was as wanted before', () => {
  const lines = [false, true].flatMap((held) => [false, true].map((has) => holdLine('ben', held, has)));
  expect(lines).toEqual([
    'There was no legal hold on ben.',
    'Released the legal hold on ben.',
    'ben is already under a legal hold.',
    'Placed a legal hold on ben. None of its data will be erased.',
  ]);
});
