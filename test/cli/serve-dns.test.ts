import { Resolver } from 'node:dns/promises';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { ManagedCluster, ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';
import { ParentZoneServer } from '../testkit/external/parent-zone-server.js';
import { itLong } from '../testkit/runner/how-often.js';

const timeout = 400_000;
const patience = { timeout: 90_000, interval: 500 };
const zone = 'chat.example.org';
const url = `http://${zone}`;

/** Changes the node's configuration, and returns the port of its name server. */
async function configure(node: ManagedNode, parent: ParentZoneServer, dns: object | false): Promise<number> {
  const [port = 0] = await freePorts(1);
  await mkdir(node.dir, { recursive: true });
  const before = JSON.parse(await readFile(node.configPath, 'utf8').catch(() => '{}')) as object;
  const own = { port, listen: ['127.0.0.2'], resolver: `127.0.0.2:${parent.address.port}` };
  await writeFile(node.configPath, JSON.stringify({ ...before, dns: dns && { ...own, ...dns } }));
  return port;
}

async function delegation(node: ManagedNode): Promise<unknown> {
  const { stdout, stderr } = await node.run('node', 'dns', '--json');
  return stdout === '' ? stderr : JSON.parse(stdout);
}

async function conditions(node: ManagedNode): Promise<string[]> {
  const status = JSON.parse((await node.run('status', '--json')).stdout) as { conditions: { id: string }[] };
  return status.conditions.map(({ id }) => id).filter((id) => /DNS|DELEGATION|NAME_SERVER|SETTING/.test(id));
}

it('init refuses what cannot be delegated, and points out a private address', { timeout }, async () => {
  const node = await ManagedNode.create('alpha');
  for (const [flags, text] of [
    [['--serve-dns', '--url', 'http://example.org'], 'including those for email'],
    [['--serve-dns'], 'needs a --url with a domain name'],
    [['--public-address', '203.0.113.1'], 'needs --serve-dns'],
    [['--serve-dns', '--public-address', 'alpha.example'], 'Use an IP address'],
  ] as const) {
    const { status, stderr } = await node.init(...flags);
    expect([status, stderr]).toEqual([2, expect.stringContaining(text)]);
  }
  expect(existsSync(node.configPath)).toBe(false);
  await configure(node, await ParentZoneServer.start(), {});
  expect(succeeded(await node.init('--url', url, '--serve-dns'))).toMatch(
    /private address 127\.0\.0\.1.*--public-address/,
  );
});

itLong('the operator is told which records to create and to delete', { timeout }, async () => {
  const parent = await ParentZoneServer.start();
  const [alpha, beta] = [await ManagedNode.create('alpha'), await ManagedNode.create('beta')];
  const port = await configure(alpha, parent, {});
  const first = succeeded(await alpha.init('--url', url, '--serve-dns', '--public-address', '203.0.113.1'));
  expect(first).toContain(
    `\n${zone}.       3600 IN NS   alpha.${zone}.\nalpha.${zone}. 3600 IN A    203.0.113.1\n`,
  );
  expect(first).not.toContain('Warning');
  const squatter = createServer().listen(port, '127.0.0.2');
  onTestFinished(() => void squatter.close());
  await once(squatter, 'listening');
  await alpha.start();
  await expect
    .poll(async () => conditions(alpha), patience)
    .toEqual(['NAME_SERVER_FAILING', 'DELEGATION_MISSING']);
  squatter.close();
  await expect.poll(async () => conditions(alpha), patience).not.toContain('NAME_SERVER_FAILING');
  parent.lines = first.split('\n');
  expect(succeeded(await alpha.run('node', 'dns'))).toContain('; The delegation matches.');

  const token = succeeded(await alpha.run('node', 'token')).trim();
  await configure(beta, parent, {});
  const second = succeeded(await beta.join(token, '--public-address', '203.0.113.2'));
  await beta.start();
  await beta.awaitVote();
  const glue = { name: `beta.${zone}`, type: 'A', value: '203.0.113.2', ttl: 3_600 };
  const records = [{ name: zone, type: 'NS', value: glue.name, ttl: 3_600 }, glue];
  await expect
    .poll(async () => delegation(alpha), patience)
    .toMatchObject({ zone, delegation: 'differs', differences: [{ kind: 'missing', create: records }] });
  parent.lines = `${first}${second}`.split('\n');
  expect(await delegation(beta)).toMatchObject({ delegation: 'matches', warnings: [], reason: null });

  expect(JSON.parse(succeeded(await alpha.run('node', 'remove', 'beta', '--json')))).toMatchObject({
    dns_records: records,
  });
  await expect
    .poll(async () => delegation(alpha), patience)
    .toMatchObject({ differences: [{ kind: 'stale', delete: records }] });
  expect((await alpha.run('node', 'dns')).status).toBe(1);
});

itLong('a cluster switches to answering DNS and back, node by node', { timeout }, async () => {
  const parent = await ParentZoneServer.start();
  const aRecord = `${zone}. 60 IN A 127.0.0.1`;
  parent.lines = [aRecord];
  // With refuse_when_cut_off, the nodes don't look up the URL.
  const { nodes } = await ManagedCluster.start(3, { url, refuse_when_cut_off: false });
  const [first, ...others] = nodes as [ManagedNode, ManagedNode, ManagedNode];
  const restart = async (node: ManagedNode, dns: object | false): Promise<number> => {
    const port = await configure(node, parent, dns);
    await node.stop();
    // A write through another node.
    succeeded(await (node === first ? others[0] : first).run('admin', 'invite'));
    await node.start();
    return port;
  };
  const addressOf = (node: ManagedNode): string => `203.0.113.${nodes.indexOf(node) + 1}`;
  const port = await restart(first, { addresses: [addressOf(first)] });
  await expect.poll(async () => conditions(first), patience).toEqual(['DELEGATION_UNUSED', 'DNS_PARTLY_ON']);
  for (const node of others) await restart(node, { addresses: [addressOf(node)] });
  await expect
    .poll(async () => delegation(first), patience)
    .toMatchObject({ delegation: 'unused', warnings: [] });
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.2:${port}`]);
  await expect
    .poll(async () => (await resolver.resolve4(zone)).sort(), patience)
    .toEqual(nodes.map(addressOf));

  parent.lines = (await first.run('node', 'dns')).stdout.split('\n');
  expect(await delegation(first)).toMatchObject({ delegation: 'matches' });
  await expect.poll(async () => conditions(first), patience).toEqual([]);

  parent.lines = [aRecord];
  for (const node of nodes) await restart(node, false);
  await expect.poll(async () => conditions(first), patience).toEqual([]);
});
