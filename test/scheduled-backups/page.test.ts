import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { chooseInAdminMenu } from '../testkit/browser/admin-menu.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('shows the last good backup and the last failure in Administration', async () => {
  const home = await temporaryFolder();
  const folder = join(home, 'backups');
  const backup = { folder, recipients: [await identityToRecipient(await generateIdentity())] };
  const { address, webAddress, configPath } = await ServerProcess.start(home, {
    config: { host: '127.0.0.1', backup },
  });
  const ann = await browser.person({ viewport: phone });
  await ann.signUp(webAddress, 'ann');
  const shell = new CommandLine(home, address);
  await shell.run(['admin', 'role', 'ann', 'owner', '--config', configPath]);
  expect((await shell.run(['backup', '--now', configPath])).status).toBe(0);
  await rm(folder, { recursive: true });
  await writeFile(folder, '');
  expect((await shell.run(['backup', '--now', configPath])).err).toContain('no backup was taken');

  const { page } = ann;
  await page.reload();
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', { name: t('common.administration') }).click();
  await chooseInAdminMenu(page, named('admin.parts.servers'));
  await page.getByText(pattern('admin.lastBackup')).waitFor();
  await page
    .getByText(pattern('admin.backupFailed', { error: /.*part of the path is a file, not a folder.*/ }))
    .waitFor();
});
