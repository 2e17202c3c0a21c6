import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser, phone, refusedCall } from '../testkit/browser/browser.js';
import { createLogin, storeLogin } from '../testkit/browser/stored-login.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t, textsIn } from '../testkit/browser/texts.js';
import { titleCount } from '../testkit/browser/title-count.js';
import { violations } from '../testkit/browser/violations.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

const rowsOf = (page: Page, list: string | RegExp) =>
  page.getByRole('list', { name: list, exact: true }).locator('[data-row=message]');
const unreadMark = regex`${t('list.unread')}|${pattern('list.threadsWithNews')}`;
const inThread = (page: Page) => rowsOf(page, t('threads.messages'));
const isFocused = async (locator: Locator) => locator.and(locator.page().locator(':focus')).waitFor();

it('leads somebody who is back after a day through five talks of thirty people, until no badge is left', async () => {
  const ann = await browser.person({ layout: 'bubbles' });
  await ann.signUp(server().webAddress, 'ann');
  const people = Array.from({ length: 29 }, (_, i) => `p${i}`);
  const group = await TalkingGroup.create(server().address, 'Club', people, ['ann']);
  const conversationId = group.id;
  let turn = 0;
  const anybody = () => people[(turn += 1) % people.length] ?? '';
  // She has begun one, is mentioned in one, follows one, answers in one, and will be mentioned in an answer to the last.
  const roots = [
    await group.say('ann', 'Route'),
    await group.say(anybody(), 'Tents @ann'),
    await group.say(anybody(), 'Food'),
    await group.say(anybody(), 'Trains'),
    await group.say(anybody(), 'Money'),
  ];
  const names = ['Route', 'Tents', 'Food', 'Trains', 'Money'];
  const talk = async (from: number, to: number, talks: readonly number[]) => {
    for (let i = from; i < to; i += 1)
      for (const at of talks) await group.say(anybody(), `${names[at]} ${i}.`, { threadSeq: roots[at] });
  };
  await group.as('ann').threads.follow({ conversationId, threadSeq: roots[2] ?? 0 });
  await group.say('ann', 'By train', { threadSeq: roots[3] });
  await talk(0, 3, [0, 1, 2, 3, 4]);
  const seq = await group.say(anybody(), 'Good night');
  await group.as('ann').markRead({ conversationId, seq });
  await ann.page.getByRole('link', { name: /Club.*Good night/ }).click();
  await rowsOf(ann.page, t('conversation.messagesIn', { name: 'Club' }))
    .getByRole('link', { name: t('threads.answers', { count: 4 }) })
    .waitFor();
  await ann.closeTab();

  await group.say(anybody(), 'Money, @ann?', { threadSeq: roots[4] });
  await talk(3, 6, [0, 1, 2, 3, 4]);
  await group.say(anybody(), 'Good morning @ann');
  // More than a page of the first talk.
  await talk(6, 70, [0]);
  const { page } = ann;
  await page.addInitScript('{ const { now } = Date; Date.now = () => now() + 25 * 3_600_000; }');
  await page.goto(server().webAddress);
  const row = page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: /Club/ });
  await row.getByText(`5 ${t('list.threadsWithNews', { count: 5 })}`).waitFor();
  await expect.poll(() => titleCount(page)).toBe(6);
  await row.click();
  const main = rowsOf(page, t('conversation.messagesIn', { name: 'Club' }));
  await main
    .getByRole('link', { name: regex`${t('threads.answers', { count: 70 })}.*67 ${t('list.unread')}` })
    .waitFor();
  await expect.poll(() => main.count()).toBe(7);

  await page.getByRole('navigation', named('threads.withNews')).getByRole('link', { name: /Route/ }).click();
  const thread = page.getByRole('region', named('threads.thread'));
  for (const name of names) {
    await thread.getByRole('heading', { name }).waitFor();
    const first = thread.locator('[data-row=new] + [data-row=message]');
    await first.getByText(name === 'Money' ? 'Money, @ann?' : `${name} 3.`).waitFor();
    const box = await first.boundingBox();
    expect(box && box.y > 64 && box.y < 600).toBe(true);
    if (name === 'Route') {
      // What is below the screen stays unread.
      await row.getByText(`5 ${t('list.threadsWithNews', { count: 5 })}`).waitFor();
      await first.focus();
      await page.keyboard.press('End');
      await inThread(page).getByText('Route 69.').waitFor();
      await page.locator('[data-row]:focus').getByText('Route 69.').waitFor();
      await row.getByText(`4 ${t('list.threadsWithNews', { count: 4 })}`).waitFor();
    }
    if (name === 'Money') break;
    await thread
      .getByRole('link', { name: `${t('threads.next')} ${names[names.indexOf(name) + 1]}` })
      .waitFor();
    await pressAtRest(page, 'Control+.');
  }
  await expect.poll(() => titleCount(page)).toBe(0);
  await expect.poll(() => page.getByText(regex`${unreadMark}|${t('list.mentioned')}`).count()).toBe(0);
  await expect
    .poll(async () => (await group.as('ann').getConversation({ conversationId })).group?.threadCounts)
    .toEqual({ unreadCount: 0, mentionCount: 0, news: { threadCount: 0, mentionCount: 0 } });
});

it('has answers beside the conversation: written, followed, moved, found and deleted', async () => {
  const eve = await browser.person();
  await eve.signUp(server().webAddress, 'eve');
  const group = await TalkingGroup.create(server().address, 'Hikers', ['ben'], ['eve']);
  const conversationId = group.id;
  const threadSeq = await group.say('ben', 'Which route?');
  const { page } = eve;
  const { keyboard } = page;
  await page.getByRole('link', { name: regex`Hikers.*1 ${t('list.unread')}` }).click();
  const [main, answers] = [rowsOf(page, t('conversation.messagesIn', { name: 'Hikers' })), inThread(page)];
  const field = page.getByRole('textbox', named('threads.answerHere'));
  const thread = page.getByRole('region', named('threads.thread'));

  // By keyboard: in, answer, out. What was not sent stays with its thread.
  await isFocused(eve.field('Hikers'));
  await main.first().focus();
  await keyboard.press('ArrowRight');
  await isFocused(field);
  await thread.getByRole('button', named('threads.follow')).waitFor();
  await keyboard.type('North');
  await keyboard.press('Enter');
  await main
    .first()
    .getByRole('link', { name: t('threads.answers', { count: 1 }) })
    .waitFor();
  await thread.getByRole('button', named('threads.following')).waitFor();
  await keyboard.type('At seven');
  await keyboard.press('Escape');
  await isFocused(main.first());
  expect([await main.count(), await eve.field('Hikers').inputValue()]).toEqual([1, '']);
  await main
    .first()
    .getByRole('link', { name: t('threads.draft') })
    .click();
  await thread.getByRole('checkbox', { name: t('threads.alsoToGroup') }).check();
  await field.press('Enter');
  await answers.last().getByText(t('conversation.alsoInGroup')).waitFor();
  await main.last().getByRole('link', named('threads.showThread')).waitFor();
  expect(await thread.getByRole('checkbox').isChecked()).toBe(false);

  await group.as('ben').signalTyping(conversationId, { threadSeq });
  await thread.getByText(t('writing.isWriting', { who: 'ben' })).waitFor();
  expect(await page.getByText(t('writing.isWriting', { who: 'ben' })).count()).toBe(1);

  // Keys and pasted files go to the pane that was used last.
  await main.first().getByText('Which route?').click();
  await keyboard.type('Stray');
  await keyboard.press('Enter');
  await main.last().getByText('Stray').waitFor();
  await answers.first().getByText('Which route?').click();
  await keyboard.type('x');
  expect(await field.inputValue()).toBe('x');
  await field.fill('');
  await page.evaluate(`{
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File(['north'], 'map.txt'));
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }`);
  await thread.getByRole('group', named('files.filesToSend')).waitFor();
  await page.getByRole('button', named('files.remove', { name: 'map.txt' })).click();

  await chooseFromMenu(main.last().filter({ hasText: t('conversation.sent') }), t('threads.askToMove'));
  await page.getByRole('radio', { name: 'Which route?' }).check();
  expect(await violations(eve)).toEqual([]);
  await page.getByRole('button', named('threads.move')).click();
  await answers.last().getByText('Stray').waitFor();
  await expect.poll(() => main.count()).toBe(2);
  expect(await violations(eve)).toEqual([]);

  // Whoever has left a thread sees its answers counted, and no badge.
  await thread.getByRole('button', named('threads.following')).click();
  await thread.getByRole('button', named('threads.follow')).waitFor();
  await thread.getByRole('link', named('threads.close')).click();
  await thread.waitFor({ state: 'detached' });
  const seq = await group.say('ben', 'Bring crampons', { threadSeq });
  await main
    .first()
    .getByRole('link', { name: t('threads.answers', { count: 4 }) })
    .waitFor();
  expect(await page.getByText(unreadMark).count()).toBe(0);

  // A link from before a move, or from a pin, names only the message.
  await page.goto(`${server().webAddress}/#/conversation/${conversationId}/${seq}`);
  await isFocused(answers.filter({ hasText: 'crampons' }));
  await keyboard.press('Escape');
  await thread.waitFor({ state: 'detached' });
  await page.getByRole('searchbox', named('list.findAll')).fill('in:thread crampons');
  await page.getByRole('link', { name: regex`${t('list.inThread')}.*crampons` }).click();
  await isFocused(answers.filter({ hasText: 'crampons' }));

  await group.as('ben').deleteMessages({ conversationId, seqs: [threadSeq, seq], forEveryone: true });
  await answers.first().getByText(t('conversation.deleted'), { exact: true }).waitFor();
  await main
    .first()
    .getByRole('link', { name: t('threads.answers', { count: 3 }) })
    .waitFor();
  await expect.poll(() => answers.count()).toBe(4);

  // How far she has read is told seconds later, and is refused if she is out of the group by then.
  eve.foreseen = refusedCall;
  await group.as('ben').groups.removeMember({ conversationId, username: 'eve' });
  await page.getByText(t('conversation.notInGroup')).waitFor();
  expect(await page.getByText('Stray').count()).toBe(0);
});

it('has topics on a phone, where a thread fills the screen and what it covers stays unread', async () => {
  const de = textsIn('de');
  const ida = await browser.person({ viewport: phone, isMobile: true, hasTouch: true, locale: 'de-DE' });
  const { page } = ida;
  await page.addInitScript(storeLogin(await createLogin(server().webAddress, 'ida')));
  const group = await TalkingGroup.create(server().address, 'Team', ['ole'], ['ida']);
  const conversationId = group.id;
  await group.as('ole').groups.setRole({ conversationId, username: 'ida', role: 'owner' });
  await page.goto(`${server().webAddress}/#/conversation/${conversationId}/settings`);
  await page.getByText(de.t('threads.settings.topics')).click();
  await page.getByRole('button', de.named('common.save')).click();
  await page.getByRole('link', de.named('common.close')).click();

  const title = page.getByRole('textbox', de.named('threads.newTopic'));
  const send = page.getByRole('button', de.named('conversation.send'));
  await title.waitFor();
  await page
    .getByRole('textbox', de.named('conversation.messageTo', { name: 'Team' }))
    .fill('Wann passt es?');
  await send.click();
  await page.getByRole('alert').getByText(de.t('threads.titleMissing')).waitFor();
  await title.fill('<b>Sommerfest</b>');
  await send.click();
  const topic = rowsOf(page, /Team/).filter({ hasText: '<b>Sommerfest</b>' });
  await topic.getByRole('link', de.named('threads.answer')).click();
  const thread = page.getByRole('region', de.named('threads.thread'));
  await thread.getByRole('heading', { name: '<b>Sommerfest</b>' }).waitFor();
  await page.waitForURL(/thread\/\d+/);
  const threadSeq = Number(/thread\/(\d+)/.exec(page.url())?.[1]);
  expect(await thread.boundingBox()).toEqual({ x: 0, y: 0, ...phone });
  await group.say('ole', 'Wer kocht?', { title: 'Essen' });
  const seq = await group.say('ole', 'Im Juli', { threadSeq });
  await thread.getByText('Im Juli').waitFor();
  const other = group.as('ida');
  await expect
    .poll(async () => (await other.threads.get({ conversationId, seqs: [threadSeq] }))[0]?.readSeq)
    .toBe(seq);
  expect((await other.getConversation({ conversationId })).group?.threadCounts?.unreadCount).toBe(1);
  await expect.poll(() => titleCount(page)).toBe(1);
  await page.goBack();
  await topic.getByRole('link', { name: de.t('threads.answers', { count: 1 }) }).waitFor();
  expect(await title.inputValue()).toBe('');
  // With all its buttons, the head leaves room for the name.
  const size = page.viewportSize();
  for (const width of [320, 390]) {
    await page.setViewportSize({ width, height: 568 });
    const name = await page.getByRole('heading', { name: 'Team', exact: true }).boundingBox();
    const call = await page.getByRole('button', de.named('calls.voiceCall')).boundingBox();
    expect((call?.x ?? 0) - (name?.x ?? Infinity)).toBeGreaterThan(125);
  }
  if (size) await page.setViewportSize(size);
  await page.getByRole('link', de.named('conversation.threads')).click();
  await page
    .getByRole('list', de.named('threads.topics'))
    .getByRole('link', { name: regex`Essen.*${de.t('threads.answers', { count: 0 })}` })
    .waitFor();

  // One list has what she follows, and reads all of it at once.
  await page.goto(`${server().webAddress}/#/`);
  await group.say('ole', 'Oder August', { threadSeq });
  await page
    .getByRole('link', { name: `${de.t('list.threads')} 1 ${de.t('list.unread')}`, exact: true })
    .click();
  const followed = page.getByRole('list', de.named('threads.followed')).locator('> li');
  await followed
    .filter({
      hasText: regex`Team.*${de.t('threads.answers', { count: 2 })}.*1 ${de.t('list.unread')}.*Sommerfest`,
    })
    .waitFor();
  expect([await followed.count(), await violations(ida)]).toEqual([1, []]);
  await page.getByRole('button', de.named('threads.readAll')).click();
  await expect.poll(() => titleCount(page)).toBe(0);
  await expect.poll(async () => (await other.threads.list({ unread: true })).items).toEqual([]);
});
