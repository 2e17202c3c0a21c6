// Two of five machines fall silent, the leader among them, and we measure how long everybody else waits.
//
// Every client has a host and a resolver of its own, which knows all five nodes from before the failure. So no client's
// resolver learns of the dead ones from the queries of another.
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { launchChromium } from '../../harness/chromium.js';
import { eventually } from '../../harness/deadline.js';
import { logIn, openChannel, send, type Tab } from '../testkit/browser/tab.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';
import { lookUp, type ResolverKind } from '../testkit/hosts/dns-tree.js';
import { lifetime } from '../testkit/lifetime.js';
import { awaitAllReady, makeLeader, type DnsSite } from './dns-site.js';
import { awaitCertificate, chainAt, name, timeout, trustingArgument, url } from './public-site.js';

export type BrowserStarter = (host: Host, dns: DnsSite) => Promise<Tab>;

/** Seconds, or why it never happened, by what was measured. */
export type Times = Record<string, number | string>;

type Client = { readonly browser: string; readonly host: Host; readonly start: () => Promise<Tab> };

/** Milliseconds from the failure until the new visitors come. */
const visitAfter = 15_000;
/** Seconds, by the first word of what was measured. */
const limits: Readonly<Record<string, number>> = {
  visit: 10,
  page: 10,
  alert: 60,
  renewal: Infinity,
  command: 60,
};
const resolvers = ['BIND', 'Unbound'] as const;

export const startChromium: BrowserStarter = async (host, { site }) => {
  const browser = await launchChromium({
    host,
    whole: true,
    args: [await trustingArgument(site, site.host(0))],
  });
  lifetime()(async () => browser.close());
  const page = await browser.newPage();
  return {
    async open(address) {
      await page.goto(address, { waitUntil: 'commit', timeout: 60_000 });
    },
    evaluate: async (expression) => page.evaluate(expression),
    close: async () => browser.close(),
  };
};

export function missedLimits(times: Times): string[] {
  return Object.entries(times)
    .filter(([what, time]) => typeof time === 'string' || time > (limits[what.replace(/ .*/, '')] ?? 0))
    .map(([what, time]) => `${what}: ${time}`);
}

/**
 * Returns a function that runs one failure, and heals it. `resolver`: that of the open pages, Alertmanager and Pebble.
 * Only the last failure renews the certificate. `takesPart` chooses the browsers, by names such as `Firefox BIND` for a
 * visitor and `Firefox reader` for an open page.
 */
export async function prepareFailures(
  dns: DnsSite,
  browsers: Readonly<Record<string, BrowserStarter>>,
  takesPart: (client: string) => boolean = () => true,
) {
  const { site, tree, authority, addHost, desk, webhook } = dns;
  const { bed, hosts } = site;
  const addClient = async (role: string, browser: string, starter: BrowserStarter): Promise<Client> => {
    const host = await addHost(`${browser}-${role}`.toLowerCase());
    return { browser, host, start: async () => starter(host, dns) };
  };
  const visitors: (Client & { readonly kind: ResolverKind })[] = [];
  const readers: Client[] = [];
  for (const [browser, starter] of Object.entries(browsers)) {
    for (const kind of resolvers)
      if (takesPart(`${browser} ${kind}`))
        visitors.push({ ...(await addClient(kind, browser, starter)), kind });
    if (takesPart(`${browser} reader`)) readers.push(await addClient('reader', browser, starter));
  }
  const monitoring = await addHost('monitoring');
  const connected = [monitoring, ...readers.map(({ host }) => host)];
  const everybody = [authority, ...connected, ...visitors.map(({ host }) => host)];

  let round = -1;
  return async (
    victims: readonly [leader: Host, other: Host],
    resolver: ResolverKind,
    isLast = true,
  ): Promise<Times> => {
    round += 1;
    const survivors = hosts.filter((host) => !victims.includes(host));
    const tag = victims.map((host) => host.name).join('-');
    const launching = Promise.all([visitors, readers].map(async (all) => Promise.all(all.map(withTab))));
    await Promise.all([
      ...visitors.map(async ({ host, kind }) => tree.startResolver(host, kind)),
      ...[authority, ...connected].map(async (host) => tree.startResolver(host, resolver)),
      awaitAllReady(site),
      launching,
    ]);
    const [fresh = [], open = []] = await launching;

    // The survivors refuse these clients for now, so that they connect to a victim.
    const steer = async (mode: 'reject' | undefined) =>
      Promise.all(survivors.map(async (host) => bed.blockPort(host, 443, mode, connected)));
    await steer('reject');
    const alertmanager = await startAlertmanager(alerting(webhook), { host: monitoring, authority: site.ca });
    const alert = async (alertname: string) => {
      const { done } = await alertmanager.requests();
      await alertmanager.tell([{ alertname }], 'firing');
      await eventually(
        'the alert has arrived',
        async () => (await alertmanager.requests()).done > done,
        timeout,
        100,
      );
    };
    await alert(`before-${tag}`);
    // One after the other. Pages that load at once leave the nodes too little processor time to answer a sign-in.
    for (const { tab, browser } of open) {
      // Firefox sometimes gives up after a few refusals, before it has tried every address.
      const opens = async () => tab.open(url).then(() => true, unlessRefused);
      await eventually(`${browser} reaches a victim`, opens, timeout, 100);
      await logIn(tab, 'ann', 'ops');
      await openChannel(tab, 'ops');
      await send(tab, `${browser} before ${tag}`);
    }
    const [certificate] = await chainAt(site, victims[0]);
    await makeLeader(dns, victims[0]);
    await Promise.all(everybody.map(async (host) => warmUp(host, hosts)));
    for (const { host } of open) expect(victims).toEqual(expect.arrayContaining(await peersOf(host, hosts)));
    await makeLeader(dns, victims[0]);
    // Not earlier, because a page opens further connections for the files that it fetches in the background.
    await steer(undefined);

    const heal = await bed.silence(victims);
    const times: Times = {};
    const measure = async (what: string, act: () => Promise<unknown>) => {
      const begin = performance.now();
      times[what] = NaN;
      times[what] = await act().then(() => Math.round((performance.now() - begin) / 100) / 10, String);
    };
    const visit = async ({ tab, browser, host }: (typeof fresh)[number]) => {
      const kind = visitors.find((one) => one.host === host)?.kind;
      await measure(`visit ${browser} ${kind}`, async () => {
        await tab.open(url);
        await logIn(tab, 'ann', 'ops');
      });
      await tab.close();
    };
    const renew = async () => {
      await site.shell(survivors[0] ?? bed.client, 'holdfast certs renew');
      await awaitCertificate(site, survivors, certificate?.serialNumber);
    };
    await Promise.all([
      measure('alert', async () => alert(`after-${tag}`)),
      ...open.map(async ({ tab, browser }) => {
        await measure(`page ${browser}`, async () => send(tab, `${browser} after ${tag}`));
        await tab.close();
      }),
      sleep(visitAfter).then(async () => {
        // The browsers share the nodes' processors, so they come one after the other, and take turns at being first.
        const first = round % fresh.length;
        for (const visitor of [...fresh.slice(first), ...fresh.slice(0, first)]) await visit(visitor);
        if (isLast) await measure('renewal', renew);
      }),
    ]);
    if (isLast)
      await measure('command', async () =>
        expect(await desk("holdfast read '#ops'")).toContain(`after-${tag}`),
      );
    alertmanager.stop();
    await heal();
    return times;
  };
}

function unlessRefused(error: unknown): false {
  if (!String(error).includes('CONNECTION_REFUSED')) throw error;
  return false;
}

async function withTab(client: Client) {
  return { ...client, tab: await client.start() };
}

/** As docs/api/webhooks.md recommends. */
function alerting(webhook: string) {
  return {
    route: { receiver: 'chat', group_by: ['alertname'], group_wait: '0s', group_interval: '1m' },
    receivers: [{ name: 'chat', webhook_configs: [{ url: webhook }] }],
  };
}

/** The resolver learns that the nodes answer quickly, and caches the addresses of the ones that will die. */
async function warmUp(host: Host, nodes: readonly Host[]): Promise<void> {
  await Promise.all(nodes.map(async (_, index) => lookUp(host, `unknown${index}.${name}`)));
  const hasAll = async () => (await lookUp(host, name)).length === nodes.length;
  await eventually(`${host.name} knows all nodes`, hasAll, timeout, 1_000);
}

/** The nodes to whose web port the host has a connection. */
async function peersOf(host: Host, nodes: readonly Host[]): Promise<Host[]> {
  const hex = ({ address }: Host) => Buffer.from(address.split('.').map(Number).reverse()).toString('hex');
  let peers: Host[] = [];
  const isConnected = async () => {
    const table = await host.run(['cat', '/proc/net/tcp']);
    peers = nodes.filter((node) => table.includes(`${hex(node).toUpperCase()}:01BB 01 `));
    return peers.length > 0;
  };
  await eventually(`${host.name} is connected to a node`, isConnected, timeout, 200);
  return peers;
}
