import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Locator } from 'playwright-core';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { unreadText } from '../../src/client/display-text/unread-text.js';
import { openAdminMenu } from '../testkit/browser/admin-menu.js';
import { TestBrowser, phone, type Person } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { lifetime, shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({ intercepts: true });
const world = shared(async () => {
  const photo = await sharp({ create: { width: 600, height: 400, channels: 3, background: 'coral' } })
    .png()
    .toBuffer();
  const asked: string[] = [];
  const site = createServer(({ url = '' }, response) => {
    if (url === '/photo') return void response.writeHead(200, { 'content-type': 'image/png' }).end(photo);
    asked.push(url);
    const page = `<title>The page ${url.slice(1)}</title><meta property="og:site_name" content="Harbour Post">
      <meta property="og:description" content="From Monday on, the ferry to the islands leaves every half hour.">
      <meta property="og:image" content="/photo">`;
    response.writeHead(200, { 'content-type': 'text/html' }).end(page);
  }).listen(0, '127.0.0.1');
  await once(site, 'listening');
  lifetime()(() => {
    site.closeAllConnections();
    site.close();
  });
  const { address, webAddress } = await startServer({
    link_previews: { enabled: true, allowed_addresses: ['127.0.0.1'] },
  });
  const client = connect(address);
  const host = `127.0.0.1:${(site.address() as AddressInfo).port}`;
  return { webAddress, client, host, site: `http://${host}`, asked };
});

/** Holds back the page's question about a link. A slow site would not do, because the server gives up on it. */
async function hold(person: Person, path: string): Promise<() => void> {
  return person.hold('GetLinkPreview', { when: (body) => body.includes(path) });
}

/** Somebody at a browser, and a friend who has written these texts and whose conversation is read. */
async function withMessages(username: string, texts: readonly string[]) {
  const { client, webAddress } = world();
  const person = await browser.person();
  await person.signUp(webAddress, username);
  const name = `${username}s_friend`;
  const [friend, own] = [await join(client, name), await login(client, username)];
  const write = async (text: string) => {
    const target = { case: 'username' as const, value: username };
    const { message } = await client.messages.sendMessage(
      { target, text, clientMessageId: crypto.randomUUID() },
      friend,
    );
    return message?.conversationId ?? '';
  };
  let conversationId = '';
  for (const text of texts) conversationId = await write(text);
  const row = person.page.getByRole('link', { name });
  await row.getByText(`${unreadText(texts.length)} ${t('list.unread')}`).waitFor();
  await client.conversations.markRead({ conversationId, seq: BigInt(texts.length) }, own);
  // Until the page knows that, it would open the conversation at its first message.
  await row.filter({ hasNotText: t('list.unread') }).waitFor();
  const go = async (hash: string) => person.page.evaluate(`location.hash = '#/${hash}'`);
  const open = async (at = '') => go(`conversation/${conversationId}${at}`);
  const remove = async (from: number, to: number) => {
    for (let first = from; first <= to; first += 50) {
      const seqs = Array.from({ length: Math.min(50, to - first + 1) }, (_, at) => BigInt(first + at));
      await client.messages.deleteMessages({ conversationId, seqs, forEveryone: true }, friend);
    }
  };
  return { person, page: person.page, name, friend, own, conversationId, write, remove, go, open };
}

const fill = (count: number) => Array.from({ length: count }, (_, at) => `line ${at + 1}`);
const topOf = async (element: Locator) => (await element.boundingBox())?.y;
const scroller = `document.querySelector('[data-row]').parentElement.parentElement`;
const below = `${scroller}.scrollHeight - ${scroller}.scrollTop - ${scroller}.clientHeight`;

it('shows a card for links near the screen, and keeps the reader in place', async () => {
  const { site, host, asked, client, webAddress } = world();
  const text = `Look: ${site}/last#part`;
  const texts = [
    `${site}/far`,
    ...fill(50),
    `${site}/late`,
    ...fill(25),
    `${webAddress}/#/join/abc \`${site}/code\``,
    text,
  ];
  const { person, page, name, friend, own, conversationId, go, open } = await withMessages('ann', texts);
  const [late, last] = [await hold(person, '/late'), await hold(person, '/last')];
  await open();
  const row = (seq: number) => page.locator(`[data-seq="${seq}"]`);
  const card = (seq: number) => row(seq).locator('[data-preview]');
  await row(1).waitFor({ state: 'attached' });
  last();
  await card(79).getByText('The page last').waitFor();
  await card(79).getByText(host).waitFor();
  expect(await page.evaluate(below)).toBeLessThan(2);
  await expect
    .poll(() => page.evaluate(`document.querySelector('[data-preview] img')?.naturalWidth > 0`))
    .toBe(true);
  expect(await violations(person)).toEqual([]);

  // The card comes to a message that is cut by the upper edge.
  await page.evaluate(
    `${scroller}.scrollTop += document.querySelector('[data-seq="52"]').getBoundingClientRect().top - ${scroller}.getBoundingClientRect().top + 10`,
  );
  await page.getByRole('button', named('conversation.newest')).waitFor();
  const top = await topOf(row(55));
  late();
  await card(52).waitFor({ state: 'attached' });
  expect(await topOf(row(55))).toBeCloseTo(top ?? 0, -0.5);
  expect(asked.toSorted()).toEqual(['/last', '/late']);
  expect(await card(78).count()).toBe(0);

  await page.getByRole('button', named('conversation.newest')).click();
  const copied = await page.evaluate(`{
    const row = document.querySelector('[data-seq="79"]');
    getSelection().selectAllChildren(row);
    const clipboardData = new DataTransfer();
    row.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true }));
    getSelection().empty();
    clipboardData.getData('text/plain');
  }`);
  expect(copied).toBe(text);

  await page.evaluate(
    `window.released = []; { const { revokeObjectURL } = URL; URL.revokeObjectURL = (url) => { released.push(url); revokeObjectURL(url); }; } undefined`,
  );
  const picture = await card(79).locator('img').getAttribute('src');
  await client.messages.editMessage(
    { conversationId, seq: 79n, clientEditId: 'one', text: `Rather ${site}/edited` },
    friend,
  );
  await card(79).getByText('The page edited').waitFor();
  expect(await page.evaluate('released')).toEqual([picture]);
  await person.say(name, `Mine is ${site}/mine`);
  await card(80).waitFor();
  expect(await page.evaluate(below)).toBeLessThan(2);

  await go('settings/appearance');
  const choice = page.getByRole('checkbox', { name: t('settings.previews') });
  await choice.uncheck();
  await open();
  await row(79)
    .getByRole('link', { name: `${site}/edited` })
    .waitFor();
  expect(await page.locator('[data-preview], [data-grows]').count()).toBe(0);
  await go('settings/appearance');
  await choice.check();
  await open();
  await row(79).waitFor();
  expect(await card(79).count()).toBe(1);

  await client.people.block({ username: name }, own);
  await card(79).waitFor({ state: 'detached' });
});

it('folds deleted messages, leads to one of them, and keeps the others in sight', async () => {
  const { person, page, write, remove, go, open } = await withMessages('bea', fill(14));
  await remove(2, 13);
  await open();
  await page.getByText(t('common.deletedMessages', { count: 12 })).waitFor();
  expect(await page.getByText(t('conversation.deleted'), { exact: true }).count()).toBe(0);
  expect(await violations(person)).toEqual([]);
  await open('/6');
  await page.locator('[data-seq="6"]:focus').getByText(t('conversation.deleted'), { exact: true }).waitFor();
  await page.getByText(t('common.deletedMessages', { count: 7 })).waitFor();

  // More than a timeline holds.
  await go('settings');
  for (let round = 0; round < 9; round += 1) await Promise.all(fill(50).map(write));
  await remove(14, 464);
  const conversationId = await write('still here');
  await world().client.conversations.markRead(
    { conversationId, seq: 465n },
    await login(world().client, 'bea'),
  );
  await page.reload();
  await open('/465');
  await page.getByText(pattern('common.deletedMessages', { count: /\b3\d\d\b/ })).waitFor();
  await expect.poll(() => page.locator('[class*=spinner]:visible').count()).toBe(0);
  expect(await page.locator('[data-seq="465"]').isVisible()).toBe(true);
  await page.getByRole('button', named('messages.show')).click();
  await page.locator('[data-seq="464"]').getByText(t('conversation.deleted'), { exact: true }).waitFor();
});

it('finds archived conversations beyond the first page, and takes a description of several lines', async () => {
  const { client, webAddress } = world();
  const own = await join(client, 'cleo');
  const create = async (title: string) =>
    (await client.conversations.createGroup({ title }, own)).conversation?.id ?? '';
  const conversationId = await create('Oldest');
  const person = await browser.person();
  let { page } = person;
  await person.logIn(webAddress, 'cleo');
  await page.getByRole('link', { name: /Oldest/ }).click({ button: 'right' });
  const stored = person.calls.response('SetSection');
  await page.getByRole('menuitem', named('menus.archive')).click();
  await stored;
  await person.closeTab();
  for (const title of fill(102)) await create(title);
  // Another browser, which has kept nothing.
  const other = await browser.person();
  await other.logIn(webAddress, 'cleo');
  page = other.page;
  await page.getByRole('button', { name: t('menus.archived') }).click();
  await page.getByRole('link', { name: /Oldest/ }).click();
  await page.evaluate(`location.hash = '#/conversation/${conversationId}/settings'`);
  const field = page.getByRole('textbox', named('details.topic'));
  await page.getByRole('heading', named('details.details')).and(page.locator(':focus')).waitFor();
  await field.pressSequentially('Ferries\nTimes');
  await page.getByRole('button', named('common.save')).click();
  await field.waitFor({ state: 'detached' });
  await page
    .getByRole('region', named('details.details'))
    .getByText('Ferries Times', { exact: true })
    .waitFor();
});

it('asks once where previews are off, and shows all parts of the administration on a phone', async () => {
  const home = await temporaryFolder();
  const config = { server_data: `${home}/data` };
  await writeFile(`${home}/config.json`, JSON.stringify(config));
  const { address, webAddress } = await startServer(config);
  const person = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  const { page } = person;
  person.foreseen = / 400 .*GetLinkPreview/;
  const calls = person.calls.record('GetLinkPreview');
  await person.signUp(webAddress, 'dan');
  await join(connect(address), 'eve');
  await person.talkTo('eve');
  for (const path of ['one', 'two']) await person.say('eve', `${world().site}/${path}`);
  await page.locator('[data-seq="2"]:not(:has([data-grows]))').getByRole('link').waitFor();
  expect(calls()).toHaveLength(1);

  await new CommandLine(home, address).run([
    'admin',
    'role',
    'dan',
    'owner',
    '--config',
    `${home}/config.json`,
  ]);
  await page.evaluate(`location.hash = '#/admin'`);
  await page.reload();
  const last = await (await openAdminMenu(page)).getByRole('link').last().boundingBox();
  expect((last?.x ?? Infinity) + (last?.width ?? 0)).toBeLessThanOrEqual(phone.width);
});
