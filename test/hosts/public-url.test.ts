import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named } from '../testkit/browser/texts.js';
import { password } from '../testkit/client/api-client.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const name = 'chat.example.org';
const firstNode = 'http://node1:8080';
const hosts = [name, ...[1, 2, 3].flatMap((number) => [`node${number}`, `node${number}.example`])];
const until = async (what: string, holds: () => boolean | Promise<boolean>) =>
  eventually(what, holds, 60_000, 300);

/** Three nodes with an account and a webhook. People and the provider know only `origin`. */
async function startService(origin: string, settings: object) {
  const identity = await IdentityProvider.start([`${origin}/sign-in/back/work`]);
  const cluster = await TestCluster.onHosts(3, { sign_in: { providers: [identity.settings] }, ...settings });
  const { bed } = cluster.network;
  const machines = cluster.nodes.map(({ host }) => host);
  const first = cluster.node(0);
  await bed.addName(name, machines);
  for (const host of [bed.client, ...machines]) await host.reach(identity.server);
  await cluster.start();
  await until('there can be groups', () => cluster.nodes.some(({ log }) => log.includes('newer schema now')));
  const browser = await TestBrowser.onHost(bed.client);
  const visitor = async () => {
    const person = await browser.person({ hosts });
    person.nodesFail = true;
    person.foreseen = / 503 |Content Security Policy/;
    return person;
  };
  const shell = async () => {
    const env = { PATH: process.env.PATH, HOME: await temporaryFolder(), PASSWORD: password };
    return async (...args: string[]) =>
      bed.client.run(
        [
          'sh',
          '-c',
          'echo "$PASSWORD" | "$@"',
          'sh',
          process.execPath,
          program,
          '--server',
          `http://${name}`,
          ...args,
        ],
        env,
      );
  };
  const run = await shell();
  await run('account', 'create', 'ann');
  await run('channel', 'create', 'Ops', '--handle', 'ops');
  const [webhook = ''] = /http\S+\/hooks\/[\w-]+/.exec(await run('bot', 'create', '#ops', 'alarm')) ?? [];
  /** The status; follows no redirect. */
  const request = async (url: string, body?: string, from = bed.client) => {
    const options = JSON.stringify({ method: body ? 'POST' : 'GET', body, redirect: 'manual' });
    const script = `fetch('${url}', ${options}).then((r) => r.status, (e) => e.cause.code).then((s) => console.log(String(s)))`;
    return (await from.run([process.execPath, '-e', script])).trim();
  };
  const links = async (change: 'cut' | 'heal', port?: number) => {
    for (const other of machines.slice(1)) {
      await bed[change](first.host, other, port);
      await bed[change](other, first.host, port);
    }
  };
  const post = async () => request(webhook, '{"text": "fire"}');
  return { identity, cluster, first, visitor, shell, webhook, request, post, links };
}

describeOnBed('a node that is cut off', () => {
  it('leads first-time visitors and webhooks to the others, also after a restart', async () => {
    const { identity, cluster, first, visitor, request, post, links } = await startService(firstNode, {
      web_addresses: [],
      server_addresses: [],
    });
    const cache = join(first.dataFolder, 'addresses.json');
    await until(
      'it has saved the others',
      () => existsSync(cache) && ['node2', 'node3'].every((id) => readFileSync(cache, 'utf8').includes(id)),
    );
    await links('cut', first.raftPort);
    await first.kill();
    await first.launch();
    await until('it listens', async () => (await request(`${firstNode}/readyz`)) === '503');
    await until('it relays a webhook', async () => (await post()) === '200');

    await links('cut');
    await (await visitor()).logIn(firstNode, 'ann');
    const ben = await visitor();
    identity.next = 'ben';
    await ben.page.goto(firstNode);
    await ben.page.getByRole('button', named('outside.with', { provider: 'Example' })).click();
    await ben.loggedInAs('ben');
    expect(new URL(ben.page.url()).origin).toBe(firstNode);

    await cluster.node(1).kill();
    await links('heal');
    expect(await post()).toBe('503');
  });

  it('makes clients use the next A record, where nodes have no names for them', async () => {
    const url = `http://${name}:8080`;
    const { identity, first, visitor, shell, webhook, request, post, links } = await startService(url, {
      url,
      web_addresses: [url],
      server_addresses: [`${name}:8888`],
    });
    expect(webhook).toContain(`${url}/hooks/`);
    await links('cut');
    await until('it closes its port', async () => (await request(firstNode)) === 'ECONNREFUSED');
    expect(await request('http://127.0.0.1:8080/healthz', undefined, first.host)).toBe('200');
    await until('a webhook arrives', async () => (await post()) === '200');
    await (
      await shell()
    )('login', 'ann');
    const ben = await visitor();
    identity.next = 'ben';
    await ben.page.goto(url);
    await ben.page.getByRole('button', named('outside.with', { provider: 'Example' })).click();
    await ben.loggedInAs('ben');

    await links('heal');
    await until('it opens its port', async () => (await request(`${firstNode}/readyz`)) === '200');
    const ann = await visitor();
    await ann.logIn(url, 'ann');
    await ann.talkTo('ben');
    await first.host.destroy();
    await ann.say('ben', 'still here');
    await ben.page
      .getByRole('navigation', named('list.conversations'))
      .getByRole('link', { name: /^ann/ })
      .click();
    await ben.page.getByText('still here').first().waitFor();
    await (
      await shell()
    )('login', 'ann');
  });
});
