import { cp, lstat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { NodeFolder } from '../../src/cluster/etcd-supervisor/node-folder.js';
import { EngineCluster, type EngineSettings } from '../testkit/etcd/engine-cluster.js';
import { get, putSurely } from '../testkit/etcd/etcd-keys.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const settings = { supervision: { stop: 200 }, formation: { patience: 0 } };

/** Three nodes, and the settings of another machine for node2. */
async function start() {
  const cluster = await EngineCluster.start(3, settings);
  const record = async (id: string) => NodeFolder.readRecord(cluster.nodeFolder(id));
  for (const id of cluster.engines.keys())
    await eventually(`${id} has noted its id`, async () => (await record(id))?.memberId !== undefined);
  const [address = '', ...spare] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const moved = { serverData: await temporaryFolder(), peers: { ...cluster.peers, node2: address } };
  const copy = async (id: string) => {
    await cluster.closeNode(id);
    await cp(cluster.nodeFolder(id), join(moved.serverData, id), {
      recursive: true,
      filter: async (path) => !(await lstat(path)).isSocket(),
    });
  };
  const refuses = async (id: string, options: EngineSettings, text: string) => {
    const before = cluster.engines.get(id);
    expect(String(await cluster.refusal(id, options))).toContain(text);
    if (cluster.engines.get(id) !== before) await cluster.closeNode(id);
    if (before) cluster.engines.set(id, before);
  };
  const known = async (id: string, at: string) =>
    eventually(`node1 knows ${id} at ${at}`, async () => (await record('node1'))?.peers[id] === at);
  return { cluster, moved, address, spare, copy, refuses, known };
}

it('moves a folder only where that is needed, and never lets its original run again', async () => {
  const { cluster, moved, address, spare, copy, refuses, known } = await start();
  const { peers } = moved;
  const [one = '', two = ''] = spare;
  await copy('node2');
  await refuses('node2', moved, 'a majority of the cluster is already running without this node');
  await cluster.startNode('node2');
  await refuses('node2', moved, 'node2 is already running at');
  await cluster.closeNode('node3');
  await putSurely(cluster.get('node2').client, 'last', 'kept');
  await copy('node2');
  await cluster.closeNode('node1');
  await refuses('node2', { ...moved, peers: { ...peers, node1: one, node3: two } }, 'holdfast recover');
  await refuses('node2', { ...moved, peers: { ...peers, node4: one } }, 'do not match the cluster');

  const starting = cluster.startNode('node2', moved);
  await eventually('it waits', () => cluster.log.find('warn', 'has kept its own address').length > 0);
  await cluster.startNode('node1', { peers });
  await starting;
  await known('node2', address);
  await putSurely(cluster.get('node2').client, 'new', 'x');
  expect(await get(cluster.get('node2').client, 'last')).toBe('kept');

  // The original starts while nobody can tell it of the move.
  for (const id of ['node2', 'node1']) await cluster.closeNode(id);
  await cluster.startNode('node2');
  await refuses('node1', { peers }, 'an old copy of its data folder is still running at');
  await cluster.closeNode('node2');
  await cluster.startNode('node1', { peers });
  await refuses('node2', { peers }, `node2 has moved to ${address}`);
  await cluster.closeNode('node1');
  await refuses('node2', {}, `node2 has moved to ${address}`);

  // A member that has missed the move does not put the moved one off.
  await cluster.startNode('node3', { peers });
  await (await cluster.startNode('node2', moved)).whenServing();
}, 240_000);

it('moves two of three folders at once', async () => {
  const {
    cluster,
    moved,
    address,
    spare: [node3 = ''],
    copy,
    known,
  } = await start();
  for (const id of ['node2', 'node3']) await copy(id);
  const peers = { ...moved.peers, node3 };
  await Promise.all(['node2', 'node3'].map(async (id) => cluster.startNode(id, { ...moved, peers })));
  await known('node2', address);
  await known('node3', node3);
}, 120_000);
