import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { ReadReceipts } from '../../src/api/holdfast/v1/conversation_pb.js';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, type PersonOptions } from '../testkit/browser/browser.js';
import { holdScript } from '../testkit/browser/hold-script.js';
import { onDevice } from '../testkit/browser/on-device.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { titleCount } from '../testkit/browser/title-count.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
// On an idle machine, hundreds of messages come faster than a session may usually send them.
const server = shared(() => startServer({ limits: { sends: { burst: 5_000, per_minute: 6_000 } } }));

/** Somebody at a browser, and others who write to them. */
async function reader(name: string, options?: PersonOptions) {
  const client = connect(server().address);
  const person = await browser.person(options);
  const from = async (other: string) => {
    const caller = await join(client, other);
    const target = { case: 'username' as const, value: name };
    return {
      caller,
      send: async (text: string) => {
        const { message } = await client.messages.sendMessage(
          { target, text, clientMessageId: `${other}${(sent += 1)}` },
          caller,
        );
        return { conversationId: message?.conversationId ?? '', seqs: [message?.seq ?? 0n] };
      },
    };
  };
  let sent = 0;
  return { client, person, page: person.page, from };
}

it('leaves unread what an answer has jumped over, and leads back to it', async () => {
  const { person, page, from } = await reader('ann');
  await person.signUp(server().webAddress, 'ann');
  const ben = await from('ben');
  for (let i = 1; i <= 60; i += 1) await ben.send(`news ${i}`);
  await expect.poll(() => titleCount(page)).toBe(60);
  await page.getByRole('link', { name: /^ben/ }).click();
  await person.messages('ben').getByText('news 1', { exact: true }).waitFor();
  await expect.poll(() => titleCount(page)).not.toBe(60);
  const title = await page.title();
  const left = Number(/\d+/.exec(title));
  expect(left).toBeGreaterThan(30);
  await person.say('ben', 'on my way');
  await person
    .messages('ben')
    .filter({ hasText: 'on my way' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  const back = page.getByRole('button', {
    name: pattern('conversation.newMessages', { count: left, text: String(left) }),
  });
  await back.waitFor();
  expect(await page.title()).toBe(title);

  await back.click();
  await expect.poll(() => page.title()).not.toBe(title);
  expect(Number(/\d+/.exec(await page.title()))).toBeGreaterThan(10);
  const first = person.messages('ben').getByText(`news ${61 - left}`, { exact: true });
  expect((await first.boundingBox())?.y).toBeGreaterThan(0);
  // Whoever goes on from there to the newest is through with them.
  await page.getByRole('button', { name: pattern('conversation.newMessages', { text: /\d+/ }) }).click();
  await expect.poll(() => titleCount(page)).toBe(0);
});

it('counts as read what has passed at the end before an answer, also if nobody touched the page meanwhile', async () => {
  const { client, person, page, from } = await reader('ida');
  await client.accounts.createAccount({ username: 'ida', password: 'correct horse' });
  const jon = await from('jon');
  await jon.send('first');
  await page.clock.install();
  // A part of the page that arrives late is no sign that somebody is there.
  const release = await holdScript(person.context, 'everyday');
  await person.logIn(server().webAddress, 'ida');
  await page.getByRole('link', { name: /^jon/ }).click();
  await person.messages('jon').getByText('first', { exact: true }).waitFor();
  await expect.poll(() => titleCount(page)).toBe(0);
  // Ida only reads for more than a minute.
  await page.clock.fastForward('01:10');
  release();
  await backgroundParts(page);
  for (let i = 1; i <= 60; i += 1) await jon.send(`news ${i}`);
  await person.messages('jon').getByText('news 60', { exact: true }).waitFor();
  await expect.poll(() => titleCount(page)).toBe(60);
  await person.say('jon', 'I agree');
  await expect.poll(() => titleCount(page)).toBe(0);
});

it('counts nothing that was taken back, also after a reload', async () => {
  const { client, person, page, from } = await reader('cat');
  await person.signUp(server().webAddress, 'cat');
  const dan = await from('dan');
  const slip = await dan.send('a slip');
  await dan.send('meant');
  await expect.poll(() => titleCount(page)).toBe(2);
  await client.messages.deleteMessages({ ...slip, forEveryone: true }, dan.caller);
  await expect.poll(() => titleCount(page)).toBe(1);
  await page.reload();
  await person.loggedInAs('cat');
  await expect.poll(() => titleCount(page)).toBe(1);
});

/** Runs in the page: the first message in sight, and its distance from the top of the list. */
const firstInSight = `(() => {
  const rows = [...document.querySelectorAll('[data-row=message]')];
  const { top } = rows[0].parentElement.parentElement.getBoundingClientRect();
  const first = rows.find((row) => row.getBoundingClientRect().bottom > top);
  return [Number(first.dataset.seq), first.getBoundingClientRect().top - top];
})()`;

it('returns to where somebody was reading, and on another device to the first new message', async () => {
  const { person, page, from } = await reader('gil');
  await person.signUp(server().webAddress, 'gil');
  const [hal, ivy] = [await from('hal'), await from('ivy')];
  for (let i = 1; i <= 150; i += 1) await hal.send(`line ${i}`);
  await ivy.send('hello');
  await page.getByRole('link', { name: /^ivy/ }).waitFor();
  const open = async (name: string) => page.getByRole('link', { name: new RegExp(`^${name}`) }).click();
  await open('hal');
  await page.getByRole('button', { name: pattern('conversation.newMessages', { text: /\d+/ }) }).click();
  await expect.poll(() => titleCount(page)).toBe(1);
  await person.messages('hal').last().hover();
  const place = async () => page.evaluate<[number, number]>(firstInSight);
  await page.mouse.wheel(0, -2_500);
  // Rows also move a little when they are laid out, so not every change is the wheel's.
  await expect.poll(async () => (await place())[0]).toBeLessThan(110);
  await expect
    .poll(async () => {
      const earlier = await place();
      for (let frame = 0; frame < 3; frame += 1) await page.evaluate('new Promise(requestAnimationFrame)');
      return String(await place()) === String(earlier);
    })
    .toBe(true);
  const [seq, top] = await place();
  // A pixel can get lost in rounding.
  const before = [seq, expect.closeTo(top, -1)];
  await open('ivy');
  await person.messages('ivy').getByText('hello').waitFor();
  await open('hal');
  await person.messages('hal').first().waitFor();
  expect(await place()).toEqual(before);
  for (let i = 1; i <= 40; i += 1) await hal.send(`news ${i}`);
  await onDevice(page, 'news 40');
  await page.reload();
  await person.messages('hal').first().waitFor();
  await expect.poll(place).toEqual(before);
  await page
    .getByRole('button', named('conversation.newMessages', { count: 40, text: '40', isCapped: false }))
    .waitFor();
  // Also to a part that the device has not kept, and that comes after all that it has is shown.
  const { conversationId } = await hal.send('more news');
  const noted = JSON.stringify({ conversationId, place: { seq: 10, top: -10 } });
  await page.addInitScript(`sessionStorage.setItem('holdfast/place', ${JSON.stringify(noted)})`);
  const pass = await person.intercept('ListMessages', {
    until: async () => person.messages('hal').nth(99).waitFor({ state: 'attached' }),
  });
  await page.reload();
  await expect.poll(place).toEqual([10, expect.closeTo(-10, -1)]);
  pass();

  const phone = await browser.person();
  await phone.logIn(server().webAddress, 'gil');
  await phone.page.getByRole('link', { name: /^hal/ }).click();
  await phone.messages('hal').getByText('news 1', { exact: true }).waitFor();
  const first = await phone.messages('hal').getByText('news 1', { exact: true }).boundingBox();
  expect(first?.y).toBeLessThan(300);
});

it('names days anew after midnight, and leads to what is unread further down', async () => {
  const { client, person, page, from } = await reader('eve', { viewport: { width: 1_280, height: 480 } });
  await client.accounts.createAccount({ username: 'eve', password: 'correct horse' });
  for (let i = 1; i <= 14; i += 1) await (await from(`friend${i}`)).send(`hello ${i}`);
  const evening = new Date();
  evening.setUTCHours(23, 50, 0, 0);
  await page.clock.install({ time: evening });
  await person.logIn(server().webAddress, 'eve');
  const list = page.getByRole('navigation', named('list.conversations'));
  await list.getByRole('link', { name: /^friend1(?!\d)/ }).click();
  const day = page.locator('[data-row=day]');
  await day.getByText(t('common.today')).waitFor();
  await page.clock.fastForward('11:00');
  await day.getByText(t('common.yesterday')).waitFor();

  await list.getByRole('button', { name: pattern('menus.unreadBelow') }).click();
  await expect.poll(() => list.evaluate((one: { scrollTop: number }) => one.scrollTop)).toBeGreaterThan(0);
  await list.getByRole('link', { name: /^friend14/ }).waitFor();
});

it('says what others have read who have looked, and in a group who they are', async () => {
  const { client, person: fay, page } = await reader('fay', { layout: 'bubbles' });
  await fay.signUp(server().webAddress, 'fay');
  const gus = await browser.person();
  await gus.signUp(server().webAddress, 'gus');
  await fay.talkTo('gus');
  await fay.say('gus', 'Can you take over?');
  const read = fay
    .messages('gus')
    .filter({ hasText: 'take over' })
    .getByText(t('messages.read'), { exact: true });
  await gus.page.getByRole('link', { name: regex`^fay.*1 ${t('list.unread')}` }).click();
  await read.waitFor();

  // A window that is open and not used reads nothing.
  await gus.page.evaluate("document.hasFocus = () => false; dispatchEvent(new Event('blur'));");
  await fay.say('gus', 'Hello?');
  await gus.messages('fay').getByText('Hello?').waitFor();
  await expect.poll(() => titleCount(gus.page)).toBe(1);
  const second = fay.messages('gus').filter({ hasText: 'Hello?' });
  await second.getByText(t('conversation.sent'), { exact: true }).waitFor();
  expect(await second.getByText(t('messages.read'), { exact: true }).count()).toBe(0);
  await gus.page.evaluate('document.hasFocus = () => true;');
  await gus.page.mouse.move(300, 300);
  await second.getByText(t('messages.read'), { exact: true }).waitFor();
  // An earlier one keeps both ticks, and screen readers hear it once.
  await gus.say('fay', 'Yes');
  await fay.messages('gus').getByText('Yes').waitFor();
  await fay.say('gus', 'Thanks');
  await fay
    .messages('gus')
    .filter({ hasText: 'Thanks' })
    .getByText(t('messages.read'), { exact: true })
    .waitFor();
  expect(await second.locator('[data-bubble] svg').count()).toBe(2);
  expect(await second.getByText(t('messages.read'), { exact: true }).count()).toBe(0);

  const owner = await login(client, 'fay');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Ops', usernames: ['gus'] },
    owner,
  );
  const conversationId = conversation?.id ?? '';
  await client.conversations.updateGroup({ conversationId, readReceipts: ReadReceipts.REQUIRED }, owner);
  const groups = (of: Page) =>
    of.getByRole('navigation', named('list.conversations')).getByRole('link', { name: /Ops/ });
  await groups(gus.page).click();
  await gus.page.getByText(t('readers.receiptsNote')).waitFor();
  await groups(page).click();
  await fay.say('Ops', 'News');
  await gus.page.getByText('News', { exact: true }).first().waitFor();
  const news = page
    .getByRole('list', named('conversation.messagesIn', { name: 'Ops' }))
    .locator('[data-row=message]')
    .last();
  await chooseFromMenu(news, t('messages.whoRead'));
  await page
    .getByRole('dialog', named('messages.readBy', { count: 1 }))
    .getByText('gus')
    .waitFor();
});

it('shows each line in the direction of its own words', async () => {
  const { person, page, from } = await reader('noa');
  await person.signUp(server().webAddress, 'noa');
  const dov = await from('dov');
  await dov.send('as they say there:\nשלום\n> as they say there:\n> שלום');
  await page.getByRole('link', { name: /^dov/ }).click();
  await person.messages('dov').locator('blockquote').waitFor();
  /** Pixels between each Hebrew line and the right edge of the text. */
  const beside = await page.evaluate<number[]>(`(() => {
    const said = document.querySelector('[data-said]');
    const edge = said.getBoundingClientRect().right;
    const texts = document.createTreeWalker(said, NodeFilter.SHOW_TEXT);
    const found = [];
    while (texts.nextNode()) {
      const at = texts.currentNode.data.indexOf('שלום');
      if (at < 0) continue;
      const line = document.createRange();
      line.setStart(texts.currentNode, at);
      line.setEnd(texts.currentNode, at + 4);
      found.push(edge - line.getBoundingClientRect().right);
    }
    return found;
  })()`);
  expect(beside).toHaveLength(2);
  expect(Math.max(...beside)).toBeLessThan(3);
});

it.each([
  { name: 'all-read', unread: 0, missed: 60, hours: 0 },
  { name: 'two-unread', unread: 2, missed: 58, hours: 0 },
  { name: 'next-day', unread: 0, missed: 60, hours: 30 },
  { name: 'very-many', unread: 0, missed: 560, hours: 0 },
])(
  'begins with the first of the messages that came while the page was closed: $name',
  async ({ name, unread, missed, hours }) => {
    const { client, person, page, from } = await reader(name);
    const { webAddress } = server();
    await person.signUp(webAddress, name);
    const other = await from(`${name}-friend`);
    await other.send('hello');
    await person.talkTo(`${name}-friend`);
    const shown = (text: string) => person.messages(`${name}-friend`).getByText(text, { exact: true });
    await shown('hello').waitFor();
    const caller = await login(client, name);
    const left = async () =>
      Number((await client.conversations.listConversations({}, caller)).conversations[0]?.unreadCount);
    await expect.poll(left).toBe(0);
    const address = page.url();
    if (unread > 0) await page.goto(`${webAddress}/#/`);
    for (let i = 1; i <= unread; i += 1) await other.send(`news ${i}`);
    // What keeps this message keeps all that came before it.
    await (await from(`${name}-last`)).send('good night');
    await onDevice(page, 'good night');
    await page.goto('about:blank');
    await other.send(`news ${unread + 1}`);
    for (let sent = 1; sent < missed; sent += 20)
      await Promise.all(Array.from({ length: Math.min(20, missed - sent) }, () => other.send('more news')));
    await page.addInitScript(`{ const { now } = Date; Date.now = () => now() + ${hours} * 3_600_000; }`);

    await page.goto(address);
    const all = unread + missed;
    await expect.poll(left).toBeLessThan(all - 5);
    await page.getByText(t('conversation.newOnes'), { exact: true }).waitFor();
    expect((await shown('news 1').boundingBox())?.y).toBeGreaterThan(0);
    expect(await left()).toBeGreaterThan(all - 30);
    await page.getByRole('button', { name: pattern('conversation.newMessages', { text: /\d+/ }) }).click();
    await expect.poll(left).toBe(0);
  },
);
