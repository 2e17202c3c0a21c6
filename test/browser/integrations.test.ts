import { expect, it } from 'vitest';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/domain/test-chat.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

async function fire(url: string, alertname: string, env: string): Promise<boolean> {
  const labels = { alertname, severity: 'warning', env };
  const alerts = [{ status: 'firing', labels, annotations: {}, fingerprint: alertname }];
  const body = JSON.stringify({
    version: '4',
    status: 'firing',
    groupKey: alertname,
    commonLabels: labels,
    alerts,
  });
  return (await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })).ok;
}

it('an owner connects a tool, previews and saves a rule, replaces the URL and deletes the integration', async () => {
  const { address, webAddress } = await startServer();
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  const { page } = ann;
  await page.goto(`${webAddress}/#/on-call/integrations`);
  await page.getByText(t('integrations.ownersOnly')).waitFor();
  const shell = new CommandLine(await temporaryFolder(), address);
  await shell.run(['login', 'ann'], password);
  await shell.run(['channel', 'create', 'Ops']);

  const dialog = page.getByRole('dialog');
  const shownUrl = async () =>
    (await dialog.getByRole('group', named('monitors.url')).first().locator('code').innerText()).trim();
  await page.getByRole('button', named('integrations.new')).click();
  await dialog.getByRole('textbox', named('common.name')).fill('prom');
  await dialog.getByRole('button', named('common.create')).click();
  await dialog.getByText(t('integrations.listening')).waitFor();
  const url = await shownUrl();
  expect(await dialog.getByRole('group', { name: 'alertmanager.yml' }).innerText()).toContain(`url: ${url}`);
  expect(await violations(ann)).toEqual([]);
  expect(await fire(url, 'DiskFull', 'prod')).toBe(true);
  expect(await fire(url, 'SlowQuery', '<b>staging</b>')).toBe(true);
  await dialog.getByText(t('integrations.received')).waitFor();
  await dialog.getByRole('button', named('common.done')).click();

  const preview = page.getByRole('region', named('integrations.preview.title'));
  const outcome = (title: string, name: 'page' | 'post') =>
    preview
      .getByRole('listitem')
      .filter({ has: page.getByRole('link', { name: title }) })
      .getByText(t(`integrations.preview.outcomes.${name}`), { exact: true });
  await outcome('SlowQuery', 'page').waitFor();
  await preview.getByText('env=<b>staging</b>').waitFor();
  await page.getByRole('button', named('integrations.addRule')).click();
  await page.getByRole('checkbox', named('integrations.severities.warning')).check();
  await page.getByRole('button', named('integrations.addLabel')).click();
  await page.getByRole('combobox', named('common.name')).fill('env');
  await page.getByRole('combobox', named('integrations.value')).fill('*staging*');
  await outcome('SlowQuery', 'post').waitFor();
  await outcome('DiskFull', 'page').waitFor();
  expect(await violations(ann)).toEqual([]);

  // The draft outlasts a look at an alert.
  await preview.getByRole('link', { name: 'DiskFull' }).click();
  await page.waitForURL(/#\/conversation\//);
  await page.goBack();
  await page.getByRole('button', named('integrations.save')).click();
  await page.getByText(t('integrations.saved')).first().waitFor();
  expect((await shell.run(['integration', 'rules', '#"Ops"', 'prom'])).out).toContain(
    'warning,info env=*staging* post',
  );

  const choose = async (action: 'replace' | 'delete') => {
    await page.getByRole('button', named('menus.moreActions')).click();
    await page.getByRole('menuitem', named(`monitors.actions.${action}`)).click();
  };
  await page.setViewportSize(phone);
  await choose('replace');
  await dialog.getByRole('button', named('monitors.replace.confirm')).click();
  await dialog.getByText(t('integrations.listening')).waitFor();
  expect(await shownUrl()).not.toBe(url);
  expect(await fire(url, 'DiskFull', 'prod')).toBe(false);
  await dialog.getByRole('button', named('common.done')).click();
  await page.getByRole('button', { name: pattern('integrations.actions.post') }).waitFor();
  expect(await violations(ann)).toEqual([]);

  await choose('delete');
  await dialog.getByRole('button', named('common.delete')).click();
  await page.getByText(t('integrations.noneText')).waitFor();
});
