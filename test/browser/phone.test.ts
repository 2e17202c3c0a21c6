import { expect, it } from 'vitest';
import { unreadText } from '../../src/client/display-text/unread-text.js';
import { atRest, pressAtRest } from '../testkit/browser/at-rest.js';
import { emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { menuEntry } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ motion: true });
const server = shared(() => startServer());

/** Somebody with a phone, and a friend who has written so many messages to them. */
async function holder(name: string, count: number) {
  const client = connect(server().address);
  const person = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  const { page } = person;
  await person.signUp(server().webAddress, name);
  const friend = `${name}-friend`;
  const caller = await join(client, friend);
  const target = { case: 'username' as const, value: name };
  const send = async (text: string) => {
    await client.messages.sendMessage({ target, text, clientMessageId: text.replace(' ', '-') }, caller);
  };
  for (let i = 1; i <= count; i += 1) await send(`news ${i}`);
  const row = page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: friend });
  // What arrives in an open conversation is not new, and moves the messages.
  if (count > 0) await row.filter({ hasText: `${unreadText(count)} ${t('list.unread')}` }).waitFor();
  const field = person.field(friend);
  const said = (text: string) => person.messages(friend).getByText(text, { exact: true });
  return { person, page, friend, row, field, said, send };
}

/** Runs in the page: `isReturning` while the page itself goes back, as it does after a menu. */
const watchReturns = `{
  const go = history.go.bind(history);
  history.go = (steps) => {
    window.isReturning = true;
    go(steps);
  };
  addEventListener('popstate', () => (window.isReturning = false));
}`;

it('closes what lies over the page by the way back, and leaves a conversation for the list', async () => {
  const { page, row, field, said } = await holder('ann', 3);
  const hash = () => new URL(page.url()).hash;
  await page.evaluate(watchReturns);
  await page.addInitScript(watchReturns);
  const back = async () => {
    // What has just opened adds its step a moment later.
    await atRest(page);
    await expect.poll(() => page.evaluate('window.isReturning === true')).toBe(false);
    await page.evaluate('history.back()');
  };
  await row.tap();
  await said('news 3').tap();
  await page.getByRole('menuitem', named('messages.copyText')).waitFor();
  await back();
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await emojiButton(page).tap();
  await page.getByRole('dialog', named('messages.emoji')).waitFor();
  await back();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await field.isVisible()).toBe(true);
  // From a menu to a dialog; what was closed otherwise is no step to go back from.
  await said('news 3').tap();
  await (await menuEntry(page, t('messages.askToForward'))).tap();
  await page.getByRole('dialog').waitFor();
  await back();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await said('news 2').tap();
  await page.getByRole('menuitem', named('messages.copyText')).tap();
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await expect.poll(() => page.evaluate('history.state.over')).toBeUndefined();
  expect(await field.isVisible()).toBe(true);

  await page.getByRole('link', named('common.backToConversations')).tap();
  await expect.poll(hash).toBe('#/');
  await row.tap();
  await field.waitFor();
  await back();
  await row.waitFor();
  expect(hash()).toBe('#/');
  // A conversation that was opened by its address gives its place to the list.
  await row.tap();
  await field.waitFor();
  const address = page.url();
  await page.goto('about:blank');
  await page.goto(address);
  await field.waitFor();
  await page.getByRole('link', named('common.backToConversations')).tap();
  await row.waitFor();
  await page.getByRole('button', { name: pattern('list.account') }).tap();
  await page.getByRole('menuitem', named('common.logOut')).waitFor();
  // There are no keys for them.
  expect(await page.getByRole('menuitem', named('menus.shortcuts')).count()).toBe(0);
  await page.getByRole('menuitem', named('reminders.title')).tap();
  await page.getByRole('dialog', named('reminders.title')).waitFor();
  await back();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await row.isVisible()).toBe(true);
});

it('stays on a page that is opened while a dialog is still closing', async () => {
  const { page, row, field } = await holder('dora', 1);
  await row.tap();
  await field.waitFor();
  await emojiButton(page).tap();
  await page.getByRole('dialog', named('messages.emoji')).waitFor();
  await atRest(page);
  // The browser goes back a moment later, and another page has been opened by then.
  await page.evaluate(`(() => {
    const go = history.go.bind(history);
    history.go = (steps) => {
      history.go = go;
      addEventListener('popstate', ({ state }) => state && (window.wentBack = true));
      go(steps);
      location.hash = '#/settings';
    };
  })()`);
  await page.keyboard.press('Escape');
  await expect.poll(() => page.evaluate('window.wentBack')).toBe(true);
  await page.getByRole('heading', named('settings.settings')).waitFor();
  await expect.poll(() => new URL(page.url()).hash).toBe('#/settings');
  await page.evaluate('history.back()');
  await field.waitFor();
});

it('goes on showing the newest message above a text that grows', async () => {
  const { page, row, field, said } = await holder('ben', 30);
  await row.tap();
  const newest = said('news 30');
  const toNewest = page.getByRole('button', named('conversation.newest'));
  await page.getByText(t('conversation.newOnes'), { exact: true }).waitFor();
  const down = page.getByRole('button', {
    name: regex`^${pattern('conversation.newMessages', { text: /\d+\+?/ })}$|^${t('conversation.newest')}$`,
  });
  /** Pixels between the newest message and where one writes. */
  const gap = async () => {
    const [above, below] = [await newest.boundingBox(), await field.boundingBox()];
    return (below?.y ?? 0) - (above?.y ?? 0) - (above?.height ?? 0);
  };
  // The button comes a moment after the line, unless all messages fit.
  await expect.poll(async () => (await down.isVisible()) || (await gap()) > 0).toBe(true);
  if (await down.isVisible()) await down.tap();
  await toNewest.waitFor({ state: 'detached' });
  await field.tap();
  for (let i = 1; i <= 6; i += 1) {
    await field.press('Enter');
    await field.press('x');
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
  }
  await expect.poll(gap).toBeGreaterThan(0);
  expect(await toNewest.count()).toBe(0);
  await field.fill('');
  await expect.poll(gap).toBeGreaterThan(0);
  await toNewest.waitFor({ state: 'detached' });
});

it('calls nothing new in a conversation that begins before the eyes of the reader', async () => {
  const { page, person } = await holder('eve', 0);
  const client = connect(server().address);
  const caller = await join(client, 'first');
  await person.talkTo('first');
  // What comes with the first loading is new.
  await page
    .getByRole('region', named('app.conversation'))
    .getByText(t('conversation.sayHello', { name: 'first' }))
    .waitFor();
  const target = { case: 'username' as const, value: 'eve' };
  for (let i = 1; i <= 14; i += 1)
    await client.messages.sendMessage({ target, text: `quick ${i}`, clientMessageId: `${i}` }, caller);
  await person.messages('first').getByText('quick 14').waitFor();
  expect(await page.getByText(t('conversation.newOnes'), { exact: true }).count()).toBe(0);
});

it('shows the whole menu of a message, below the name of the conversation', async () => {
  const { page, row, said } = await holder('cleo', 12);
  await row.tap();
  // Among them is one with just enough room above it, if the menu covered the name.
  for (const text of ['news 5', 'news 6', 'news 7', 'news 12']) {
    await said(text).tap();
    const menu = page.getByRole('menu');
    await menu.getByRole('menuitem', named('menus.moreActions')).waitFor();
    const hidden = `(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)(document.querySelector('[role=menu]'))`;
    await expect.poll(() => page.evaluate(hidden)).toBe(0);
    const head = await page.getByRole('heading', { level: 1 }).boundingBox();
    await expect
      .poll(async () => (await menu.boundingBox())?.y)
      .toBeGreaterThan((head?.y ?? 0) + (head?.height ?? 0));
    const box = await menu.boundingBox();
    expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThanOrEqual(phone.height);
    await pressAtRest(page, 'Escape');
    await menu.waitFor({ state: 'detached' });
  }
});

it('opens the menu of a message by a long press on a name in it, too', async () => {
  const client = connect(server().address);
  const friend = await join(client, 'fay-friend');
  await join(client, 'fay-other');
  const fay = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  const { page } = fay;
  await fay.signUp(server().webAddress, 'fay');
  const group = { title: 'Trip', usernames: ['fay-friend', 'fay-other'] };
  const { conversation } = await client.conversations.createGroup(group, await login(client, 'fay'));
  const id = conversation?.id ?? '';
  await client.messages.sendMessage(
    { target: { case: 'conversationId', value: id }, text: 'I am not @fay-other', clientMessageId: 'one' },
    friend,
  );
  await page.goto(`${server().webAddress}/#/conversation/${id}`);
  const message = page
    .getByRole('list', named('conversation.messagesIn', { name: 'Trip' }))
    .locator('[data-row=message]');
  const touch = await fay.context.newCDPSession(page);
  await message.getByRole('link', { name: '@fay-other' }).waitFor();
  // The sender's name and the mention.
  for (const link of await message.getByRole('link', { name: 'fay-' }).all()) {
    const { x, y } = (await link.boundingBox()) ?? { x: 0, y: 0 };
    const touchPoints = [{ x: x + 10, y: y + 8 }];
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
    await page.getByRole('menuitem', named('messages.copyText')).waitFor();
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await page.getByRole('menuitem', named('messages.copyText')).tap();
    await page.getByRole('menu').waitFor({ state: 'detached' });
    expect(new URL(page.url()).hash).toBe(`#/conversation/${id}`);
  }

  // The picture leads to the person, as the name does, but not while messages are selected.
  const picture = message.locator('a[aria-hidden]');
  await message.getByText('I am').tap();
  await (await menuEntry(page, t('messages.select'))).tap();
  await picture.tap({ force: true });
  await page.getByText(t('messages.countSelected', { count: 0 })).waitFor();
  await page.getByRole('button', named('messages.stopSelecting')).tap();
  await picture.tap();
  await page.getByRole('dialog', named('profile.of', { name: 'fay-friend' })).waitFor();
});

it('shows what was done where it does not cover the newest message', async () => {
  const { page, row, said } = await holder('gil', 12);
  await row.tap();
  await said('news 12').tap();
  await page.getByRole('menuitem', named('messages.save')).tap();
  const notice = page.getByText(t('messages.saved'), { exact: true }).locator('visible=true').locator('..');
  const { y = 0, height = 0 } = (await notice.boundingBox()) ?? {};
  expect(height).toBeGreaterThan(0);
  const topOf = async (what: typeof notice) => (await what.boundingBox())?.y ?? 0;
  expect(y + height).toBeLessThan(await topOf(said('news 12')));
  // Nor anything else in the lower part, where buttons are.
  expect(y + height).toBeLessThan(phone.height / 4);
});
