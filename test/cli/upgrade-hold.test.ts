import { createReadStream } from 'node:fs';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { BotScope } from '../../src/api/holdfast/v1/bot_pb.js';
import { newestSchema } from '../../src/chat/store-access/schema.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { holdFileName } from '../../src/node/migrations/hold-file.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, withToken } from '../testkit/client/api-client.js';
import { operator } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** A stopped server with the data of 0.4.0. */
async function oldServer() {
  const folder = await temporaryFolder();
  const [data, config] = [join(folder, 'data'), join(folder, 'config.json')];
  const store = await LmdbStore.open({ folder: data });
  await setSchema(store, 6);
  const { chat, join: joinAs } = await startChat({ store, clock: { now: Date.now() } });
  const { id: conversationId } = await chat.groups.create(await joinAs('ann'), groupOf());
  await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: 'phone' });
  await chat.close();
  await store.close();
  await writeFile(config, JSON.stringify({ server_data: data }));
  const shell = new CommandLine(folder, '');
  const run = async (...words: string[]) => shell.run([...words, '--config', config]);
  const json = async (...words: string[]) => objects((await run('--json', ...words)).out)[0];
  return { folder, data, run, json, conversationId, ann: withToken(token) };
}

it('a held server keeps its schema until it is finalized while it runs', async () => {
  const { folder, data, run, json, conversationId, ann } = await oldServer();
  expect(await json('upgrade', 'status')).toMatchObject({ state: 'pending', schema: 6 });
  const held = await json('upgrade', 'hold');
  expect(held).toMatchObject({ state: 'held', schema: 6, nodes: [], rejected_keys: [] });

  const server = await ServerProcess.start(folder);
  expect(await json('upgrade', 'hold')).toEqual(held);
  expect((await run('status')).out).toContain('The upgrade has been on hold since');
  expect(await json('status')).toMatchObject({ upgrade_hold_time: held?.hold_time });
  expect(server.log).not.toContain('UPGRADE_POSTPONED');
  const request = { conversationId, name: 'pager', scope: BotScope.POST, urgent: true };
  const { bots } = connect(server.address);
  await bots.createBot({ conversationId, name: 'pager' }, ann);
  const useNewFeature = async () => bots.createBotToken(request, ann);
  await expect(useNewFeature()).rejects.toThrow('while the upgrade is on hold');

  const backup = join(data, `before-schema-${newestSchema}.backup`);
  expect(await json('upgrade', 'finalize')).toEqual({ schema: newestSchema, changed: true, backup });
  expect((await checkBackup(createReadStream(backup))).header.schema).toBe(6);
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

it('a folder without data is not held, and stays empty', async () => {
  const [folder, data] = [await temporaryFolder(), await temporaryFolder()];
  const config = join(folder, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: data }));
  const { status, err } = await new CommandLine(folder, '').run(['upgrade', 'hold', '--config', config]);
  expect([status, err]).toEqual([1, expect.stringContaining('there is no data')]);
  expect(await readdir(data)).toEqual([]);
});
