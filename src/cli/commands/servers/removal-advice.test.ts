import { expect, it } from 'vitest';
import { shrinkWarning } from './removal-advice.js';

it('warns exactly if a removal lowers the number of failures that the cluster survives', () => {
  for (const voters of [undefined, 1, 3, 5]) expect(shrinkWarning('beta', voters)).toBeUndefined();
  expect(shrinkWarning('beta', 2)?.before).toContain('If either one fails, the workspace stops.');
  expect(shrinkWarning('beta', 4)?.after).toContain('only 1 node failure, the same as 3 nodes');
});
