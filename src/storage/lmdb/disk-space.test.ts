import { expect, it } from 'vitest';
import { DiskSpace, reservedBytes } from './disk-space.js';

it('lets each commit use the reserve up to its share', async () => {
  const space = new DiskSpace(() =>
    Promise.resolve({ bytes: reservedBytes, bytesInUse: 0, bytesAvailable: 0 }),
  );
  await space.look();
  const eighth = reservedBytes / 8;
  const taken = [0, 0.25, 0.5, 1].map((share) => [1, 2, 3].filter(() => space.take(eighth, share)).length);
  expect(taken).toEqual([0, 2, 2, 3]);
});
