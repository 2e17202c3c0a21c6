import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { assert, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { processTree } from '../../harness/process-tree.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { FolderTarget } from '../../src/data/repository/folder-target.js';
import { listSnapshots } from '../../src/data/repository/list-snapshots.js';
import { readSnapshot } from '../../src/data/repository/read-snapshot.js';
import { ConfigFile } from '../../src/config/config-file.js';
import { parseConfig } from '../../src/config/config.js';
import { backUpNow } from '../../src/operations/scheduled-backups/back-up-now.js';
import { runBackup } from '../../src/operations/scheduled-backups/run-backup.js';
import { noBlobs } from '../../src/storage/blobs/no-blobs.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp } from '../testkit/client/api-client.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const identity = await generateIdentity();
const recipients = [await identityToRecipient(identity)];
const { signal } = new AbortController();
const timeout = 180_000;

async function hangingBucket() {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket
      .resume()
      .on('error', () => undefined)
      .on('close', () => sockets.delete(socket));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { sockets, s3: { endpoint, bucket: 'backups', access_key: 'a', secret_key: 'b' } };
}

async function withoutServer(settings: object) {
  const folder = await temporaryFolder();
  const text = JSON.stringify({ server_data: folder, backup: { ...settings, recipients } });
  const { backup, ...config } = parseConfig(ConfigFile.parse('test', text), {});
  assert(backup);
  const store = await LmdbStore.open({ folder });
  onTestFinished(async () => store.close());
  return {
    config: { ...config, backup },
    store,
    contents: noBlobs,
    signal,
    clock: { now: Date.now, confirmedNow: Date.now },
  };
}

/** False for a process that has ended. */
function isBackup(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('scheduled-backup.js');
  } catch {
    return false;
  }
}

it('shows a failing target to administrators only, and then a good backup', async () => {
  const home = await temporaryFolder();
  const folder = join(home, 'backups');
  await writeFile(folder, '');
  const time_utc = new Date(Date.now() + 12 * 3_600_000).toISOString().slice(11, 16);
  const { address, webAddress, configPath } = await ServerProcess.start(home, {
    config: { backup: { folder, recipients, time_utc } },
  });
  const run = async (...words: string[]) => (await new CommandLine(home, address).run(words)).out;
  const metrics = async () => (await fetch(`${webAddress}/metrics`)).text();
  const client = connect(address);
  const ann = await signUp(client, 'ann');
  await expect.poll(metrics, { timeout, interval: 250 }).toMatch(/^holdfast_backup_failures [1-9]/m);
  expect(await run('status', '--config', configPath)).toMatch(
    /No backup has succeeded yet.\nThe last attempt failed .*part of the path is a file/,
  );
  expect(await run('doctor', '--config', configPath)).toMatch(/WARNING .*The last attempt failed/);
  expect((await client.cluster.getStatus({}, ann)).backupSchedule).toBeUndefined();
  await run('admin', 'role', 'ann', 'owner', '--config', configPath);
  expect((await client.cluster.getStatus({}, ann)).backupSchedule?.target).toBe(folder);

  await rm(folder);
  const { snapshot, time } = await backUpNow({ configPath, nodeId: undefined, env: {}, signal });
  expect(JSON.parse(await run('--json', 'admin', 'last-backup', '--config', configPath))).toMatchObject({
    backup_time: new Date(time).toISOString(),
    due: false,
    backup_schedule: {
      failures: 0,
      on_data_disk: true,
      last_success: { snapshot },
      last_failure: { node_id: 'standalone' },
    },
  });
  expect(await metrics()).toContain(`holdfast_backup_last_success_timestamp_seconds ${time / 1_000}`);
  const { trailer } = await checkBackup(readSnapshot(new FolderTarget(folder), snapshot, [identity]));
  expect(trailer.counts.accounts).toBe(1);
  expect(await run('doctor', '--config', configPath)).toMatch(/WARNING .*on the same disk as the data/);
});

itLong('serves beside a hanging target, and its backup ends with it', async () => {
  const { s3, sockets } = await hangingBucket();
  const server = await ServerProcess.start(await temporaryFolder(), {
    config: { backup: { s3, recipients } },
  });
  const hanging = async () => {
    await eventually(
      'a backup hangs',
      () => sockets.size > 0 && processTree(server.pid).some(isBackup),
      timeout,
    );
    return processTree(server.pid).find(isBackup) ?? 0;
  };
  await signUp(connect(server.address), 'ann');
  const first = await hanging();
  expect(getPriority(first)).toBe(Math.min(getPriority() + 10, 19));
  await signUp(connect(server.address), 'ben');
  expect(await server.stop()).toBe(0);
  await eventually('it has ended', () => !isBackup(first));
  await server.start();
  const second = await hanging();
  process.kill(server.pid, 'SIGKILL');
  await eventually('it has ended', () => !isBackup(second));
});

it('gives up a backup without progress', async () => {
  const options = await withoutServer({ s3: (await hangingBucket()).s3 });
  expect((await runBackup({ ...options, stallTimeout: 500 })).error).toContain('no progress');
});

itLong('rotates only while the time is confirmed', async () => {
  const folder = await temporaryFolder();
  const options = await withoutServer({ folder, keep: { last: 1, daily: 0, weekly: 0 } });
  const counts: number[] = [];
  for (const confirmedNow of [Date.now, () => undefined, Date.now]) {
    expect((await runBackup({ ...options, clock: { now: Date.now, confirmedNow } })).error).toBeUndefined();
    counts.push((await listSnapshots(new FolderTarget(folder))).snapshots.length);
  }
  expect(counts).toEqual([1, 2, 1]);
});
