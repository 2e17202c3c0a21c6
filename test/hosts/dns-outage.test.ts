import { readFile } from 'node:fs/promises';
import { expect, it, onTestFailed } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { eventually } from '../../harness/deadline.js';
import type { Program } from '../../harness/program.js';
import { GuideSite } from '../testkit/hosts/guide-site.js';
import { NameServer } from '../testkit/hosts/name-server.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

const configPath = '/etc/holdfast/config.json';
const timeout = 90_000;

describeOnBed('a cluster whose nodes know each other by name', () => {
  it('goes on and starts without DNS, and returns to it', async () => {
    const site = await GuideSite.start(3, { realClock: true });
    const { hosts } = site;
    const [alpha, beta, gamma] = [site.host(0), site.host(1), site.host(2)];
    const dns = await NameServer.start(site.bed, hosts, [beta]);
    const nodes = new Map<Host, Program>();
    const logOf = (host: Host) => nodes.get(host)?.log ?? '';
    onTestFailed(() => hosts.forEach((host) => console.error(host.name, logOf(host).slice(-3_000))));
    const start = async (host: Host) => {
      const node = await host.launch(['/etc/bin/holdfast', 'serve', configPath]);
      nodes.set(host, node);
      await eventually(`${host.name} serves`, () => node.output.includes('Ctrl-C'), timeout);
    };
    const logged = async (text: string, where = hosts) =>
      eventually(`the logs say "${text}"`, () => where.every((host) => logOf(host).includes(text)), timeout);
    // `status` asks the other nodes by gRPC, and an invitation is a commit.
    const works = async (host: Host) => {
      const run = async () => site.shell(host, 'holdfast admin invite; holdfast status').catch(String);
      await expect.poll(run, { interval: 500, timeout }).toMatch(/#\/signup\/(.*\bhealthy\b){3}/s);
    };

    await site.shell(alpha, 'holdfast init --address alpha.example --url http://chat.example.org');
    await start(alpha);
    const token = (await site.shell(alpha, 'holdfast node token')).trim();
    await Promise.all(
      [beta, gamma].map(async (host) => {
        await site.shell(host, `holdfast join ${token} --address ${host.domainName}`);
        await start(host);
      }),
    );
    await works(alpha);
    for (const host of hosts) {
      const read = async () => readFile(host.path(`/var/lib/holdfast/${host.name}/names.json`), 'utf8');
      await expect.poll(read, { timeout }).toMatch(/alpha.*beta.*gamma/);
    }

    // Open links need no DNS, but a node that restarts needs new ones.
    await dns.fail('refuse');
    await logged('so this node is using its last known address, 10.0.0.1');
    expect(hosts.map(logOf).join()).not.toContain('etcd is using the other nodes');
    await nodes.get(gamma)?.kill();
    await start(gamma);
    await logged("etcd is using the other nodes' last known addresses");
    await works(gamma);
    const doctor = await site.shell(gamma, 'holdfast doctor || true');
    expect(doctor).toMatch(/alpha\.example does not resolve.*last known address, 10\.0\.0\.1/s);
    expect(doctor).toContain('Outbound: this node can reach both ports on alpha, beta.');

    await dns.fail('silent');
    await Promise.all([...nodes.values()].map(async (node) => node.kill()));
    await Promise.all(hosts.map(start));
    await works(beta);

    await dns.answer();
    await logged('the name alpha.example resolves again');
    await logged('etcd is using DNS again');
    await works(gamma);
  }, 600_000);
});
