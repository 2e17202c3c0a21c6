import { expect, it } from 'vitest';
import type { Locator } from 'playwright-core';
import { atRest, pressAtRest } from '../testkit/browser/at-rest.js';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

/** Two people of this test; the first one has the second one's conversation open. */
async function talking(name: string, options = {}) {
  const other = `${name}-other`;
  const client = connect(server().address);
  const others = await join(client, other);
  const person = await browser.person(options);
  await person.signUp(server().webAddress, name);
  await person.talkTo(other);
  return { person, page: person.page, field: person.field(other), other, others, client };
}

it('goes on at the end of a kept draft, also after a reload', async () => {
  const { person, page, field, other, client } = await talking('drafter');
  await join(client, 'elsewhere');
  await focused(field);
  await page.keyboard.type('half a tho');
  await person.talkTo('elsewhere');
  await person.talkTo(other);
  await focused(field);
  await page.keyboard.type('ugh');
  await expect.poll(() => field.inputValue()).toBe('half a though');
  await page.reload();
  await expect.poll(() => field.inputValue()).toBe('half a though');
  await focused(field);
  await page.keyboard.type('t');
  await expect.poll(() => field.inputValue()).toBe('half a thought');
});

it('puts everything that is typed into the message, wherever the focus is', async () => {
  const { person, page, field, other } = await talking('typist');
  const { keyboard } = page;
  const message = person.messages(other).first();
  const typed = async (text: string) => {
    await keyboard.type(text);
    await expect.poll(() => field.inputValue()).toBe(text);
    await field.fill('');
  };
  await person.say(other, 'a line');
  await message.getByText(t('conversation.sent'), { exact: true }).waitFor();
  for (const text of ['Can you come?', 'what?', ' x marks it', '???']) {
    await message.click();
    await typed(text);
  }

  // After a menu that a pointer has opened, whatever became of it.
  const menu = page.getByRole('button', named('conversation.whatToDo'));
  await message.hover();
  await menu.click();
  await page.getByRole('menuitem', named('messages.copyText')).waitFor();
  await pressAtRest(page, 'Escape');
  await focused(field);
  await typed('nice one');
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', named('menus.settings')).waitFor();
  await pressAtRest(page, 'Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await typed('cheers');

  // A slip is corrected from anywhere; a button that was clicked is not clicked again.
  await keyboard.type('nice onee');
  await message.click();
  await keyboard.press('Backspace');
  await page.getByRole('button', named('conversation.send')).click();
  await keyboard.press('Space');
  await keyboard.type('and more');
  await expect.poll(() => field.inputValue()).toBe(' and more');
  await person
    .messages(other)
    .filter({ hasText: 'nice one' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  await expect.poll(() => person.messages(other).count()).toBe(2);
});

it('leaves to those who move about with keys what keys do there', async () => {
  const { person, page, other } = await talking('walker');
  const { keyboard } = page;
  const message = person.messages(other).first();
  await person.say(other, 'a line');
  await message.getByText(t('conversation.sent'), { exact: true }).waitFor();
  await keyboard.press('ArrowUp');
  await person.editor.waitFor();
  await keyboard.press('ArrowUp');
  await focused(message);
  await keyboard.press('Enter');
  await page.getByRole('menuitem', named('messages.copyText')).waitFor();
  await pressAtRest(page, 'Escape');
  await focused(message);
  await keyboard.press('Space');
  await page.getByRole('checkbox', { name: pattern('conversation.select') }).waitFor();
  await keyboard.press('Escape');
  await keyboard.press('Control+/');
  await page.getByRole('dialog', named('shortcuts.title')).waitFor();
});

it('sends with Enter, other than one that an input method takes', async () => {
  const { person, page, field, other } = await talking('converter');
  await field.fill('かな');
  // In the order in which Safari tells of it.
  await page.evaluate(`{
    const one = document.getElementById('compose');
    one.dispatchEvent(new CompositionEvent('compositionend', { bubbles: true }));
    const enter = { key: 'Enter', code: 'Enter', keyCode: 229, bubbles: true, cancelable: true };
    one.dispatchEvent(new KeyboardEvent('keydown', enter));
  }`);
  await field.pressSequentially('と漢字');
  await field.press('Enter');
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  expect(await person.messages(other).allInnerTexts()).toEqual([expect.stringContaining('かなと漢字')]);
});

it('begins a line with Enter on a phone, and sends with the button', async () => {
  const options = { viewport: phone, hasTouch: true, isMobile: true };
  const { person, page, field, other, others, client } = await talking('thumbs', options);
  // No keyboard comes up before somebody wants to write.
  expect(await field.and(page.locator(':focus')).count()).toBe(0);
  await field.tap();
  await page.keyboard.type('milk');
  await page.keyboard.press('Enter');
  await page.keyboard.type('bread');
  await page.getByRole('button', named('conversation.send')).tap();
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  // It stays for the next message.
  await focused(field);
  const target = { case: 'username' as const, value: 'thumbs' };
  const { messages } = await client.messages.listMessages({ target }, others);
  expect(messages.map(({ text }) => text)).toEqual(['milk\nbread']);
});

it('says that a message is deleted for everyone once it is', async () => {
  const { person, page, other, others, client } = await talking('hasty');
  await person.say(other, 'a slip');
  const message = person.messages(other).first();
  await message.getByText(t('conversation.sent'), { exact: true }).waitFor();
  // What the other one can read at the moment in which it is said.
  const target = { case: 'username' as const, value: 'hasty' };
  await chooseFromMenu(message, t('common.deleteForEveryone'));
  await page.getByRole('button', named('messages.undo')).click();
  await chooseFromMenu(message, t('common.deleteForEveryone'));
  await page.getByRole('button', named('messages.deleteNow')).click();
  await message.getByText(t('conversation.deleted'), { exact: true }).waitFor();
  const { messages } = await client.messages.listMessages({ target }, others);
  expect(messages.map(({ text, deleted }) => ({ text, deleted }))).toEqual([{ text: '', deleted: true }]);
  expect(await page.getByRole('button', named('messages.undo')).count()).toBe(0);
});

/** Runs in the page: `frame` becomes what the first frame after the next key shows. */
const watchFrame = `void (window.frame = new Promise((resolve) => {
  const look = () => resolve({
    field: document.activeElement.value,
    last: [...document.querySelectorAll('[data-row="message"]')].at(-1)?.textContent.includes('at once'),
    listed: document.querySelector('[data-conversation]')?.textContent.includes('at once'),
  });
  addEventListener('keydown', () => requestAnimationFrame(look), { once: true, capture: true });
}))`;

it('shows a message in the frame in which the field empties, and moves its conversation up', async () => {
  const { person, page, field, other, client } = await talking('quick', { layout: 'bubbles' });
  await person.say(other, 'before');
  // Otherwise it may be stored after the next one, and stand above it.
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  const target = { case: 'username' as const, value: 'quick' };
  await page
    .getByRole('button', named('sidebar.sectionMenu', { name: t('sidebar.sections.direct') }))
    .click();
  await page.getByRole('menuitemcheckbox', named('sidebar.byActivity')).click();
  const later = await join(client, 'quick-later');
  await client.messages.sendMessage({ target, text: 'above', clientMessageId: '1' }, later);
  await page.locator('[data-conversation]').first().getByText('above').waitFor();
  await field.fill('at once');
  await page.evaluate(watchFrame);
  await field.press('Enter');
  expect(await page.evaluate('frame')).toEqual({ field: '', last: true, listed: true });
});

it('lets what waits be edited and withdrawn, and never sends it then, from another tab or after a reload either', async () => {
  const { person, page, other, others, client } = await talking('doubtful', { layout: 'bubbles' });
  await person.say(other, 'before');
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  const list = page.getByRole('navigation', named('list.conversations'));
  const tab = await person.context.newPage();
  await tab.goto(page.url());
  await tab.getByRole('textbox', named('conversation.messageTo', { name: other })).waitFor();
  person.nodesFail = true;
  await person.context.setOffline(true);
  for (const text of ['regretted', 'meant']) await person.say(other, text);
  const row = person.unsent(other).filter({ hasText: 'regretted' });
  // The other tab has taken it over.
  await tab.locator('[data-pending]').filter({ hasText: 'regretted' }).waitFor();
  await list.getByText(`${t('list.waiting')} meant`).waitFor();
  // The last message is one that waits, not the one before, which could be edited.
  await person.field(other).press('ArrowUp');
  await focused(person.messages(other).last());
  await chooseFromMenu(row, t('messages.doNotSend'));
  await row.waitFor({ state: 'detached' });
  await chooseFromMenu(person.unsent(other), t('messages.edit'));
  await person.editor.fill('meant so');
  await person.editor.press('Enter');
  await person.editor.waitFor({ state: 'detached' });
  await person.unsent(other).filter({ hasText: 'meant so' }).waitFor();
  await tab.locator('[data-pending]').filter({ hasText: 'regretted' }).waitFor({ state: 'detached' });
  await person.context.setOffline(false);
  await expect.poll(() => person.unsent(other).count()).toBe(0);
  await page.reload();
  await person
    .messages(other)
    .filter({ hasText: 'meant so' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  const target = { case: 'username' as const, value: 'doubtful' };
  const { messages } = await client.messages.listMessages({ target }, others);
  expect(messages.map(({ text }) => text)).toEqual(['meant so', 'before']);
});

it('keeps an edit across a reload, and shows both texts after one of another device', async () => {
  const { person, page, field, other, client } = await talking('corrector');
  await person.say(other, 'at siix');
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  await backgroundParts(page);
  person.nodesFail = true;
  const pass = await person.intercept('EditMessage', { outcome: 'lost' });
  await field.press('ArrowUp');
  const editing = person.editor;
  await expect.poll(() => editing.inputValue()).toBe('at siix');
  await editing.fill('at six');
  await editing.press('Enter');
  await person.messages(other).getByText('at six').waitFor();
  // Changes are stored apart from new messages.
  const keys = `new Promise((resolve) => (indexedDB.open('holdfast').onsuccess = ({ target }) => {
    const request = target.result.transaction('outbox').objectStore('outbox').getAllKeys();
    request.onsuccess = () => resolve(request.result.map(([first]) => first));
  }))`;
  await expect.poll(() => page.evaluate(keys)).toEqual(['change']);
  await page.reload();
  await person.messages(other).getByText('at six').waitFor();
  pass();
  await person.messages(other).getByText(t('conversation.edited'), { exact: true }).first().waitFor();
  await backgroundParts(page);

  // Without a connection, the new text is shown at once, but must not look saved.
  await person.context.setOffline(true);
  await page.getByText(t('list.offline')).first().waitFor();
  await field.press('ArrowUp');
  await expect.poll(() => editing.inputValue()).toBe('at six');
  await editing.fill('at seven');
  await editing.press('Enter');
  const waiting = page.getByText(t('messages.editWaits'));
  await waiting.waitFor();
  const device = await login(client, 'corrector');
  const target = { case: 'username' as const, value: other };
  const stored = async () => (await client.messages.listMessages({ target }, device)).messages[0];
  const { conversationId = '', seq = 0n } = (await stored()) ?? {};
  const editElsewhere = (text: string) =>
    client.messages.editMessage({ conversationId, seq, text, clientEditId: text }, device);
  await editElsewhere('cancelled');
  await person.context.setOffline(false);
  await waiting.waitFor({ state: 'detached' });
  const conflict = page.getByRole('alert').filter({ hasText: t('changes.conflict') });
  for (const text of ['at seven', 'cancelled']) await conflict.getByText(text).waitFor();
  await conflict.getByRole('button', named('messages.editAgain')).click();
  await expect.poll(() => editing.inputValue()).toBe('at seven');
  await expect.poll(() => page.evaluate(keys)).toEqual([]);

  // An open edit remembers its version across a reload.
  await editElsewhere('postponed');
  await page.reload();
  await editing.waitFor();
  await expect.poll(() => editing.inputValue()).toBe('at seven');
  await editing.press('Enter');
  await conflict.getByText('postponed').waitFor();
  await page.getByRole('button', named('changes.showRefused', { count: 1 })).click();
  await page.getByRole('dialog').getByRole('button', named('changes.useMine')).click();
  await expect.poll(async () => (await stored())?.text).toBe('at seven');
  await conflict.waitFor({ state: 'detached' });
});

async function focused(wanted: Locator): Promise<void> {
  await wanted.and(wanted.page().locator(':focus')).waitFor();
}

it('what is a person’s own follows to the phone: drafts, saved messages, marks as unread', async () => {
  const { person: desk, page, field, other, others, client } = await talking('mover', { layout: 'bubbles' });
  const toMover = { target: { case: 'username' as const, value: 'mover' }, text: 'The door code is 4711' };
  await client.messages.sendMessage({ ...toMover, clientMessageId: 'code' }, others);
  const mobile = await browser.person({ viewport: phone, hasTouch: true, isMobile: true });
  await mobile.logIn(server().webAddress, 'mover');
  const row = ({ page: shown }: typeof desk, text: string | RegExp) =>
    shown.getByRole('navigation', named('list.conversations')).getByRole('link', { name: text });

  await field.fill('half a tho');
  await row(mobile, /half a tho/).click();
  await expect.poll(() => mobile.field(other).inputValue()).toBe('half a tho');
  await mobile.field(other).fill('half a thou');
  // Nothing was typed here since it was shared.
  await expect.poll(() => field.inputValue()).toBe('half a thou');
  // Each device saves some seconds after a key. The phone has to be the first.
  const saved = mobile.calls.response('SaveDraft', 'half a thought');
  await desk.intercept('SaveDraft', { until: async () => saved });
  await field.fill('half a thousand');
  await mobile.field(other).fill('half a thought');
  await mobile.page.getByRole('link', named('common.backToConversations')).click();
  await saved;
  // This was typed here since: nothing takes its place unasked.
  await page.getByRole('region', named('messages.anotherDraft')).getByText('half a thought').waitFor();
  expect(await field.inputValue()).toBe('half a thousand');
  await page.getByRole('button', named('messages.useIt')).click();
  await expect.poll(() => field.inputValue()).toBe('half a thought');
  await field.press('Enter');
  await row(mobile, regex`${t('common.you')}: half a thought`).waitFor();

  const message = desk.messages(other).filter({ hasText: '4711' });
  await chooseFromMenu(message, t('messages.save'));
  await mobile.page.getByRole('button', named('list.account', { username: 'mover' })).click();
  await mobile.page.getByRole('menuitem', named('menus.savedMessages')).click();
  await mobile.page
    .getByRole('list', named('menus.savedMessages'))
    .locator('> li', { hasText: '4711' })
    .locator('[data-context]')
    .click();
  await mobile.messages(other).filter({ hasText: '4711' }).waitFor();
  await mobile.page.getByRole('link', named('common.backToConversations')).click();

  await page.getByRole('link', named('app.details')).click();
  await page.getByRole('button', named('common.markUnread')).click();
  for (const one of [desk, mobile]) await row(one, pattern('list.unread')).waitFor();
  await row(mobile, pattern('list.unread')).click();
  await row(desk, pattern('list.unread')).waitFor({ state: 'detached' });
});

it('formats with keys what is selected, and gives room for code', async () => {
  const { person, page, field, other } = await talking('formatter');
  const { keyboard } = page;
  await backgroundParts(page);
  await field.fill('so bold');
  await field.press('Shift+Control+ArrowLeft');
  await field.press('Control+b');
  expect(await field.inputValue()).toBe('so *bold*');
  await field.press('Control+i');
  expect(await field.inputValue()).toBe('so *_bold_*');
  await field.press('Control+i');
  expect(await field.inputValue()).toBe('so *bold*');
  await field.press('Control+z');
  expect(await field.inputValue()).toBe('so *_bold_*');
  await field.fill('');
  await field.press('Control+Shift+X');
  await keyboard.type('late');
  expect(await field.inputValue()).toBe('~late~');

  await field.fill('');
  for (const line of ['```', 'one', '```']) {
    await keyboard.type(line);
    await keyboard.press('Enter');
  }
  await person.messages(other).locator('pre').getByText('one', { exact: true }).waitFor();
  expect(await field.inputValue()).toBe('');
});

it('a tap and a long press open the menu of a message on a phone, each time', async () => {
  const options = { viewport: phone, hasTouch: true, isMobile: true };
  const { person, page, other, others, client } = await talking('finger', options);
  const target = { case: 'username' as const, value: 'finger' };
  // So many that the first one is above the menu, which opens at the lower edge.
  for (let at = 1; at <= 18; at += 1) {
    await client.messages.sendMessage({ target, text: `news ${at}`, clientMessageId: `m${at}` }, others);
  }
  const last = person.messages(other).getByText('news 18', { exact: true });
  await last.waitFor();
  const menu = page.getByRole('menu');
  const touch = await person.context.newCDPSession(page);
  const hold = async () => {
    const { x, y, width, height } = (await last.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
    await menu.waitFor();
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const closed = () => menu.waitFor({ state: 'detached' });
  await hold();
  // Beside an open menu a tap only closes it, also on another message.
  await person.messages(other).getByText('news 1', { exact: true }).tap();
  await closed();
  await hold();
  await page.getByRole('menuitem', named('messages.copyText')).tap();
  await closed();
  await last.tap();
  await page.getByRole('menuitem', named('messages.save')).tap();
  await page.getByRole('button', named('messages.savedMessages')).waitFor();
});

it('answers a message that a finger pushes to the right', async () => {
  const options = { viewport: phone, hasTouch: true, isMobile: true };
  const { person, page, other, others, client } = await talking('pusher', options);
  const target = { case: 'username' as const, value: 'pusher' };
  await client.messages.sendMessage({ target, text: 'Coming?', clientMessageId: 'one' }, others);
  const message = person.messages(other).getByText('Coming?', { exact: true });
  await message.waitFor();
  // The part that follows the finger loads later, and has this sign.
  await page.locator('div:has(> ol) ~ div[aria-hidden=true] > svg').waitFor({ state: 'attached' });
  await atRest(page);
  const { x, y } = (await message.boundingBox()) ?? { x: 0, y: 0 };
  const touch = await person.context.newCDPSession(page);
  const push = async (length: number) => {
    const at = (moved: number) => [{ x: x + 10 + moved, y: y + 10 }];
    // Together, because a finger that rests opens the menu.
    await Promise.all([
      touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0) }),
      touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(20) }),
    ]);
    for (let moved = 30; moved <= length; moved += 10) {
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(moved) });
    }
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const reply = page.getByRole('group', named('messages.replyTo', { name: other }));
  await push(40);
  expect(await reply.count()).toBe(0);
  await push(100);
  await reply.waitFor();
  await person.say(other, 'Yes');
  const answer = person.messages(other).filter({ hasText: 'Yes' });
  await answer.getByText('Coming?').waitFor();
});

it('offers a changed text again that Esc has taken away', async () => {
  const { person, page, field, other } = await talking('nervous');
  const { keyboard } = page;
  await person.say(other, 'At six');
  const message = person.messages(other).first();
  await message.getByText(t('conversation.sent'), { exact: true }).waitFor();
  await keyboard.press('ArrowUp');
  await person.editor.waitFor();
  await keyboard.press('Escape');
  await person.editor.waitFor({ state: 'detached' });
  expect(await page.getByRole('button', named('messages.editAgain')).count()).toBe(0);
  await keyboard.press('ArrowUp');
  await person.editor.waitFor();
  await keyboard.type(' by the mill');
  await keyboard.press('Escape');
  await expect.poll(() => field.inputValue()).toBe('');
  await page.getByRole('button', named('messages.editAgain')).click();
  await expect.poll(() => person.editor.inputValue()).toBe('At six by the mill');
  await keyboard.press('Enter');
  await focused(field);
  await message.getByText('At six by the mill').waitFor();
});

it('goes on in another tab with what was typed in the first', async () => {
  const { person, page, field, other, others, client } = await talking('tabber');
  const tab = await person.context.newPage();
  await tab.goto(page.url());
  const second = tab.getByRole('textbox', named('conversation.messageTo', { name: other }));
  await second.waitFor();
  await field.pressSequentially('half a');
  await expect.poll(() => second.inputValue()).toBe('half a');
  await second.focus();
  await second.press('End');
  await second.pressSequentially(' thought');
  await expect.poll(() => field.inputValue()).toBe('half a thought');
  await second.press('Enter');
  await expect.poll(() => field.inputValue()).toBe('');
  const target = { case: 'username' as const, value: 'tabber' };
  const said = async () => (await client.messages.listMessages({ target }, others)).messages;
  await expect.poll(async () => (await said()).map(({ text }) => text)).toEqual(['half a thought']);
});

it('ends an edit with Esc before it closes the details, and suggests no names for an unchanged text', async () => {
  const client = connect(server().address);
  const person = await browser.person();
  await person.signUp(server().webAddress, 'edith');
  const edith = await login(client, 'edith');
  const edgar = await join(client, 'edgar');
  const group = { title: 'Editors', usernames: ['edgar'] };
  const { conversation } = await client.conversations.createGroup(group, edith);
  const target = { case: 'conversationId' as const, value: conversation?.id ?? '' };
  const { page } = person;
  await page.getByRole('link', { name: /Editors/ }).click();
  await page.getByRole('link', named('common.members', { count: 2 })).click();
  const details = page.getByRole('region', named('details.details'));
  await details.getByRole('list', named('details.members')).waitFor();

  const field = person.field('Editors');
  const names = page.getByRole('listbox', named('messages.toMention'));
  await field.pressSequentially('See you @edgar');
  await names.waitFor();
  await field.press('Enter');
  const messages = page.getByRole('list', named('conversation.messagesIn', { name: 'Editors' }));
  await messages.getByText(t('conversation.sent'), { exact: true }).waitFor();
  const edit = page.getByRole('group', named('messages.editMessage'));
  await field.press('ArrowUp');
  await edit.waitFor();
  await client.messages.sendMessage({ target, text: 'Welcome', clientMessageId: 'one' }, edgar);
  await messages.getByText('Welcome').waitFor();
  expect(await names.count()).toBe(0);
  await person.editor.press('Backspace');
  await names.waitFor();
  await person.editor.press('Escape');
  await names.waitFor({ state: 'detached' });

  await person.editor.press('Escape');
  await edit.waitFor({ state: 'detached' });
  expect(await details.count()).toBe(1);
  await field.press('Escape');
  await details.waitFor({ state: 'detached' });
});
