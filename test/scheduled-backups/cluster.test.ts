import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { assert, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { readSnapshot } from '../../src/data/repository/read-snapshot.js';
import { S3Target } from '../../src/data/repository/s3-target.js';
import { backUpNow } from '../../src/operations/scheduled-backups/back-up-now.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { startMinio } from '../testkit/external/minio.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const timeout = 240_000;

it('backs up into a bucket by itself, and through a node that lacks a file while another is dead', async () => {
  const identity = await generateIdentity();
  const bucket = { ...(await (await startMinio()).newBucket()), prefix: 'backups/' };
  const { endpoint, prefix, accessKey, secretKey } = bucket;
  const s3 = { endpoint, prefix, bucket: bucket.bucket, access_key: accessKey, secret_key: secretKey };
  const cluster = await TestCluster.start(3, {
    search: false,
    backup: { s3, recipients: [await identityToRecipient(identity)] },
  });
  const home = await temporaryFolder();
  const ann = new CommandLine(home, cluster.node(0).address);
  const succeeds = async (...words: string[]) =>
    (await ann.run(words, 'correct horse battery\n')).status === 0;
  await eventually(
    'ann is logged in',
    async () => (await succeeds('account', 'create', 'ann')) || succeeds('login', 'ann'),
    timeout,
  );
  for (const { webAddress } of cluster.nodes) {
    await expect
      .poll(async () => (await fetch(`${webAddress}/metrics`)).text(), { timeout, interval: 500 })
      .toMatch(/^holdfast_backup_last_success_timestamp_seconds [1-9]/m);
  }

  const [first, lacking, dead] = cluster.nodes;
  assert(first && lacking && dead);
  await dead.kill();
  await eventually(
    'a file is sent',
    async () => (await ann.run(['send', 'ann', '--file', first.configPath])).status === 0,
    timeout,
  );
  await rm(join(lacking.dataFolder, 'files'), { recursive: true });
  const signal = AbortSignal.timeout(timeout);
  const { snapshot, unreadable } = await backUpNow({
    configPath: lacking.configPath,
    nodeId: lacking.id,
    env: {},
    signal,
  });
  expect(unreadable).toBe(0);
  const { trailer } = await checkBackup(readSnapshot(new S3Target(bucket), snapshot, [identity]));
  expect(trailer.counts.files).toBeGreaterThan(0);
});
