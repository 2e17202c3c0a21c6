// A new etcd asks the member with the lowest address for its own ID, and a member that was away gives the replaced one.
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Engine } from '../../src/cluster/etcd-supervisor/engine.js';
import { NodeFolder } from '../../src/cluster/etcd-supervisor/node-folder.js';
import { parseAddress } from '../../src/cluster/etcd-supervisor/peers.js';
import { SelfRepair } from '../../src/node/repair/self-repair.js';
import type { Witnesses } from '../../src/node/repair/witnesses.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { get, putSurely } from '../testkit/etcd/etcd-keys.js';

/** Stops a member, and goes on serving its list. Only etcd gets it, as if the member returned just after the node had asked. */
async function makeStale(cluster: EngineCluster, id: string): Promise<() => void> {
  const response = await fetch(`http://${cluster.peers[id]}/members`);
  const headers = { 'x-etcd-cluster-id': response.headers.get('x-etcd-cluster-id') ?? '' };
  const list = await response.text();
  await cluster.closeNode(id);
  const server = createServer(({ url, headers: { 'user-agent': agent } }, reply) => {
    if (url === '/members' && agent?.startsWith('Go')) reply.writeHead(200, headers).end(list);
    else reply.destroy();
  });
  const close = () => server.close().closeAllConnections();
  onTestFinished(close);
  await once(server.listen(parseAddress(cluster.peers[id])), 'listening');
  return close;
}

async function startGuarded(engine: Engine): Promise<void> {
  const witnesses = { load: async () => Promise.resolve({}) } as Witnesses;
  await engine.start(
    new SelfRepair({
      engine,
      witnesses,
      configured: engine.knownPeers,
      member: vi.fn(),
      adopt: vi.fn(),
      fail: vi.fn(),
      onChange: vi.fn(),
      logger: pino({ level: 'silent' }),
      jobObserver: undefined,
    }),
  );
}

it.each(['join', 'peers'])(
  'a replacement with %s that has taken the old ID from a stale member starts again',
  async (kind) => {
    const cluster = await EngineCluster.start(5);
    const { peers } = cluster;
    const [stale, nodeId, healthy] = Object.keys(peers).sort((a, b) => (peers[a] < peers[b] ? -1 : 1));
    const { client, membership } = cluster.get(healthy);
    await putSurely(client, 'k', 'v');
    const catchUp = await makeStale(cluster, stale);
    await cluster.closeNode(nodeId);
    await rm(cluster.nodeFolder(nodeId), { recursive: true });
    const { id } = await membership.replace(nodeId);
    if (kind === 'join') {
      const folder = await NodeFolder.lock(cluster.nodeFolder(nodeId));
      await folder.write({ nodeId, peers, origin: { command: 'join', pin: '', nodes: [] } });
      await folder.close();
    }
    const requestAdmission = kind === 'join' ? async () => Promise.resolve(peers) : undefined;
    const open = async () => cluster.openNode(nodeId, { guarded: true, requestAdmission });

    const first = await open();
    await startGuarded(first).catch(() => undefined);
    await eventually('it stops', () => first.state.name === 'stopped');
    expect(first.state).toMatchObject({ failure: { code: 'MEMBERS_CHANGED' } });
    await cluster.closeNode(nodeId);
    catchUp();
    const second = await open();
    await startGuarded(second);
    await eventually('it votes', async () => (await second.status()).member?.learner === false);
    expect(await second.whenServing()).toMatchObject({ memberId: id });
    expect(await get(second.client, 'k')).toBe('v');
  },
  120_000,
);
