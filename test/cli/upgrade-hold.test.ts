import { spawnSync } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { mkdir, readFile, readdir, rmdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newestSchema, oldestServedSchema } from '../../src/chat/store-access/schema.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { holdFileName, removeHold, writeHold } from '../../src/node/migrations/hold-file.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, withToken } from '../testkit/client/api-client.js';
import { operator } from '../testkit/domain/admin.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** A stopped server whose data has this schema. */
async function oldServer(schema = oldestServedSchema) {
  const folder = await temporaryFolder();
  const [data, config] = [join(folder, 'data'), join(folder, 'config.json')];
  const store = await LmdbStore.open({ folder: data });
  await setSchema(store, oldestServedSchema);
  const { chat, join: joinAs } = await startChat({ store, clock: { now: Date.now() } });
  await joinAs('ann');
  await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: 'phone' });
  await chat.close();
  await setSchema(store, schema);
  await store.close();
  await writeFile(config, JSON.stringify({ server_data: data }));
  const shell = new CommandLine(folder, '');
  const run = async (...words: string[]) => shell.run([...words, '--config', config]);
  const json = async (...words: string[]) => objects((await run('--json', ...words)).out)[0];
  return { folder, data, run, json, ann: withToken(token) };
}

it('a held server keeps its schema until it is finalized while it runs', async () => {
  const { folder, data, run, json, ann } = await oldServer();
  expect(await json('upgrade', 'status')).toMatchObject({ state: 'pending', schema: oldestServedSchema });
  const held = await json('upgrade', 'hold');
  expect(held).toMatchObject({ state: 'held', schema: oldestServedSchema, nodes: [], rejected_keys: [] });

  const server = await ServerProcess.start(folder);
  expect(await json('upgrade', 'hold')).toEqual(held);
  expect((await run('status')).out).toContain('The upgrade has been on hold since');
  expect(await json('status')).toMatchObject({ upgrade_hold_time: held?.hold_time });
  expect(server.log).not.toContain('UPGRADE_POSTPONED');
  const useNewFeature = async () =>
    connect(server.address).quiet.updateQuietHours({ escalations: false }, ann);
  await expect(useNewFeature()).rejects.toThrow('while the upgrade is on hold');

  const backup = join(data, `before-schema-${newestSchema}.backup`);
  expect(await json('upgrade', 'finalize')).toEqual({ schema: newestSchema, changed: true, backup });
  expect((await checkBackup(createReadStream(backup))).header.schema).toBe(oldestServedSchema);
  await useNewFeature();
  expect((await run('status')).out).not.toContain('on hold');
  const late = await run('upgrade', 'hold');
  expect([late.status, late.err]).toEqual([1, expect.stringContaining('too late')]);
  expect(await readdir(data)).not.toContain(holdFileName);
});

it('a stopped server can be finalized', async () => {
  const { data, json } = await oldServer();
  await json('upgrade', 'hold');
  expect(await json('upgrade', 'finalize')).toMatchObject({ changed: true });
  expect(await json('upgrade', 'finalize')).toEqual({ schema: newestSchema, changed: false, backup: null });
  expect(await readdir(data)).not.toContain(holdFileName);
});

it('older data is left as it is while a hold or a failing backup forbids its upgrade, and is served after it', async () => {
  const schema = oldestServedSchema - 1;
  const { folder, data, run, json, ann } = await oldServer(schema);
  const backup = join(data, `before-schema-${newestSchema}.backup`);
  const expectRefusal = async (remedy: string) => {
    const server = await ServerProcess.launch(folder, {});
    expect([await server.ended(), server.log]).toEqual([1, expect.stringContaining(remedy)]);
    expect(await json('upgrade', 'status')).toMatchObject({ schema });
  };
  expect((await run('upgrade', 'hold')).err).toContain('cannot be held');
  await writeHold(data, { schema, time: 0 });
  const database = await readFile(join(data, 'data.mdb'));
  await expectRefusal('run "holdfast upgrade finalize". To keep it, go back to 0.5.0');
  expect((await readFile(join(data, 'data.mdb'))).equals(database)).toBe(true);
  await removeHold(data);
  await mkdir(backup);
  await expectRefusal('could not be backed up');
  await rmdir(backup);

  const server = await ServerProcess.start(folder);
  await connect(server.address).sessions.listSessions({}, ann);
  expect(await json('upgrade', 'status')).toMatchObject({ schema: newestSchema });
  expect((await checkBackup(createReadStream(backup))).header.schema).toBe(schema);
});

it.each([
  [oldestServedSchema - 1, 1],
  [oldestServedSchema, 0],
])(
  'the Debian package, over a hold at schema %i, exits with %i before it replaces anything',
  async (schema, status) => {
    const data = await temporaryFolder();
    await writeHold(data, { schema, time: 0 });
    const script = await readFile(new URL('../../ops/debian/preinst', import.meta.url), 'utf8');
    const config = join(data, 'config.json');
    await writeFile(config, `{\n  // "server_data": "/elsewhere",\n  "server_data": "${data}"\n}\n`);
    const result = spawnSync('sh', [
      '-c',
      script.replace('/etc/holdfast/config.json', config),
      'preinst',
      'upgrade',
    ]);
    expect([result.status, result.stderr.includes('upgrade finalize')]).toEqual([status, status === 1]);
  },
);

it('a folder without data is not held, and stays empty', async () => {
  const [folder, data] = [await temporaryFolder(), await temporaryFolder()];
  const config = join(folder, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: data }));
  const { status, err } = await new CommandLine(folder, '').run(['upgrade', 'hold', '--config', config]);
  expect([status, err]).toEqual([1, expect.stringContaining('there is no data')]);
  expect(await readdir(data)).toEqual([]);
});
