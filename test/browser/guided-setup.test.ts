import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/client/api-client.js';
import { slackTeam, zipBytes } from '../testkit/data/imports.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({ intercepts: true });

/** Runs in the page, because the headless browser denies notifications. */
const allowedNotifications = `window.Notification = class {
  static permission = 'granted';
  constructor(title, { body }) { window.shown = body; }
  close() {}
}`;

it('an owner follows the guided setup and invites somebody, who lands in its first group', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address, webAddress } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const shell = new CommandLine(home, address);
  const admin = async (...args: string[]) => (await shell.run(['admin', ...args, '--config', config])).out;
  const ann = await browser.person();
  const { page } = ann;
  await page.addInitScript(allowedNotifications);
  const press = async (key: Parameters<typeof named>[0]) => page.getByRole('button', named(key)).click();
  const reach = async (key: Parameters<typeof named>[0]) => {
    await page.getByRole('heading', named(key)).waitFor();
    expect(await violations(ann)).toEqual([]);
  };
  await page.goto(webAddress);
  await page.getByText(t('setup.noOwner')).waitFor();
  await page.goto(await admin('invite', '--role', 'owner'));
  await page.getByText(t('links.willOwn')).waitFor();
  await page.getByRole('textbox', named('common.username')).fill('ann');
  await page.getByRole('textbox', named('common.password')).fill(password);
  await press('welcome.signUp');

  await reach('setup.name.title');
  await page.getByRole('textbox', named('admin.setup.name')).fill('Acme');
  await press('setup.continue');
  await reach('setup.access.title');

  // She leaves, and is shown the way back. Nothing else asks for her attention.
  await press('setup.later');
  const resume = page.getByRole('link', { name: t('setup.resume') });
  await resume.waitFor();
  expect(await page.getByRole('textbox', named('settings.yourName')).count()).toBe(0);
  await page.reload();
  await resume.click();
  await press('setup.continue');
  await reach('setup.content.title');
  expect(JSON.parse(await admin('registration', '--json'))).toMatchObject({ registration: 'invited' });

  await page.getByRole('checkbox', named('admin.setup.incidents')).uncheck();
  await press('setup.continue');
  await reach('setup.people.title');
  await page.getByRole('button', named('admin.createInvitation')).waitFor();
  const warning = t('invite.localLink', { host: new URL(webAddress).hostname });
  await page.getByText(warning).waitFor();
  await page.getByText(t('invite.ways.email'), { exact: true }).click();
  await page.getByRole('textbox', named('mailSetup.host')).waitFor();
  // Going back creates no second channel.
  await press('setup.back');
  await press('setup.continue');
  await reach('setup.people.title');
  await press('settings.skip');
  await reach('setup.notifications.title');
  await press('settings.testNotification');
  await eventually(
    'the test notification is shown',
    async () => (await page.evaluate('window.shown')) === t('settings.testText'),
  );
  await press('setup.continue');
  await reach('setup.finish.almost');
  await page.getByRole('link', named('setup.people.title')).waitFor();
  await press('setup.finish.button');
  await page
    .getByRole('textbox', named('conversation.messageTo', { name: t('admin.setup.general') }))
    .waitFor();
  await page.getByRole('heading', { name: 'Acme' }).waitFor();
  expect(await resume.count()).toBe(0);
  expect(await admin('service')).toContain('layout is standard');
  const handle = t('admin.setup.general').toLowerCase();
  expect(await admin('default-channels')).toContain(`#${handle}`);
  expect(await admin('default-channels', handle, `#${handle}`)).toContain(`#${handle}`);

  const invite = page.getByRole('button', named('sidebar.invite'));
  await invite.press('Enter');
  await page
    .getByRole('dialog')
    .getByText(t('times.days', { count: 30 }), { exact: true })
    .click();
  await page.getByRole('checkbox', { name: t('admin.setup.general') }).check();
  expect(await violations(ann)).toEqual([]);
  await page.getByRole('button', named('admin.createInvitation')).click();
  const link = await page.getByRole('textbox', named('admin.link')).inputValue();
  await page.getByRole('dialog').getByText(warning).waitFor();
  await page.getByRole('button', named('common.done')).press('Enter');
  await invite.and(page.locator(':focus')).waitFor();
  const made = JSON.parse(await admin('invitations', '--json')) as {
    create_time: string;
    expire_time: string;
    group_ids: string[];
  };
  expect((Date.parse(made.expire_time) - Date.parse(made.create_time)) / 86_400_000).toBeCloseTo(30);
  expect(made.group_ids).toHaveLength(1);

  const ben = await browser.person();
  await ben.page.goto(link);
  await ben.page.getByText('Acme').waitFor();
  await ben.page.getByRole('textbox', named('common.username')).fill('ben');
  await ben.page.getByRole('textbox', named('common.password')).fill(password);
  await ben.page.getByRole('button', named('welcome.signUp')).click();
  await ben.page
    .getByRole('textbox', named('conversation.messageTo', { name: t('admin.setup.general') }))
    .waitFor();
  await ben.page.getByRole('textbox', named('settings.yourName')).waitFor();
  expect(await ben.page.getByRole('button', named('sidebar.invite')).count()).toBe(0);
  await ben.page.goto(`${webAddress}/#/setup/name`);
  await ben.page.getByRole('heading', named('menus.pick')).waitFor();

  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', { name: t('common.administration') }).click();
  await page.getByRole('link', named('admin.parts.access')).click();
  await page.getByRole('group', named('admin.setup.groups')).getByRole('checkbox').uncheck();
  await page
    .getByRole('region', named('common.administration'))
    .getByRole('button', named('common.save'))
    .click();
  await page.getByText(t('admin.setup.saved')).waitFor();
  expect(await admin('default-channels')).not.toContain(`#${handle}`);
});

it('an owner who signs up before the web app has checked the link still gets the guided setup', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const invite = ['admin', 'invite', '--role', 'owner', '--config', config];
  const { out: link } = await new CommandLine(home, address).run(invite);
  const ann = await browser.person();
  const { page } = ann;
  const code = link.trim().split('/').at(-1) ?? '';
  let isHeld = false;
  const when = (body: string) => !isHeld && (isHeld = body.includes(code));
  const release = await ann.hold('GetRegistration', { when });
  await page.goto(link);
  await eventually('the check of the link is held', () => isHeld);
  await page.getByRole('textbox', named('common.username')).fill('ann');
  await page.getByRole('textbox', named('common.password')).fill(password);
  await page.getByRole('button', named('welcome.signUp')).click();
  await page.getByRole('heading', named('setup.name.title')).waitFor();
  release();
});

it('after an import, the owner joins the default channel and invites everybody', async () => {
  const mail = await MailServer.start();
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const smtp = { host: '127.0.0.1', port: mail.port, tls: 'none', from: 'chat@example.org' };
  const { address } = await startServer({ ...settings, mail: smtp });
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const shell = new CommandLine(home, address);
  const admin = async (...args: string[]) => (await shell.run(['admin', ...args, '--config', config])).out;
  const ann = await browser.person();
  const { page } = ann;
  const press = async (key: Parameters<typeof named>[0]) => page.getByRole('button', named(key)).click();
  await page.goto(await admin('invite', '--role', 'owner'));
  await page.getByRole('textbox', named('common.username')).fill('ann');
  await page.getByRole('textbox', named('common.password')).fill(password);
  await press('welcome.signUp');
  await page.getByRole('link', named('setup.steps.content')).click();
  await page.getByText(t('setup.content.import')).click();
  await press('setup.continue');
  const buffer = zipBytes(slackTeam({ 'channels.json': [{ id: 'C1', name: 'general', members: ['UI'] }] }));
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'slack.zip', mimeType: 'application/zip', buffer });
  await press('import.start');
  const dialog = page.getByRole('dialog');
  await dialog.getByText(t('import.startWithoutYou')).waitFor();
  await dialog.getByRole('button', named('import.start')).click();
  await press('setup.continue');

  await page.getByRole('checkbox', { name: 'general', checked: true }).waitFor();
  expect(await violations(ann)).toEqual([]);
  await press('setup.continue');
  await page.getByRole('button', { name: t('invite.inviteWaiting', { count: 1 }) }).click();
  await dialog.getByRole('button', { name: t('invite.send', { count: 1 }) }).click();
  await page.getByText(t('invite.queued', { count: 1 })).waitFor();
  expect(await mail.received(1)).toMatchObject([{ to: 'ida@example.com' }]);
  await press('setup.continue');
  await page.getByRole('link', { name: t('setup.stepDone', { step: t('setup.steps.people') }) }).waitFor();
  await press('settings.skip');
  await press('setup.finish.button');
  await page.getByRole('textbox', { name: t('conversation.messageTo', { name: '' }).trim() }).waitFor();
  expect(await admin('default-channels')).toContain('#general');
});
