import { assert, expect, it } from 'vitest';
import { ManagedCluster, succeeded } from '../testkit/cluster/managed-cluster.js';
import { secretsOf } from '../testkit/cluster/node-trust.js';
import { rotateWithoutLastNode } from '../testkit/cluster/secret-rotation.js';

it('rotates the secrets of a cluster made by init while one of three nodes is down', async () => {
  const { nodes } = await ManagedCluster.start(3);
  const [first, , last] = nodes;
  assert(first && last);
  succeeded(await first.run('admin', 'registration', 'open'));
  const { current: old } = await secretsOf(first);
  const { remaining } = await rotateWithoutLastNode(nodes, async () =>
    succeeded(await first.run('admin', 'rotate-secrets', '--json')),
  );
  expect(remaining).toMatchObject([
    { id: 'unavailable_nodes', names: [last.id] },
    { id: 'authority' },
    { id: 'passwords' },
  ]);
  expect(JSON.stringify((await secretsOf(last)).current)).not.toContain(old.commitSecret);
}, 300_000);
