import { Code } from '@connectrpc/connect';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { ReadReceipts } from '../../src/api/holdfast/v1/conversation_pb.js';
import { atRest, uncovered } from '../testkit/browser/at-rest.js';
import { backgroundParts, emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, refusedCall, type PersonOptions } from '../testkit/browser/browser.js';
import { named, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { lifetime, shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const votesText = (count: number) => t('messages.poll.votes', { count });
const world = shared(async () => {
  const site = createServer(({ url = '' }, response) => {
    response.writeHead(200, { 'content-type': 'text/html' }).end(`<title>The page ${url.slice(1)}</title>`);
  }).listen(0, '127.0.0.1');
  await once(site, 'listening');
  lifetime()(() => {
    site.closeAllConnections();
    site.close();
  });
  const { address, webAddress } = await startServer({
    link_previews: { enabled: true, allowed_addresses: ['127.0.0.1'] },
  });
  return {
    webAddress,
    client: connect(address),
    site: `http://127.0.0.1:${(site.address() as AddressInfo).port}`,
  };
});

/** Somebody at a browser, in the group of a friend. */
async function inGroup(name: string, options: PersonOptions = {}) {
  const { client, webAddress } = world();
  const person = await browser.person(options);
  const { page } = person;
  await person.signUp(webAddress, name);
  const [friend, own] = [await join(client, `${name}s_friend`), await login(client, name)];
  const { conversation } = await client.conversations.createGroup(
    { title: 'Crew', usernames: [name] },
    friend,
  );
  const conversationId = conversation?.id ?? '';
  await page.evaluate(`location.hash = '#/conversation/${conversationId}'`);
  await backgroundParts(page);
  const target = { case: 'conversationId' as const, value: conversationId };
  const last = async () =>
    (await client.messages.listMessages({ target }, friend)).messages.find(({ text }) => text !== '');
  const button = (label: string | RegExp) => page.getByRole('button', { name: label, exact: true });
  return { person, page, field: page.locator('#compose'), client, friend, own, conversationId, last, button };
}

it('sends a poll with a text, and counts reactions as votes', async () => {
  const { person, page, client, friend, conversationId, last, button } = await inGroup('ann', {
    viewport: phone,
    isMobile: true,
    hasTouch: true,
  });
  // The small box of a phone has no room for the button.
  await page.locator('#compose').tap();
  await button(t('messages.poll.create')).click();
  await page.getByLabel(t('messages.poll.question'), { exact: true }).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('Lunch?\nPizza\nPizza');
  await page.getByText(t('messages.poll.repeated')).waitFor();
  expect(await button(t('messages.poll.send')).isDisabled()).toBe(true);
  await page.getByLabel(t('messages.poll.option', { number: 3 }), { exact: true }).fill('*Soup*');
  await page.getByLabel(t('messages.poll.option', { number: 2 }), { exact: true }).fill('');
  await page.goBack();
  await page.getByLabel(t('messages.poll.question'), { exact: true }).waitFor({ state: 'detached' });
  await button(t('messages.poll.create')).click();
  expect(await page.getByLabel(t('messages.poll.option', { number: 3 }), { exact: true }).inputValue()).toBe(
    '*Soup*',
  );
  expect(await violations(person)).toEqual([]);
  await button(t('messages.poll.send')).click();
  const poll = page.getByRole('group', { name: 'Lunch?' });
  await poll.getByText(t('messages.poll.noVotes')).waitFor();
  const { text, seq = 0n } = (await last()) ?? {};
  expect(text).toBe('📊 Lunch?\n1️⃣ Pizza\n2️⃣ *Soup*');

  for (const emoji of ['2️⃣', '👍']) await client.messages.react({ conversationId, seq, emoji }, friend);
  const option = (name: string, checked: boolean) => poll.getByRole('checkbox', { name, checked });
  await option(`Soup ${votesText(1)}`, false).tap();
  await option(`Soup ${votesText(2)}`, true).waitFor();
  expect(await page.getByRole('menu').count()).toBe(0);
  await option(`Pizza ${votesText(0)}`, false).press('Space');
  await option(`Pizza ${votesText(1)}`, true).waitFor();
  const counts = async () =>
    Object.fromEntries((await last())?.reactions.map(({ emoji, count }) => [emoji, count]) ?? []);
  await expect.poll(counts).toEqual({ '1️⃣': 1, '2️⃣': 2, '👍': 1 });
  await button('👍 1').waitFor();
  const bars = `[...document.querySelectorAll('[data-row] label [style]')].map((bar) => bar.style.width)`;
  expect(await page.evaluate(bars)).toEqual(['50%', '100%']);
  expect(
    await page.getByRole('group', named('messages.reactions')).getByRole('button', { name: /\d/ }).count(),
  ).toBe(1);
  expect(await violations(person)).toEqual([]);
  await option(`Pizza ${votesText(1)}`, true).click();
  await expect.poll(counts).toEqual({ '2️⃣': 2, '👍': 1 });
  await button(`${votesText(2)} · ${t('messages.poll.whoVoted')}`).click();
  await page.getByRole('dialog').getByText('anns_friend').waitFor();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: `Soup ${votesText(2)}`, pressed: true })
    .waitFor();
  await page.keyboard.press('Escape');
  await button(`${votesText(2)} · ${t('messages.poll.whoVoted')}`)
    .and(page.locator(':focus'))
    .waitFor();

  person.nodesFail = true;
  const accept = await person.intercept('Vote', {
    outcome: { code: Code.FailedPrecondition, reason: 'POLL_CLOSED' },
  });
  await option(`Pizza ${votesText(0)}`, false).click();
  await page.getByText(t('messages.poll.notSaved')).first().waitFor();
  await option(`Pizza ${votesText(0)}`, false).waitFor();
  await button(t('messages.drop')).click();

  // A vote waits for a server, also across a reload.
  accept();
  const pass = await person.intercept('Vote', { outcome: 'lost' });
  await option(`Pizza ${votesText(0)}`, false).click();
  await poll.getByRole('status').getByText(t('conversation.waiting')).waitFor();
  await page.evaluate(`location.hash = '#/'`);
  await poll.waitFor({ state: 'detached' });
  await page.getByRole('button', named('list.account', { username: 'ann' })).tap();
  await page.getByRole('menuitem', named('common.logOut')).tap();
  await page.getByText(t('changes.waitInBrowser', { count: 0 })).waitFor();
  await button(t('menus.stay')).tap();
  await page.getByRole('link', { name: /Crew/ }).tap();
  await option(`Pizza ${votesText(1)}`, true).waitFor();
  await page.reload();
  await option(`Pizza ${votesText(1)}`, true).waitFor();
  await poll.getByRole('status').getByText(t('conversation.waiting')).waitFor();
  pass();
  await poll.getByText(t('conversation.waiting')).waitFor({ state: 'detached' });
  await expect.poll(counts).toEqual({ '1️⃣': 1, '2️⃣': 2, '👍': 1 });
});

it('only closes a menu with a tap on a poll or a reaction', async () => {
  // High enough for the poll to be seen above the menu.
  const tall = { viewport: { ...phone, height: 1_600 }, isMobile: true, hasTouch: true };
  const { page, client, friend, conversationId, button } = await inGroup('tapper', tall);
  const target = { case: 'conversationId' as const, value: conversationId };
  const send = async (text: string, clientMessageId: string) =>
    (await client.messages.sendMessage({ target, text, clientMessageId }, friend)).message?.seq ?? 0n;
  const seq = await send('📊 Lunch?\n1️⃣ Pizza\n2️⃣ Soup', 'poll');
  await client.messages.react({ conversationId, seq, emoji: '👍' }, friend);
  for (const number of [1, 2, 3]) await send('line\n'.repeat(9), `long-${number}`);
  await send('the last one', 'last');
  for (const part of [page.getByRole('checkbox', { name: `Pizza ${votesText(0)}` }), button('👍 1')]) {
    await page.locator('[data-bubble]').getByText('the last one').tap();
    await page.getByRole('menu').waitFor();
    await atRest(page);
    await part.tap();
    await page.getByRole('menu').waitFor({ state: 'detached' });
    await uncovered(page);
  }
  await page.getByRole('checkbox', { name: `Soup ${votesText(0)}` }).tap();
  const counts = async () =>
    (await client.messages.listMessages({ target }, friend)).messages
      .flatMap(({ reactions }) => reactions.map(({ emoji, count }) => `${emoji} ${count}`))
      .sort();
  await expect.poll(counts).toEqual(['2️⃣ 1', '👍 1']);
});

it('keeps one vote in a poll with a single choice, and ticks the poll twice once it is read', async () => {
  const { person, page, client, friend, conversationId, last, button } = await inGroup('eve', {
    layout: 'bubbles',
  });
  await client.conversations.updateGroup({ conversationId, readReceipts: ReadReceipts.OPTIONAL }, friend);
  await button(t('messages.poll.create')).click();
  await page.getByLabel(t('messages.poll.question'), { exact: true }).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('Lunch?\nPizza\nSoup');
  await page.getByRole('checkbox', { name: t('messages.poll.several'), checked: true }).click();
  // The first question about readers waits until there is one.
  const release = await person.hold('ListReaders');
  await button(t('messages.poll.send')).click();
  const option = (name: string, checked: boolean) => page.getByRole('radio', { name, checked });
  const votes = async () => (await last())?.reactions.map(({ emoji }) => emoji);
  // The first clicks only close the menu and the emoji. If they voted, the next one would not find the option.
  await option(`Pizza ${votesText(0)}`, false)
    .and(page.locator(':enabled'))
    .waitFor();
  await button(t('list.account', { username: 'eve' })).click();
  await page.getByRole('menu').waitFor();
  await page.getByRole('menuitem').first().hover();
  await option(`Pizza ${votesText(0)}`, false).click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await emojiButton(page).click();
  await page.getByRole('dialog').getByRole('searchbox').hover();
  await option(`Pizza ${votesText(0)}`, false).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await option(`Pizza ${votesText(0)}`, false).click();
  await expect.poll(votes).toEqual(['1️⃣']);
  await option(`Soup ${votesText(0)}`, false).press('Space');
  await expect.poll(votes).toEqual(['2️⃣']);
  await option(`Pizza ${votesText(0)}`, false).waitFor();
  const { text, seq = 0n } = (await last()) ?? {};
  expect(text).toBe('🔘 Lunch?\n1️⃣ Pizza\n2️⃣ Soup');
  await client.conversations.markRead({ conversationId, seq }, friend);
  release();
  await page.locator('[data-row="message"]').getByText(t('messages.read'), { exact: true }).waitFor();
  const row = page.getByRole('link', { name: regex`Crew.*${t('common.you')}: 📊 Lunch\?$` });
  await row.getByRole('img', named('menus.ticks.read')).waitFor();
  expect(await violations(person)).toEqual([]);
  await option(`Soup ${votesText(1)}`, true).press('Space');
  await expect.poll(votes).toEqual([]);
  await option(`Soup ${votesText(0)}`, false).waitFor();

  // The list finds it out by itself, too.
  await page.evaluate(`location.hash = '#/'`);
  await page.locator('#compose').waitFor({ state: 'detached' });
  await page.reload();
  await row.getByRole('img', named('menus.ticks.read')).waitFor();
});

it('opens the menu of a message where it is right-clicked, and follows the row of the list after sending', async () => {
  const { person, page, field, client, friend, own, conversationId } = await inGroup('gil');
  const target = { case: 'conversationId' as const, value: conversationId };
  for (const text of ['First', 'Second', 'Write to <mailto:crew@example.com> or @gils_friend'])
    await client.messages.sendMessage({ target, text, clientMessageId: crypto.randomUUID() }, friend);
  const said = page.locator('[data-row="message"] [data-said]');
  const link = said.getByRole('link').first();
  await link.waitFor();
  await page.evaluate(`addEventListener('contextmenu', (event) => (window.isOurs = event.defaultPrevented))`);
  const isOurs = async (at: Locator, modifiers: 'Shift'[] = []) => {
    await at.click({ button: 'right', position: { x: 8, y: 8 }, modifiers });
    return page.evaluate('window.isOurs');
  };
  const [first, second] = [said.getByText('First'), said.getByText('Second')];
  expect([await isOurs(link), await isOurs(first, ['Shift'])]).toEqual([false, false]);
  await first.selectText();
  expect(await isOurs(first)).toBe(false);
  await page.evaluate('getSelection().empty()');

  const menu = page.getByRole('menu');
  expect(await isOurs(first)).toBe(true);
  await page.locator('[data-asked]').getByText('First').waitFor();
  const distance = async () => ((await menu.boundingBox())?.x ?? 0) - ((await first.boundingBox())?.x ?? 0);
  await expect.poll(distance).toBeCloseTo(8, -1);
  expect(await violations(person)).toEqual([]);
  // Straight on to another message, beside the open menu.
  await second.click({ button: 'right', position: { x: 2, y: 8 } });
  await page.locator('[data-asked]').getByText('Second').waitFor();
  await page.getByRole('menuitem', named('messages.quoteReply')).click();
  await field.and(page.locator(':focus')).waitFor();

  await page.setViewportSize({ width: 1_280, height: 420 });
  for (const letter of 'ABCDEFG') await client.conversations.createGroup({ title: `A${letter}` }, own);
  const list = page.getByRole('navigation', named('list.conversations'));
  const row = list.locator('[aria-posinset="9"]').filter({ hasText: 'Crew' });
  await row.waitFor();
  await list.getByRole('link', named('list.unreadView')).scrollIntoViewIfNeeded();
  const below = async () => {
    const [own, frame] = [await row.boundingBox(), await list.boundingBox()];
    return own && frame ? own.y + own.height - frame.y - frame.height : NaN;
  };
  expect(await below()).toBeGreaterThan(0);
  await field.fill('Here');
  await field.press('Enter');
  await page.locator('[data-row="message"]').filter({ hasText: 'Here' }).getByText('Second').waitFor();
  await expect.poll(below).toBeLessThan(1);
});

it('asks again for the settings of calls', async () => {
  const { person, page, button } = await inGroup('fay');
  person.nodesFail = true;
  await button(t('calls.voiceCall')).waitFor();
  // Unlike a lost answer, this error leaves the connection as it is.
  await person.intercept('GetCallSettings', {
    once: true,
    outcome: { code: Code.Internal, reason: 'INTERNAL' },
  });
  await page.reload();
  await button(t('calls.voiceCall')).waitFor();
});

it('shows a draft as it will look, and gives it the width of a phone', async () => {
  const { site } = world();
  const small = { viewport: { width: 320, height: 568 }, isMobile: true, hasTouch: true };
  const { person, page, field, last, button } = await inGroup('bea', small);
  const preview = page.getByRole('group', named('links.draftPreview'));
  const width = async () => (await field.boundingBox())?.width;
  // Until it is used, the field shares its line with the buttons.
  await expect.poll(width).toBeLessThan(200);
  await field.fill(`Book the lodge: ${site}/lodge`);
  await page.getByText('The page lodge').waitFor();
  expect(await preview.count()).toBe(0);
  await expect.poll(width).toBeGreaterThan(280);
  await button(t('messages.scheduled.schedule')).waitFor();
  await field.fill(`Book *the lodge*: ${site}/lodge today`);
  await preview.locator('strong').getByText('the lodge').waitFor();
  expect(await violations(person)).toEqual([]);
  await button(t('links.removePreview')).click();
  await page.getByText('The page lodge').waitFor({ state: 'detached' });
  await button(t('conversation.send')).click();
  await expect.poll(async () => (await last())?.text).toBe(`Book *the lodge*: <${site}/lodge> today`);
  const said = page.locator('[data-row="message"] [data-said]');
  await said.getByRole('link').waitFor();
  expect(await said.innerText()).toBe(`Book the lodge: ${site}/lodge today`);
  expect(await page.locator('[data-preview], [data-grows]').count()).toBe(0);
  expect(await preview.count()).toBe(0);
  // Shrinking would move the messages.
  expect(await width()).toBeGreaterThan(280);
});

it('keeps the edit of a scheduled message that is sent meanwhile', async () => {
  const { person, page, client, own, conversationId, button } = await inGroup('cleo');
  const dialog = page.getByRole('dialog');
  const target = { case: 'conversationId' as const, value: conversationId };
  const sendTime = timestampFromMs(Date.now() + 3_600_000);
  await client.scheduled.scheduleMessage({ id: 'soon', target, text: '*Soon*', sendTime }, own);
  await client.scheduled.scheduleMessage({ id: 'later', target, text: 'Later', sendTime }, own);
  await button(t('messages.scheduled.count', { count: 2 })).click();
  const soon = dialog.getByRole('listitem').filter({ hasText: 'Soon' });
  await soon.getByRole('button', named('conversation.edit')).click();
  await page.keyboard.press('Escape');
  await soon.locator('strong').waitFor();
  await soon.getByRole('button', named('conversation.edit')).click();
  await dialog.getByRole('textbox').fill('Sooner');

  await client.scheduled.updateScheduled({ id: 'soon', now: true }, own);
  await dialog
    .getByText(regex`${t('messages.scheduled.sentMeanwhile')}|${t('messages.scheduled.goneMeanwhile')}`)
    .waitFor();
  expect(await dialog.getByRole('textbox').inputValue()).toBe('Sooner');
  await button(t('messages.scheduled.discard')).click();
  await expect.poll(async () => dialog.getByRole('listitem').count()).toBe(1);
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });

  person.foreseen = refusedCall;
  await client.conversations.leaveGroup({ conversationId }, own);
  await button(t('list.account', { username: 'cleo' })).click();
  await page.getByRole('menuitem', { name: t('messages.scheduled.title') }).click();
  await dialog.getByText('Later', { exact: true }).waitFor();
  await expect.poll(async () => button(t('messages.scheduled.sendNow')).count()).toBe(0);
});

it('names each suggested emoji in German and by its code', async () => {
  const { page, field } = await inGroup('dora');
  await page.evaluate(`localStorage['holdfast/language'] = 'de'`);
  await page.setViewportSize({ width: 320, height: 568 });
  await page.reload();
  await emojiButton(page).waitFor();
  expect((await field.boundingBox())?.height).toBeLessThan(50);
  await field.pressSequentially(':ta');
  await page.getByRole('option', { name: '🎉 Konfettibombe :tada:' }).waitFor();
  for (const row of await page.getByRole('option').allTextContents()) expect(row).toMatch(/^\S+ [^:].* :.+:/);
});

it('keeps a begun poll until it is cancelled, and lets no name or code turn a line', async () => {
  const { page, client, friend, conversationId, button } = await inGroup('rina');
  const question = page.getByLabel(t('messages.poll.question'), { exact: true });
  const open = async () => {
    await question.waitFor({ state: 'detached' });
    await button(t('messages.poll.create')).click();
  };
  await open();
  await question.fill('Lunch?');
  await page.mouse.click(5, 5);
  await page.getByLabel(t('messages.poll.option', { number: 1 }), { exact: true }).fill('Pizza');
  await page.keyboard.press('Escape');
  await open();
  expect(await question.inputValue()).toBe('Lunch?');
  await button(t('common.cancel')).click();
  await open();
  expect(await question.inputValue()).toBe('');
  await button(t('common.cancel')).click();

  const lines = ['@rina', '@here', '`ls`', '#crew', '- @rina', '- `ls`'];
  const text = lines.map((begin) => `${begin} *שלום*`).join('\n');
  const target = { case: 'conversationId' as const, value: conversationId };
  await client.messages.sendMessage({ target, text, clientMessageId: crypto.randomUUID() }, friend);
  const words = page.locator('[data-row="message"] [data-said] strong');
  await words.nth(lines.length - 1).waitFor();
  const beginsAtRight = await page.evaluate(`[...document.querySelectorAll('[data-said] strong')].map(
    (word) => word.previousElementSibling.getBoundingClientRect().left > word.getBoundingClientRect().left)`);
  expect(beginsAtRight).toEqual(lines.map(() => true));
});

it('keeps Latin texts whole in a mirrored page, and has members and links in the details', async () => {
  const { person, page, field, client, friend, conversationId, button } = await inGroup('lina', {
    viewport: phone,
  });
  const topic = 'Reviews of all new designs are on Thursdays at two';
  await client.conversations.updateGroup({ conversationId, topic }, friend);
  const target = { case: 'conversationId' as const, value: conversationId };
  const plan = `${world().site}/plan?a=1`;
  const text = `See ${plan}, not \`${world().site}/code\`, and again ${plan}`;
  await client.messages.sendMessage({ target, text, clientMessageId: 'links' }, friend);
  await page.getByRole('main').getByText(topic).first().waitFor();
  await field.fill('A text needs the room');
  await button(t('messages.formatting')).waitFor();
  expect(await button(t('messages.formats.bold')).count()).toBe(0);

  await page.evaluate("localStorage.setItem('holdfast/language', 'mirrored')");
  await page.reload();
  await backgroundParts(page);
  await page.locator('header').getByText(topic).waitFor();
  // In a box from right to left, the text would begin before the left edge.
  const beginsInSight = await page.evaluate(`{
    const line = [...document.querySelectorAll('header p')].find((one) => one.textContent.includes('${topic}'));
    const range = document.createRange();
    range.selectNodeContents(line);
    range.getBoundingClientRect().left >= line.getBoundingClientRect().left - 1;
  }`);
  expect(beginsInSight).toBe(true);

  await page.getByRole('link', named('app.details')).click();
  await page.getByRole('link', named('details.files')).click();
  await page.getByRole('radio', named('search.links')).check({ force: true });
  const links = page.getByRole('region', named('details.files')).getByRole('listitem');
  await links.getByText('linas_friend').waitFor();
  expect(await links.getByRole('link', { name: /^127/ }).getAttribute('href')).toBe(plan);
  expect(await violations(person)).toEqual([]);
  await links.getByRole('link', named('files.showInConversation')).click();
  await field.waitFor();

  // The test has logged in as her, too.
  await page.evaluate("location.hash = '#/'");
  await page.getByText(/\u2069 · \u2068127.0.0.1\u2069 · \u2068/).waitFor();
});
