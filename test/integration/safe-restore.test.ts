import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, rename, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { claimStore } from '../../src/data/store-io/fill-store.js';
import { restoreData } from '../../src/operations/backup/restore-data.js';
import { readConfig } from '../../src/config/config.js';
import { openStore } from '../../src/operations/operator/open-store.js';
import { withNodeStore } from '../../src/server/run-briefly.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, password, refusalOf } from '../testkit/client/api-client.js';
import { ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';
import { backedUpServer } from '../testkit/data/backed-up-server.js';
import { noWait } from '../testkit/data/transfer.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Old = Awaited<ReturnType<typeof backedUpServer>>;

const killer = fileURLToPath(new URL('../testkit/server/kill-at-each-step.js', import.meta.url));
const timeout = 180_000;

async function statusOf(webPort: number, path: string, init?: RequestInit): Promise<number> {
  const response = await fetch(`http://127.0.0.1:${webPort}${path}`, init);
  await response.arrayBuffer();
  return response.status;
}

/** Bots and webhooks have sessions like people. */
async function expectNothingRevoked({ ann, readTexts }: Old, port: number, webPort: number): Promise<void> {
  const address = `127.0.0.1:${port}`;
  expect(await refusalOf(readTexts(address))).toMatch(/^Unavailable/);
  const stream = connect(address).messages.subscribe({}, ann)[Symbol.asyncIterator]();
  expect(await refusalOf(stream.next())).toMatch(/^Unavailable/);
  const post = {
    method: 'POST',
    body: '{}',
    headers: { ...ann.headers, 'content-type': 'application/json' },
  };
  expect([
    await statusOf(webPort, '/holdfast.v1.SessionService/ListSessions', post),
    await statusOf(webPort, `/hooks/${ann.headers.authorization.split(' ')[1]}`, post),
    await statusOf(webPort, '/files/link/old.link'),
    await statusOf(webPort, '/files/some', ann),
  ]).toEqual([503, 503, 503, 503]);
}

async function expectUnavailable(old: Old, port: number, webPort: number): Promise<void> {
  await expectNothingRevoked(old, port, webPort);
  const { accounts, sessions } = connect(`127.0.0.1:${port}`);
  expect(await refusalOf(accounts.createAccount({ username: 'stranger', password }))).toMatch(/^Unavailable/);
  expect(await refusalOf(sessions.login({ username: 'ann', password }))).toMatch(/^Unavailable/);
  expect(await statusOf(webPort, '/sign-in?code=BCDF-GHJK')).toBe(503);
  await eventually('the node is not ready', async () => (await statusOf(webPort, '/readyz')) === 503);
}

it(
  'an empty cluster revokes nothing, and is unavailable once a restore has begun',
  async () => {
    const old = await backedUpServer();
    const [port = 0, webPort = 0, raft] = await freePorts(3);
    const config = {
      host: '127.0.0.1',
      port,
      web_port: webPort,
      distributed_mode: true,
      peers: { node1: `127.0.0.1:${raft}` },
    };
    const node = await ServerProcess.start(await temporaryFolder(), { config, nodeId: 'node1' });
    await expectNothingRevoked(old, port, webPort);

    const { sha256 } = (await checkBackup(createReadStream(old.file))).trailer;
    const store = await openStore(readConfig(node.configPath, {}, 'node1'));
    await claimStore(store, { noun: 'restore', sha256, random: randomBytes, wait: noWait });
    await store.close();
    await expectUnavailable(old, port, webPort);

    expect(await old.shell.run(['restore', old.file, node.configPath, '--node-id', 'node1'])).toMatchObject({
      status: 0,
    });
    expect(await old.readTexts(node.address)).toEqual(['hello']);
    await eventually('the node is ready', async () => (await statusOf(webPort, '/readyz')) === 200);
    await connect(node.address).sessions.logout({}, old.ann);
    expect(await refusalOf(old.readTexts(node.address))).toBe('Unauthenticated SESSION_ENDED');
  },
  timeout,
);

itLong(
  'peers wait for a restore from before their first start, which survives a kill at each step',
  async () => {
    const old = await backedUpServer();
    const { at } = old;
    const [port = 0, webPort = 0, raft1, raft2] = await freePorts(4);
    const cluster = {
      host: '127.0.0.1',
      distributed_mode: true,
      peers: { node1: `127.0.0.1:${raft1}`, node2: `127.0.0.1:${raft2}` },
    };
    const restore = ['restore', old.file, await old.newConfig('new', cluster), '--node-id', 'node1'];
    await writeFile(at('steps'), '');
    const shell = new CommandLine(at('home'), '', {
      STEPS_FILE: at('steps'),
      STEPS_PATTERN: 'pending-restore',
    });
    let kills = 0;
    while (
      (await shell.spawn(process.execPath, ['--import', killer, program, ...restore]).ended()).status < 0
    )
      kills += 1;
    expect(kills).toBeGreaterThan(1);

    // As after a kill during the copy. This keeps the restore unfinished.
    const copy = at('new/pending-restore.backup');
    await rename(copy, `${copy}.part`);
    const launch = async (nodeId: string, own: object): Promise<ServerProcess> =>
      ServerProcess.launch(await temporaryFolder(), { nodeId, config: { ...cluster, ...own } });
    const first = await launch('node1', { server_data: at('new') });
    const second = await launch('node2', { port, web_port: webPort });
    await eventually(
      'both wait',
      () => [first, second].every(({ log }) => log.includes('waiting for a restore or import to finish')),
      60_000,
    );
    await expectUnavailable(old, port, webPort);

    await first.kill();
    await rename(`${copy}.part`, copy);
    await first.start();
    await second.serving();
    expect(await old.readTexts(second.address)).toEqual(['hello']);
    expect(await readdir(at('new'))).toEqual(['node1']);
  },
  timeout,
);

itLong(
  'a managed node is restored before its first start',
  async () => {
    const old = await backedUpServer();
    const node = await ManagedNode.create('alpha');
    succeeded(await node.init('--await-restore'));
    expect(succeeded(await node.command('restore', old.file, node.configPath))).toContain(
      'Restored 2 accounts',
    );
    await node.start();
    expect(await old.readTexts(node.address)).toEqual(['hello']);
    await node.kill();
    expect(succeeded(await node.command('restore', old.file, node.configPath))).toContain('already restored');

    const whileStarting = await restoreData({
      configPath: node.configPath,
      nodeId: undefined,
      env: {},
      withoutSessions: false,
      signal: new AbortController().signal,
      open: () => createReadStream(old.file),
      onChecked: () => undefined,
      runNode: async (config, work) => {
        await node.start();
        return withNodeStore(config, process.env, work);
      },
    });
    expect(whileStarting).toMatchObject({ server: 'running', already: true });
  },
  timeout,
);
