import { readFile, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { zipOf } from '../../../../test/testkit/data/imports.js';
import { openZip } from './zip-archive.js';

it('refuses a zip file that counts fewer files than it has, instead of reading a part of it', async () => {
  const path = await zipOf({ 'a.json': [], 'b.json': [], 'c.json': [] });
  const bytes = await readFile(path);
  const end = bytes.lastIndexOf(Buffer.from('504b0506', 'hex'));
  for (const at of [8, 10]) bytes.writeUInt16LE(1, end + at);
  await writeFile(path, bytes);
  await expect(openZip(path)).rejects.toThrow('more files than its index reports');
});
