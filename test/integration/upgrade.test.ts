import { createReadStream } from 'node:fs';
import { mkdir, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newestSchema, readSchema } from '../../src/chat/store-access/schema.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { restoreData } from '../../src/operations/backup/backup.js';
import { importData } from '../../src/operations/backup/export-import.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, withToken } from '../testkit/client/api-client.js';
import { backupOf } from '../testkit/data/backup.js';
import { chunksOf, exportText } from '../testkit/data/transfer.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { startServer } from '../testkit/server/running-server.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const backup = `before-schema-${newestSchema}.backup`;

/** Data as a program without groups has left it. Returns its folder, the token of a session, and an export. */
async function oldData(texts: readonly string[]) {
  const folder = await temporaryFolder();
  const store = await LmdbStore.open({ folder });
  const { chat, join: joinAs } = await startChat({ store, clock: { now: Date.now() } });
  const ann = await joinAs('ann');
  await joinAs('ben');
  for (const text of texts) await say(chat, ann, 'ben', text);
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: 'phone' });
  const exported = await exportText(store);
  await chat.close();
  await setSchema(store, 1);
  await store.close();
  return { folder, token, exported };
}

async function schemaIn(folder: string): Promise<number> {
  const store = await LmdbStore.open({ folder });
  try {
    return await readSchema(store);
  } finally {
    await store.close();
  }
}

async function textsOf(address: string, token: string): Promise<string[]> {
  const target = { case: 'username' as const, value: 'ben' };
  const { messages } = await connect(address).messages.listMessages({ target }, withToken(token));
  return messages.map(({ text }) => text).reverse();
}

it('a server alone keeps a backup of older data before it upgrades it, from which a server can be restored', async () => {
  const { folder, token } = await oldData(['one', 'two']);
  const { address } = await startServer({ server_data: folder });
  expect(await textsOf(address, token)).toEqual(['one', 'two']);
  const path = join(folder, backup);
  expect((await stat(path)).mode & 0o777).toBe(0o600);
  const { header, trailer } = await checkBackup(createReadStream(path));
  expect(header.schema).toBe(1);
  expect(trailer.counts).toMatchObject({ accounts: 2, messages: 2 });

  const place = await temporaryFolder();
  const config = join(place, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: join(place, 'data') }));
  const { signal } = new AbortController();
  const open = () => createReadStream(path);
  const own = { configPath: config, env: {}, nodeId: undefined, signal, onChecked: () => undefined };
  await restoreData({ ...own, open, withoutSessions: false });
  const restored = await startServer({ server_data: join(place, 'data') });
  expect(await textsOf(restored.address, token)).toEqual(['one', 'two']);
  expect(await readdir(join(place, 'data'))).not.toContain(backup);
});

it('a server that is upgraded from an early release takes daily snapshots too', async () => {
  const { folder } = await oldData(['one']);
  const home = await temporaryFolder();
  const { address, configPath } = await ServerProcess.start(home, { config: { server_data: folder } });
  expect(await new CommandLine(home, address).run(['backup', '--now', configPath])).toMatchObject({
    status: 0,
  });
  expect(await readdir(join(folder, 'daily-snapshots', 'snapshots'))).toHaveLength(1);
});

it('a restore or an import without a configuration file goes into the installed server', async () => {
  const { folder, token, exported } = await oldData(['one']);
  const store = await LmdbStore.open({ folder });
  const files = { restore: await backupOf(folder), import: exported };
  await store.close();
  for (const [command, content] of Object.entries(files)) {
    const home = await temporaryFolder();
    const data = join(home, 'installed');
    await writeFile(join(home, 'file'), content);
    await writeFile(join(home, 'config.json'), JSON.stringify({ server_data: data }));
    const install =
      'cd "$0" && mount -t tmpfs tmpfs /etc && mkdir /etc/holdfast && cp config.json /etc/holdfast';
    const words = ['--map-root-user', '--mount', 'sh', '-c', `${install} && exec "$@"`, home];
    const running = new CommandLine(home, 'localhost:1').spawn('unshare', [
      ...words,
      process.execPath,
      program,
      command,
      'file',
    ]);
    expect(await running.ended()).toMatchObject({ status: 0 });
    expect(running.err).toContain('/etc/holdfast/config.json');
    expect(await readdir(home)).not.toContain('server_data');
    expect(await readdir(data)).toContain('data.mdb');
    if (command === 'restore')
      expect(await textsOf((await startServer({ server_data: data })).address, token)).toEqual(['one']);
  }
});

it('a new server has no such backup, nor has one that was upgraded before', async () => {
  const { folder } = await oldData(['one']);
  for (const data of [await temporaryFolder(), folder]) {
    for (const run of [1, 2]) {
      const server = await ServerProcess.start(await temporaryFolder(), { config: { server_data: data } });
      expect((await readdir(data)).includes(backup)).toBe(data === folder && run === 1);
      await server.stop();
      await rm(join(data, backup), { force: true });
    }
  }
});

it('data that could not be backed up is not upgraded, and a line says why', async () => {
  const texts = Array.from({ length: 300 }, (_, i) => `${i} ${'x'.repeat(16_000)}`);
  const { folder } = await oldData(texts);
  const place = await temporaryFolder();
  // A disk that the data fits on, and no copy of it.
  const disk = await temporaryFolder();
  const mount = `mount -t tmpfs -o size=9m tmpfs "$0" && cp -r ${folder} "$0/data" && exec "$@"`;
  const wrapper = ['unshare', '--map-root-user', '--mount', 'sh', '-c', mount, disk];
  const full = await ServerProcess.launch(place, { config: { server_data: join(disk, 'data') }, wrapper });
  expect(await full.ended()).toBe(1);
  const path = join(disk, 'data', backup);
  expect(full.log).toContain(
    `holdfast: the data needs an upgrade, but could not be backed up to ${path} first: ENOSPC: no space left on device`,
  );

  // What is in the way of it.
  await mkdir(join(folder, `${backup}.part`));
  const database = await readFile(join(folder, 'data.mdb'));
  await expect(startServer({ server_data: folder })).rejects.toThrow('could not be backed up');
  expect(await schemaIn(folder)).toBe(1);
  expect((await readFile(join(folder, 'data.mdb'))).length).toBe(database.length);
});

it('a restore or an import that is refused, as there is data, does not upgrade it', async () => {
  const { folder, exported } = await oldData(['one']);
  const saved = await backupOf((await oldData(['two'])).folder);
  const config = join(await temporaryFolder(), 'config.json');
  await writeFile(config, JSON.stringify({ server_data: folder }));
  const { signal } = new AbortController();
  const own = { configPath: config, env: {}, nodeId: undefined, signal, onChecked: () => undefined };
  const refused = { code: 'NOT_EMPTY' };
  await expect(importData({ ...own, open: () => chunksOf(exported) })).rejects.toMatchObject(refused);
  const restoring = restoreData({ ...own, open: () => chunksOf(saved), withoutSessions: false });
  await expect(restoring).rejects.toMatchObject(refused);
  expect(await schemaIn(folder)).toBe(1);
});
