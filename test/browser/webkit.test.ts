// Safari's engine. WebKitGTK has no push notifications or WebRTC, so the journey leaves them out.
import { writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { UrgentMode } from '../../src/api/holdfast/v1/content_pb.js';
import { fill, logIn, openChannel, press, send, submit, until, waitFor } from '../testkit/browser/tab.js';
import { t } from '../testkit/browser/texts.js';
import { startWebKit } from '../testkit/browser/webkit.js';
import { connect, join } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const storedMessage = '[data-row=message]:not([data-pending])';

it('a person chats, acknowledges a page, writes offline and uses encryption in WebKit', async () => {
  const [port = 0, webPort = 0] = await freePorts(2);
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder, {
    config: { host: '127.0.0.1', port, web_port: webPort },
  });
  const client = connect(server.address);
  const [ann, ben] = [await join(client, 'ann'), await join(client, 'ben')];
  const { conversation } = await client.conversations.createGroup(
    { title: 'Pumps', usernames: ['ben'] },
    ann,
  );
  const target = { case: 'conversationId' as const, value: conversation?.id ?? '' };
  const messagesWith = async (text: string) => {
    const { messages } = await connect(server.address).messages.listMessages({ target }, ann);
    return messages.filter((message) => message.text === text);
  };

  const tab = await startWebKit();
  await tab.open(server.webAddress);
  await logIn(tab, 'ben', 'Pumps');
  await openChannel(tab, 'Pumps');
  await send(tab, 'Starting my shift');

  // A file
  const file = joinPath(folder, 'pressure.txt');
  await writeFile(file, '4 bar\n');
  const fileInput = 'input[type=file][multiple]:not([accept])';
  await waitFor(tab, fileInput);
  await tab.chooseFile(fileInput, file);
  await waitFor(tab, `[aria-label="${t('files.filesToSend')}"] li`);
  await send(tab, 'The readings');
  expect(await messagesWith('The readings')).toMatchObject([{ files: [{ name: 'pressure.txt' }] }]);

  // A page
  const content = { type: { case: 'urgent' as const, value: { mode: UrgentMode.ANY } } };
  await client.messages.sendMessage(
    { target, text: '@ben a pump has stopped', content, clientMessageId: 'page' },
    ann,
  );
  const pending = async () => (await client.urgent.listPendingUrgent({}, ben)).pending;
  await expect.poll(pending).toHaveLength(1);
  await press(tab, t('urgent.acknowledge'));
  await expect.poll(pending).toEqual([]);

  // Without a server, the service worker loads the web app, and the outbox survives the reload.
  await until(tab, 'navigator.serviceWorker.controller');
  await server.kill();
  await submit(tab, 'On my way');
  await waitFor(tab, '[data-row=message][data-pending]', 'On my way');
  // The text remains a draft until the outbox has stored it.
  await until(
    tab,
    String.raw`!Object.values(localStorage).some((one) => one.split('\n').includes('On my way'))`,
  );
  await tab.reload();
  await server.start();
  await waitFor(tab, storedMessage, 'On my way');
  expect(await messagesWith('On my way')).toHaveLength(1);

  // Encryption needs WebAssembly, and keys that survive a reload.
  await tab.evaluate("location.hash = '#/new'");
  await press(tab, t('encrypted.option'));
  await fill(tab, 'form[novalidate] input[maxlength]', 'Valves');
  await press(tab, t('common.create'));
  await press(tab, t('keys.createKey'));
  await press(tab, t('keys.saved'));
  await press(tab, t('common.done'));
  await until(tab, "location.hash.includes('ge2ee-')");
  await send(tab, 'The code has changed');
  await tab.reload();
  await waitFor(tab, storedMessage, 'The code has changed');
});
