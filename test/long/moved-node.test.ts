import { readFile } from 'node:fs/promises';
import { expect, it, onTestFailed } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { eventually } from '../../harness/deadline.js';
import { password } from '../testkit/client/api-client.js';
import { GuideSite } from '../testkit/hosts/guide-site.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

const configPath = '/etc/holdfast/config.json';
const dataPath = '/var/lib/holdfast';
const timeout = 180_000;

async function serve(host: Host) {
  const node = await host.launch(['/etc/bin/holdfast', 'serve', configPath]);
  onTestFailed(() => console.error(host.name, node.log.slice(-2_500)));
  await node.printed(/Ctrl-C/);
  return node;
}

describeOnBed("a managed node's folder on another machine", () => {
  it('brings the majority back without a loss, and ends an original that was only cut off', async () => {
    const site = await GuideSite.start(4, { realClock: true });
    const { bed } = site;
    const [alpha, beta, gamma, delta] = [site.host(0), site.host(1), site.host(2), site.host(3)];
    const until = async (host: Host, command: string, pattern: RegExp) =>
      eventually(
        `${command} shows ${pattern}`,
        async () => pattern.test(await site.shell(host, command).catch(() => '')),
        timeout,
        2_000,
      );
    const founded = await site.shell(
      alpha,
      'holdfast init --address alpha.example --url http://alpha.example',
    );
    await serve(alpha);
    const token = (await site.shell(alpha, 'holdfast node token')).trim();
    for (const host of [beta, gamma])
      await site.shell(host, `holdfast join ${token} --address ${host.domainName}`);
    const original = await serve(beta);
    await serve(gamma);
    await until(beta, 'holdfast node list', /(voter.*){3}/s);
    const [link = ''] = /\S+#\/signup\/\S+/.exec(founded) ?? [];
    await site.shell(
      bed.client,
      `echo '${password}' | holdfast --server http://alpha.example:8888 account create ann --invitation '${link}'; holdfast channel create '#ops'; holdfast send '#ops' before`,
    );

    await gamma.destroy();
    for (const host of [alpha, delta]) await Promise.all([bed.cut(beta, host), bed.cut(host, beta)]);
    original.pause();
    await bed.client.run(['cp', '-a', beta.path(dataPath), delta.path(dataPath)]);
    original.resume();
    const config = await readFile(beta.path(configPath), 'utf8');
    await delta.writeFile(configPath, config.replace('beta.example', 'delta.example'));
    await serve(delta);
    await until(alpha, 'holdfast node list', /beta +delta\.example:9888 +voter +up/);
    // An upload needs the moved node's peer port too.
    await until(
      bed.client,
      "holdfast send '#ops' after --file /etc/hosts; holdfast read '#ops'",
      /before.*after/s,
    );

    for (const host of [alpha, delta]) await Promise.all([bed.heal(beta, host), bed.heal(host, beta)]);
    expect(await original.ended()).toBe(1);
    expect(original.log).toContain('beta has moved to delta.example:9888');
    await until(bed.client, "holdfast send '#ops' still; holdfast read '#ops'", /before.*after.*still/s);
  }, 600_000);
});
