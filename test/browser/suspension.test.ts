import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { storeInFolder } from '../testkit/data/backup.js';
import { operator } from '../testkit/domain/admin.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('the command line and the page show a suspended owner, whom another owner enables', async () => {
  const { store, folder } = await storeInFolder();
  const { chat, join: joinAs } = await startChat({ store });
  const key = tables.suspension.key((await joinAs('ben')).accountId);
  await chat.administration.setRole(operator, { username: 'ben', role: 'owner' });
  const value = tables.suspension.encode({ provider: 'work', cause: 'logout', createTime: 1_000 });
  await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  await chat.close();
  await store.close();

  const { address, webAddress } = await startServer({ server_data: folder });
  const home = await temporaryFolder();
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify({ server_data: folder }));
  const admin = async (...args: string[]) =>
    (await new CommandLine(home, address).run(['admin', ...args, '--config', config])).out;
  expect(await admin('accounts')).toBe('ben  owner  suspended by work\n');
  expect(JSON.parse(await admin('accounts', '--json'))).toMatchObject({
    role: 'owner',
    suspension: { provider: 'work', cause: 'logout', create_time: '1970-01-01T00:00:01.000Z' },
  });

  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  await admin('role', 'ann', 'owner');
  const { page } = ann;
  await page.reload();
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', { name: t('common.administration') }).click();
  await page.getByRole('link', named('admin.parts.people')).click();
  await page.getByText(t('admin.suspended')).waitFor();
  await page.getByRole('button', named('forms.whatToDoWith', { name: 'ben' })).click();
  await page.getByRole('menuitem', named('admin.enable')).click();
  await page.getByText(t('admin.suspended')).waitFor({ state: 'detached' });
});
