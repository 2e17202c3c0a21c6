import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { join } from '../testkit/client/api-client.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { Slapd } from '../testkit/external/slapd.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Agrees to the sign-in of a program as a browser does. Returns where the provider sends the browser back to. */
async function agree(identity: IdentityProvider, page: string, code: string) {
  const question = await fetch(`${page}/sign-in?code=${code}`);
  const cookie = question.headers.getSetCookie()[0]?.split(';')[0] ?? '';
  const body = new URLSearchParams({ code, key: cookie.split('=')[1] ?? '' });
  const onward = await (await fetch(`${page}/sign-in`, { method: 'POST', headers: { cookie }, body })).text();
  const url = /<a href="([^"]+)"/.exec(onward)?.[1]?.replace(/&(amp|#38);/g, '&') ?? '';
  return { cookie, back: await identity.visit(url) };
}

it("an organisation's people sign in while nodes die, and its leavers are out within a minute", async () => {
  const [identity, slapd] = await Promise.all([IdentityProvider.start(), Slapd.start()]);
  const { url, ca, bindDn, password, base } = slapd.settings();
  const ldap = { url, ca, bind_dn: bindDn, password, base };
  const cluster = await TestCluster.start(5, { sign_in: { providers: [identity.settings], ldap } });
  await cluster.pagesKnowAll();
  identity.permit(cluster.nodes.map(({ webAddress }) => `${webAddress}/sign-in/back/work`));
  const eve = await join(cluster.node(0).client, 'eve');
  const leader = await cluster.leader(eve);
  const [second, third] = cluster.others(leader);
  if (!second || !third) throw new Error('five nodes were started');
  const first = cluster.node(leader);
  const servers = [first, ...cluster.others(leader)].map(({ address }) => address).join(',');
  const shell = new CommandLine(await temporaryFolder(), servers);

  // While the person is at the provider, the node that began the sign-in dies with another one.
  const login = shell.spawn(process.execPath, [program, 'login', '--with', 'work', '--no-browser']);
  const shown = () => /enter this code: (\S+)/.exec(login.out + login.err)?.[1];
  await eventually('a code is shown', () => shown() !== undefined);
  identity.next = 'ann';
  const { cookie, back } = await agree(identity, first.webAddress, shown() ?? '');
  await Promise.all([first.kill(), second.kill()]);
  await cluster.healthy(eve, cluster.others(leader, second.number));
  // A load balancer passes the browser to a node that lives.
  const end = await fetch(`${third.webAddress}${back.pathname}${back.search}`, { headers: { cookie } });
  expect(await end.text()).toContain("You're all set.");
  expect(await login.ended()).toMatchObject({ status: 0, out: 'Signed in as ann.\n' });

  const ben = await slapd.person('ben');
  await slapd.person('cara');
  for (const name of ['ben', 'cara'])
    expect(await shell.run(['login', name], `${name}'s secret\n`)).toMatchObject({ status: 0 });
  const isIn = async (name: string) => (await shell.run(['--as', name, 'devices'])).status === 0;
  expect([await isIn('ann'), await isIn('ben')]).toEqual([true, true]);

  identity.people.ann = { disabled: true };
  await slapd.remove(ben);
  await eventually('both are out', async () => !(await isIn('ann')) && !(await isIn('ben')), 60_000, 1_000);
  expect(await isIn('cara')).toBe(true);
  expect((await shell.run(['login', 'ben'], "ben's secret\n")).status).not.toBe(0);
});
