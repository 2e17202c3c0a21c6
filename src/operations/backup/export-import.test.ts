import { expect, it } from 'vitest';
import { BlobError } from '../../storage/blobs/blob-store.js';
import { exitStatusOf } from './export-import.js';

it('a restore or an import whose files do not fit is refused, and does not crash', () => {
  expect(exitStatusOf(new BlobError('FULL', 'the disk has no space for more files'))).toBe(1);
  expect(exitStatusOf(new TypeError('a bug'))).toBeUndefined();
});
