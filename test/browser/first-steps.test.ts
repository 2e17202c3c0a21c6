import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('an owner sets the service up and invites somebody, who lands in its first group', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address, webAddress } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const shell = new CommandLine(home, address);
  const admin = async (...args: string[]) => (await shell.run(['admin', ...args, '--config', config])).out;
  const ann = await browser.person();
  const { page } = ann;
  await ann.signUp(webAddress, 'ann');
  await admin('role', 'ann', 'owner');
  await page.reload();

  await page.getByRole('textbox', { name: 'Name of the service' }).fill('Acme');
  expect(await violations(ann)).toEqual([]);
  await page.getByRole('button', { name: 'Get started' }).click();
  await page.getByRole('textbox', { name: 'Message to General' }).waitFor();
  await page.getByRole('heading', { name: 'Acme' }).waitFor();
  expect(await admin('service')).toContain('layout is team');
  expect(await admin('default-groups')).toContain('#general');
  expect(await admin('default-groups', 'general', '#general')).toContain('#general');

  const invite = page.getByRole('button', { name: 'Invite', exact: true });
  await invite.press('Enter');
  await page.getByRole('dialog').getByText('30 days').click();
  await page.getByRole('checkbox', { name: 'General' }).check();
  expect(await violations(ann)).toEqual([]);
  await page.getByRole('button', { name: 'Create an invitation' }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.getByRole('button', { name: 'Done' }).press('Enter');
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
  await ben.page.getByRole('textbox', { name: 'Username' }).fill('ben');
  await ben.page.getByRole('textbox', { name: 'Password', exact: true }).fill(password);
  await ben.page.getByRole('button', { name: 'Sign up' }).click();
  await ben.page.getByRole('textbox', { name: 'Message to General' }).waitFor();
  await ben.page.getByRole('textbox', { name: 'What is your name?' }).waitFor();
  expect(await ben.page.getByRole('button', { name: 'Invite', exact: true }).count()).toBe(0);

  await page.getByRole('button', { name: /^Account/ }).click();
  await page.getByRole('menuitem', { name: 'Administration' }).click();
  await page.getByRole('link', { name: 'Sign-up' }).click();
  await page.getByRole('group', { name: 'Default groups' }).getByRole('checkbox').uncheck();
  await page
    .getByRole('region', { name: 'Administration' })
    .getByRole('button', { name: 'Save', exact: true })
    .click();
  await page.getByText('Saved.').waitFor();
  expect(await admin('default-groups')).not.toContain('#general');
});
