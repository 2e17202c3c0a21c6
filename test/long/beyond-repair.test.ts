import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { deleteFile, takeCopy } from '../../harness/disk-faults.js';
import { ManagedCluster, ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';
import { logged } from '../testkit/cluster/damage.js';

it('neither a second copy nor a removed node is repaired (G15)', { timeout: 400_000 }, async () => {
  const [a, b, c] = (await ManagedCluster.start(3)).nodes as [ManagedNode, ManagedNode, ManagedNode];
  const copy = await ManagedNode.create(b.id);
  await b.stop();
  await mkdir(join(copy.dir, 'server_data'), { recursive: true });
  takeCopy(b.folder, copy.folder);
  await b.start();
  let config = (await readFile(b.configPath, 'utf8')).replaceAll(b.dir, copy.dir);
  for (const port of ['peer', 'grpc', 'web'] as const)
    config = config.replaceAll(String(b.ports[port]), String(copy.ports[port]));
  await writeFile(copy.configPath, config);
  const before = succeeded(await a.run('node', 'list'));
  for (const damage of [() => undefined, () => deleteFile(copy.folder, 'database')]) {
    damage();
    await copy.launch();
    expect([await copy.ended(), copy.log]).toEqual([
      1,
      expect.stringContaining('node2 is already running at'),
    ]);
  }
  expect(succeeded(await a.run('node', 'list'))).toBe(before);
  expect(b.log).not.toContain('old copy');

  await c.stop();
  succeeded(await a.run('node', 'remove', c.id));
  deleteFile(c.folder, 'database');
  await c.launch();
  await logged(c, 'NODE_DAMAGED');
  expect([await c.ended(), c.log]).toEqual([2, expect.stringContaining('was removed from its cluster')]);
  expect(await a.members()).toEqual([a.id, b.id]);
});
