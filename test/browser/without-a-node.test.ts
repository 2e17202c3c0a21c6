import { createServer } from 'node:http';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { inOutbox, onDevice } from '../testkit/browser/on-device.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('shows what was read after a reload without any server, also what is written there', async () => {
  const [port = 0] = await freePorts(1);
  const config = { host: '127.0.0.1', web_port: port };
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder, { config });
  const ann = await browser.person({ keepsPage: true });
  const { page } = ann;
  await ann.signUp(server.webAddress, 'ann');
  const client = connect(server.address);
  const [ben, cara] = [await join(client, 'ben'), await join(client, 'cara')];
  for (const name of ['cara', 'ben']) {
    await ann.talkTo(name);
    await ann.say(name, `to ${name}`);
    await ann
      .messages(name)
      .filter({ hasText: `to ${name}` })
      .getByText(t('conversation.sent'), { exact: true })
      .waitFor();
  }
  const say = async (who: object, text: string) =>
    client.messages.sendMessage(
      { target: { case: 'username', value: 'ann' }, text, clientMessageId: text.replaceAll(' ', '-') },
      who,
    );
  const { message } = await say(ben, 'a mistake');
  await say(cara, 'seen in the list only');
  await ann.messages('ben').filter({ hasText: 'a mistake' }).waitFor();
  await client.messages.deleteMessages(
    { conversationId: message?.conversationId ?? '', seqs: [message?.seq ?? 0n], forEveryone: true },
    ben,
  );
  await ann
    .messages('ben')
    .filter({ hasText: t('conversation.deleted') })
    .waitFor();
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  ann.nodesFail = true;
  await eventually('the browser has kept it', async () => (await kept(page)) === 3);
  for (const text of ['seen in the list only', '"deleted":true']) await onDevice(page, text);
  await server.stop();
  await page.reload();
  await ann.messages('ben').filter({ hasText: 'to ben' }).waitFor();
  expect(await page.getByText('a mistake').count()).toBe(0);
  await page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: /cara/ }).click();
  await ann.messages('cara').filter({ hasText: 'seen in the list only' }).waitFor();
  await ann.say('cara', 'after');
  await inOutbox(page, 'after');
  await page.reload();
  await ann.unsent('cara').filter({ hasText: 'after' }).waitFor();
  await ServerProcess.start(folder, { config });
  await ann
    .messages('cara')
    .filter({ hasText: 'after' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await eventually('nothing is kept after logging out', async () => (await kept(page)) === 0);
});

/** Number of texts that the browser has kept. */
async function kept(page: Page): Promise<number> {
  return page.evaluate(`new Promise((resolve) => {
    const opening = indexedDB.open('holdfast-kept');
    opening.onsuccess = () => {
      const counting = opening.result.transaction('texts').objectStore('texts').count();
      counting.onsuccess = () => resolve(counting.result);
    };
  })`);
}

it('opens the newest page although the browser has no space to keep it', async () => {
  const [port = 0, added = 0] = await freePorts(2);
  const [own = '', other] = [port, added].map((one) => `http://127.0.0.1:${one}`);
  const config = { host: '127.0.0.1', web_port: port };
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder, { config: { ...config, web_addresses: [own] } });
  const ann = await browser.person({ keepsPage: true });
  const { context, page } = ann;
  // The page may still be fetching or asking something when its node stops.
  ann.nodesFail = true;
  await page.goto(own);
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await server.stop();
  await ServerProcess.start(folder, { config: { ...config, web_addresses: [own, other] } });
  const tools = await context.newCDPSession(page);
  await tools.send('Storage.overrideQuotaForOrigin', { origin: own, quotaSize: 1 });
  const answer = await page.reload();
  expect(answer?.fromServiceWorker()).toBe(true);
  expect(answer?.headers()['content-security-policy']).toContain(other);
});

it('opens the page again while a proxy answers for the dead node', async () => {
  const [port = 0] = await freePorts(1);
  const config = { host: '127.0.0.1', web_port: port };
  const server = await ServerProcess.start(await temporaryFolder(), { config });
  const ann = await browser.person({ keepsPage: true });
  const { page } = ann;
  await page.goto(server.webAddress);
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  ann.nodesFail = true;
  // The browser reports what the proxy answers, until it closes.
  ann.foreseen = /502 \(Bad Gateway\)/;
  await server.stop();
  const proxy = createServer((_, response) => response.writeHead(502).end('Bad Gateway'));
  onTestFinished(() => proxy.close().closeAllConnections());
  await new Promise<void>((resolve) => proxy.listen(port, '127.0.0.1', resolve));
  await page.reload();
  await page.getByRole('button', named('common.logIn')).waitFor();
});
