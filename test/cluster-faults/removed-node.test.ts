import { assert, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { PkiFolder } from '../../src/cluster/certs/pki-folder.js';
import { readWitnessRecord, writeWitnessRecord } from '../../src/node/repair/witness-record.js';
import { ManagedCluster, ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';
import { authorityOf, awaitRotation, portsAccepting } from '../testkit/cluster/node-trust.js';
import { itLong } from '../testkit/runner/how-often.js';

const removal = [2, expect.stringContaining('was removed from its cluster')];

async function logged(nodes: readonly ManagedNode[], text: string): Promise<void> {
  await eventually(`a node logs "${text}"`, () => nodes.some(({ log }) => log.includes(text)), 120_000, 250);
}

/** As if `node` had stopped just after `newcomer` joined, when only its etcd member had recorded that. */
async function forgetContact(node: ManagedNode, newcomer: ManagedNode): Promise<void> {
  const { contacts, ...record } = await readWitnessRecord(node.folder);
  assert(contacts);
  const members = contacts.members.filter(({ name }) => name !== newcomer.id);
  await writeWitnessRecord(node.folder, { ...record, contacts: { ...contacts, members } });
}

it('a removed node is refused on every port between nodes, and is not restarted', async () => {
  const cluster = await ManagedCluster.start(4, { search: false });
  const [gone, ...rest] = cluster.nodes;
  const [beta] = rest;
  assert(gone && beta);
  const old = await authorityOf(beta);
  await eventually('a member is served', async () => (await portsAccepting(beta, old, gone)).length === 2);

  const removing = await beta.run('node', 'remove', gone.id);
  expect([removing.status, removing.stderr]).toEqual([0, expect.stringContaining('will now rotate')]);
  expect([await gone.ended(), gone.log]).toEqual(removal);
  expect(await new PkiFolder(gone.folder).readAuthority()).toBeUndefined();

  await logged(rest, 'started rotating the certificate authority');
  const making = await beta.run('node', 'token');
  expect([making.status, making.stderr]).toEqual([0, expect.stringContaining('Waiting for the cluster')]);
  await awaitRotation(rest, old);
  for (const node of rest) {
    expect(await portsAccepting(node, old, gone)).toEqual([]);
    // The old authority's key does not help to pose as a member either.
    expect(await portsAccepting(node, old, beta)).toEqual([]);
  }
  const next = await authorityOf(beta);
  await eventually('members are served', async () => (await portsAccepting(beta, next)).length === 2);
  expect(succeeded(await beta.run('admin', 'audit'))).toMatch(/authority\.rotate.*node1/);

  const again = await gone.command('serve', gone.configPath);
  expect([again.status, again.stderr]).toEqual(removal);
}, 300_000);

itLong.each([
  ['', false],
  [', also if it stopped just after another had joined', true],
])(
  'a replacement locks out the old machine while a node is absent, which returns by its own key%s',
  async (_, isBehind) => {
    const cluster = await ManagedCluster.start(5, { search: false });
    const [alpha, beta, gamma, absent, dead] = cluster.nodes;
    assert(alpha && beta && gamma && absent && dead);
    const old = await authorityOf(alpha);
    await eventually('a member is served', async () => (await portsAccepting(alpha, old, dead)).length === 2);
    await Promise.all([absent.stop(), dead.kill()]);
    if (isBehind) await forgetContact(absent, beta);

    const added = await ManagedNode.create(dead.id);
    succeeded(await added.join(await cluster.token(), '--replace', dead.id));
    await added.start();
    const present = [alpha, beta, gamma, added];
    await awaitRotation(present, old);
    for (const node of present) expect(await portsAccepting(node, old, dead)).toEqual([]);

    // The cluster has no majority without the absent node.
    await Promise.all([gamma.kill(), added.kill()]);
    await absent.start();
    expect(absent.log).toContain('missed a rotation');
    await awaitRotation([absent], old);
    expect(await portsAccepting(absent, old, alpha)).toEqual([]);
    const again = await dead.command('serve', dead.configPath);
    expect([again.status, again.stderr]).toEqual(removal);
  },
  600_000,
);

itLong(
  'a revoked token loses its certificate, and a rotation that would briefly interrupt the workspace says that it waits',
  async () => {
    const cluster = await ManagedCluster.start(1, { search: false });
    const [node] = cluster.nodes;
    assert(node);
    const [old, token, stranger] = [await authorityOf(node), await cluster.token(), await cluster.newNode()];
    succeeded(await stranger.join(token));
    succeeded(await node.run('node', 'token', '--revoke', token));
    await logged([node], 'CA_ROTATION_WAITING');
    expect((await node.run('doctor')).stdout).toContain('would briefly interrupt the workspace');
    expect(await portsAccepting(node, old, stranger)).toEqual(['raft']);

    await cluster.add();
    await cluster.add();
    await awaitRotation([node], old);
    expect(await portsAccepting(node, old, stranger)).toEqual([]);
    await logged([node], 'CA_ROTATION_WAITING is resolved');
    expect((await stranger.command('serve', stranger.configPath)).status).toBe(2);
  },
  600_000,
);
