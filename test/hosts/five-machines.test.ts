import { expect, it } from 'vitest';
import { addAuthenticator } from '../testkit/browser/authenticator.js';
import type { Person } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { password } from '../testkit/client/api-client.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { startPebble } from '../testkit/external/pebble.js';
import { GuideSite } from '../testkit/hosts/guide-site.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import {
  addSettings,
  awaitCertificate,
  chainAt,
  init,
  join,
  makeToken,
  name,
  signUp,
  startAsPrinted,
  trustingBrowser,
  url,
} from './public-site.js';

async function addPasskeyAndLogOut({ page }: Person) {
  await addAuthenticator(page);
  await page.goto(`${url}/#/settings`);
  await page.getByRole('button', named('security.add')).click();
  await page.getByRole('dialog').getByRole('button', named('security.add')).click();
  await page.getByRole('checkbox', { name: t('security.codesKept') }).check();
  await page.getByRole('button', named('security.done')).click();
  await page.getByRole('button', named('list.account', { username: 'ann' })).click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await page.getByRole('button', named('security.logInWithPasskey')).waitFor();
}

describeOnBed("five empty machines and the manual's commands", () => {
  it('give a chat whose URL serves invitations, passkeys, OIDC, webhooks and a renewal after two have died', async () => {
    const site = await GuideSite.start(5, { realClock: true });
    const { bed, hosts } = site;
    const [alpha, beta, gamma] = [site.host(0), site.host(1), site.host(2)];
    await bed.addName(name, hosts);
    const pebble = await startPebble({
      host: bed.client,
      names: { [name]: hosts.map(({ address }) => address) },
    });
    site.env = pebble.env;
    site.ca = pebble.rootFile;
    const identity = await IdentityProvider.start([`${url}/sign-in/back/work`]);
    for (const host of [bed.client, ...hosts]) await host.reach(identity.server);

    const founded = await site.shell(alpha, init);
    // Only the identity provider is configured by hand, on the first machine.
    await addSettings(alpha, { sign_in: { providers: [identity.settings] } });
    await startAsPrinted(site, alpha, founded);
    const token = (await site.shell(alpha, makeToken)).trim();
    await Promise.all(
      hosts.slice(1).map(async (host) => {
        const joined = await site.shell(host, join.replace('beta', host.name).replace('TOKEN', token));
        await startAsPrinted(site, host, joined);
      }),
    );
    await awaitCertificate(site, hosts);

    const [first] = await chainAt(site, alpha);
    const browser = await trustingBrowser(site, alpha);
    const visitor = async () => {
      const person = await browser.person({ hosts: [name] });
      person.nodesFail = true;
      return person;
    };
    const ann = await visitor();
    await signUp(ann, founded, 'ann', 'owner');
    await site.shell(
      bed.client,
      `echo '${password}' | holdfast --server ${url} login ann; holdfast channel create '#ops'`,
    );
    const webhook = (await site.shell(bed.client, "holdfast bot create '#ops' alerts")).trim();
    expect(new URL(webhook).origin).toBe(url);
    const invitation = await site.shell(alpha, 'holdfast admin invite');
    await addPasskeyAndLogOut(ann);

    // Their A records stay. Chromium tries the first two at once, and waits long if both are silent (docs/admin/public-url.md).
    await Promise.all([alpha.destroy(), gamma.destroy()]);

    const ben = await visitor();
    await signUp(ben, invitation, 'ben');
    await ben.talkTo('ann');
    await ben.say('ann', 'two machines are gone');

    identity.next = 'cara';
    const cara = await visitor();
    await cara.page.goto(url);
    await cara.page.getByRole('button', named('outside.with', { provider: 'Example' })).click();
    await cara.loggedInAs('cara');

    await site.shell(
      bed.client,
      `curl -sSf --connect-timeout 10 --cacert ${site.ca} -d '{"text":"disk full"}' ${webhook}`,
    );

    await ann.page.goto(url);
    await ann.page.getByRole('button', named('security.logInWithPasskey')).click();
    const sidebar = ann.page.getByRole('navigation', named('list.conversations'));
    await sidebar.getByRole('link', { name: /^ben/ }).click();
    await ann.page.getByText('two machines are gone').first().waitFor();
    await sidebar.getByRole('link', { name: /ops/ }).click();
    await ann.page.getByText('disk full').first().waitFor();

    await site.shell(beta, 'holdfast certs renew');
    await awaitCertificate(
      site,
      hosts.filter(({ isDestroyed }) => !isDestroyed),
      first?.serialNumber,
    );
    for (const { page } of [ann, ben, cara]) expect(new URL(page.url()).origin).toBe(url);
  }, 600_000);
});
