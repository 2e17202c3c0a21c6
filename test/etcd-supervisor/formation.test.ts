import { readFile, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { flawOf } from '../../src/cluster/etcd-supervisor/choose-etcd.js';
import { freePorts } from '../../harness/free-port.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { get, putSurely } from '../testkit/etcd/etcd-keys.js';
import { itLong } from '../testkit/runner/how-often.js';

it('forms a cluster of five, started at once', async () => {
  const cluster = await EngineCluster.start(5);
  await putSurely(cluster.get('node1').client, 'k', 'v');
  expect(await get(cluster.get('node5').client, 'k')).toBe('v');
  // The member of node3 may be behind the others.
  const { membership } = cluster.get('node3');
  await eventually('all have started, vote and are up', async () =>
    (await membership.health()).every(({ learner, started, up }) => !learner && started && up),
  );
  const members = await membership.list();
  expect(Object.fromEntries(members.map(({ name, address }) => [name, address]))).toEqual(cluster.peers);
  await eventually('all follow one leader', async () => {
    const statuses = await Promise.all([...cluster.engines.values()].map((engine) => engine.status()));
    const named = new Set(statuses.map(({ member }) => member?.leaderId));
    return named.size === 1 && statuses.filter(({ member }) => member?.leads).length === 1;
  });
  // Nothing of an ordinary start is worth a warning, but that the machine is slow or its etcd has known faults.
  const slow = /running nodes to form\. Start|took too long|overloaded|slow fdatasync|quorum is not active/;
  const { member } = await cluster.get('node1').status();
  const flaw = flawOf(member?.version ?? '');
  expect(cluster.log.find('warn', '').filter((line) => !slow.test(line))).toEqual(
    flaw === undefined ? [] : Array<unknown>(5).fill(expect.stringContaining(flaw)),
  );
});

itLong('begins with a majority, and takes in the others when they come', async () => {
  const cluster = await EngineCluster.create(5, { formation: { patience: 300 } });
  const early = ['node1', 'node2'].map((id) => cluster.startNode(id));
  await eventually('it is said who is missing', () => cluster.log.find('warn', 'Start node').length === 2);
  expect(cluster.log.find('warn', 'Start node')).toContain(
    'a new cluster needs 3 running nodes to form. Start node3, node4, node5.',
  );
  for (const id of ['node1', 'node2']) expect(cluster.get(id).state.name).toBe('forming');
  await Promise.all([...early, cluster.startNode('node3')]);
  const { client } = cluster.get('node1');
  await cluster.get('node1').whenServing();
  await putSurely(client, 'k', 'v');
  await Promise.all(['node4', 'node5'].map((id) => cluster.startNode(id)));
  for (const id of ['node4', 'node5']) {
    await cluster.get(id).whenServing();
    expect(await get(cluster.get(id).client, 'k')).toBe('v');
  }
  const members = await cluster.get('node5').membership.list();
  await eventually('all have started', async () =>
    (await cluster.get('node5').membership.list()).every(({ started }) => started),
  );
  expect(members.map(({ name }) => name).sort()).toEqual(Object.keys(cluster.peers));
  // They vote: with them, the cluster outlives two of the first three.
  await Promise.all(['node1', 'node2'].map((id) => cluster.closeNode(id)));
  await putSurely(cluster.get('node5').client, 'k2', 'v2');
});

it('never begins anew with a member that has lost its data', async () => {
  const cluster = await EngineCluster.start(3, { formation: { patience: 300 } });
  await putSurely(cluster.get('node1').client, 'k', 'v');
  await cluster.closeNode('node3');
  await rm(cluster.nodeFolder('node3'), { recursive: true });
  // While others run, they know it.
  expect(await cluster.refusal('node3')).toMatchObject({
    code: 'DATA_LOST',
    message: expect.stringContaining('replace the member node3') as string,
  });
  await cluster.closeNode('node3');
  await Promise.all(['node1', 'node2'].map((id) => cluster.closeNode(id)));
  // While none runs, it waits for a majority without data, which there is not.
  const refusal = cluster.refusal('node3');
  await eventually('it waits', () => cluster.log.find('warn', 'Start node1, node2').length > 0);
  expect((await readdir(cluster.nodeFolder('node3'))).sort()).toEqual(['holdfast.json', 'lock']);
  await cluster.startNode('node1');
  expect(await refusal).toMatchObject({ code: 'DATA_LOST' });
});

itLong(
  'refuses peers that are not the members, with data and without, and leaves the data alone',
  async () => {
    const cluster = await EngineCluster.start(3, { formation: { patience: 300 } });
    const [port = 0, other = 0] = await freePorts(2);
    const peers = { ...cluster.peers, node2: `127.0.0.1:${port}` };
    const difference = `node2 at 127.0.0.1:${port} instead of ${cluster.peers.node2 ?? ''}`;
    await cluster.closeNode('node1');
    const marker = join(cluster.nodeFolder('node1'), 'holdfast.json');
    const before = await readFile(marker, 'utf8');
    expect(await cluster.refusal('node1', { peers })).toMatchObject({
      code: 'PEERS_DIFFER',
      message: expect.stringContaining(difference) as string,
    });
    expect(await readFile(marker, 'utf8')).toBe(before);
    const more = { ...cluster.peers, node4: `127.0.0.1:${other}` };
    expect(await cluster.refusal('node4', { peers: more })).toMatchObject({
      code: 'PEERS_DIFFER',
      message: expect.stringContaining(`node4 (127.0.0.1:${other}) is new`) as string,
    });
    const stranger = await cluster.startNode('node1');
    await stranger.whenServing();
  },
);

itLong('refuses to form a cluster with a node that most others contradict', async () => {
  const cluster = await EngineCluster.create(3, { formation: { patience: 300 } });
  const [port = 0] = await freePorts(1);
  const peers = { ...cluster.peers, node1: `127.0.0.1:${port}` };
  const waiting = [cluster.startNode('node1'), cluster.startNode('node2')];
  await Promise.all(waiting);
  expect(await cluster.refusal('node3', { peers })).toMatchObject({ code: 'PEERS_DIFFER' });
});
