import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, readdir, writeFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { Encrypter, armor, generateIdentity } from 'age-encryption';
import { expect, it } from 'vitest';
import { openTarget } from '../../src/cli/files/export-target.js';
import { FolderTarget } from '../../src/data/repository/folder-target.js';
import { readManifest } from '../../src/data/repository/manifest.js';
import { claimStore } from '../../src/data/store-io/fill-store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Outcome } from '../testkit/cli/command-here.js';
import { backedUpServer } from '../testkit/data/backed-up-server.js';
import { noWait } from '../testkit/data/transfer.js';
import { program } from '../testkit/server/server-process.js';

function jsonOf({ status, out, err }: Outcome): Record<string, unknown> {
  expect(status, err).toBe(0);
  return JSON.parse(out) as Record<string, unknown>;
}

function refused(text: string, status = 1): Outcome {
  return { status, out: '', err: expect.stringContaining(text) as string };
}

it('backups pass through pipes and age, and bad ones change nothing', async () => {
  const { at, scratch, shell, config, key, identity, recipient, newConfig } = await backedUpServer();
  const fresh = await newConfig('fresh');
  const { out: plain, err } = await shell.run(['--json', 'backup', '-', config]);
  expect(JSON.parse(err)).toMatchObject({ backed_up: '-', messages: 1 });
  expect((await shell.run(['backup', '--verify', '-'], plain)).out).toContain('is complete');

  const encrypt = ['--json', 'backup', at('sealed'), config, '--recipient'];
  const other = await openTarget(at('sealed'), { replacesPart: true });
  expect(await shell.run([...encrypt, recipient])).toEqual(refused('Another command is still writing it'));
  await other.discard();
  const { sha256 } = jsonOf(await shell.run([...encrypt, recipient]));
  const sealed = await readFile(at('sealed'));
  const deep = ['--json', 'backup', '--verify', '-', '--deep', '--identity', key];
  expect(jsonOf(await shell.run(deep, armor.encode(sealed)))).toMatchObject({ sha256, deep: true });

  await writeFile(at('wrong'), await generateIdentity());
  const encrypter = new Encrypter();
  encrypter.addRecipient(recipient);
  const cases: [string | Buffer, string[], string][] = [
    ['', [], 'is empty'],
    [plain.slice(0, -10), [], 'is truncated'],
    [plain.replace('"program":"', '$&x'), [], 'is damaged'],
    [gzipSync(plain), [], 'is compressed'],
    [sealed, [], 'is encrypted'],
    [sealed, ['--identity', at('wrong')], 'wrong key'],
    [sealed, ['--identity', at('none')], 'cannot be read'],
    [sealed.subarray(0, -1), ['--identity', key], 'damaged or truncated'],
    [Buffer.from(await encrypter.encrypt(gzipSync(plain))), ['--identity', key], 'is compressed'],
  ];
  for (const [input, flags, text] of cases)
    expect(await shell.run(['restore', '-', fresh, ...flags], input)).toEqual(refused(text));
  expect(existsSync(at('fresh'))).toBe(false);
  for (const args of [encrypt, ['restore', '-', fresh, '--identity']]) {
    const outcome = await shell.run([...args, identity]);
    expect([outcome.status, outcome.err.includes(identity)]).toEqual([2, false]);
  }

  const restore = ['--json', 'restore', '-', fresh, '--identity', key];
  expect(jsonOf(await shell.start(restore, sealed))).toMatchObject({ sha256, already: false });
  expect(await readdir(scratch)).toEqual([]);

  const unread = shell.spawn(process.execPath, [program, 'backup', '-', config]);
  unread.child.stdout?.destroy();
  expect(await unread.ended()).toEqual(refused('standard output cannot be written'));
}, 120_000);

it('a repeated restore keeps to its snapshot, and a damaged snapshot names an older one', async () => {
  const { at, shell, key, identity, newConfig, snapshot } = await backedUpServer();
  const target = new FolderTarget(at('backups'));
  const first = await snapshot(target, 1);
  const verify = ['--json', 'backup', '--verify', at('backups')];
  expect(jsonOf(await shell.run(['--json', 'backup', '--list', at('backups')]))).toMatchObject({
    snapshot: first,
  });
  expect(jsonOf(await shell.run(verify))).toMatchObject({ snapshot: first, accounts: 2 });
  expect(await shell.run([...verify, '--deep'])).toEqual(refused('--identity'));
  const { sha256 } = jsonOf(await shell.run([...verify, '--deep', '--identity', '-'], identity));

  // What a killed restore leaves.
  const store = await LmdbStore.open({ folder: at('half') });
  await claimStore(store, { noun: 'restore', sha256: String(sha256), random: randomBytes, wait: noWait });
  await store.close();
  const second = await snapshot(target, 2);
  const restore = async (name: string, ...flags: string[]): Promise<Outcome> =>
    shell.run(['--json', 'restore', at('backups'), await newConfig(name), '--identity', key, ...flags]);
  expect(await restore('half', '--snapshot', second)).toEqual(refused('a different file'));
  expect(jsonOf(await restore('half'))).toMatchObject({ snapshot: first, resumed: true });
  expect(jsonOf(await restore('half'))).toMatchObject({ snapshot: first, already: true });

  await writeFile(at(`backups/${(await readManifest(target, second)).objects.at(-1)?.path}`), 'rot');
  expect(await restore('fresh')).toEqual(refused(`--snapshot ${first}`));
  expect(await shell.run(verify)).toEqual(refused(`--snapshot ${first}`));
  expect(existsSync(at('fresh'))).toBe(false);
  expect(jsonOf(await restore('fresh', '--snapshot', first))).toMatchObject({ sha256 });
}, 120_000);
