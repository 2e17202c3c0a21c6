import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freeStartPort } from '../../harness/free-port.js';
import { processTree } from '../../harness/process-tree.js';
import { PeerClient } from '../../src/cluster/etcd-supervisor/peer-client.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const size = 3;

/** Of the gRPC, Raft and web ports of all nodes, from the first one. */
const offsets = [0, 1_000, -808].flatMap((first) => [first, first + 1, first + 2]);

/** `holdfast cluster`, without a terminal. It ends with its test. */
class Launcher {
  output = '';

  private constructor(private readonly child: ChildProcess) {
    child.stdout?.on('data', (chunk) => (this.output += String(chunk)));
    child.stderr?.on('data', (chunk) => (this.output += String(chunk)));
  }

  static start(data: string, startPort: number): Launcher {
    const args = ['cluster', '--nodes', String(size), '--start-port', String(startPort), '--data', data];
    const env = { PATH: process.env.PATH, HOLDFAST_ETCD_MIRROR: 'off' };
    const child = spawn(process.execPath, [program, ...args], { env, stdio: ['ignore', 'pipe', 'pipe'] });
    const launcher = new Launcher(child);
    onTestFinished(async () => {
      const tree = processTree(child.pid ?? 0);
      child.kill('SIGKILL');
      for (const pid of tree.slice(1)) {
        try {
          process.kill(pid, 'SIGKILL');
        } catch {
          // Gone already.
        }
      }
      await launcher.ended();
    });
    return launcher;
  }

  async says(text: string): Promise<void> {
    await eventually(`it says ${text}`, () => this.output.includes(text), 60_000);
  }

  get pid(): number {
    return this.child.pid ?? 0;
  }

  async ended(): Promise<number | null> {
    if (this.child.exitCode === null && this.child.signalCode === null) await once(this.child, 'exit');
    return this.child.exitCode;
  }

  async interrupt(): Promise<number | null> {
    this.child.kill('SIGINT');
    return this.ended();
  }
}

it('runs a cluster, says what it tolerates, goes on without a node, and continues where it was', async () => {
  const folder = await temporaryFolder();
  const data = join(folder, 'nodes');
  const startPort = await freeStartPort(offsets);
  const launcher = Launcher.start(data, startPort);
  await launcher.says('The cluster can survive 1 node failure.');
  await launcher.says('The first person to open this link becomes its owner:');
  expect(launcher.output).toMatch(new RegExp(`http://localhost:${startPort - 808}/#/signup/\\S+`));
  const servers = ['--server', `localhost:${startPort + 1}`];
  const shell = new CommandLine(join(folder, 'home'), '');
  for (const name of ['ann', 'ben']) {
    const made = await shell.run([...servers, 'account', 'create', name], 'correct horse\n');
    expect([made.status, made.err]).toEqual([0, expect.anything()]);
  }
  // A node that is late to answer another one counts as unreachable for that moment.
  const status = async (...flags: string[]) => (await shell.run(['--as', 'ann', ...flags, 'status'])).out;
  await expect
    .poll(async () => JSON.parse(await status('--json')) as unknown)
    .toMatchObject({
      faults_tolerated_now: 1,
      faults_tolerated_max: 1,
      nodes: [1, 2, 3].map((n) => ({
        id: `node${n}`,
        health: 'healthy',
        server_address: `localhost:${startPort + n - 1}`,
        raft_address: `localhost:${startPort + 1_000 + n - 1}`,
      })),
    });
  expect(await status()).toContain('node3');
  await expect.poll(status).toContain('The cluster can survive 1 node failure.');

  // Whoever has none of the nodes' certificates takes no part on their Raft ports.
  const stranger = new PeerClient({ scheme: 'http', tls: undefined });
  expect(await stranger.cluster(`localhost:${startPort + 1_000}`, { deadline: 2_000 })).toBeUndefined();

  const config = join(data, 'config.json');
  const members = async () => (await shell.run(['node', 'list', config, '--node-id', 'node1'])).out;
  await expect.poll(async () => (await members()).match(/voter {2}up/g)).toHaveLength(3);
  const unknown = await shell.run(['node', 'list', config, '--node-id', 'node9']);
  expect([unknown.status, unknown.err]).toEqual([
    2,
    expect.stringContaining('node9 is not one of the peers'),
  ]);

  const nodes = processTree(launcher.pid).slice(1);
  const second = await nodeProcess(launcher.pid, 1);
  process.kill(second, 'SIGKILL');
  await launcher.says('node2 ended by SIGKILL');
  await launcher.says('No fault tolerance: the next node failure stops the cluster.');
  const refused = await shell.run(['node', 'remove', config, '--node-id', 'node1', 'node3']);
  expect([refused.status, refused.err]).toEqual([1, expect.stringContaining('a majority needs 2')]);
  // The one that the login went through is gone; the command line knows the others.
  const sent = await shell.run(['--as', 'ann', 'send', 'ben', 'still here']);
  expect([sent.status, sent.err]).toEqual([0, expect.anything()]);
  expect(await launcher.interrupt()).toBe(0);
  // The member of the node that was killed is another's child by now, who has to take note of its end.
  await eventually('all of it has ended', () => nodes.every((pid) => processTree(pid).length === 0));

  const again = Launcher.start(data, startPort);
  await again.says('The cluster can survive 1 node failure.');
  expect((await shell.run(['--as', 'ben', 'read', 'ann'])).out).toContain('still here');
  expect(await again.interrupt()).toBe(0);
}, 180_000);

it('says why so many nodes end that no majority can come up, and ends', async () => {
  const folder = await temporaryFolder();
  const startPort = await freeStartPort(offsets);
  const others = [0, 1].map((i) => createServer().listen(startPort + i, 'localhost'));
  onTestFinished(() => others.forEach((server) => server.close()));
  const launcher = Launcher.start(join(folder, 'nodes'), startPort);
  expect(await launcher.ended()).toBe(1);
  // The last output can arrive after the exit.
  await launcher.says('holdfast: too few nodes could start to form a majority:');
  await launcher.says(`node2: port ${startPort + 1} is in use by another program. Stop that program`);
}, 60_000);

it('goes on without one node that cannot start, and says why', async () => {
  const startPort = await freeStartPort(offsets);
  const other = createServer().listen(startPort + 2, 'localhost');
  onTestFinished(() => void other.close());
  const launcher = Launcher.start(join(await temporaryFolder(), 'nodes'), startPort);
  await launcher.says(`port ${startPort + 2} is in use by another program`);
  await launcher.says('No fault tolerance: the next node failure stops the cluster.');
  expect(await launcher.interrupt()).toBe(0);
});

/** The pid of a node, by its number from 0: the launcher starts them in order. */
async function nodeProcess(launcher: number, number: number): Promise<number> {
  let found = 0;
  await eventually('the node runs', () => {
    const direct = processTree(launcher).filter((pid) => isNode(pid, `node${number + 1}`));
    found = direct[0] ?? 0;
    return found > 0;
  });
  return found;
}

function isNode(pid: number, id: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').endsWith(`--node-id\0${id}\0`);
  } catch {
    return false;
  }
}
