import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { chooseInAdminMenu, openAdminMenu } from '../testkit/browser/admin-menu.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp, password } from '../testkit/client/api-client.js';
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
  await page.getByRole('link', named('menus.cluster')).waitFor();
  expect(await ben.page.getByRole('link', named('menus.cluster')).count()).toBe(0);

  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', { name: t('common.administration') }).click();
  await (await openAdminMenu(page)).getByRole('link').last().focus();
  expect(await violations(ann)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByRole('button', named('admin.parts.overview')).and(page.locator(':focus')).waitFor();
  await chooseInAdminMenu(page, named('admin.parts.people'));
  await page.getByRole('button', named('admin.newAccount')).click();
  await page.getByRole('textbox', named('common.username')).fill('cleo');
  await page.getByRole('textbox', named('common.name')).fill('Cleo Marsh');
  await page.getByRole('button', named('common.create')).click();
  const link = await page.getByRole('textbox', named('admin.link')).inputValue();
  await page.getByRole('button', named('common.done')).click();
  const accounts = page.getByRole('list', named('admin.accounts'));
  await accounts.getByText('Cleo Marsh').waitFor();
  await page.getByRole('searchbox', named('admin.findAccount')).fill('Marsh');
  await accounts.getByText('ann', { exact: true }).waitFor({ state: 'detached' });
  await accounts.getByText(t('admin.noPasswordYet')).waitFor();
  await page.getByRole('searchbox', named('admin.findAccount')).fill('');

  // Whoever gets the link chooses a password, and is in.
  await cleo.page.goto(link);
  await cleo.page.getByRole('textbox', named('common.newPassword')).fill(password);
  await cleo.page.getByRole('button', named('links.saveAndLogIn')).click();
  await cleo.loggedInAs('cleo');

  await accounts.getByRole('button', named('forms.whatToDoWith', { name: 'ben' })).click();
  await page.getByRole('menuitem', named('admin.askToDisable')).click();
  await page
    .getByRole('dialog', named('admin.disableQuestion', { username: 'ben' }))
    .getByRole('button', named('admin.disable'))
    .click();
  await accounts.getByText(t('admin.states.disabled')).waitFor();
  await ben.page.getByText(t('app.sessionEnded')).waitFor();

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
  await chooseInAdminMenu(page, { name: t('admin.parts.reports') });
  await page.getByRole('button', { name: `${t('admin.parts.reports')} 2`, exact: true }).waitFor();
  const reported = page.getByRole('article', named('admin.messageFrom', { name: 'mia' }));
  const threat = reported.filter({ hasText: 'I know where you live' });
  await threat.getByText('Because of 1').waitFor();
  expect(await violations(ann)).toEqual([]);
  await threat.getByRole('button', named('admin.silence')).click();
  await threat.getByText(t('admin.onlyReads')).waitFor();
  await threat.getByRole('button', named('common.delete')).click();
  await page.getByRole('dialog').getByRole('button', named('admin.deleteIt')).click();
  await page.getByRole('button', { name: `${t('admin.parts.reports')} 1`, exact: true }).waitFor();
  await reported.getByRole('button', named('admin.keep')).click();
  await page.getByText(t('forms.messageNotReported')).waitFor();
  const left = await client.messages.listMessages(toPat, mia);
  expect(left.messages.map(({ text }) => text)).toEqual(['Nothing to see here', '']);

  expect(await violations(ann)).toEqual([]);
  await chooseInAdminMenu(page, named('admin.parts.access'));
  await page.getByText(t('admin.registration.invited'), { exact: true }).click();
  await page.getByText(t('admin.registrationHints.invited')).waitFor();
  await page.getByRole('button', named('admin.createInvitation')).click();
  await page.getByRole('dialog', named('admin.invitation')).getByRole('button', named('common.done')).click();
  await page.getByText(t('admin.used', { uses: 0, max: 1 })).waitFor();
  expect(await violations(ann)).toEqual([]);

  await chooseInAdminMenu(page, named('admin.parts.keep'));
  await page.getByRole('textbox', named('admin.accountOrGroup')).fill('Trip to Oslo');
  await page.getByRole('button', named('admin.holdThis')).click();
  await page.getByText('Trip to Oslo').waitFor();
  await page.getByRole('textbox', named('admin.accountOrGroup')).fill('cleo');
  await page.getByRole('button', named('admin.holdThis')).click();
  const holds = page.getByRole('list', named('admin.holds'));
  await holds.getByText('cleo').waitFor();
  expect(await violations(ann)).toEqual([]);
  await holds.getByRole('button', named('admin.endHoldOf', { name: 'cleo' })).click();
  const ending = page
    .getByRole('dialog', named('admin.endHoldQuestion', { name: 'cleo' }))
    .getByRole('button', named('admin.endHold'));
  await ending.click();
  await holds.waitFor({ state: 'detached' });

  // Any group, by its title.
  await client.conversations.createGroup({ title: 'Night shift', clientGroupId: '1' }, pat);
  await page.getByRole('searchbox', named('admin.findGroup')).fill('shift');
  const group = page.getByRole('button', named('forms.whatToDoWith', { name: 'Night shift' }));
  await group.click();
  await page.getByRole('menuitem', named('admin.hold')).click();
  await holds.getByText('Night shift').waitFor();
  await group.click();
  await page.getByRole('menuitem', named('admin.askHowLong')).click();
  await page
    .getByRole('dialog')
    .getByText(t('times.days', { count: 30 }), { exact: true })
    .click();
  await page.getByRole('dialog').getByRole('button', named('common.save')).click();
  await page
    .getByText(
      [
        t('common.members', { count: 1 }),
        t('admin.keepsFor', { time: t('times.duration', { count: 30 }) }),
        t('admin.held'),
      ].join(' · '),
    )
    .waitFor();

  await chooseInAdminMenu(page, named('admin.parts.people'));
  await accounts.getByRole('button', named('forms.whatToDoWith', { name: 'cleo' })).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', named('admin.saveData')).click();
  const file = await readFile(await (await download).path(), 'utf8');
  expect(file).toContain('"username":"cleo"');
  expect(file.trimEnd().split('\n').at(-1)).toContain('"type":"end"');

  await chooseInAdminMenu(page, named('admin.parts.servers'));
  await page
    .getByRole('list', named('forms.nodes'))
    .getByText(t('cluster.states.standalone'), { exact: true })
    .waitFor();
  await page.getByText(t('cluster.free')).waitFor();
  await page.getByText(t('admin.noBackup')).waitFor();
  // What is shown works as it is.
  const command = await page.getByRole('region', named('admin.backupCommand')).innerText();
  const backup = new CommandLine(home, address).spawn('sh', ['-c', `cd '${home}' && ${command}`]);
  expect(await backup.ended()).toMatchObject({ status: 0, err: '' });
  await page.reload();
  await page.getByText(pattern('admin.lastBackup')).waitFor();
  expect(await violations(ann)).toEqual([]);

  await chooseInAdminMenu(page, named('admin.parts.log'));
  const log = page.getByRole('list', named('admin.parts.log')).getByRole('listitem');
  await log
    .first()
    .getByText(regex`${pattern('log.onServer')} ${pattern('log.sentences.backup.create')}`)
    .waitFor();
  expect(await log.allInnerTexts()).toEqual(
    expect.arrayContaining([
      expect.stringMatching(regex`ann ${pattern('log.sentences.account.export', { subject: 'cleo' })}`),
      expect.stringMatching(regex`ann ${pattern('log.sentences.invitation.create')}`),
      expect.stringMatching(regex`ann ${pattern('log.sentences.account.disable', { subject: 'ben' })}`),
      expect.stringMatching(regex`ann ${pattern('log.sentences.account.create', { subject: 'cleo' })}`),
      expect.stringMatching(
        pattern('log.sentences.account.role', {
          isSelf: false,
          subject: 'ann',
          before: t('log.value', { value: 'member' }),
          after: t('log.value', { value: 'owner' }),
        }),
      ),
    ]),
  );

  const saved = page.waitForEvent('download');
  await page.getByRole('button', named('forms.saveAsFile')).click();
  const lines = (await readFile(await (await saved).path(), 'utf8')).trimEnd().split('\n');
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ action: 'backup.create', by: 'operator' });
  expect(await violations(ann)).toEqual([]);

  await cleo.page.goto(`${webAddress}/#/admin`);
  await cleo.page.getByText(t('admin.staffOnly')).waitFor();
});

it('follows who runs the service, and what is reported, without being loaded again', async () => {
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
  const account = page.getByRole('button', named('list.account', { username: 'ann' }));
  await account.click();
  await page.getByRole('menuitem', named('menus.settings')).click();
  expect(await page.getByRole('menuitem', { name: t('common.administration') }).count()).toBe(0);

  await page.goto(await admin('invite', '--role', 'owner'));
  const become = page.getByRole('button', named('links.becomeOwner'));
  // Not from one edge to the other.
  expect((await become.boundingBox())?.width).toBeLessThan(300);
  await become.click();
  await page.getByRole('heading', named('links.nowOwner')).waitFor();
  await account.click();
  await page.getByRole('menuitem', { name: t('common.administration') }).click();
  await page.getByRole('link', named('admin.parts.people')).click();
  const accounts = page.getByRole('list', named('admin.accounts'));
  await accounts.getByText('ann', { exact: true }).waitFor();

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
  await page.getByText(t('menus.reported', { count: 1, text: '1' })).waitFor();
  await account.click();
  await page.getByRole('menuitem', { name: `${t('common.administration')} 1`, exact: true }).click();
  await page.getByRole('article', named('admin.messageFrom', { name: 'mia' })).waitFor();

  // A page in sight asks for the role regularly, and would take the button away: only the refusal is to tell her.
  await page.evaluate(`Object.defineProperty(document, 'visibilityState', { value: 'hidden' }) && 0`);
  await admin('role', 'mia', 'owner');
  await admin('role', 'ann', 'member');
  await page.getByRole('button', named('admin.keep')).click();
  await page.getByText(t('admin.staffOnly')).waitFor();
  expect(await page.getByText(t('forms.messageNotReported')).count()).toBe(0);
  await account.click();
  await page.getByRole('menuitem', named('menus.settings')).waitFor();
  expect(await page.getByRole('menuitem', { name: t('common.administration') }).count()).toBe(0);
});

it("the cluster's view tells when the service stops answering, and when it answers again", async () => {
  const { webAddress } = await startServer();
  const ann = await browser.person();
  ann.nodesFail = true;
  await ann.signUp(webAddress, 'ann');
  const { page, context } = ann;
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', named('menus.cluster')).click();
  await page.getByText(t('cluster.quiet')).waitFor();
  const news = page.getByRole('listitem');
  await context.setOffline(true);
  await news.filter({ hasText: t('cluster.news.silent') }).waitFor();
  await context.setOffline(false);
  await news.filter({ hasText: t('cluster.news.answers') }).waitFor();
});
