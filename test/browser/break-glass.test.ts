import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { addAuthenticator } from '../testkit/browser/authenticator.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { errorText, named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('a named person logs in with a passkey while the provider is down, until it returns', async () => {
  const [port = 0] = await freePorts(1);
  const url = `http://localhost:${port}`;
  const identity = await IdentityProvider.start([`${url}/sign-in/back/work`]);
  identity.people.ann = { groups: ['owners'] };
  const provider = { ...identity.settings, groups: { owners: { role: 'owner' } } };
  await startServer({ url, web_port: port, sign_in: { providers: [provider] } });
  const signIn = async (username: string) => {
    const person = await browser.person({ hosts: ['localhost'] });
    identity.next = username;
    await person.page.goto(url);
    await person.page.getByRole('button', named('outside.with', { provider: 'Example' })).click();
    await person.loggedInAs(username);
    return person;
  };
  const ann = await signIn('ann');
  const ben = await signIn('ben');
  await ann.page.goto(`${url}/#/admin/access`);
  await ann.page.getByRole('textbox', named('finding.person')).fill('ben');
  await ann.page.getByRole('button', named('breakGlass.grant')).click();
  await ann.page.getByText(t('breakGlass.readiness.noPasskey'), { exact: true }).waitFor();
  expect(await violations(ann)).toEqual([]);

  const { page } = ben;
  await page.reload();
  await addAuthenticator(page);
  await page.getByRole('link', named('breakGlass.prepare')).click();
  await page.getByRole('button', named('security.add')).click();
  await page.getByRole('dialog').getByRole('button', named('security.add')).click();
  await page.getByRole('checkbox', { name: t('security.codesKept') }).check();
  await page.getByRole('button', named('security.done')).click();
  await page.getByRole('button', named('breakGlass.test')).click();
  await page.getByText(t('breakGlass.readiness.ready')).first().waitFor();
  await ann.page.reload();
  await ann.page.getByText(t('breakGlass.readiness.ready')).waitFor();

  ben.foreseen = / 40[13] /;
  await ben.accountButton('ben').click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await page.getByRole('button', named('outside.with', { provider: 'Example' })).waitFor();
  const offer = page.getByText(t('breakGlass.offer'));
  expect(await offer.count()).toBe(0);
  identity.fault = 'down';
  await offer.waitFor();
  expect(await violations(ben)).toEqual([]);
  await page.getByRole('button', named('security.logInWithPasskey')).click();
  await page.getByText(t('breakGlass.banner')).waitFor();
  await ben.talkTo('ann');
  await ben.say('ann', 'I am on it');
  expect(await violations(ben)).toEqual([]);
  await page.goto(`${url}/#/settings`);
  await page.getByRole('button', named('security.setUp')).click();
  await page.getByRole('alert').getByText(errorText('BREAK_GLASS_RESTRICTED')).waitFor();

  identity.fault = undefined;
  await page.getByRole('button', named('outside.with', { provider: 'Example' })).waitFor();
});
