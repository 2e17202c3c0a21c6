import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { addAuthenticator } from '../testkit/browser/authenticator.js';
import { TestBrowser } from '../testkit/browser/browser.js';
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
    await person.page.getByRole('button', { name: 'Continue with Example' }).click();
    await person.loggedInAs(username);
    return person;
  };
  const ann = await signIn('ann');
  const ben = await signIn('ben');
  await ann.page.goto(`${url}/#/admin/access`);
  await ann.page.getByRole('textbox', { name: 'Username', exact: true }).fill('ben');
  await ann.page.getByRole('button', { name: 'Give emergency access' }).click();
  await ann.page.getByText('No passkey', { exact: true }).waitFor();
  expect(await violations(ann)).toEqual([]);

  const { page } = ben;
  await page.reload();
  await addAuthenticator(page);
  await page.getByRole('link', { name: /You have emergency access/ }).click();
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByRole('checkbox', { name: 'I have kept them' }).check();
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByRole('button', { name: 'Test passkey' }).click();
  await page.getByText('Ready for an outage').first().waitFor();
  await ann.page.reload();
  await ann.page.getByText('Ready for an outage').waitFor();

  ben.foreseen = / 40[13] /;
  await page.getByRole('button', { name: 'Account ben' }).click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await page.getByRole('button', { name: 'Continue with Example' }).waitFor();
  const offer = page.getByText('The sign-in service is down.');
  expect(await offer.count()).toBe(0);
  identity.fault = 'down';
  await offer.waitFor();
  expect(await violations(ben)).toEqual([]);
  await page.getByRole('button', { name: 'Log in with a passkey' }).click();
  await page.getByText(/^Emergency session/).waitFor();
  await ben.talkTo('ann');
  await ben.say('ann', 'I am on it');
  expect(await violations(ben)).toEqual([]);
  await page.goto(`${url}/#/settings`);
  await page.getByRole('button', { name: 'Set up', exact: true }).click();
  await page.getByText("You can't do this with emergency access").waitFor();

  identity.fault = undefined;
  await page.getByRole('button', { name: 'Continue with Example' }).waitFor();
});
