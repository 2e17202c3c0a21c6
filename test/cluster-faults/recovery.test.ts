import { once } from 'node:events';
import { cp, lstat, readFile, readdir, rename, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { dirname, join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { deleteFile, putBackCopy, takeCopy, zeroBlock } from '../../harness/disk-faults.js';
import { freePorts } from '../../harness/free-port.js';
import { Random } from '../../robustness/random.js';
import { recoveryFolder } from '../../src/cluster/etcd-supervisor/data-layout.js';
import { NodeFolder } from '../../src/cluster/etcd-supervisor/node-folder.js';
import { parseAddress } from '../../src/cluster/etcd-supervisor/peers.js';
import type { RecoveryReport } from '../../src/operations/recovery/recovery-report.js';
import { connect, login, refusalOf } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { ManagedCluster, ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';
import { chunksIn, contentAt, loseFile, sendFile, textsAt } from '../testkit/cluster/recovery.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { startMinio } from '../testkit/external/minio.js';
import { itLong } from '../testkit/runner/how-often.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('a cluster with a bucket is recovered, and the old majority comes back without disturbing it', async () => {
  const minio = await startMinio();
  const { endpoint, bucket, accessKey, secretKey } = await minio.newBucket();
  const s3 = { endpoint, bucket, access_key: accessKey, secret_key: secretKey };
  const cluster = await ManagedCluster.start(3, { files: { s3 } });
  const [first, second, third] = cluster.nodes as [ManagedNode, ManagedNode, ManagedNode];
  succeeded(await first.run('admin', 'registration', 'open'));
  const ann = await joinSurely(connect(first.address), 'ann');
  const kept = await sendFile(first, ann, 'kept');
  const oldToken = await cluster.token();
  succeeded(await first.run('admin', 'invite', '--role', 'owner'));
  await first.stop();
  await sendFile(second, ann, 'lost');
  const recover = async () => first.command('recover', first.configPath, '--yes', '--json');
  await third.kill();
  const refusal = await recover();
  expect(refusal.stdout + refusal.stderr).toContain('a majority of the nodes is reachable (node1, node2)');
  expect(await readdir(dirname(first.folder))).toEqual(['node1']);

  await second.kill();
  const { node2 = '', node3 = '' } = (await NodeFolder.look(first.folder))?.peers ?? {};
  const strangers = [node2, node3].map((address) =>
    createServer((socket) => socket.destroy()).listen(parseAddress(address)),
  );
  const asked = await first.command('recover', first.configPath, '--yes');
  const allowed = await first.command('recover', first.configPath, '--allow-second-cluster');
  await Promise.all(strangers.map(async (server) => once(server.close(), 'close')));
  expect(asked.stdout).toContain('most of the machines are reachable');
  expect(asked.stderr).toMatch(/second live cluster, because node2 .*, node3 .*--allow-second-cluster/);
  expect(allowed.stderr).toContain('Add --yes');
  expect(await readdir(dirname(first.folder))).toEqual(['node1']);

  const report = JSON.parse(succeeded(await recover())) as RecoveryReport;
  expect(report).toMatchObject({ newest: 'node1', missing_files: [], already: false });
  // With the owner's link that `init` printed.
  expect(Object.values(report.ended ?? {})).toEqual([2]);
  expect(await chunksIn(joinPath(minio.folder, bucket), kept)).toHaveLength(2);
  expect((await first.join(oldToken, '--after-recovery')).stderr).toContain('could not connect to any node');
  expect(await NodeFolder.look(first.folder)).toBeDefined();
  await first.start();
  // The lost nodes may have revoked it.
  expect(succeeded(await first.run('--json', 'admin', 'invitations'))).toBe('');
  expect((await second.command('recover', second.configPath, '--yes')).stderr).toContain(
    'second live cluster, because node1',
  );
  await Promise.all([second.start(), third.start()]);
  const [old, current] = [await NodeFolder.look(report.kept_folder), await NodeFolder.look(first.folder)];
  expect(current?.clusterId).toMatch(/./);
  expect(current?.clusterId).not.toBe(old?.clusterId);

  const added = await sendFile(first, ann, 'new');
  const stray = await sendFile(second, ann, 'stray');
  expect(await textsAt(second, ann)).toEqual(['kept', 'lost', 'stray']);
  // A cluster deletes only in the folder to which it writes.
  const oldObjects = joinPath(minio.folder, bucket, report.old_bucket_folder ?? '');
  expect(await chunksIn(oldObjects, stray)).toHaveLength(1);
  await rm(oldObjects, { recursive: true });
  expect(JSON.parse(succeeded(await recover()))).toMatchObject({ ...report, already: true, running: true });

  const token = await cluster.token();
  expect((await second.join(token)).stderr).toContain('--after-recovery');
  expect((await second.join(token, '--after-recovery')).stderr).toContain('node2 is still running');
  await second.stop();
  const abandoned = joinPath(recoveryFolder(dirname(second.folder), 'node2'), 'node2');
  await cp(second.folder, abandoned, {
    recursive: true,
    filter: async (path) => !(await lstat(path)).isSocket(),
  });
  succeeded(await second.join(token, '--after-recovery'));
  await second.start();
  succeeded(await second.join(token, '--after-recovery'));
  expect(await textsAt(second, ann)).toEqual(['kept', 'new']);
  expect(await contentAt(second, ann, kept)).toBe('kept');
  expect(await contentAt(second, ann, added)).toBe('new');
}, 900_000);

it('hand-written peers are recovered from the newest folder, with an unchanged file, and grow by join', async () => {
  const cluster = await TestCluster.start(4);
  const [first, second] = [cluster.node(0), cluster.node(1)];
  const ann = await joinSurely(first.client, 'ann');
  await first.stop();
  const [collected, missing] = [
    await sendFile(second, ann, 'plan.txt'),
    await sendFile(second, ann, 'gone.txt'),
  ];
  await textsAt(second, ann);
  await Promise.all(cluster.others(0).map(async (node) => node.kill()));
  for (const node of cluster.others(0, 1)) await node.loseData();
  await loseFile(second.dataFolder, missing);
  const config = await readFile(first.configPath, 'utf8');
  const other = await ManagedNode.create('zeta');
  const words = [
    'recover',
    first.configPath,
    '--node-id',
    'node1',
    '--peer-port',
    String(await freePorts(1)),
  ];

  const asked = await other.command(...words);
  expect(asked.stderr).toContain('Add --yes');
  expect(asked.stdout).toMatch(
    /node2 has the newest data, which will be used[^]*last write[^]*gone\.txt \(8 bytes, from ann[^]*--no-sessions/,
  );
  expect(asked.stdout).not.toContain('plan.txt');
  expect(await readdir(dirname(first.dataFolder))).toEqual(['node1', 'node2']);

  succeeded(await other.command(...words, '--yes', '--no-sessions'));
  expect(await readFile(first.configPath, 'utf8')).toBe(config);
  const twice = await other.command('recover', second.configPath, '--node-id', 'node2', '--yes');
  expect(twice.stderr).toContain(`second live cluster, because node1 (${first.dataFolder})`);
  await first.start();
  expect(await refusalOf(textsAt(first, ann))).toMatch(/unauthenticated/i);
  const again = await login(connect(first.address), 'ann');
  expect(await contentAt(first, again, collected)).toBe('plan.txt');
  succeeded(
    await other.join(succeeded(await other.command('node', 'token', '--config', first.configPath)).trim()),
  );
  await other.start();
  expect(await textsAt(other, again)).toEqual(['plan.txt', 'gone.txt']);
}, 480_000);

itLong(
  'an intact survivor is preferred, and a damaged one is salvaged with a statement of the loss',
  async () => {
    const cluster = await TestCluster.start(3);
    const [damaged, lost, intact] = [cluster.node(0), cluster.node(1), cluster.node(2)];
    const ann = await joinSurely(damaged.client, 'ann');
    await sendFile(intact, ann, 'early');
    await textsAt(intact, ann);
    await intact.stop();
    await sendFile(damaged, ann, 'late');
    await textsAt(damaged, ann);
    await Promise.all([damaged.stop(), lost.kill()]);
    await lost.loseData();
    zeroBlock(damaged.dataFolder, 'log', new Random(1));
    const home = await temporaryFolder();
    takeCopy(damaged.dataFolder, joinPath(home, 'damaged'));
    const shell = await ManagedNode.create('zeta');
    const here = [damaged.configPath, '--node-id', damaged.id];
    const peerPort = String(await freePorts(1));
    const recover = async (...words: string[]) =>
      shell.command('recover', ...here, '--peer-port', peerPort, ...words);
    const backUp = async (name: string): Promise<unknown> =>
      JSON.parse(succeeded(await shell.command('--json', 'backup', joinPath(home, name), ...here)));

    await intact.launch();
    await eventually('the intact node responds', async () =>
      (await recover('--salvage')).stdout.includes(
        'Recommended: run recover on an intact node instead (node3)',
      ),
    );
    expect(await backUp('salvaged')).toMatchObject({
      messages: 2,
      salvaged: { kind: 'log' },
      intact_nodes: ['node3'],
    });
    await intact.kill();
    await damaged.launch();
    await eventually('the damaged node tells its verdict, and does not count as a voter', async () => {
      const { stdout, stderr } = await shell.command('recover', intact.configPath, '--node-id', intact.id);
      return stdout.includes(`:${damaged.raftPort}): damaged (`) && stderr.includes('Add --yes');
    });
    await damaged.kill();
    const { stdout: plan } = await recover();
    expect(plan).toMatch(
      /node1 .*: damaged \([^]*the intact data from node3 will be used. To lose less data, add --salvage/,
    );
    expect(plan).not.toContain('enough nodes survive to form a majority');
    expect(succeeded(await recover('--salvage', '--yes'))).toMatch(/data on node1 is damaged .*Its database/);
    await damaged.start();
    expect(await textsAt(damaged, ann)).toEqual(['early', 'late']);

    await damaged.kill();
    putBackCopy(damaged.dataFolder, joinPath(home, 'damaged'));
    deleteFile(damaged.dataFolder, 'member');
    expect(await backUp('beside')).toMatchObject({ messages: 1, source: 'node3' });
    const elsewhere = joinPath(home, 'intact');
    await rename(intact.dataFolder, elsewhere);
    expect((await recover('--yes')).stderr).toMatch(/no consistent state can be read.*--from/);
    expect(JSON.parse(succeeded(await recover('--from', elsewhere, '--yes', '--json')))).toMatchObject({
      source: 'node3',
      salvaged: null,
      survivors: [
        { state: 'damaged', damage: { kind: 'missing' } },
        { state: 'folder' },
        { state: 'unreachable' },
      ],
    });
    await damaged.start();
    expect(await textsAt(damaged, ann)).toEqual(['early']);
  },
  480_000,
);
