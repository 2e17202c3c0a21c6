import { expect, it } from 'vitest';
import { ownName, startDnsSite } from '../hosts/dns-site.js';
import { name, trustingBrowser, url } from '../hosts/public-site.js';
import { missedLimits, prepareFailures, startChromium, type Times } from '../hosts/silent-machines.js';
import { startFirefox } from '../testkit/browser/firefox.js';
import { copied } from '../testkit/browser/runbook.js';
import { pattern } from '../testkit/browser/texts.js';
import { lookUp } from '../testkit/hosts/dns-tree.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

describeOnBed('five nodes that answer DNS', () => {
  it('keep everybody from waiting for any two silent machines, the leader among them', async () => {
    const dns = await startDnsSite();
    const { hosts, ca } = dns.site;
    const fail = await prepareFailures(dns, {
      Chromium: startChromium,
      Firefox: async (host) => startFirefox(host, ca),
    });
    // Each machine dies twice as the leader.
    const pairs = [1, 2].flatMap((step) =>
      hosts.map((leader, index) => [leader, dns.site.host((index + step) % hosts.length)] as const),
    );
    const table: Record<string, Times> = {};
    for (const [index, pair] of pairs.entries()) {
      const resolver = index % 2 === 0 ? 'BIND' : 'Unbound';
      const row = `${pair[0].name}, ${pair[1].name} (${resolver})`;
      table[row] = await fail(pair, resolver, index === pairs.length - 1);
      process.stdout.write(`${row} ${JSON.stringify(table[row])}\n`);
      expect.soft(missedLimits(table[row]), row).toEqual([]);
    }
    console.table(table);
  }, 1_800_000);

  it("leave a returning visitor the app with its offline copy, and the nodes' own names, without a majority", async () => {
    const dns = await startDnsSite();
    const { site, tree, desk } = dns;
    const { bed, hosts } = site;
    const runbook = 'The generator is in room 4';
    await desk(`holdfast send '#ops' '${runbook}'`);
    // The list of conversations has the last message too, which would not show that the channel is copied.
    await desk("holdfast send '#ops' Thanks");
    const browser = await trustingBrowser(site, site.host(0));
    const ann = await browser.person({ hosts: [name, ...hosts.map(ownName)], keepsPage: true });
    ann.nodesFail = true;
    await ann.logIn(url, 'ann');
    await ann.page.getByRole('link', { name: /ops/ }).click();
    await ann.page.getByText(runbook).first().waitFor();
    await copied(ann.page, [runbook]);
    await ann.page.evaluate('navigator.serviceWorker.ready.then(() => true)');
    await ann.closeTab();

    await bed.silence(hosts.slice(0, 3));
    for (const kind of ['BIND', 'Unbound'] as const) {
      await tree.startResolver(bed.client, kind);
      await expect.poll(async () => lookUp(bed.client, name), { timeout: 90_000 }).toEqual([]);
      await tree.startResolver(bed.client, kind);
      for (const host of hosts)
        await expect
          .poll(async () => lookUp(bed.client, ownName(host)), { timeout: 60_000 })
          .toEqual([host.address]);
    }
    await ann.page.goto(url);
    await ann.page.getByRole('link', { name: /ops/ }).click();
    await ann.page.getByText(runbook).first().waitFor();
    await ann.page.getByRole('note').getByText(pattern('messages.savedCopyFrom')).waitFor();
  }, 600_000);
});
