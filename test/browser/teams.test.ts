import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { pickPeople } from '../testkit/browser/pick-people.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/domain/test-chat.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('an owner creates a team, mentions it, adds it to a group and deletes it', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address, webAddress } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  const shell = new CommandLine(home, address);
  await shell.run(['admin', 'role', 'ann', 'owner', '--config', config]);
  const { page } = ann;
  await page.reload();
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', { name: t('common.administration') }).click();
  await page.getByRole('link', named('admin.parts.teams')).click();
  await page.getByRole('button', named('teams.new')).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox', named('teams.name')).fill('oncall');
  await pickPeople(dialog.getByRole('textbox', named('teams.members')), 'ann');
  expect(await violations(ann)).toEqual([]);
  await dialog.getByRole('button', named('common.save')).click();
  const teams = page.getByRole('list', named('teams.title'));
  await teams.getByText(t('teams.size', { count: 1 })).waitFor();
  expect(await violations(ann)).toEqual([]);
  expect((await shell.run(['team', 'show', '@oncall', '--config', config])).out).toBe('@oncall: ann\n');

  for (const name of ['cat', 'ben']) await shell.run(['account', 'create', name], password);
  await shell.run(['channel', 'create', 'Ops', '@oncall']);
  await shell.run(['team', 'add', 'oncall', 'ben', 'cat', '--config', config]);
  expect((await shell.run(['send', '#"Ops"', 'Pump 3 is down, @oncall'])).err).toContain(
    "aren't in this channel: cat.",
  );
  const administration = page.url();
  await page.goto(webAddress);
  await page.getByRole('link', { name: /Ops/ }).first().click();
  const field = ann.field('Ops');
  await field.pressSequentially('@on');
  await page.getByRole('option', { name: /oncall/ }).click();
  await field.press('Enter');
  const add = page.getByRole('button', named('messages.addThis', { name: '@oncall' }));
  await add.waitFor();
  expect(await violations(ann)).toEqual([]);
  await add.click();
  await add.waitFor({ state: 'detached' });
  expect((await shell.run(['channel', 'members', '#"Ops"'])).out).toContain('cat');

  await page.goto(administration);
  await teams.getByRole('button', named('teams.delete', { name: 'oncall' })).click();
  await dialog.getByRole('button', named('common.delete')).click();
  await dialog.waitFor({ state: 'detached' });
  await teams.waitFor({ state: 'detached' });
});
