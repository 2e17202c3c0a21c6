import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { checkDataLayout, type DataLayout } from './data-layout.js';

const peers = { node1: 'a:1', node2: 'b:1', node3: 'c:1' };
const node1 = { nodeId: 'node1', peers };
const markers = {
  single: { format: 'holdfast-lmdb', version: 1, data: true },
  node: { format: 'holdfast-node', version: 1, ...node1 },
};
type Folders = Readonly<Record<string, keyof typeof markers>>;

/** `server_data` is the folder `data`. */
async function check(folders: Folders, cluster: DataLayout['cluster'], awaitRestore = false) {
  const root = await temporaryFolder();
  for (const [name, kind] of Object.entries(folders)) {
    const content = join(root, name, kind === 'node' ? 'etcd/member/wal/0.wal' : 'data.mdb');
    await mkdir(join(content, '..'), { recursive: true });
    await writeFile(content, '');
    await writeFile(join(root, name, 'holdfast.json'), JSON.stringify(markers[kind]));
  }
  return checkDataLayout({ serverData: join(root, 'data'), cluster, awaitRestore });
}

it.each<[Folders, DataLayout['cluster'], string]>([
  [{ data: 'single' }, node1, 'start all nodes with "await_restore": true'],
  [{ '.': 'single' }, node1, 'contains data from a single server'],
  [{ 'data/node1': 'single' }, node1, 'contains data from a single server'],
  [{ data: 'node' }, node1, 'is the subfolder for node node1'],
  [{ 'data/holdfast/node1': 'node' }, node1, 'the data for node1 is in'],
  [{ node1: 'node' }, node1, 'the data for node1 is in'],
  [
    { 'data/node1': 'node' },
    { nodeId: 'a', peers: { a: 'a:1', b: 'b:1', c: 'c:1' } },
    'Go back to those IDs',
  ],
  [
    { 'data/node1': 'node' },
    { nodeId: 'node2', peers: { ...peers, node1: 'b:1', node2: 'a:1' } },
    'Go back to those IDs',
  ],
  [{ 'data/node1': 'node' }, undefined, 'To move it to a single server, use a backup'],
  [{ data: 'node' }, undefined, 'To move it to a single server, use a backup'],
  [{ 'data/holdfast': 'single' }, undefined, 'Correct "server_data"'],
  [{ '.': 'single' }, undefined, 'Correct "server_data"'],
])('refuses %j for %j', async (folders, cluster, message) => {
  await expect(check(folders, cluster)).rejects.toThrow(message);
});

it('accepts new, late, added and replaced nodes, and those that wait for a restore', async () => {
  expect(await check({}, node1)).toBeUndefined();
  for (const nodeId of ['node2', 'node4'])
    expect(
      await check({ 'data/node1': 'node' }, { nodeId, peers: { ...peers, node4: 'd:1' } }),
    ).toBeUndefined();
  expect(
    await check({ 'data/node1.old': 'node' }, { nodeId: 'node1', peers: { node1: 'a:2' } }),
  ).toBeUndefined();
  expect(await check({ data: 'single' }, node1, true)).toBeUndefined();
});

it('only warns if both a cluster and a single server have data', async () => {
  const both = { data: 'single', 'data/node1': 'node' } as const;
  for (const nodeId of ['node1', 'node2'])
    expect(await check(both, { nodeId, peers })).toContain('also contains data from a single server');
  expect(await check(both, undefined)).toContain('also contains data from a cluster (node1)');
});
