import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { FileOnDisk } from './file-on-disk.js';

it.each([
  [1, 512],
  [1_000, 128],
])('reads the rest of a file, at %i ms for a chunk in chunks of up to %i KiB', async (time, largest) => {
  const [path, content] = [join(await temporaryFolder(), 'file'), randomBytes(3_000_000)];
  await writeFile(path, content);
  const chunks: Uint8Array[] = [];
  const now = vi.spyOn(performance, 'now').mockImplementation(() => chunks.length * time);
  onTestFinished(() => now.mockRestore());
  for await (const chunk of new FileOnDisk(path, content.length).read(7)) chunks.push(chunk);
  expect(Buffer.concat(chunks).equals(content.subarray(7))).toBe(true);
  expect(Math.max(...chunks.map(({ length }) => length))).toBe(largest * 1_024);
});
