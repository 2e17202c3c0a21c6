import { expect, it } from 'vitest';
import type { Locator } from 'playwright-core';
import { eventually } from '../../harness/deadline.js';
import { atRest, pressAtRest } from '../testkit/browser/at-rest.js';
import { emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join, password } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true, motion: true });

it('takes a person from signing up to a first message, and on, with the keyboard alone', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const ben = await join(client, 'ben');
  const ann = await browser.person();
  const { page } = ann;
  const { keyboard } = page;
  await page.goto(server.webAddress);
  await tabTo(ann, page.getByRole('button', named('welcome.makeAccount')));
  await keyboard.press('Enter');
  await tabTo(ann, page.getByRole('textbox', named('common.username')));
  await keyboard.type('ann');
  await tabTo(ann, page.getByRole('textbox', named('common.password')));
  await keyboard.type(password);
  await keyboard.press('Enter');
  await ann.loggedInAs('ann');

  await keyboard.press('Control+k');
  await keyboard.type('be');
  await page.getByRole('option', { name: 'ben', selected: true }).waitFor();
  await keyboard.press('Enter');
  await isFocused(ann.field('ben'));
  await keyboard.type('a line');
  await keyboard.press('Shift+Enter');
  await keyboard.type('and another');
  await keyboard.press('Enter');
  await ann.messages('ben').getByText(t('conversation.sent'), { exact: true }).waitFor();
  const target = { case: 'username' as const, value: 'ann' };
  const { messages } = await client.messages.listMessages({ target }, ben);
  expect(messages.map(({ text }) => text)).toEqual(['a line\nand another']);

  // To the message, its menu, and back again with what was deleted.
  await isFocused(ann.field('ben'));
  // First to change what was written last, then on.
  await keyboard.press('ArrowUp');
  await isFocused(ann.editor);
  // Through its lines.
  await eventually('the message has the focus', async () => {
    await keyboard.press('ArrowUp');
    return (await ann.messages('ben').last().and(page.locator(':focus')).count()) > 0;
  });
  await keyboard.press('Enter');
  await isFocused(page.getByRole('menu').or(page.getByRole('menuitem')));
  await pressAtRest(page, 'Home');
  await isFocused(page.getByRole('menuitem').first());
  await pressAtRest(page, 'ArrowDown');
  await isFocused(page.locator('[role=menuitem][data-item]').first());
  await pressAtRest(page, 'End');
  // A menu moves its focus a moment after the key.
  await isFocused(page.getByRole('menuitem', named('common.deleteForEveryone')));
  await keyboard.press('ArrowUp');
  await isFocused(page.getByRole('menuitem', named('menus.moreActions')));
  await keyboard.press('Enter');
  await isFocused(page.getByRole('menuitem', named('menus.back')));
  await pressAtRest(page, 'End');
  await isFocused(page.getByRole('menuitem', named('messages.deleteForMe')));
  await keyboard.press('Enter');
  await ann.messages('ben').waitFor({ state: 'detached' });
  await keyboard.press('Control+z');
  await ann.messages('ben').getByText('a line').waitFor();
  const account = page.getByRole('button', named('list.account', { username: 'ann' }));
  await account.press('Control+/');
  await page.getByRole('dialog', named('shortcuts.title')).waitFor();
  await pressAtRest(page, 'Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await isFocused(account);

  // Screen readers click without a pointer.
  await page.evaluate(`addEventListener('pointerdown', (event) => event.stopImmediatePropagation(), true)`);
  for (let times = 0; times < 2; times += 1) {
    await account.click();
    await isFocused(page.getByRole('menu').or(page.getByRole('menuitem')));
    await pressAtRest(page, 'Escape');
    await page.getByRole('menu').waitFor({ state: 'detached' });
  }
});

it('takes a key that is pressed as soon as something was chosen from a menu', async () => {
  const server = await startServer();
  await join(connect(server.address), 'ben');
  const ann = await browser.person();
  const { page } = ann;
  await ann.signUp(server.webAddress, 'ann');
  await ann.talkTo('ben');
  await ann.say('ben', 'a line');
  await ann.messages('ben').getByText(t('conversation.sent'), { exact: true }).waitFor();
  await ann.messages('ben').last().focus();
  // Within the page, as no hand is quicker than a menu that grows.
  const chosen = page.evaluate<number>(chooseAndUndo);
  await page.keyboard.press('Enter');
  expect(await chosen).toBe(0);
  await ann.messages('ben').getByText('a line').waitFor();
});

/** Runs in the page: deletes by a menu that still grows, then takes it back. The messages that were left in between. */
const chooseAndUndo = `(async () => {
  const press = (target, key, ctrlKey = false) =>
    target.dispatchEvent(new KeyboardEvent('keydown', { key, ctrlKey, bubbles: true, cancelable: true }));
  const turn = () => new Promise((resolve) => setTimeout(resolve));
  const grows = () => {
    const menu = document.querySelector('[role=menu]');
    return menu !== null && getComputedStyle(menu).animationName !== 'none';
  };
  while (!grows()) await turn();
  const items = () => [...document.querySelectorAll('[role=menuitem]')];
  // To the second page, and its last entry.
  press(items().at(-2), 'Enter');
  press(items().at(-1), 'Enter');
  await turn();
  const left = document.querySelectorAll('[data-row=message]').length;
  press(document.body, 'z', true);
  return left;
})()`;

it('opens who is found first when Enter is pressed before the answer is there', async () => {
  const server = await startServer();
  const client = connect(server.address);
  for (const name of ['ben', 'hans', 'hiro']) await join(client, name);
  const ann = await browser.person();
  const { page } = ann;
  await ann.signUp(server.webAddress, 'ann');
  await ann.talkTo('ben');
  await ann.say('ben', 'the first of the list');
  // What was found before is still shown while the rest is typed.
  await page.keyboard.press('Control+k');
  await page.keyboard.type('h');
  await page.getByRole('option', { name: 'hans' }).waitFor();
  await page.keyboard.type('iro');
  await page.keyboard.press('Enter');
  await isFocused(ann.field('hiro'));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('hans');
  await page.keyboard.press('Enter');
  await isFocused(ann.field('hans'));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('nobody at all');
  await page.keyboard.press('Enter');
  await page.getByRole('region', named('app.search')).waitFor();
  expect(page.url()).toContain('/search/nobody%20at%20all');
});

it('chooses nobody with the arrow keys who no longer matches what was typed', async () => {
  const server = await startServer();
  await join(connect(server.address), 'ben');
  const ann = await browser.person();
  const { page } = ann;
  await ann.signUp(server.webAddress, 'ann');
  await page.getByRole('searchbox', named('list.findAll')).click();
  const people = page.getByRole('navigation', named('finding.peopleAndGroups'));
  await people.getByRole('link', { name: 'ben' }).waitFor();
  await people.getByRole('link', { name: t('common.newGroup') }).waitFor();
  // From now on, there is no answer: the earlier results are still shown.
  await ann.hold('FindPeople');
  await page.keyboard.type('be');
  // Only the list without a text has this link.
  await people.getByRole('link', { name: t('common.newGroup') }).waitFor({ state: 'detached' });
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await isFocused(ann.field('ben'));
});

it('goes from one conversation to the next out of the field where one writes, and shows it in the list', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const names = Array.from({ length: 14 }, (_, i) => `p${i}`);
  const target = { case: 'username' as const, value: 'ann' };
  const ann = await browser.person({ viewport: { width: 1_280, height: 480 } });
  const { page } = ann;
  await ann.signUp(server.webAddress, 'ann');
  for (const name of names) {
    const text = `from ${name}`;
    await client.messages.sendMessage({ target, text, clientMessageId: name }, await join(client, name));
  }
  const row = (name: string) =>
    page.getByRole('navigation', named('list.conversations')).getByRole('link', { name });
  // With two headings and "Browse channels".
  await page.locator('[aria-setsize="17"]').first().waitFor();
  await row('p0').click();
  await isFocused(ann.field('p0'));
  for (let i = 1; i <= 13; i += 1) {
    await page.keyboard.press('Alt+ArrowDown');
    await isFocused(ann.field(`p${i}`));
  }
  await inSight(row('p13'));
  await row('p13').getByText(t('list.unread'), { exact: true }).waitFor({ state: 'detached' });
  await page.keyboard.press('Alt+ArrowUp');
  await isFocused(ann.field('p12'));

  // What is unread comes next, also beyond the end of the list.
  await client.messages.sendMessage(
    { target, text: 'last', clientMessageId: 'q' },
    await join(client, 'abe'),
  );
  await page.locator('[aria-setsize="18"]').first().waitFor();
  await page.getByRole('button', { name: pattern('menus.unreadAbove') }).waitFor();
  await page.keyboard.press('Alt+Shift+ArrowDown');
  await isFocused(ann.field('abe'));
});

it('leaves the focus near a message that was deleted, and with the writing after what is undone', async () => {
  const server = await startServer();
  await join(connect(server.address), 'ben');
  const ann = await browser.person();
  const { page } = ann;
  const { keyboard } = page;
  await ann.signUp(server.webAddress, 'ann');
  await ann.talkTo('ben');
  for (const text of ['one', 'two', 'three']) await ann.say('ben', text);
  await ann.messages('ben').nth(2).getByText(t('conversation.sent'), { exact: true }).waitFor();
  const message = (text: string) => ann.messages('ben').filter({ hasText: text });

  await message('two').focus();
  await keyboard.press('Enter');
  await page.getByRole('menu').waitFor();
  await atRest(page);
  await page.getByRole('menuitem', named('menus.moreActions')).press('Enter');
  await page.getByRole('menuitem', named('messages.deleteForMe')).focus();
  await keyboard.press('Enter');
  await isFocused(message('three'));
  await keyboard.press('ArrowUp');
  await isFocused(message('one'));
  await page.getByRole('button', named('messages.undo')).focus();
  await keyboard.press('Enter');
  await message('two').waitFor();
  await isFocused(ann.field('ben'));

  // What is selected goes with the bar above it.
  await message('three').focus();
  await keyboard.press('Space');
  await page.getByRole('button', named('messages.deleteForMe')).focus();
  await keyboard.press('Enter');
  await isFocused(message('two'));
  await keyboard.press('Space');
  await page.getByRole('button', named('messages.stopSelecting')).focus();
  await keyboard.press('Enter');
  await isFocused(ann.field('ben'));
  await emojiButton(page).click();
  await page.getByRole('dialog', named('messages.emoji')).waitFor();
  await pressAtRest(page, 'Escape');
  await isFocused(page.getByRole('button', named('conversation.emoji')));
});

it('starts a new message from within a conversation where the list makes room for it', async () => {
  const server = await startServer();
  await join(connect(server.address), 'ben');
  // A desktop's at 200 %.
  const ann = await browser.person({ viewport: { width: 640, height: 400 } });
  await ann.signUp(server.webAddress, 'ann');
  await ann.talkTo('ben');
  await ann.page.keyboard.press('Control+k');
  await ann.page.getByRole('option', named('palette.newMessage')).click();
  await isFocused(ann.page.getByRole('textbox', named('newMessage.to')));
});

/** Forward through the page until it has the focus, as anyone can see. */
async function tabTo(person: Person, wanted: Locator): Promise<void> {
  await wanted.waitFor();
  const focused = wanted.and(person.page.locator(':focus-visible'));
  for (let i = 0; i < 30 && (await focused.count()) === 0; i += 1) await person.page.keyboard.press('Tab');
  expect(await focused.count()).toBe(1);
}

async function isFocused(wanted: Locator): Promise<void> {
  await wanted.and(wanted.page().locator(':focus')).waitFor();
}

/** Of the list that it is in. */
async function inSight(wanted: Locator): Promise<void> {
  const list = wanted.page().getByRole('navigation', named('list.conversations'));
  await eventually('it is in sight', async () => {
    const [row, frame] = [await wanted.boundingBox(), await list.boundingBox()];
    return row !== null && frame !== null && row.y >= frame.y && row.y + row.height <= frame.y + frame.height;
  });
}
