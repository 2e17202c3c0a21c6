import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, login } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();
const name = 'Watchdog of the night shift in the north';

it("an owner names a bot, shares it, writes to it, and revokes its maker's tokens", async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address, webAddress } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const ann = await browser.person();
  const { page } = ann;
  await ann.signUp(webAddress, 'ann');
  const shell = new CommandLine(home, address);
  await shell.run(['admin', 'role', 'ann', 'owner', '--config', config]);
  const client = connect(address);
  const headers = await login(client, 'ann');
  await client.conversations.createGroup({ title: 'Ops', handle: 'ops' }, headers);
  await page.getByRole('link', { name: /Ops/ }).click();
  await page.getByRole('link', { name: 'Details', exact: true }).click();
  await page.getByRole('link', { name: 'Bots and webhooks' }).click();
  await page.getByRole('button', { name: 'Add bot' }).click();
  const dialog = page.getByRole('dialog');
  const shown = dialog.getByRole('group', { name: 'Webhook address' });
  const webhook = (await shown.locator('code').textContent()) ?? '';
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByRole('button', { name: 'Profile', exact: true }).click();
  await dialog.getByRole('textbox', { name: 'Name' }).fill(name);
  await dialog.getByRole('checkbox', { name: /Other groups/ }).check();
  expect(await violations(ann)).toEqual([]);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('list', { name: 'Bots and webhooks' }).getByText('Watchdog').waitFor();
  await fetch(webhook, { method: 'POST', body: '{"text": "Disk is full"}' });
  await page
    .getByRole('list', { name: 'Messages in Ops' })
    .getByRole('link', { name: /north \[bot\] ?:$/ })
    .waitFor();

  await client.conversations.createGroup({ title: 'Lab', handle: 'lab' }, headers);
  await page.getByRole('link', { name: /Lab/ }).click();
  await ann.field('Lab').waitFor();
  await page.getByRole('link', { name: 'Details', exact: true }).click();
  await page.getByRole('link', { name: 'Bots and webhooks' }).click();
  await page.getByRole('button', { name: 'Bots of other groups' }).click();
  const add = dialog.getByRole('button', { name: 'Add: ops-alerts[bot]' });
  await add.waitFor();
  expect(await violations(ann)).toEqual([]);
  await add.click();
  await page.getByText('Another group manages this bot').waitFor();

  await page.keyboard.press('Control+k');
  await page.keyboard.type('watchd');
  await page.getByRole('link', { name: /^Watchdog.*@ops-alerts/ }).click();
  await page.getByRole('textbox', { name: /Watchdog/ }).fill('Are you there?');
  await page.keyboard.press('Enter');
  await expect
    .poll(async () => (await client.conversations.listConversations({}, headers)).conversations.length)
    .toBe(1);
  expect(await violations(ann)).toEqual([]);

  await page.goto(new URL('#/admin/bots', page.url()).href);
  await page.reload();
  const end = page.getByRole('button', { name: 'End: Made by: ann' });
  await end.waitFor();
  expect(await violations(ann)).toEqual([]);
  await end.click();
  await dialog.getByRole('button', { name: 'End', exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
  expect((await fetch(webhook, { method: 'POST', body: '{"text": "hi"}' })).status).toBe(404);
});
