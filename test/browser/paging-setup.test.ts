import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { createLogin } from '../testkit/browser/stored-login.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/client/api-client.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';
import { startNtfy } from '../testkit/external/ntfy.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Key = Parameters<typeof named>[0];

const browser = TestBrowser.use();

/** Runs in the page. A screen is a heading of the page or of a dialog. */
const counter = `window.effort = { clicks: 0, screens: new Set() };
addEventListener('pointerdown', () => (effort.clicks += 1), true);
const note = () => document.querySelectorAll('h2').forEach((one) => one.checkVisibility() && effort.screens.add(one.textContent));
new MutationObserver(note).observe(document.body, { childList: true, subtree: true });
note();`;

/** A new server without any provider, whose owner has just signed in for the first time. */
async function start() {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const [{ address, webAddress }, ntfy] = [await startServer(settings), await startNtfy()];
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const shell = new CommandLine(home, address);
  const ann = await browser.person();
  const { page } = ann;
  const press = async (key: Key) => page.getByRole('button', named(key)).click();
  await page.goto((await shell.run(['admin', 'invite', '--role', 'owner', '--config', config])).out);
  await page.getByRole('textbox', named('common.username')).fill('ann');
  await page.getByRole('textbox', named('common.password')).fill(password);
  await press('welcome.signUp');
  await page.getByRole('heading', named('setup.name.title')).waitFor();
  const reach = async (key: Key) => page.getByRole('heading', named(key)).waitFor();
  return { ann, page, ntfy, shell, webAddress, press, reach };
}

async function type(field: Locator, text: string): Promise<void> {
  await field.click();
  await field.fill(text);
}

it("a new owner's phone rings within 6 screens and 15 clicks, and then for a real Alertmanager", async () => {
  const { ann, page, ntfy, press, reach } = await start();
  await page.evaluate(counter);
  await page.getByRole('link', { name: t('pagingSetup.title') }).click();

  await reach('pagingSetup.provider.title');
  await type(page.getByRole('textbox', named('paging.form.server')), ntfy.url);
  await type(page.getByLabel(t('paging.form.secret.ntfy'), { exact: true }), ntfy.settings.token);
  expect(await violations(ann)).toEqual([]);
  await press('setup.continue');

  await reach('pagingSetup.phone.title');
  const topic = await page
    .locator('p', { hasText: t('contact.topic') })
    .locator('code')
    .innerText();
  const received = async (text: RegExp) => {
    const find = async () => (await ntfy.received(topic)).find(({ message = '' }) => text.test(message));
    await eventually(`the phone gets ${text}`, async () => (await find()) !== undefined);
    return find();
  };
  const [code = ''] = /\d{6}/.exec((await received(/\d{6}/))?.message ?? '') ?? [];
  await type(page.getByRole('textbox', named('contact.codeLabel')), code);
  expect(await violations(ann)).toEqual([]);
  await press('contact.verify');

  await reach('pagingSetup.onCall.title');
  expect(await violations(ann)).toEqual([]);
  await press('setup.continue');

  await reach('pagingSetup.tool.title');
  await press('pagingSetup.tool.create');
  await page.getByText(t('integrations.listening')).waitFor();
  const pasted = await page.getByRole('group', { name: 'alertmanager.yml' }).locator('code').innerText();
  expect(await violations(ann)).toEqual([]);
  await press('setup.continue');

  await reach('pagingSetup.test.title');
  await page.getByRole('radio', { name: t('pagingSetup.text.yes') }).click();
  await press('integrations.test.send');
  const test = await received(/Test alert/);
  expect(test?.priority).toBe(5);
  expect(test?.title).toMatch(/^Alert from alertmanager/);
  const effort = await page.evaluate<{ clicks: number; screens: string[] }>(
    '({ clicks: effort.clicks, screens: [...effort.screens] })',
  );
  expect(effort.screens).toHaveLength(6);
  expect(effort.clicks).toBeLessThanOrEqual(15);
  await page.getByText(t('pagingSetup.test.localhost')).waitFor();
  expect(await violations(ann)).toEqual([]);
  expect(await ntfy.press(test)).toBe(200);
  await page.getByText(t('integrations.test.acknowledged')).waitFor();

  // The test is no sign of life from the tool.
  await press('setup.back');
  await page.getByText(t('integrations.listening')).waitFor();
  const alertmanager = await startAlertmanager(pasted.replace('route:', 'route:\n  group_wait: 0s'));
  await alertmanager.tell([{ alertname: 'DiskFull', severity: 'critical' }], 'firing');
  await page.getByText(t('integrations.received')).waitFor();
  expect(await received(/DiskFull/)).toMatchObject({ priority: 5 });
});

it('repeating the path after a reload creates nothing twice, and keeps an existing policy', async () => {
  const { page, shell, webAddress, press, reach } = await start();
  const ben = await browser.person();
  await ben.signUp(webAddress, 'ben');
  await shell.run(['login', 'ann'], password);
  const json = async (...args: string[]) =>
    (await shell.run(['--json', ...args])).out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as unknown);

  await page.goto(`${webAddress}/#/setup/paging/test`);
  await page.getByRole('link', { name: t('pagingSetup.needs.on-call').split('|')[1] ?? '' }).click();
  await page.getByLabel(t('schedules.editor.addPerson')).fill('ben');
  await page.getByRole('option', { name: 'ben' }).click();
  await press('setup.continue');
  await press('pagingSetup.tool.create');
  await page.getByText(t('bots.onlyNow')).waitFor();
  const policy = await json('escalation', '#alerts');
  expect(policy).toMatchObject([
    {
      steps: [
        { after_seconds: 0, teams: ['primary'] },
        { after_seconds: 600, people: ['ann', 'ben'] },
      ],
    },
  ]);

  await page.goto(`${webAddress}/#/setup/paging`);
  await page.reload();
  await reach('pagingSetup.provider.title');
  await page.getByRole('link', { name: t('pagingSetup.steps.tool') }).click();
  await page.getByText(t('integrations.setupText', { placeholder: 'TOKEN' })).waitFor();

  await page.goto(`${webAddress}/#/setup/paging/on-call`);
  await page.reload();
  await page.getByText(t('pagingSetup.onCall.hasPolicy')).waitFor();
  await press('setup.continue');
  await reach('pagingSetup.tool.title');
  await page.getByText(t('integrations.setupText', { placeholder: 'TOKEN' })).waitFor();
  expect(await json('escalation', '#alerts')).toEqual(policy);
  expect([await json('integration', 'list'), await json('oncall', 'list')]).toMatchObject([
    [{ name: 'alertmanager' }],
    [{ name: 'primary' }],
  ]);
});

it('routes alerts to a schedule in which a whole team takes a turn, with its members as the backup', async () => {
  const { page, shell, webAddress, press, reach } = await start();
  await createLogin(webAddress, 'ben');
  await shell.run(['login', 'ann'], password);
  await shell.run(['team', 'create', 'leads', 'ann', 'ben']);
  await shell.run(['oncall', 'create', 'primary', '@leads']);
  await page.goto(`${webAddress}/#/setup/paging/on-call`);
  await page.getByText(t('pagingSetup.onCall.withBackup', { count: 10 })).waitFor();
  await press('setup.continue');
  await reach('pagingSetup.tool.title');
  expect(JSON.parse((await shell.run(['--json', 'escalation', '#alerts'])).out)).toMatchObject({
    steps: [{ teams: ['primary'] }, { people: ['ann', 'ben'] }],
  });
});
