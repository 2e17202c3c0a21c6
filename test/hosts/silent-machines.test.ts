import { expect, it } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { startFirefox } from '../testkit/browser/firefox.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { startDnsSite } from './dns-site.js';
import { prepareFailures, startChromium } from './silent-machines.js';

describeOnBed('five nodes that answer DNS', () => {
  it('keep visitors, open pages, alerts and renewals from waiting for two silent machines', async () => {
    const dns = await startDnsSite();
    const browsers = {
      Chromium: startChromium,
      Firefox: async (host: Host) => startFirefox(host, dns.site.ca),
    };
    // test/long/silent-pairs.test.ts has every browser in every role.
    const clients = ['Chromium BIND', 'Firefox Unbound', 'Chromium reader'];
    const fail = await prepareFailures(dns, browsers, (client) => clients.includes(client));
    const times = await fail([dns.site.host(0), dns.site.host(1)], 'Unbound');
    process.stdout.write(`seconds: ${JSON.stringify(times)}\n`);
    // Each client gives up after a minute, long before a connection to a silent machine would time out.
    expect(Object.values(times)).toEqual(Array(6).fill(expect.any(Number)));
  }, 600_000);
});
