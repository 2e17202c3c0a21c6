import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { newestSchema } from '../../src/chat/store-access/schema.js';
import { holdFileName, writeHold } from '../../src/node/migrations/hold-file.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { putSurely } from '../testkit/etcd/etcd-keys.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('one held node holds the cluster, until any node finalizes the upgrade', async () => {
  const folder = await temporaryFolder();
  const peers = Object.fromEntries(
    (await freePorts(3)).map((port, i) => [`node${i + 1}`, `127.0.0.1:${port}`]),
  );
  const dataOf = (id: string): string => join(folder, id, 'data');
  const isHeld = (id: string): boolean => existsSync(join(dataOf(id), holdFileName));
  const start = async (nodeId: string) =>
    ServerProcess.start(join(folder, nodeId), { config: { distributed_mode: true, peers }, nodeId });
  // A PATH without journalctl, so that the machine's own journal is never read.
  const shell = new CommandLine(folder, '', { PATH: folder });
  const run = async (id: string, ...words: string[]) =>
    shell.run(['--json', ...words, '--config', join(folder, id, 'config.json'), '--node-id', id]);
  const stateOf = async (id: string) => objects((await run(id, 'upgrade', 'status')).out)[0];
  for (const id of Object.keys(peers)) await mkdir(dataOf(id), { recursive: true });
  // A cluster that is founded under a hold gets the older schema.
  const older = newestSchema - 1;
  await writeHold(dataOf('node1'), { schema: older, time: Date.now() });
  const [first, second] = await Promise.all([start('node1'), start('node2')]);
  expect((await run('node2', 'upgrade', 'finalize')).err).toContain('has never started');
  const third = await start('node3');
  await eventually('every node has saved the hold', () => Object.keys(peers).every(isHeld));
  expect(await stateOf('node3')).toMatchObject({ state: 'held', schema: older });

  await first.stop();
  expect(await stateOf('node1')).toMatchObject({ state: 'held', nodes: null });
  expect((await run('node1', 'upgrade', 'finalize')).err).toContain('node1 is stopped');
  const { client, close } = await openLocalEtcd(dataOf('node2'), 'node2');
  const announce = async (record: object) =>
    putSurely(client, 'n/node1', Buffer.from(JSON.stringify({ server: '', web: '', ...record })));
  await announce({ schema: older });
  expect((await run('node2', 'upgrade', 'finalize')).err).toContain('node1 last ran an older version');
  await announce({ schema: newestSchema, hold: { schema: older, time: 0 } });
  await close();
  const finalized = await run('node2', 'upgrade', 'finalize');
  expect(objects(finalized.out)).toMatchObject([{ schema: newestSchema, changed: true }]);

  expect(isHeld('node1')).toBe(true);
  await first.start();
  await eventually('no hold is left', () => !Object.keys(peers).some(isHeld));
  expect(await stateOf('node1')).toMatchObject({ state: 'finished' });

  await Promise.all([second.stop(), third.stop()]);
  const path = join(folder, 'bundle.json');
  const bundled = await run('node1', 'support-bundle', path);
  expect(objects(bundled.out)).toMatchObject([{ missing: [{ part: 'journal' }] }]);
  expect(await readFile(path, 'utf8')).toContain("this server's hold no longer applies");
}, 120_000);
