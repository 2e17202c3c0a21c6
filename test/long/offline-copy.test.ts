import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { phone, TestBrowser } from '../testkit/browser/browser.js';
import { copied, openOperations, prepare, readsCopy } from '../testkit/browser/runbook.js';
import { named } from '../testkit/browser/texts.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('replaces the copy after a restore, and offers it to somebody who reads far back', async () => {
  const [port = 0] = await freePorts(1);
  const config = { host: '127.0.0.1', web_port: port };
  const [folder, fresh] = [await temporaryFolder(), await temporaryFolder()];
  const empty = await ServerProcess.start(fresh, { config });
  await empty.stop();
  const server = await ServerProcess.start(folder, { config });
  const { client, ann, ben, operations, pinned, open } = await prepare(browser, server, 150, true);
  const home = await temporaryFolder();
  const [shell, file] = [new CommandLine(home, ''), join(home, 'backup')];
  expect(await shell.start(['backup', file, server.configPath])).toMatchObject({ status: 0 });
  await client.messages.pinMessage({ ...pinned, remove: true }, ben);
  await client.messages.pinMessage(await operations.say('lost'), ben);
  await open();
  await copied(ann.page, ['"lost"', 'update 149.'], ['call the owner']);
  await ann.closeTab();
  await server.stop();
  expect(await shell.start(['restore', file, empty.configPath])).toMatchObject({ status: 0 });
  const restored = await ServerProcess.start(fresh, { config });
  await open();
  const { page } = ann;
  await copied(page, ['call the owner', 'update 149.'], ['"lost"']);

  await page.setViewportSize(phone);
  await openOperations(page);
  await page.getByText('an old checklist').waitFor();
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await restored.stop();
  await page.getByRole('button', named('messages.savedNewest')).click();
  await readsCopy(page, 'update 149.');
});
