// Five nodes with 100 million packed messages. The nodes pack two conversations. One is then repeated under further ids:
// with rows of its own in the store, and with hard links to the files. So all messages can be read, and only the disk
// holds less than it would.
import { randomBytes } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  create,
  fromBinary,
  toBinary,
  type DescMessage,
  type DescMethodUnary,
  type MessageInitShape,
} from '@bufbuild/protobuf';
import { Client, credentials } from '@grpc/grpc-js';
import type { ClusterNode } from '../../harness/cluster-node.js';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { cpuTime, heldMemory, processTree } from '../../harness/process-tree.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { readPacks } from '../../src/chat/packs/conversation-packs.js';
import { numberOf } from '../../src/chat/packs/pack-keys.js';
import { chunksOf, packTables } from '../../src/chat/packs/pack-tables.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { Put } from '../../src/storage/kv/store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { call } from '../testbed/api.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { stopProgram } from '../testbed/node-program.js';
import { OldHistory, rareWord, unpacked } from '../testbed/old-history.js';

const long = 600_000;

export const packScale: Figure = {
  id: 'pack-scale',
  title: '100 million packed messages',
  about: 'on five nodes: disk, memory and start-up, and a message of the first day',
  onlyWhenNamed: true,

  async measure({ hosts, sizes: { many } }, { rounds }) {
    const count = 2_048 * Math.ceil(Math.min(many, 100_000) / 2_048) + unpacked;
    const disk = new Row({
      name: 'disk for a packed message',
      unit: 'bytes',
      floor: 'its text',
      aims: [{ of: 'median', atMost: 0.8 }],
    });
    const memory = new Row({
      name: 'memory for a packed message',
      unit: 'bytes',
      aims: [{ of: 'median', atMost: 5 }],
    });
    const start = new Row({
      name: 'start-up of a node',
      unit: 'ms',
      floor: 'empty',
      aims: [{ of: 'median', atMost: 2 }],
    });
    // Each start of a node writes its configuration anew.
    const settings = { search: false, packing: {} };
    const search = { toJSON: () => settings.search };
    const cluster = await MeasuredCluster.start(5, hosts, {
      limits: noLimits,
      search,
      packing: settings.packing,
    });
    let history: OldHistory | undefined;
    try {
      history = await OldHistory.open(cluster);
      const last = cluster.node(4);
      const empty = await restarts(last, rounds);
      const ids = [await history.begin('direct'), await history.begin('group')] as const;
      const before = (await history.members.compactAndDefragment(4)).bytesInUse;
      for (const id of ids) await (await history.fill(id, count))();
      const names: string[] = [];
      for (const id of ids) {
        await history.packed(id, count);
        names.push(...(await readPacks(history.store, id)).packs.flatMap(chunksOf).map(({ name }) => name));
      }
      const paths = cluster.nodes.flatMap((node) => names.map((name) => pathOf(node, name)));
      await eventually('all nodes have all packs', () => paths.every(existsSync), long);
      const rows = (await history.members.compactAndDefragment(4)).bytesInUse - before;
      const files = names.reduce((sum, name) => sum + statSync(pathOf(last, name)).blocks * 512, 0);
      disk.add((files + rows) / (2 * count), 100);
      disk.note('of which in the database, with the last messages', rows / (2 * count));

      const copies: { readonly id: string; readonly isAlike: boolean }[] = [];
      while ((copies.length + 2) * count < 100 * many) copies.push(await repeat(cluster, history, ids[0]));
      const total = (copies.length + 2) * count;
      // A member keeps its last log entries in memory, and those of the filling are large. Replace them with small ones.
      for (let i = 0; i < 50; i += 1)
        await Promise.all(Array.from({ length: 50 }, async () => history?.members.put(0, 'x', 1)));
      await history.members.compactAndDefragment(4);
      start.note('messages', total);
      start.note('database, MiB', (await history.members.status(4)).bytes / 1_024 ** 2);
      for (const [i, { time, cpu, bytes }] of (await restarts(last, rounds)).entries()) {
        start.add(time, empty[i]?.time);
        start.note(`ms of processor, round ${i + 1}`, `${cpu}, empty ${empty[i]?.cpu ?? 0}`);
        memory.add((bytes - (empty[i]?.bytes ?? 0)) / total);
      }
      Object.assign(settings.packing, { interval_seconds: 20, keep_replaced_hours: 0.01 });
      for (const node of cluster.nodes) {
        settings.search = node === last;
        await stopProgram(node);
        await node.start();
      }
      await firstDay(cluster, history, copies.findLast(({ isAlike }) => isAlike)?.id ?? ids[0], start);
      return [disk, memory, start];
    } finally {
      await history?.close();
      await cluster.close();
    }
  },
};

function pathOf({ dataFolder }: ClusterNode, name: string): string {
  return join(dataFolder, 'files', name.slice(0, 2), name);
}

/** Time until the node serves, and the memory of its program and its member once it has checked its files. */
async function restarts(node: ClusterNode, rounds: number) {
  const results: { readonly time: number; readonly cpu: number; readonly bytes: number }[] = [];
  while (results.length < rounds) {
    await stopProgram(node);
    const begin = performance.now();
    await node.start();
    const time = performance.now() - begin;
    const cpu = processTree(node.pid).reduce((sum, pid) => sum + cpuTime(pid), 0);
    await new Promise((resolve) => setTimeout(resolve, 20_000));
    results.push({ time, cpu, bytes: processTree(node.pid).reduce((sum, pid) => sum + heldMemory(pid), 0) });
  }
  return results;
}

/** A new conversation with the same messages. `isAlike`: the same person has sent them. */
async function repeat({ nodes }: MeasuredCluster, history: OldHistory, from: string) {
  const { store } = history;
  const id = await history.begin('direct');
  const rows: Put[] = [];
  for (const [number, pack] of (await readPacks(store, from)).packs.entries()) {
    const copy = { ...pack, fileId: randomBytes(16).toString('base64url') };
    const [old, own] = [chunksOf(pack)[0]?.name ?? '', chunksOf(copy)[0]?.name ?? ''];
    for (const node of nodes) {
      mkdirSync(dirname(pathOf(node, own)), { recursive: true });
      linkSync(pathOf(node, old), pathOf(node, own));
    }
    rows.push({ type: 'put', key: packTables.pack.key(id, number), value: packTables.pack.encode(copy) });
  }
  const [messages = [], [head] = []] = (
    await store.read([tables.message.range(from), { key: tables.head.key(from) }])
  ).results;
  for (const { key, value } of messages)
    rows.push({ type: 'put', key: tables.message.key(id, numberOf(key)), value });
  if (head) rows.push({ type: 'put', key: tables.head.key(id), value: head.value });
  // Messages name their senders by their position among the members.
  const memberIds = async (of: string) => (await readRow(store, tables.info.at(of)))?.record.memberIds;
  const { accountId } = history.ann.caller;
  const isAlike = (await memberIds(id))?.indexOf(accountId) === (await memberIds(from))?.indexOf(accountId);
  await store.commit({ checks: [], writes: [{ type: 'delete', key: tables.message.key(id, 1) }] });
  await history.write(rows);
  return { id, isAlike };
}

/** Finds a message of the first day, reads it, and deletes it for good. */
async function firstDay(cluster: MeasuredCluster, history: OldHistory, conversationId: string, row: Row) {
  const node = cluster.node(4);
  const client = new Client(node.address, credentials.createInsecure());
  const ask = async <I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
  ) => {
    const bytes = Buffer.from(toBinary(method.input, create(method.input, request)));
    const path = `/${method.parent.typeName}/${method.name}`;
    return fromBinary(method.output, await call(client, path, bytes, history.ann.metadata));
  };
  const timed = async (name: string, act: () => Promise<boolean>) => {
    const begin = performance.now();
    await eventually(name, async () => act().catch(() => false), long);
    row.note(`${name}, ms`, performance.now() - begin);
  };
  const { searchMessages, getMessages, deleteMessages } = MessageService.method;
  const message = { conversationId, seqs: [2n] };
  const read = async () => (await ask(getMessages, message)).messages[0];
  const [old] = (await readPacks(history.store, conversationId)).packs.flatMap(chunksOf);
  try {
    await timed(
      'first day: read on a node that has just started',
      async () => (await read())?.text.includes(rareWord) === true,
    );
    await timed('first day: found, while its conversation is read into an empty index', async () => {
      return (await ask(searchMessages, { query: rareWord, conversationId })).hits[0]?.message?.seq === 2n;
    });
    await timed('first day: deleted', async () => {
      await ask(deleteMessages, { ...message, forEveryone: true });
      return (await read())?.deleted === true;
    });
    await timed('first day: its pack gone from all disks, with the shortest waits', async () =>
      Promise.resolve(cluster.nodes.every((one) => !existsSync(pathOf(one, old?.name ?? '')))),
    );
    if ((await read())?.deleted !== true) throw new Error('the deleted message is back');
  } finally {
    client.close();
  }
}
