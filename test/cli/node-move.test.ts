import { cp, lstat, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { namesHost } from '../../src/cluster/certs/node-certificate.js';
import { PkiFolder } from '../../src/cluster/certs/pki-folder.js';
import { freePorts } from '../../harness/free-port.js';
import { ManagedCluster, succeeded, type ManagedNode } from '../testkit/cluster/managed-cluster.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const timeout = 300_000;

async function configure(node: ManagedNode, host: string, path = node.configPath, more = {}): Promise<void> {
  const settings = JSON.parse(await readFile(node.configPath, 'utf8')) as object;
  const address = `${host}:${node.ports.raft}`;
  await writeFile(path, JSON.stringify({ ...settings, node: { id: node.id, address }, ...more }));
}

async function shows(node: ManagedNode, words: readonly string[], pattern: RegExp): Promise<void> {
  const matches = async () => pattern.test((await node.run(...words)).stdout);
  await eventually(`${words.join(' ')} shows ${pattern}`, matches, 60_000, 500);
}

it('a node takes a new IP address during its maintenance, and then removes itself', { timeout }, async () => {
  const [alpha, beta, gamma] = (await ManagedCluster.start(3, { search: false })).nodes;
  assert(alpha && beta && gamma);
  const listed = async () =>
    JSON.parse(succeeded(await alpha.run('node', 'list', '--json'))) as { members: { id: string }[] };
  const { members } = await listed();
  await shows(beta, ['node', 'maintenance', '--for', '30m'], /^Maintenance: node2 until/);
  await beta.stop();
  const clone = await temporaryFolder();
  await cp(beta.folder, join(clone, beta.id), {
    recursive: true,
    filter: async (path) => !(await lstat(path)).isSocket(),
  });
  const [port, webPort] = await freePorts(2);
  const cloneConfig = join(await temporaryFolder(), 'config.json');
  await configure(beta, '127.0.0.3', cloneConfig, { server_data: clone, port, web_port: webPort });
  const startClone = async () => (await beta.command('serve', cloneConfig)).stderr;
  await beta.start();

  expect(await startClone()).toContain('node2 is already running at');
  expect((await alpha.run('node', 'move', 'node2', '127.0.0.3')).stderr).toContain('node2 is still running');

  await beta.stop();
  expect((await beta.run('status')).stderr).toContain('The node node2 is not running');
  await configure(beta, '127.0.0.2');
  const address = `127.0.0.2:${beta.ports.raft}`;
  const early = await beta.command('serve', beta.configPath);
  expect([early.status, early.stderr]).toEqual([1, expect.stringContaining(`node move node2 ${address}`)]);
  expect(
    JSON.parse(succeeded(await alpha.run('node', 'move', 'node2', '127.0.0.2', '--json'))),
  ).toMatchObject({
    member: { name: 'node2', address },
  });
  await beta.start();
  await shows(gamma, ['status'], /^node2 +\w+ +healthy .* 127\.0\.0\.2:/m);
  await shows(beta, ['status'], /^Maintenance: node2 until/m);
  expect((await listed()).members.map(({ id }) => id)).toEqual(members.map(({ id }) => id));
  expect(namesHost((await new PkiFolder(beta.folder).readCertificate()) ?? '', '127.0.0.2')).toBe(true);
  expect(await startClone()).toContain(`node2 has moved to ${address}`);
  expect((await alpha.run('node', 'move', 'node2', '127.0.0.1')).stderr).toContain('cannot go back');

  const removal = await beta.run('node', 'remove', 'node2');
  expect([removal.status, removal.stdout]).toEqual([0, 'node2 is no longer a member.\n']);
  expect(removal.stderr).toMatch(/^Warning: Without node2.*\n.*\nWarning: The cluster now has 2 nodes/);
  expect(await beta.ended()).toBe(2);
});

it('the only node of a cluster takes a new IP address by itself', { timeout }, async () => {
  const [node] = (await ManagedCluster.start(1, { search: false })).nodes;
  assert(node);
  await node.stop();
  await configure(node, '127.0.0.2');
  await node.start();
  await shows(node, ['node', 'list'], /^node1 +127\.0\.0\.2:\d+ +voter +up/m);
});
