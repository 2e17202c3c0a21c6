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

it("an owner names a bot, and revokes its maker's tokens", async () => {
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
  await client.conversations.createGroup({ title: 'Ops', handle: 'ops' }, await login(client, 'ann'));
  await page.getByRole('link', { name: /Ops/ }).click();
  await page.getByRole('link', { name: 'Details', exact: true }).click();
  await page.getByRole('link', { name: 'Bots and webhooks' }).click();
  await page.getByRole('button', { name: 'Add bot' }).click();
  const dialog = page.getByRole('dialog');
  const webhook = (await dialog.locator('code').textContent()) ?? '';
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByRole('button', { name: 'Profile', exact: true }).click();
  await dialog.getByRole('textbox', { name: 'Name' }).fill('Watchdog');
  expect(await violations(ann)).toEqual([]);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('list', { name: 'Bots and webhooks' }).getByText('Watchdog').waitFor();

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
