import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { ManagedCluster, ManagedNode, succeeded, type Result } from '../testkit/cluster/managed-cluster.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const timeout = 400_000;

function expectRefusal({ status, stderr }: Result, text: string): void {
  expect(stderr.trim().split('\n')).toEqual([expect.stringContaining(text)]);
  expect(status).toBe(1);
}

function ownerLink(result: Result): string | null {
  return (JSON.parse(succeeded(result)) as { owner_link: string | null }).owner_link;
}

it('init makes a service by invitation, can be repeated, and takes a backup', { timeout }, async () => {
  const node = await ManagedNode.create('alpha');
  await mkdir(node.dir);
  await writeFile(node.configPath, '// Ours\n{ "search": false }');
  const first = ownerLink(await node.init('--json')) ?? '';
  expect(first).toContain(`${node.webAddress}/#/signup/`);
  const written = await readFile(node.configPath, 'utf8');
  expect(written).toMatch(/Ours.*"search": false/s);
  await node.start();
  const second = ownerLink(await node.init('--json')) ?? '';
  expect(await readFile(node.configPath, 'utf8')).toBe(written);

  const shell = new CommandLine(await temporaryFolder(), node.address);
  const signUp = async (...words: string[]) =>
    shell.run(['account', 'create', 'ann', ...words], 'correct horse\n');
  expect((await signUp()).err).toContain('REGISTRATION_INVITED');
  expect((await signUp('--invitation', first)).err).toContain('INVITATION_ENDED');
  expect(await signUp('--invitation', second)).toMatchObject({ status: 0 });
  expect(ownerLink(await node.init('--json'))).toBeNull();
  expectRefusal(await node.init('--node-id', 'other'), 'contains the data of node alpha');

  const backup = join(node.dir, 'all.backup');
  succeeded(await node.run('admin', 'registration', 'closed'));
  succeeded(await node.command('backup', backup, node.configPath));
  const other = await ManagedCluster.start(1);
  expectRefusal(await node.join(await other.token()), 'is not in the cluster that issued this token');
  const [target] = other.nodes as [ManagedNode];
  succeeded(await target.command('restore', backup, target.configPath));
  expect(succeeded(await target.run('admin', 'accounts'))).toMatch(/ann.*owner/);
  expect(succeeded(await target.run('admin', 'registration', '--json'))).toContain('closed');

  await node.kill();
  await rm(join(node.folder, 'etcd'), { recursive: true });
  await expect(node.start()).rejects.toThrow(/the data of alpha in \S+ is missing/);
  await rm(node.folder, { recursive: true });
  expectRefusal(await node.init(), "is for an existing cluster, but the node's data is missing from");
});

it('a refused join leaves no member, and repeating it costs no further use', { timeout }, async () => {
  const folder = await temporaryFolder();
  const secret = join(folder, 'secret');
  await writeFile(secret, 'shared-with-coturn');
  const calls = { turn: ['turn:127.0.0.1:1'], turn_secret_file: secret };
  const cluster = await ManagedCluster.start(1, { calls, site: 'berlin' });
  const [first] = cluster.nodes as [ManagedNode];
  const node = await cluster.newNode();
  const token = await cluster.token('--uses', '1');
  expectRefusal(await node.join(token.slice(0, -9)), 'token');
  expectRefusal(await node.join(token, '--peer-port', String(first.ports.peer)), 'is in use');
  await rm(secret);
  expectRefusal(await node.join(token), `"calls.turn_secret_file" needs the file ${secret}`);
  expect(existsSync(node.configPath)).toBe(false);

  await writeFile(secret, 'shared-with-coturn');
  const piped = await new CommandLine(folder, '').start(['join', '--json', ...node.flags], `${token}\n`);
  expect(JSON.parse(piped.out)).toMatchObject({ node_id: 'node2', url: first.webAddress, running: false });
  const settings: unknown = JSON.parse(await readFile(node.configPath, 'utf8'));
  expect(settings).toMatchObject({ calls, host: '127.0.0.1' });
  expect(settings).not.toHaveProperty('site');
  expect((await stat(node.configPath)).mode & 0o077).toBe(0);
  expect(await first.members()).toEqual(['node1']);

  await node.start();
  await node.awaitVote();
  await writeFile(join(folder, 'token'), token);
  expect(
    succeeded(await node.command('join', '--token-file', join(folder, 'token'), ...node.flags)),
  ).toContain('is running');
  expectRefusal(await node.init(), 'has already joined a cluster');
  expectRefusal(await first.run('node', 'add', 'node3', '127.0.0.1:1'), 'with a token');
  const policy = async () => (await fetch(first.webAddress)).headers.get('content-security-policy');
  await expect.poll(policy).toContain(node.webAddress);
  expect(succeeded(await first.run('node', 'remove', 'node2'))).toBe('node2 is no longer a member.\n');
  expect(await node.ended()).toBe(2);
  await expect.poll(policy).not.toContain(node.webAddress);
  expectRefusal(await node.join(token), 'has been removed');
});
