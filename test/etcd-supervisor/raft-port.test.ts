import { truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { EtcdClient } from '../../src/cluster/etcd-client/etcd-client.js';
import { madeCertificates } from '../../src/cluster/etcd-supervisor/made-certificate.js';
import { PeerClient } from '../../src/cluster/etcd-supervisor/peer-client.js';
import { EngineCluster, type EngineSettings } from '../testkit/etcd/engine-cluster.js';
import { get, put } from '../testkit/etcd/etcd-keys.js';
import { itLong } from '../testkit/runner/how-often.js';
import { makeCertificate } from '../testkit/server/certificates.js';
import { surely } from './surely.js';

it('gives the store to nobody on the Raft port, also after a power cut', async () => {
  const cluster = await EngineCluster.start(1);
  const other = new EtcdClient(cluster.peers.node1 ?? '');
  onTestFinished(() => other.close());
  await put(cluster.get('node1').client, 'k', 'v');
  await expect(get(other, 'k')).rejects.toMatchObject({ code: 'NOT_SENT' });
  await expect(put(other, 'k', 'other')).rejects.toMatchObject({ code: 'NOT_SENT' });
  expect(await get(cluster.get('node1').client, 'k')).toBe('v');

  await cluster.closeNode('node1');
  // What is left of files that were not on the disk yet.
  const made = join(cluster.nodeFolder('node1'), madeCertificates, 'peer');
  await Promise.all(['cert.pem', 'key.pem'].map((name) => truncate(join(made, name), 0)));
  const engine = await cluster.startNode('node1');
  await engine.whenServing();
  await expect(get(other, 'k')).rejects.toMatchObject({ code: 'NOT_SENT' });
  expect(await get(engine.client, 'k')).toBe('v');
});

it('makes a follower the leader with a message to its own Raft port', async () => {
  const cluster = await EngineCluster.start(3);
  const id = (await cluster.leader()) === 'node1' ? 'node2' : 'node1';
  const engine = cluster.get(id);
  await eventually('the follower leads', async () => {
    const { member } = await engine.status();
    if (member?.leads === false)
      await engine.peers.campaign(cluster.peers[id] ?? '', member, { deadline: 2_000 });
    return member?.leads === true;
  });
});

itLong(
  'moves to TLS node by node while the cluster serves, and can be gone back from until all have it',
  async () => {
    const cluster = await EngineCluster.start(3);
    const { cert, key, ca } = await makeCertificate('127.0.0.1');
    const peerTls = { certFile: cert, keyFile: key, caFile: ca, fromPlainText: true };
    const plain = new PeerClient({ scheme: 'http', tls: undefined });
    const answersPlain = async () => {
      const asked = Object.values(cluster.peers).map((at) => plain.cluster(at, { deadline: 2_000 }));
      return (await Promise.all(asked)).filter(Boolean).length;
    };
    const change = async (id: string, settings: EngineSettings) => {
      await cluster.closeNode(id);
      await (await cluster.startNode(id, settings)).whenServing();
      await surely(() => put(cluster.get(id).client, 'k', id));
    };
    await change('node1', { peerTls });
    await change('node2', { peerTls });
    const urls = async () => {
      const view = await plain.cluster(cluster.peers.node3 ?? '', { deadline: 2_000 });
      return view?.members.flatMap((member) => member.urls) ?? [];
    };
    await eventually('those with certificates say so', async () => (await urls()).length === 5);
    await expect.poll(answersPlain).toBe(3);
    await change('node2', {});
    await change('node2', { peerTls });
    await change('node3', { peerTls });
    await eventually('nobody speaks in plain text', async () => (await answersPlain()) === 0, 60_000);
    // A member that is being started again does not speak in plain text either.
    for (const engine of cluster.engines.values()) await engine.whenServing();
    const { client, membership } = cluster.get('node1');
    await eventually('all know', async () => (await membership.list()).every(({ tls }) => tls), 20_000);
    await surely(() => put(client, 'k', 'last'));
    expect(await surely(() => get(cluster.get('node3').client, 'k'))).toBe('last');
    // It has forgotten that it ever was otherwise.
    await change('node3', { peerTls });
    await expect.poll(async () => (await membership.health()).every(({ up }) => up)).toBe(true);
  },
);
