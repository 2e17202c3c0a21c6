// Hosts of the test bed stand in for pods. They get the chart's arguments and Secrets, at the chart's paths.
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import type { Bed } from '../../harness/bed/bed.js';
import type { Host } from '../../harness/bed/host.js';
import type { Program } from '../../harness/program.js';
import { describeOnBed, startBed } from '../testkit/hosts/test-bed.js';

const chart = fileURLToPath(new URL('../../ops/helm', import.meta.url));
const holdfast = [process.execPath, fileURLToPath(new URL('../../bin/holdfast.js', import.meta.url))];
const domain = 'chat-peers.team.svc.cluster.local';
const polling = { timeout: 180_000, interval: 1_000 };

async function render(values: string): Promise<string> {
  const all = `url=https://chat.example.org,image=holdfast:1,${values}`;
  return (await promisify(execFile)('helm', ['template', 'chat', chart, '-n', 'team', '--set', all])).stdout;
}

const field = (manifest: string, key: string) => new RegExp(`^ +${key}: (.*)`, 'm').exec(manifest)?.[1] ?? '';
const secret = (manifest: string, key: string) => Buffer.from(field(manifest, key), 'base64');

class Pod {
  private static count = 0;

  private constructor(
    readonly name: string,
    readonly host: Host,
    private readonly manifest: string,
    private readonly webPort: number,
  ) {}

  /** With a new IP address and an empty volume. */
  static async create(bed: Bed, name: string, manifest: string): Promise<Pod> {
    const host = await bed.addHost(`pod${(Pod.count += 1)}`, { folders: ['/var/lib'], realClock: true });
    await host.run(['hostname', name]);
    await host.writeFile('/etc/holdfast/config.json', secret(manifest, 'config.json'));
    for (const file of ['ca.crt', 'tls.crt', 'tls.key'])
      await host.writeFile(`/etc/holdfast-peer/${file}`, secret(manifest, file));
    await bed.addName(`${name}.${domain}`, [host]);
    return new Pod(name, host, manifest, await bed.expose(host, 8_080));
  }

  async start(): Promise<Program> {
    const nodes = this.manifest.slice(this.manifest.indexOf('\nkind: StatefulSet'));
    const args = JSON.parse(field(nodes, 'args').replace('$(POD_NAME)', this.name)) as string[];
    return this.host.launch([...holdfast, ...args], {
      HOLDFAST_SITE: '',
      HOLDFAST_METRICS_TOKEN: secret(this.manifest, 'token').toString(),
    });
  }

  async exec(line: string): Promise<string> {
    return this.host.run([...holdfast, ...line.split(' ')]);
  }

  async expectProbe(path: string, status = 200, headers = {}): Promise<void> {
    const probe = async () => (await fetch(`http://127.0.0.1:${this.webPort}${path}`, { headers })).status;
    await expect.poll(probe, { ...polling, message: this.name }).toBe(status);
  }
}

it.each([
  ['url=', 'set url'],
  ['replicas=1', 'replicas'],
  ['config.web_port=80', 'remove config.web_port'],
  ['config.dns=true', 'remove config.dns'],
  ['ingress.enabled=true', 'set config.trusted_proxies'],
])('refuses %s', async (values, message) => {
  await expect(render(values)).rejects.toHaveProperty('stderr', expect.stringContaining(message));
});

it('starts all pods at once, and leaves their replacement to the updater', async () => {
  const manifest = await render('replicas=3');
  expect(manifest).toContain('podManagementPolicy: Parallel');
  expect(manifest).toMatch(/updateStrategy:\s+type: OnDelete/);
  expect(manifest).toMatch(/resourceNames:\s+- chat-0\s+- chat-1\s+- chat-2\n---/);
  expect(await render('manualUpdates=true')).not.toContain('chat-updater');
});

it("gives the pods a token for the metrics, from the chart's Secret or another", async () => {
  const reference = (name: string) =>
    new RegExp(`HOLDFAST_METRICS_TOKEN\\s+valueFrom:\\s+secretKeyRef: {name: ${name}, key: token}`);
  const manifest = await render('replicas=3');
  expect(manifest).toMatch(reference('chat-metrics'));
  expect(manifest).toMatch(/kind: Secret\s+metadata:\s+name: chat-metrics\n/);
  expect(secret(manifest, 'token')).toHaveLength(32);
  const own = await render('metricsSecret=mine');
  expect(own).toMatch(reference('mine'));
  expect(own).not.toContain('chat-metrics');
});

describeOnBed('the pods of the Helm chart', () => {
  it('form one cluster, which survives a new address, a damaged volume and a lost one, and can grow', async () => {
    const bed = await startBed();
    const manifest = await render('replicas=3');
    const create = (index: number) => Pod.create(bed, `chat-${index}`, manifest);
    const [first, second, third] = [await create(0), await create(1), await create(2)];
    const server = await first.start();
    await first.expectProbe('/healthz');
    await first.expectProbe('/readyz', 503);
    const others = [await second.start(), await third.start()];
    for (const one of [server, ...others])
      await expect.poll(() => one.log, polling).toContain('now use only TLS');
    for (const pod of [first, second, third]) await pod.expectProbe('/readyz');
    expect(await first.exec('admin registration')).toContain('Only people with an invitation');
    await first.expectProbe('/metrics', 401);
    await first.expectProbe('/metrics', 200, {
      authorization: `Bearer ${secret(manifest, 'token').toString()}`,
    });
    expect(await first.exec('admin invite --role owner')).toContain('https://chat.example.org/');

    // The pod moves with its volume, and the others' DNS lags behind.
    await server.stop();
    const staleNames = await readFile(second.host.path('/etc/hosts'));
    const moved = await create(0);
    await moved.host.run(['cp', '-a', first.host.path('/var/lib/holdfast'), '/var/lib']);
    await first.host.destroy();
    for (const { host } of [second, third]) await host.writeFile('/etc/hosts', staleNames);
    const running = await moved.start();
    await moved.expectProbe('/readyz', 503);
    await bed.addName(`chat-0.${domain}`, [moved.host]);
    await moved.expectProbe('/readyz');
    await expect.poll(() => second.exec('status'), polling).not.toMatch(/can(not|'t) reach|down/);

    // The repair of a damaged volume waits for a majority. The liveness probe passes meanwhile.
    await running.stop();
    await others[1]?.stop();
    await moved.host.run(['find', '/var/lib/holdfast', '-name', '*.wal', '-delete']);
    const damaged = await moved.start();
    await expect.poll(() => damaged.log, polling).toMatch(/repair/i);
    await moved.expectProbe('/healthz');
    await moved.expectProbe('/readyz', 503);
    await third.start();
    await moved.expectProbe('/readyz');

    await moved.host.destroy();
    const empty = await create(0);
    const refused = await empty.start();
    expect(await refused.ended()).not.toBe(0);
    expect(refused.log).toContain('its data is missing');
    await second.exec('node replace /etc/holdfast/config.json --node-id chat-1 chat-0');
    await empty.start();
    await empty.expectProbe('/readyz');
    expect(await empty.exec('admin invitations')).toContain('owner');

    await second.exec(`node add /etc/holdfast/config.json --node-id chat-1 chat-3 chat-3.${domain}:9888`);
    const added = await create(3);
    await added.host.writeFile(
      '/etc/holdfast/config.json',
      secret(await render('replicas=4'), 'config.json'),
    );
    await added.start();
    await added.expectProbe('/readyz');
  }, 900_000);
});
