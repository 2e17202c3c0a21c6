import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp, password } from '../testkit/client/api-client.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('an owner creates accounts, disables one, decides who can sign up, and reads who did what', async () => {
  const home = await temporaryFolder();
  const data = join(home, 'data');
  const { address, webAddress } = await startServer({ server_data: data });
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: data }));
  const ann = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  const [ben, cleo] = [await browser.person(), await browser.person()];
  // His session ends, which a browser notes.
  ben.nodesFail = true;
  await ann.signUp(webAddress, 'ann');
  await ben.signUp(webAddress, 'ben');
  await new CommandLine(home, address).run(['admin', 'role', 'ann', 'owner', '--config', config]);
  const { page } = ann;
  await page.reload();
  // Others find the cluster in the account menu, with a word beside its sign.
  await page.getByRole('link', { name: 'Cluster' }).waitFor();
  expect(await ben.page.getByRole('link', { name: 'Cluster' }).count()).toBe(0);

  await page.getByRole('button', { name: /^Account/ }).click();
  await page.getByRole('menuitem', { name: 'Administration' }).click();
  await page.getByRole('button', { name: 'New account' }).click();
  await page.getByRole('textbox', { name: 'Username' }).fill('cleo');
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Cleo Marsh');
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.getByRole('button', { name: 'Done' }).click();
  const accounts = page.getByRole('list', { name: 'Accounts' });
  await accounts.getByText('Cleo Marsh').waitFor();
  await page.getByRole('searchbox', { name: 'Find an account' }).fill('Marsh');
  await accounts.getByText('ann', { exact: true }).waitFor({ state: 'detached' });
  await accounts.getByText('No password yet').waitFor();
  await page.getByRole('searchbox', { name: 'Find an account' }).fill('');

  // Whoever gets the link chooses a password, and is in.
  await cleo.page.goto(link);
  await cleo.page.getByRole('textbox', { name: /password/i }).fill(password);
  await cleo.page.getByRole('button', { name: 'Save and log in' }).click();
  await cleo.loggedInAs('cleo');

  await accounts.getByRole('button', { name: 'What to do with ben' }).click();
  await page.getByRole('menuitem', { name: 'Disable' }).click();
  await page.getByRole('dialog', { name: 'Disable ben?' }).getByRole('button', { name: 'Disable' }).click();
  await accounts.getByText('Disabled').waitFor();
  await ben.page.getByText(/session was ended/).waitFor();

  // Reported messages, from wherever they are.
  const client = connect(address);
  const [mia, pat] = [await signUp(client, 'mia'), await signUp(client, 'pat')];
  const toPat = { target: { case: 'username' as const, value: 'pat' } };
  for (const text of ['I know where you live', 'Nothing to see here']) {
    const sent = await client.messages.sendMessage(
      { ...toPat, text, clientMessageId: text.slice(0, 1) },
      mia,
    );
    const { conversationId = '', seq = 0n } = sent.message ?? {};
    await client.messages.reportMessage({ conversationId, seq, reason: `Because of ${seq}` }, pat);
  }
  await page.getByRole('link', { name: 'Reports' }).click();
  await page.getByRole('link', { name: 'Reports 2', exact: true }).waitFor();
  const reported = page.getByRole('article', { name: 'Message from mia' });
  const threat = reported.filter({ hasText: 'I know where you live' });
  await threat.getByText('Because of 1').waitFor();
  expect(await violations(ann)).toEqual([]);
  await threat.getByRole('button', { name: 'Silence' }).click();
  await threat.getByText('can only read now').waitFor();
  await threat.getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete it' }).click();
  await page.getByRole('link', { name: 'Reports 1', exact: true }).waitFor();
  await reported.getByRole('button', { name: 'Keep' }).click();
  await page.getByText('No message is reported.').waitFor();
  const left = await client.messages.listMessages(toPat, mia);
  expect(left.messages.map(({ text }) => text)).toEqual(['Nothing to see here', '']);

  expect(await violations(ann)).toEqual([]);
  await page.getByRole('link', { name: 'Sign-up' }).click();
  await page.getByText('Invited people').click();
  await page.getByText('People need an invitation.').waitFor();
  await page.getByRole('button', { name: 'Create an invitation' }).click();
  await page.getByRole('dialog', { name: 'Invitation' }).getByRole('button', { name: 'Done' }).click();
  await page.getByText('0 of 1 used').waitFor();
  expect(await violations(ann)).toEqual([]);

  await page.getByRole('link', { name: 'Holds' }).click();
  await page.getByRole('textbox', { name: 'Account or group' }).fill('Trip to Oslo');
  await page.getByRole('button', { name: 'Hold', exact: true }).click();
  await page.getByText('There is no channel called “Trip to Oslo”').waitFor();
  await page.getByRole('textbox', { name: 'Account or group' }).fill('cleo');
  await page.getByRole('button', { name: 'Hold', exact: true }).click();
  const holds = page.getByRole('list', { name: 'Legal holds' });
  await holds.getByText('cleo').waitFor();
  expect(await violations(ann)).toEqual([]);
  await holds.getByRole('button', { name: 'End the hold of cleo' }).click();
  const ending = page
    .getByRole('dialog', { name: 'End the hold of' })
    .getByRole('button', { name: 'End the hold' });
  await ending.click();
  await holds.waitFor({ state: 'detached' });

  // Any group, by its title.
  await client.conversations.createGroup({ title: 'Night shift', clientGroupId: '1' }, pat);
  await page.getByRole('searchbox', { name: 'Find a group' }).fill('shift');
  const group = page.getByRole('button', { name: 'What to do with Night shift' });
  await group.click();
  await page.getByRole('menuitem', { name: 'Hold' }).click();
  await holds.getByText('Night shift').waitFor();
  await group.click();
  await page.getByRole('menuitem', { name: 'How long messages are kept' }).click();
  await page.getByRole('dialog').getByText('30 days').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await page.getByText('1 member · keeps messages for 30 days · held').waitFor();

  await page.getByRole('link', { name: 'People' }).click();
  await accounts.getByRole('button', { name: 'What to do with cleo' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save their data as a file' }).click();
  const file = await readFile(await (await download).path(), 'utf8');
  expect(file).toContain('"username":"cleo"');
  expect(file.trimEnd().split('\n').at(-1)).toContain('"type":"end"');

  await page.getByRole('link', { name: 'Servers' }).click();
  await page.getByRole('list', { name: 'Nodes' }).getByText('By itself').waitFor();
  await page.getByText('Free on the disk').waitFor();
  await page.getByText('No backup is known.').waitFor();
  // What is shown works as it is.
  const command = await page.getByRole('region', { name: 'Command for a backup' }).innerText();
  const backup = new CommandLine(home, address).spawn('sh', ['-c', `cd '${home}' && ${command}`]);
  expect(await backup.ended()).toMatchObject({ status: 0, err: '' });
  await page.reload();
  await page.getByText('The last backup is of').waitFor();
  expect(await violations(ann)).toEqual([]);

  await page.getByRole('link', { name: 'Log', exact: true }).click();
  const log = page.getByRole('list', { name: 'Log' }).getByRole('listitem');
  await log.first().getByText('(on the server) has backed up the data').waitFor();
  expect(await log.allInnerTexts()).toEqual(
    expect.arrayContaining([
      expect.stringContaining('ann has saved the data of cleo as a file'),
      expect.stringContaining('ann has created an invitation'),
      expect.stringContaining('ann has disabled ben'),
      expect.stringContaining('ann has created the account cleo'),
      expect.stringContaining('has made ann owner (was member)'),
    ]),
  );

  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const lines = (await readFile(await (await saved).path(), 'utf8')).trimEnd().split('\n');
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ action: 'backup.create', by: 'operator' });
  expect(await violations(ann)).toEqual([]);

  await cleo.page.goto(`${webAddress}/#/admin`);
  await cleo.page.getByText('Only owners and administrators of the service see this.').waitFor();
});

itLong('follows who runs the service, and what is reported, without being loaded again', async () => {
  const home = await temporaryFolder();
  const data = join(home, 'data');
  const { address, webAddress } = await startServer({ server_data: data });
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: data }));
  const shell = new CommandLine(home, address);
  const admin = async (...args: string[]) =>
    (await shell.run(['admin', ...args, '--config', config])).out.trim();
  const ann = await browser.person();
  // She is refused something.
  ann.nodesFail = true;
  const { page } = ann;
  await ann.signUp(webAddress, 'ann');
  const account = page.getByRole('button', { name: 'Account ann' });
  await account.click();
  await page.getByRole('menuitem', { name: 'Settings' }).click();
  expect(await page.getByRole('menuitem', { name: 'Administration' }).count()).toBe(0);

  await page.goto(await admin('invite', '--role', 'owner'));
  const become = page.getByRole('button', { name: 'Become the owner' });
  // Not from one edge to the other.
  expect((await become.boundingBox())?.width).toBeLessThan(300);
  await become.click();
  await page.getByRole('heading', { name: 'You are an owner of this service' }).waitFor();
  await account.click();
  await page.getByRole('menuitem', { name: 'Administration' }).click();
  const accounts = page.getByRole('list', { name: 'Accounts' });
  await accounts.getByText('ann').waitFor();

  const client = connect(address);
  const [mia, pat] = [await signUp(client, 'mia'), await signUp(client, 'pat')];
  const toPat = { target: { case: 'username' as const, value: 'pat' } };
  const { message } = await client.messages.sendMessage(
    { ...toPat, text: 'Rude', clientMessageId: '1' },
    mia,
  );
  const { conversationId = '', seq = 0n } = message ?? {};
  await client.messages.reportMessage({ conversationId, seq, reason: '' }, pat);
  // She comes back to the page.
  await page.evaluate('dispatchEvent(new Event("focus"))');
  await accounts.getByText('mia').waitFor();
  await page.getByText('1 message is reported').waitFor();
  await account.click();
  await page.getByRole('menuitem', { name: 'Administration 1' }).click();
  await page.getByRole('article', { name: 'Message from mia' }).waitFor();

  // A page in sight asks for the role regularly, and would take the button away: only the refusal is to tell her.
  await page.evaluate(`Object.defineProperty(document, 'visibilityState', { value: 'hidden' }) && 0`);
  await admin('role', 'mia', 'owner');
  await admin('role', 'ann', 'member');
  await page.getByRole('button', { name: 'Keep' }).click();
  await page.getByText('Only owners and administrators of the service see this.').waitFor();
  expect(await page.getByText('No message is reported.').count()).toBe(0);
  await account.click();
  await page.getByRole('menuitem', { name: 'Settings' }).waitFor();
  expect(await page.getByRole('menuitem', { name: 'Administration' }).count()).toBe(0);
});

itLong("the cluster's view tells when the service stops answering, and when it answers again", async () => {
  const { webAddress } = await startServer();
  const ann = await browser.person();
  ann.nodesFail = true;
  await ann.signUp(webAddress, 'ann');
  const { page, context } = ann;
  await page.getByRole('button', { name: /^Account/ }).click();
  await page.getByRole('menuitem', { name: 'Cluster' }).click();
  await page.getByText('Nothing has changed since you opened this page.').waitFor();
  const news = page.getByRole('listitem');
  await context.setOffline(true);
  await news.filter({ hasText: 'The service does not answer' }).waitFor();
  await context.setOffline(false);
  await news.filter({ hasText: 'The service answers again' }).waitFor();
});
