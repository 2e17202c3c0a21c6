import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/domain/test-chat.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('an owner creates a heartbeat, sees its first call, covers it with a window, changes it and deletes it', async () => {
  const { address, webAddress } = await startServer();
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  const shell = new CommandLine(await temporaryFolder(), address);
  await shell.run(['login', 'ann'], password);
  await shell.run(['channel', 'create', 'Ops']);
  const { page } = ann;
  await page.getByRole('link', { name: /Ops/ }).first().waitFor();
  await page.goto(`${webAddress}/#/on-call/monitors`);

  const dialog = page.getByRole('dialog');
  const shownUrl = () => dialog.getByRole('group', named('monitors.url')).first().innerText();
  await page.getByRole('button', named('monitors.new')).click();
  await dialog.getByRole('textbox', named('common.name')).fill('@backup');
  await dialog.getByRole('button', named('common.create')).click();
  await dialog.getByText(t('monitors.bad.name')).waitFor();
  await dialog.getByRole('textbox', named('common.name')).fill('backup');
  await dialog.getByRole('button', named('common.create')).click();
  await dialog.getByText(t('monitors.waitingForCall')).waitFor();
  expect(await violations(ann)).toEqual([]);
  const url = (await shownUrl()).trim();
  expect((await fetch(url)).status).toBe(200);
  await dialog.getByText(t('monitors.called')).waitFor();
  await dialog.getByRole('button', named('common.done')).click();
  const heartbeats = page.getByRole('list', named('monitors.heartbeats'));
  await heartbeats.getByText(t('monitors.states.up'), { exact: true }).waitFor();

  const menu = heartbeats.getByRole('button', named('forms.whatToDoWith', { name: 'backup' }));
  const choose = async (action: 'edit' | 'replace' | 'pause' | 'resume' | 'delete') => {
    await menu.click();
    await page.getByRole('menuitem', named(`monitors.actions.${action}`)).click();
  };
  await menu.click();
  await page.getByRole('menuitem', named('maintenance.open')).click();
  await dialog.getByRole('button', named('maintenance.startNow')).click();
  const windows = page.getByRole('list', named('maintenance.windows'));
  await windows.getByText(/backup/).waitFor();
  expect(await violations(ann)).toEqual([]);
  await page.getByRole('link', named('onCall.parts.overview')).click();
  const inProgress = page.getByRole('region', named('maintenance.inProgress'));
  await inProgress.getByRole('button', named('maintenance.end')).click();
  await inProgress.waitFor({ state: 'detached' });
  await page.getByRole('link', named('onCall.parts.monitors')).click();
  await page.getByText(t('maintenance.none')).waitFor();

  await choose('edit');
  await dialog.getByRole('spinbutton', named('monitors.period')).fill('2');
  await dialog.getByRole('button', named('common.save')).click();
  await heartbeats.getByText(t('monitors.every.day', { count: 2 })).waitFor();

  await choose('replace');
  await dialog.getByRole('button', named('monitors.replace.confirm')).click();
  // The call of the old URL says nothing about the new one.
  await dialog.getByText(t('monitors.waitingForCall')).waitFor();
  expect((await fetch(url)).status).toBe(404);
  expect((await fetch(`${(await shownUrl()).trim()}/fail`)).status).toBe(200);
  await dialog.getByRole('button', named('common.done')).click();
  await heartbeats.getByText(t('monitors.states.down'), { exact: true }).waitFor();

  await choose('pause');
  await dialog.getByRole('button', named('monitors.pause.confirm')).click();
  await heartbeats.getByText(t('monitors.states.paused'), { exact: true }).waitFor();
  await choose('resume');
  await heartbeats.getByText(t('monitors.states.waiting'), { exact: true }).waitFor();
  await choose('delete');
  await dialog.getByRole('button', named('monitors.delete.confirm')).click();
  await page.getByText(t('monitors.none')).waitFor();
});
