import { expect, it } from 'vitest';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/client/api-client.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

const browser = TestBrowser.use();

it('says who can sign up, takes an invitation, and lets somebody choose a new password', async () => {
  const home = await temporaryFolder();
  const data = join(home, 'data');
  const config = join(home, 'server.json');
  await writeFile(config, JSON.stringify({ server_data: data }));
  const identity = await IdentityProvider.start();
  const server = await startServer({ server_data: data, sign_in: { providers: [identity.settings] } });
  identity.permit([`${server.webAddress}/sign-in/back/work`]);
  const shell = new CommandLine(home, '');
  const admin = async (...args: string[]) =>
    (await shell.run(['admin', ...args, '--config', config])).out.trim();

  const ann = await browser.person();
  const { page } = ann;
  // Who is invited to a group is probably new here.
  await page.goto(`${server.webAddress}/#/join/ops`);
  await page.getByText('Somebody invites you to a group. Make an account, and you can join it.').waitFor();
  await page.goto(server.webAddress);
  await page.reload();
  let answer: () => void = () => undefined;
  const asked = new Promise<void>((resolve) => (answer = resolve));
  await page.route('**/GetRegistration', async (route) => asked.then(() => route.continue()));
  await page.getByRole('button', { name: 'Make an account' }).click();
  const top = async () => (await page.getByRole('textbox', { name: 'Username' }).boundingBox())?.y;
  const before = await top();
  answer();
  await page.getByText('Everybody can make an account here.').waitFor();
  // What comes late moves nothing that somebody is about to tap.
  expect(await top()).toBe(before);
  await admin('registration', 'invited');
  await page.reload();
  await page.getByRole('button', { name: 'Make an account' }).click();
  const link = await admin('invite');
  expect(link).toContain(`${server.webAddress}/#/signup/`);
  await page.getByRole('textbox', { name: 'Invitation link' }).fill(link);
  await page.getByText('You are invited.').waitFor();
  await page.getByRole('textbox', { name: 'Username' }).fill('ann');
  await page.getByRole('textbox', { name: 'Password', exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign up' }).click();
  await page.getByRole('button', { name: 'Account ann' }).waitFor();
  expect(ann.complaints).toEqual([]);

  // A browser notes what a server refuses, such as a call that is on its way when her session ends.
  ann.nodesFail = true;
  const elsewhere = await browser.person();
  const reset = await admin('reset', 'ann');
  await elsewhere.page.goto(reset);
  // Password managers need to know whose it is, too.
  const username = elsewhere.page.getByRole('textbox', { name: 'Username' });
  expect(await username.inputValue()).toBe('ann');
  await elsewhere.page.getByRole('textbox', { name: 'New password' }).fill('battery staple');
  await elsewhere.page.getByRole('button', { name: 'Save and log in' }).click();
  await elsewhere.loggedInAs('ann');
  await page.getByText(/session was ended/).waitFor();
  await page.getByText('Forgot your password?').waitFor();

  // Both links are spent, which is said before anything is typed.
  await page.goto(reset);
  await page.getByRole('heading', { name: 'This link does not work any more' }).waitFor();
  expect(await page.getByRole('textbox').count()).toBe(0);
  await page.getByRole('button', { name: 'Log in' }).click();
  await admin('registration', 'open');
  await page.goto(link);
  await page.getByText(/This link does not work any more.*Everybody can make an account here/).waitFor();

  await admin('create', 'ben', '--no-password');
  await page.goto(await admin('reset', 'ben'));
  await page.getByText('Your account ben is ready.').waitFor();

  // With the account that somebody has at an organisation.
  const continues = { name: 'Continue with Example' };
  const cara = await browser.person({ viewport: phone });
  identity.next = 'cara';
  await cara.page.goto(server.webAddress);
  await cara.page.getByRole('button', continues).click();
  await cara.page.getByRole('button', { name: 'Account cara' }).waitFor();
  expect(cara.page.url()).not.toContain('signed-in');
  identity.next = 'ann';
  const third = await browser.person();
  await third.page.goto(server.webAddress);
  await third.page.getByRole('button', continues).click();
  await third.page.getByRole('button', { name: 'Yes, I have one' }).click();
  await third.page.getByRole('textbox', { name: 'Its password, this once' }).fill('battery staple');
  await third.page.getByRole('button', { name: 'Connect and log in' }).click();
  await third.loggedInAs('ann');

  // A program shows a code, which a person types here.
  const call = async (method: string, request: object) => {
    const url = `${server.webAddress}/holdfast.v1.SignInService/${method}`;
    const headers = { 'content-type': 'application/json' };
    const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify(request) });
    return (await answer.json()) as Record<string, string>;
  };
  const { ticket = '', url = '', typedCode = '' } = await call('BeginSignIn', { provider: 'work' });
  await third.page.goto(url);
  await third.page.getByRole('textbox').fill(typedCode.toLowerCase());
  await third.page.getByRole('button', { name: 'Continue' }).click();
  await third.page.getByRole('button', continues).click();
  await third.page.getByText("You're all set.").waitFor();
  expect(await call('FinishSignIn', { ticket })).toMatchObject({ state: 'STATE_DONE' });
});
