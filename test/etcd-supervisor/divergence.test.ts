import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { isOutvoted } from '../../src/cluster/etcd-supervisor/divergence-check.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { get, putSurely } from '../testkit/etcd/etcd-keys.js';

it('stops a node for good whose data is not what the others have, and the others go on', async () => {
  const maintenance = { poll: 50, compaction: 50, history: 100 };
  const cluster = await EngineCluster.start(3, { comparison: 200, maintenance });
  const { client } = cluster.get('node1');
  await putSurely(client, 'k', 'as it was written');
  await eventually('node3 has it', async () => (await get(cluster.get('node3').client, 'k')) !== undefined);
  const members = await cluster.get('node3').membership.list();
  const memberId = members.find(({ name }) => name === 'node3')?.id ?? '';
  await cluster.closeNode('node3');
  const database = join(cluster.nodeFolder('node3'), 'etcd', 'member', 'snap', 'db');
  const content = (await readFile(database)).toString('latin1');
  await writeFile(database, content.replaceAll('as it was written', 'as it was WRITTEN'), 'latin1');
  await cluster.startNode('node3');
  await eventually('it stops', async () => {
    // History is compacted only where something was written.
    await putSurely(client, 'more', 'v');
    return cluster.get('node3').state.name === 'stopped';
  });
  expect(cluster.get('node3').state).toMatchObject({ failure: { code: 'DIVERGED' } });
  // The node understands what this version of etcd logs about compactions.
  const { compactions } = cluster.get('node1');
  await eventually('a compaction was seen to end', () => compactions.before(2n ** 53n) !== undefined);
  await expect.poll(() => cluster.get('node1').diverged()).toEqual(new Set([memberId]));
  await cluster.closeNode('node3');
  expect(await cluster.refusal('node3')).toMatchObject({
    code: 'DIVERGED',
    message: expect.stringContaining('replace the member node3') as string,
  });
  await putSurely(client, 'k', 'again');
  expect(await get(cluster.get('node2').client, 'k')).toBe('again');
});

it('believes only a majority', () => {
  const hash = (value: number) => ({ hash: value, compactRevision: 1 });
  expect(isOutvoted(hash(1), [hash(2), hash(2)], 3)).toBe(true);
  expect(isOutvoted(hash(1), [hash(2), hash(3)], 3)).toBe(false);
  expect(isOutvoted(hash(1), [hash(2), hash(2)], 5)).toBe(false);
  expect(isOutvoted(hash(1), [hash(2), hash(1), hash(1), hash(1)], 5)).toBe(false);
});
