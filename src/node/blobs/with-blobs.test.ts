import { chown, readdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { Config } from '../../config/config.js';
import { withBlobs } from './with-blobs.js';

const store = { read: async () => Promise.reject(new Error('not needed without a bucket')) };
const chunk = `${'a'.repeat(22)}-${'b'.repeat(11)}`;
const configOf = (serverData: string) => ({ serverData, files: {} }) as Config;

vi.mock('node:fs/promises', async (original) =>
  (await import('../../../test/testkit/as-root.js')).asRoot(await original()),
);

it('leaves the files that root has restored to the user who runs the server, also after a failure', async () => {
  const folder = await temporaryFolder();
  const user = 54_321;
  await chown(folder, user, process.getgid?.() ?? 0);
  const restore = async (contents: BlobStore) => {
    await contents.put(chunk, Readable.from([Buffer.from('content')]));
    throw new Error('interrupted');
  };
  await expect(withBlobs(configOf(folder), store, restore)).rejects.toThrow('interrupted');
  const names = await readdir(folder, { recursive: true });
  expect(names.some((name) => name.includes(chunk))).toBe(true);
  const owners = await Promise.all(names.map(async (name) => (await stat(join(folder, name))).uid));
  expect(new Set(owners)).toEqual(new Set([user]));
});

it('says in one line that the folder for files cannot be written', async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'files'), '');
  const opening = withBlobs(configOf(folder), store, async () => Promise.resolve());
  await expect(opening).rejects.toMatchObject({ name: 'FolderError', code: 'UNWRITABLE' });
});
