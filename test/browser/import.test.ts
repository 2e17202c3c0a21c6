import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { GroupJoin } from '../../src/api/holdfast/v1/conversation_pb.js';
import { TestBrowser, refusedCall } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, login } from '../testkit/client/api-client.js';
import { said, slackTeam, zipBytes } from '../testkit/data/imports.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('an owner imports a Slack export, merges a channel, and finds the history without joining', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address, webAddress } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const ida = await browser.person();
  await ida.signUp(webAddress, 'ida');
  await new CommandLine(home, address).run(['admin', 'role', 'ida', 'owner', '--config', config]);
  const client = connect(address);
  const ours = { title: 'Deck', handle: 'deck', join: GroupJoin.OPEN };
  await client.conversations.createGroup(ours, await login(client, 'ida'));
  const { page } = ida;
  await page.goto(`${webAddress}/#/admin/import`);
  await page.reload();
  const upload = async (buffer: Buffer) =>
    page
      .locator('input[type=file]')
      .setInputFiles({ name: 'slack.zip', mimeType: 'application/zip', buffer });

  await upload(Buffer.from('no export'));
  await page.getByText(t('import.failure.not_an_export')).waitFor();
  await upload(
    zipBytes(
      slackTeam({
        'channels.json': [
          ...['deck', 'galley'].map((name) => ({ id: name, name, members: ['UJ'] })),
          { id: 'attic', name: 'attic', members: ['UJ'], is_archived: true },
        ],
        'attic/2020-09-13.json': [said(8, 'UJ', 'Old sails')],
        'galley/2020-09-13.json': [said(6, 'UJ', 'Restart the kettle')],
        'hold/2020-09-13.json': [said(7, 'UJ', 'unlisted')],
      }),
    ),
  );
  await page.getByText(t('import.undecided', { count: 1 })).waitFor();
  await page.getByText(t('import.why.unlisted')).first().waitFor();
  const start = page.getByRole('button', named('import.start'));
  expect(await start.isDisabled()).toBe(true);
  await page.getByLabel(t('import.whoIsYou')).selectOption('UI');
  await start.click({ trial: true });

  // The server has the choices.
  await page.reload();
  expect(await page.getByLabel(t('import.whoIsYou')).inputValue()).toBe('UI');
  expect(
    await page.getByLabel(t('import.channelFrom', { name: '#deck', program: 'Slack' })).inputValue(),
  ).toBe('merge');
  expect(await violations(ida)).toEqual([]);
  await start.click();
  await page.getByRole('dialog').getByRole('button', named('import.start')).click();
  await page.getByRole('button', named('import.invite')).waitFor();

  for (const [query, found] of [
    ['kettle', 'Restart the kettle'],
    ['hello in:#deck', 'hello'],
  ] as const) {
    await page.goto(`${webAddress}/#/search/${encodeURIComponent(query)}`);
    await page.getByRole('main').getByText(found, { exact: true }).waitFor();
  }

  // A mention of an archived channel leads here. Its timeline is refused before the preview loads.
  ida.foreseen = refusedCall;
  await page.goto(`${webAddress}/#/join/attic`);
  await page.getByRole('main').getByText('Old sails', { exact: true }).waitFor();
});
