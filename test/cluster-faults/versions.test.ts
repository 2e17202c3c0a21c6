import { createReadStream } from 'node:fs';
import { appendFile, mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { newestSchema, readSchema } from '../../src/chat/store-access/schema.js';
import type { EtcdClient } from '../../src/cluster/etcd-client/etcd-client.js';
import { raiseClusterSchema } from '../../src/node/migrations/raise-cluster-schema.js';
import { backUpData, restoreData } from '../../src/operations/backup/backup.js';
import { exportData } from '../../src/operations/backup/export-import.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as joinAs } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { itLong } from '../testkit/runner/how-often.js';
import { buildNextVersion, nextSchema } from '../testkit/server/next-version.js';
import { ServerProcess, program as current } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const next = buildNextVersion();
const reason = `the data was written by a newer Holdfast (schema ${nextSchema}, this program supports ${newestSchema}): use the newer version`;
const refused = `holdfast: ${reason}\n`;
const target = { case: 'username' as const, value: 'ben' };

/** The schema that the data in a backup has. */
async function schemaOf(file: string): Promise<number> {
  const [first = ''] = (await readFile(file, 'utf8')).split('\n');
  return (JSON.parse(first) as { schema: number }).schema;
}

it('a server alone takes older data to its own schema, and an older one refuses it then, untouched', async () => {
  const folder = await temporaryFolder();
  const config = join(folder, 'config.json');
  const first = await ServerProcess.start(folder);
  const ann = await joinAs(connect(first.address), 'ann');
  await first.stop();
  // What the commands of this version do, without a program for each.
  const { signal } = new AbortController();
  const own = { configPath: config, env: {}, nodeId: undefined, signal, onProgress: () => undefined };
  const [before, after] = [join(folder, 'before'), join(folder, 'after')];
  await backUpData({ ...own, write: (text) => appendFile(before, text) });
  expect(await schemaOf(before)).toBe(newestSchema);
  const second = await ServerProcess.start(folder, { program: next });
  await connect(second.address).sessions.listSessions({}, ann);
  await second.stop();
  const database = await readFile(join(folder, 'data', 'data.mdb'));
  const third = await ServerProcess.launch(folder, {});
  expect(await third.ended()).toBe(1);
  expect(third.log).toContain(refused);
  const older = await new CommandLine(folder, 'localhost:1').run(['backup', after, config]);
  expect([older.status, older.err]).toEqual([1, refused]);
  expect(await readdir(folder)).not.toContain('after');
  const write = () => Promise.reject(new Error('something is written'));
  await expect(exportData({ ...own, write })).rejects.toThrow(reason);
  expect((await readFile(join(folder, 'data', 'data.mdb'))).equals(database)).toBe(true);
  const newer = (args: readonly string[]) => new CommandLine(folder, 'localhost:1').start(args, '', next);
  expect((await newer(['backup', after, config])).status).toBe(0);
  expect(await schemaOf(after)).toBe(nextSchema);
  const empty = join(folder, 'empty.json');
  await writeFile(empty, JSON.stringify({ port: 0, web_port: 0, server_data: join(folder, 'empty') }));
  const restoring = restoreData({
    ...own,
    configPath: empty,
    open: () => createReadStream(after),
    withoutSessions: false,
    onChecked: () => undefined,
  });
  await expect(restoring).rejects.toThrow('was created by a newer version of Holdfast');
  const restored = await newer(['restore', before, empty]);
  expect([restored.status, restored.err]).toEqual([0, '']);
});

itLong('a server with packs is upgraded, and its backup from before has the packed messages', async () => {
  const [folder, other] = [await temporaryFolder(), await temporaryFolder()];
  const first = await ServerProcess.start(folder, {
    config: { packing: { keep_messages: 8, interval_seconds: 1 } },
  });
  const client = connect(first.address);
  const ann = await joinAs(client, 'ann');
  await joinAs(client, 'ben');
  const texts = Array.from({ length: 24 }, (_, i) => String(i));
  for (const text of texts) await client.messages.sendMessage({ target, text, clientMessageId: text }, ann);
  await eventually('messages are packed', async () => {
    return (await client.cluster.getStatus({}, ann)).packs?.messages === 16n;
  });
  await first.stop();
  const second = await ServerProcess.start(folder, { program: next });
  const config = join(other, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: join(other, 'data') }));
  const backup = join(folder, 'data', `before-schema-${nextSchema}.backup`);
  expect((await new CommandLine(other, 'localhost:1').run(['restore', backup, config])).status).toBe(0);
  for (const { address } of [second, await ServerProcess.start(other)]) {
    const { messages } = await connect(address).messages.listMessages({ target, afterSeq: 0n }, ann);
    expect(messages.map(({ text }) => text)).toEqual(texts);
  }
});

it('nodes of two versions run together, and the data is new once all are', async () => {
  const folder = await temporaryFolder();
  const ports = await freePorts(3);
  const peers = Object.fromEntries(ports.map((port, i) => [`node${i + 1}`, `127.0.0.1:${port}`]));
  const config = { distributed_mode: true, peers, server_data: join(folder, 'data') };
  const launch = async (nodeId: string, program = current) => {
    await mkdir(join(folder, nodeId), { recursive: true });
    return ServerProcess.launch(join(folder, nodeId), { config, nodeId, program });
  };
  const ids = Object.keys(peers);
  const nodes = await Promise.all(ids.map((id) => launch(id)));
  await Promise.all(nodes.map((node) => node.serving()));
  const client = (at: number) => connect(nodes[at]?.address ?? '');
  const ann = await joinSurely(client(0), 'ann');
  await joinSurely(client(0), 'ben');
  let sent = 0;
  const say = async (at: number) => {
    sent += 1;
    const request = { target, text: String(sent), clientMessageId: String(sent) };
    const { message } = await untilAvailable(() => client(at).messages.sendMessage(request, ann));
    expect(Number(message?.seq)).toBe(sent);
  };
  const throughMember = async <T>(id: string, act: (client: EtcdClient) => Promise<T>) => {
    const { client, close } = await openLocalEtcd(config.server_data, id);
    try {
      return await act(client);
    } finally {
      await close();
    }
  };
  const schema = async (id: string) =>
    throughMember(id, async (client) => {
      const store = await EtcdStore.open({ client, feedBytes: 0 });
      try {
        return await readSchema(store);
      } finally {
        await store.close();
      }
    });
  /** What the leader's node does every few seconds; of the next version, here. */
  const expectNotRaised = async () => {
    expect(
      await throughMember('node1', (client) => raiseClusterSchema(client, ids, nextSchema)),
    ).toBeUndefined();
    expect(await schema('node1')).toBe(newestSchema);
  };
  const replace = async (at: number, program = current) => {
    await nodes[at]?.stop();
    nodes[at] = await launch(ids[at] ?? '', program);
  };

  await eventually('the data has what all nodes know', async () => (await schema('node1')) === newestSchema);
  for (const at of [0, 1]) {
    await replace(at, next);
    await nodes[at]?.serving();
    for (const through of [0, 1, 2]) await say(through);
    await expectNotRaised();
  }
  // One that went to the next version and came back: it must not be written past.
  await replace(1);
  await nodes[1]?.serving();
  await replace(2, next);
  await nodes[2]?.serving();
  for (const through of [0, 1, 2]) await say(through);
  await expectNotRaised();
  await replace(1, next);
  await nodes[1]?.serving();
  await eventually('the schema has risen', async () => (await schema('node1')) === nextSchema);

  await replace(0);
  expect(await nodes[0]?.ended()).toBe(1);
  expect(nodes[0]?.log).toContain(refused);
  expect(await schema('node2')).toBe(nextSchema);
  await replace(0, next);
  await nodes[0]?.serving();
  for (const through of [0, 1, 2]) await say(through);
}, 240_000);
