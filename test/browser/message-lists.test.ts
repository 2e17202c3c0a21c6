import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { PersonalClient } from '../../src/client/rpc/personal-client.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

const titles = ['list.unreadView', 'list.activity', 'menus.savedMessages'] as const;

async function start(name: string) {
  const person = await browser.person();
  await person.signUp(server().webAddress, name);
  const friend = `${name}2`;
  const group = await TalkingGroup.create(server().address, 'Club', [friend], [name]);
  const { page } = person;
  return {
    person,
    page,
    group,
    friend,
    field: page.locator('[data-writing]'),
    open: async (route: string) => page.evaluate(`location.hash = '#/${route}'`),
    row: (text: string) => page.locator('[data-pane=listed] > [data-seq]', { hasText: text }).first(),
  };
}

async function choose(message: Locator, item: string) {
  await message.focus();
  await message.press('Enter');
  await message.page().getByRole('menuitem', { name: item, exact: true }).click();
}

it('reacts and replies in each list without leaving it', async () => {
  const { page, group, friend, field, open, row } = await start('ann');
  const seq = await group.say(friend, 'Kites at noon, @ann?');
  const name = { conversationId: group.id, seq };
  await PersonalClient.of(group.as('ann')).saveMessage(name);
  await group.as(friend).changes.react({ ...name, emoji: '🎉' });
  const message = row('Kites at noon');
  for (const [at, route] of ['unread', 'activity', 'saved', 'search/kites'].entries()) {
    await open(route);
    await page.locator('h1', { hasText: t(titles[at] ?? 'app.search') }).waitFor();
    await message.getByRole('button', { name: `🎉 ${1 + (at % 2)}` }).click();
    await expect
      .poll(async () => (await group.as(friend).changes.get({ ...name, seqs: [seq] }))[0]?.reactions)
      .toMatchObject([{ count: 2 - (at % 2) }]);
    await choose(message, t('messages.quoteReply'));
    await field.and(page.locator(':focus')).waitFor();
    // The letters include Unread's shortcuts.
    await page.keyboard.type(`joke ${at}`);
    await page.keyboard.press('Enter');
    await row(`joke ${at}`).waitFor();
    // The reply box of Unread stays open for more.
    if (route === 'unread') await field.press('Escape');
    await field.waitFor({ state: 'detached' });
    expect(page.url()).toContain(`#/${route}`);
  }
  const { items } = await group.as(friend).listMessages({ target: { conversationId: group.id } });
  expect(items.filter(({ replyTo }) => replyTo === seq)).toHaveLength(4);
});

it('filters the activity, keeps a reply that was left, and opens a thread beside the list', async () => {
  const { person, page, group, friend, field, open, row } = await start('ben');
  await group.say(friend, 'Agreed', { replyTo: await group.say('ben', 'Shall we?') });
  await group.say(friend, 'Which hill, @ben?');
  await open('activity');
  await row('Agreed').waitFor();
  await page.getByRole('button', named('activity.filters.mentions')).click();
  await row('Agreed').waitFor({ state: 'detached' });

  await choose(row('Which hill'), t('messages.quoteReply'));
  await field.fill('The north one');
  expect(await violations(person)).toEqual([]);
  await field.press('Escape');
  await row('Which hill').and(page.locator(':focus')).waitFor();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('region', named('threads.thread')).getByRole('textbox').waitFor();
  expect(await row('Which hill').isVisible()).toBe(true);
  await page.keyboard.press('Escape');
  await expect.poll(() => page.url()).toMatch(/#\/activity$/);
  expect(await row('Agreed').count()).toBe(0);

  await open(`conversation/${group.id}`);
  await expect.poll(async () => field.inputValue()).toBe('The north one');
});

it('replies and edits below a followed thread, which stays in its place and is read', async () => {
  const { page, group, friend, field, open, row } = await start('cleo');
  for (const text of ['Older', 'Newer'])
    await group.say(friend, `On ${text}`, { threadSeq: await group.say('cleo', text) });
  await open('threads');
  const threads = page.getByRole('list', named('threads.followed')).locator('> li');
  await threads.nth(1).getByRole('button', named('threads.answerHere')).click();
  await field.fill('Thanks');
  await field.press('Enter');
  await choose(row('Thanks'), t('messages.edit'));
  const editor = threads.nth(1).getByRole('textbox', named('messages.editMessage'));
  await expect.poll(async () => editor.inputValue()).toBe('Thanks');
  await editor.fill('Thank you');
  await editor.press('Enter');
  await editor.waitFor({ state: 'detached' });
  await threads.nth(1).getByText('Thank you').waitFor();
  await expect
    .poll(async () =>
      (await group.as('cleo').threads.list({ unread: true })).items.map(({ root }) => root?.text),
    )
    .toEqual(['Newer']);
});

it('shows a result from a channel that one has not joined read-only, and a long one as an excerpt', async () => {
  const { person, page, group, friend, open, row } = await start('dan');
  // The preview opens once the server has refused the conversation.
  person.foreseen = /GROUP_NOT_JOINED|CONVERSATION_NOT_FOUND/;
  const client = group.as(friend);
  const { id } = await client.groups.create({ title: 'Hills', handle: 'hills', join: 'open', preview: true });
  const text = `${'Up we go. '.repeat(200)}The summit is near.`;
  await client.sendMessage({ target: { conversationId: id }, text, clientMessageId: 'long' });
  await open(`search/${encodeURIComponent('summit in:#hills')}`);
  const found = row('summit');
  expect(await found.locator('mark').innerText()).toBe('summit');
  expect((await found.innerText()).length).toBeLessThan(500);
  await found.press('Enter');
  await page.getByRole('menuitem', named('messages.copyLink')).waitFor();
  expect(await page.getByRole('menuitem', named('messages.quoteReply')).count()).toBe(0);
  await page.keyboard.press('Escape');
  await page.locator('[data-context]', { hasText: t('views.notJoined') }).click();
  await page.getByText(t('directory.notJoined')).waitFor();
});
