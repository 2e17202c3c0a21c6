import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('an owner sends a drill, answers it and reads the report', async () => {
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
  await page.getByRole('button', { name: /^Account/ }).click();
  await page.getByRole('menuitem', { name: 'Administration' }).click();
  await page.getByRole('link', { name: 'Drills' }).click();
  await page.getByRole('button', { name: 'Send drill now' }).click();
  await page.getByText('Answered: 0/1').waitFor();
  await page.reload();
  const answer = page.getByRole('button', { name: 'I am here' });
  await answer.waitFor();
  expect(await violations(ann)).toEqual([]);
  await answer.click();
  await page.getByText('Answered: 1/1').waitFor();
  expect((await shell.run(['admin', 'drill', 'report', '--config', config])).out).toContain(
    '1 of 1 answered',
  );
});
