import { expect, it } from 'vitest';
import type { Locator } from 'playwright-core';
import { TestBrowser, phone, type PersonOptions } from '../testkit/browser/browser.js';
import { menuEntry, openMessageMenu } from '../testkit/browser/message-menu.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());
const isFocused = async (locator: Locator) => locator.and(locator.page().locator(':focus')).waitFor();

/** Somebody who has a channel open, in which another person has written two messages. */
async function inChannel(name: string, options?: PersonOptions) {
  const person = await browser.person(options);
  await person.signUp(server().webAddress, name);
  const friend = `${name}-friend`;
  const group = await TalkingGroup.create(server().address, 'Crew', [friend], [name]);
  const seq = await group.say(friend, 'Lunch?');
  await group.say(friend, 'At noon');
  const { page } = person;
  await page.goto(`${server().webAddress}/#/conversation/${group.id}`);
  const rows = page
    .getByRole('list', named('conversation.messagesIn', { name: 'Crew' }))
    .locator('[data-row=message]');
  await rows.getByText('At noon').waitFor();
  return { person, page, group, friend, seq, rows };
}

it('offers recent reactions in a bar that the pointer and the keyboard reach', async () => {
  const { person, page, rows } = await inChannel('ann');
  await page.locator('html[data-layout=standard]').waitFor();
  await rows.first().hover();
  await rows.first().getByRole('button', named('messages.addReaction')).click();
  await page.getByRole('dialog').getByRole('button', { name: '🚀' }).first().click();
  await rows.first().getByRole('button', { name: '🚀 1' }).waitFor();
  await page.mouse.move(0, 0);

  await isFocused(person.field('Crew'));
  await rows.first().focus();
  await page.keyboard.press('ArrowDown');
  const bar = rows.last().getByRole('toolbar');
  const rocket = bar.getByRole('button', named('messages.reactWith', { emoji: '🚀' }));
  await rocket.waitFor();
  await page.keyboard.press('Tab');
  await isFocused(rocket);
  expect(await violations(person)).toEqual([]);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await rows.last().getByRole('button', { name: '👍 1' }).waitFor();
  // The buttons keep their places.
  await page.keyboard.press('ArrowLeft');
  await isFocused(rocket);
  await page.keyboard.press('ArrowLeft');
  await isFocused(bar.getByRole('button', named('conversation.whatToDo')));
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await page.getByText(t('messages.saved'), { exact: true }).first().waitFor();
});

it('has a short menu on a phone, with the rest on a second page', async () => {
  const { page, rows } = await inChannel('ben', { viewport: phone, isMobile: true, hasTouch: true });
  await openMessageMenu(rows.first());
  await page.getByRole('menuitem', named('messages.reactWith', { emoji: '👍' })).waitFor();
  expect(await page.locator('[role=menuitem][data-item]').count()).toBeLessThanOrEqual(7);
  await page.getByRole('menuitem', named('menus.moreActions')).tap();
  await page.getByRole('menuitem', named('menus.back')).tap();
  await (await menuEntry(page, t('messages.select'))).tap();
  await page.getByText(t('messages.countSelected', { count: 1 })).waitFor();
});

it.each(['standard', 'team', 'bubbles'] as const)(
  'keeps the layout %s beside a thread, which names its authors',
  async (layout) => {
    const { page, group, friend, seq, rows } = await inChannel(`cleo-${layout}`, { layout });
    await group.say(friend, 'Pizza', { threadSeq: seq });
    const isNameAbove = async () => {
      const name = await rows.first().getByText(friend).boundingBox();
      const text = await rows.first().getByText('Lunch?').boundingBox();
      return (text?.y ?? NaN) - (name?.y ?? NaN) > 10;
    };
    expect(await isNameAbove()).toBe(layout !== 'team');
    await rows.getByRole('link', { name: t('threads.answers', { count: 1 }) }).click();
    const thread = page.getByRole('list', named('threads.messages'));
    await thread.getByText(t('threads.answers', { count: 1 })).waitFor();
    await thread.getByText('Pizza').waitFor();
    expect(await isNameAbove()).toBe(layout !== 'team');
    expect(await thread.getByText(friend).count()).toBe(2);
  },
);

it('says only at the last read message that it was read', async () => {
  const [dan, eve] = [await browser.person(), await browser.person()];
  await dan.signUp(server().webAddress, 'dan');
  await eve.signUp(server().webAddress, 'eve');
  await dan.page.goto(`${server().webAddress}/#/with/eve`);
  await dan.say('eve', 'One');
  await dan.messages('eve').getByText(t('conversation.sent'), { exact: true }).waitFor();
  await eve.page.goto(`${server().webAddress}/#/with/dan`);
  await eve.say('dan', 'Two');
  await dan.messages('eve').getByText('Two').waitFor();
  await dan.say('eve', 'Three');
  await dan.messages('eve').last().getByText(t('messages.read'), { exact: true }).waitFor();
  expect(await dan.messages('eve').locator('[data-bubble] svg').count()).toBe(1);
});
