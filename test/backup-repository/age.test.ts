import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Encrypter } from 'age-encryption';
import { expect, it } from 'vitest';
import { decryptStream, isAgeFile } from '../../src/data/repository/age-file.js';
import { parseIdentities } from '../../src/data/repository/age-keys.js';
import { concat } from '../../src/data/repository/bytes.js';
import { FolderTarget } from '../../src/data/repository/folder-target.js';
import { identity, newSource } from '../testkit/data/repository.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

async function keygen() {
  const folder = await temporaryFolder();
  const key = join(folder, 'key.txt');
  execFileSync('age-keygen', ['-o', key], { stdio: 'ignore' });
  const recipient = execFileSync('age-keygen', ['-y', key], { encoding: 'utf8' }).trim();
  return { folder, key, recipient, identities: parseIdentities(await readFile(key)) };
}

it.each([[[]], [['--armor']]])('reads what age writes with the options %j', async (options) => {
  const { recipient, identities } = await keygen();
  const input = randomBytes(5_000_000);
  const file = execFileSync('age', ['-r', recipient, ...options], { input, maxBuffer: 1e7 });
  expect(isAgeFile(file)).toBe(true);
  const chunks = [file.subarray(0, 7), file.subarray(7, 1_001), file.subarray(1_001, -9), file.subarray(-9)];
  expect((await concat(decryptStream(chunks, [identity, ...identities]))).equals(input)).toBe(true);
  await expect(concat(decryptStream(chunks, [identity]))).rejects.toThrow('wrong key');
  for (const length of [20, 100, 100_000])
    await expect(concat(decryptStream([file.subarray(0, length)], identities))).rejects.toThrow('truncated');
});

it('says what to do with a file that has a passphrase', async () => {
  const encrypter = new Encrypter();
  encrypter.setPassphrase('passphrase');
  encrypter.setScryptWorkFactor(2);
  await expect(concat(decryptStream([await encrypter.encrypt('text')], [identity]))).rejects.toThrow(
    'with a passphrase',
  );
});

it("the guide's script gets rows and files out with age", async () => {
  const [{ folder, key, recipient }, source] = [await keygen(), await newSource()];
  const target = new FolderTarget(await temporaryFolder());
  const file = await source.addFile(300_000);
  const { name } = await source.write(target, { recipients: [recipient] });
  const guide = await readFile(new URL('../../docs/api/backup-repository.md', import.meta.url), 'utf8');
  const script = /```sh\n(manifest=.*?)```/s.exec(guide)?.[1] ?? 'false';
  const env = { ...process.env, REPOSITORY: target.location, SNAPSHOT: name, KEY: key };
  execFileSync('sh', ['-ec', script], { cwd: folder, env });
  expect((await readFile(join(folder, 'files', file.id))).equals(file.bytes)).toBe(true);
  const rows = await readFile(join(folder, 'rows.jsonl'), 'utf8');
  const expected = (await source.backup()).split('\n').filter((line) => line.startsWith('['));
  expect(expected).toHaveLength(4);
  for (const line of expected) expect(rows).toContain(line.slice(0, -1));
});
