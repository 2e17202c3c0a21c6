import { existsSync } from 'node:fs';
import { mkdir, readFile, readdir, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const target = { case: 'username' as const, value: 'ann' };

it('a new server keeps private snapshots that bring it back from a damaged database, until they are replaced or turned off', async () => {
  const home = await temporaryFolder();
  const [data, moved] = [join(home, 'data'), join(home, 'damaged')];
  const snapshots = join(data, 'daily-snapshots');
  const server = await ServerProcess.start(home);
  const { configPath } = server;
  const shell = new CommandLine(home, server.address);
  const ann = await signUp(connect(server.address), 'ann');
  await connect(server.address).messages.sendMessage({ target, text: 'hello', clientMessageId: '1' }, ann);
  expect((await shell.run(['admin', 'last-backup', '--config', configPath])).out).toMatch(
    /don't replace an off-site.*\nThe next snapshot is due/,
  );
  expect(existsSync(snapshots)).toBe(false);

  const take = async () => {
    const { out, status } = await shell.run(['--json', 'backup', '--now', configPath]);
    expect(status).toBe(0);
    return (JSON.parse(out) as { snapshot: string }).snapshot;
  };
  const snapshot = await take();
  for (const name of ['', ...(await readdir(snapshots, { recursive: true }))])
    expect((await stat(join(snapshots, name))).mode & 0o077).toBe(0);
  expect(
    JSON.parse((await shell.run(['--json', 'admin', 'last-backup', '--config', configPath])).out),
  ).toMatchObject({
    backup_time: null,
    due: true,
    backup_schedule: { local: true, last_success: { snapshot }, verified_time: expect.any(String) as string },
  });
  expect((await shell.run(['doctor', '--config', configPath])).out).toContain("don't replace an off-site");

  await server.stop();
  const database = join(data, 'data.mdb');
  // A changed key stops the server. A changed value would cost only its record.
  await writeFile(
    database,
    (await readFile(database, 'latin1')).replaceAll('incarnation', 'incarnatiom'),
    'latin1',
  );
  const { err } = await shell.start(['serve', configPath]);
  for (const part of ['restore OTHER_FOLDER/daily-snapshots CONFIG.json', snapshot])
    expect(err).toContain(part);
  expect((await shell.run(['backup', '--list', snapshots])).out).toContain(snapshot);
  expect((await shell.run(['backup', '--verify', snapshots, '--deep'])).status).toBe(0);
  await mkdir(moved);
  for (const name of await readdir(data)) await rename(join(data, name), join(moved, name));
  expect((await shell.run(['restore', join(moved, 'daily-snapshots'), configPath])).status).toBe(0);
  const restored = await ServerProcess.start(home);
  const { messages } = await connect(restored.address).messages.listMessages({ target }, ann);
  expect(messages.map(({ text }) => text)).toEqual(['hello']);
  await take();
  await restored.stop();

  // A destination that fails must not cost the only backup.
  const backup = { folder: configPath, recipients: [await identityToRecipient(await generateIdentity())] };
  const failing = await ServerProcess.start(home, { config: { backup } });
  expect((await shell.run(['backup', '--now', configPath])).status).toBe(1);
  expect((await shell.run(['doctor', '--config', configPath])).out).toContain('still has daily snapshots');
  await failing.stop();
  await ServerProcess.start(home, { config: { backup: false } });
  await eventually('the snapshots are gone', () => !existsSync(snapshots));
  expect((await shell.run(['backup', '--now', configPath])).err).toContain('"backup": false');
}, 240_000);
