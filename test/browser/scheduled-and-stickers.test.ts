import { Code } from '@connectrpc/connect';
import type { Locator } from 'playwright-core';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, type Person, type PersonOptions } from '../testkit/browser/browser.js';
import { errorText, named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login, password } from '../testkit/client/api-client.js';
import { picture as photo } from '../testkit/data/media.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

/** Two people with their conversation open. The second one has a phone. */
async function talking(
  one: string,
  other: string,
  options: PersonOptions = {},
): Promise<readonly [Person, Person]> {
  // Not where midnight is near, at which tomorrow becomes today.
  const timezoneId = new Date().getUTCHours() === 14 ? 'Asia/Dubai' : 'Asia/Tokyo';
  const people = [
    await browser.person({ timezoneId, locale: 'en-GB', ...options }),
    await browser.person({ viewport: phone, isMobile: true, hasTouch: true }),
  ] as const;
  await people[0].signUp(server().webAddress, one);
  await people[1].signUp(server().webAddress, other);
  await people[0].talkTo(other);
  await people[1].talkTo(one);
  await Promise.all(people.map(async ({ page }) => backgroundParts(page)));
  return people;
}

const tomorrowAt = (time: string) =>
  t('messages.scheduled.dayAt', { day: t('messages.scheduled.tomorrow'), time });

function button({ page }: Person, name: string | RegExp) {
  return page.getByRole('button', { name, exact: true });
}

it('schedules a text once, keeps it until then, and changes, sends and deletes it', async () => {
  const [ann, ben] = await talking('ann', 'ben');
  const { page } = ann;
  const field = ann.field('ben');
  const dialog = page.getByRole('dialog');
  ann.nodesFail = true;

  // The server stores the first attempt, but the page gets a proxy's error.
  await field.fill('Happy birthday');
  const pass = await ann.intercept('ScheduleMessage', {
    atResponse: true,
    outcome: { code: Code.Unimplemented },
  });
  await button(ann, t('messages.scheduled.schedule')).click();
  await button(ann, regex`^${t('messages.scheduled.inAnHour')}`).click();
  await dialog.getByText("This server doesn't support this request.").waitFor();
  expect(await page.locator('#compose').inputValue()).toBe('Happy birthday');
  pass();
  await dialog.getByLabel(t('messages.scheduled.date'), { exact: true }).fill('2020-01-01');
  await button(ann, t('messages.scheduled.confirm')).click();
  await dialog.getByText(t('messages.scheduled.timeProblems.past')).waitFor();
  expect(await violations(ann)).toEqual([]);
  await button(ann, regex`^${tomorrowAt('09:00')}`).click();
  await button(ann, t('messages.scheduled.count', { count: 1 })).waitFor();
  expect(await field.inputValue()).toBe('');

  await field.fill('Never mind');
  await field.press('Control+Shift+Enter');
  await button(ann, regex`^${t('messages.scheduled.inAnHour')}`).press('Enter');
  await button(ann, t('messages.scheduled.count', { count: 2 })).click();
  const [soon, birthday] = [dialog.getByRole('listitem').first(), dialog.getByRole('listitem').last()];
  await birthday.getByText(tomorrowAt('09:00')).waitFor();
  expect(await violations(ann)).toEqual([]);
  await soon.getByRole('button', named('common.delete')).click();
  await button(ann, t('messages.scheduled.keep')).waitFor();
  await soon.getByRole('button', named('common.delete')).click();
  await dialog.getByText('Never mind').waitFor({ state: 'detached' });
  await button(ann, t('conversation.edit')).click();
  await dialog.getByRole('textbox').fill('Happy birthday, Ben');
  await button(ann, t('common.save')).click();
  await button(ann, t('messages.scheduled.changeTime')).click();
  await dialog.getByLabel(t('messages.scheduled.time'), { exact: true }).fill('18:30');
  await button(ann, t('messages.scheduled.confirm')).click();
  await dialog.getByText(tomorrowAt('18:30')).waitFor();
  expect(await ben.messages('ann').count()).toBe(0);
  await button(ann, t('messages.scheduled.sendNow')).click();
  await ben.messages('ann').getByText('Happy birthday, Ben').waitFor();
  await dialog.getByText(t('empty.scheduled')).waitFor();
  await button(ann, t('common.close')).click();

  // Another device schedules an answer in a thread that doesn't exist.
  const client = connect(server().address);
  const asAnn = await login(client, 'ann');
  const sendTime = { seconds: BigInt(Math.round(Date.now() / 1_000) + 600) };
  const target = { case: 'username', value: 'ben' } as const;
  await client.scheduled.scheduleMessage({ id: 'a', target, text: 'Lost', sendTime, threadSeq: 99n }, asAnn);
  await button(ann, t('messages.scheduled.count', { count: 1 })).waitFor();
  await client.scheduled.updateScheduled({ id: 'a', now: true }, asAnn);
  await page
    .getByRole('alert')
    .getByText(t('messages.scheduled.refusedCount', { count: 1 }))
    .waitFor();
  await page.getByRole('button', named('list.account', { username: 'ann' })).click();
  await page.getByRole('menuitem', { name: t('messages.scheduled.title') }).click();
  await dialog.getByText(`${t('conversation.notSent')} ${errorText('THREAD_NOT_FOUND')}`).waitFor();
  await dialog.getByRole('link', { name: 'ben' }).waitFor();

  // The call hangs, and the page is loaded again before its answer.
  await button(ann, t('common.close')).click();
  await ann.hold('ScheduleMessage');
  await field.fill('Only once');
  await button(ann, t('messages.scheduled.schedule')).click();
  await button(ann, regex`^${t('messages.scheduled.inAnHour')}`).click();
  await button(ann, t('common.cancel')).click();
  expect(await field.inputValue()).toBe('');
  await page.reload();
  await expect.poll(() => field.inputValue()).toBe('Only once');
  await field.press('Enter');
  await page.getByText(t('conversation.maybeScheduled')).waitFor();
  await field.press('Enter');
  await ben.messages('ann').getByText('Only once').waitFor();

  await ben.field('ann').fill('Thanks');
  await button(ben, t('conversation.send')).click({ button: 'right' });
  ben.nodesFail = true;
  await ben.context.setOffline(true);
  await button(ben, regex`^${t('messages.scheduled.inAnHour')}`).tap();
  await ben.page.getByText(t('messages.scheduled.offline')).waitFor();
  await button(ben, t('common.cancel')).tap();
  expect(await ben.field('ann').inputValue()).toBe('Thanks');
});

it('makes, sends, collects and removes a sticker, and removes the text of a picture', async () => {
  const [cleo, dan] = await talking('cleo', 'dan', { layout: 'bubbles' });
  const { page } = cleo;
  const drawing = `<svg width="1024" height="800"><circle cx="512" cy="400" r="380" fill="orange"/></svg>`;
  const buffer = await sharp(Buffer.from(drawing)).png().toBuffer();
  const picture = { name: 'sun.png', mimeType: 'image/png', buffer };
  const openStickers = async (person: Person) => {
    await button(person, t('conversation.emoji')).click();
    await person.page.getByRole('tab', named('messages.stickers.title')).click();
  };

  await page.locator('input[type=file]').setInputFiles(picture);
  await page.getByRole('group', named('files.filesToSend')).waitFor();
  await cleo.say('dan', 'a caption');
  await cleo.messages('dan').getByText(t('conversation.sent'), { exact: true }).waitFor();
  await cleo.field('dan').press('ArrowUp');
  await expect.poll(() => cleo.editor.inputValue()).toBe('a caption');
  await dan.messages('cleo').getByText('a caption').waitFor();
  await cleo.editor.fill('');
  await cleo.editor.press('Enter');
  await dan.messages('cleo').getByText(t('conversation.edited'), { exact: true }).waitFor();
  expect(await dan.messages('cleo').innerText()).not.toMatch(/caption|sun\.png/);

  await openStickers(cleo);
  await page.getByText(t('messages.stickers.none')).waitFor();
  const input = page.getByRole('dialog').locator('input[type=file]');
  await input.setInputFiles({ ...picture, buffer: Buffer.from('no picture') });
  await page.getByText(t('messages.stickers.unreadable')).waitFor();
  // A sticker can be sent as soon as it is shown, even before the server has answered.
  const release = await cleo.hold('AddSticker', { once: true, atResponse: true });
  await input.setInputFiles(picture);
  await button(cleo, t('messages.stickers.send', { place: 1 }))
    .locator('img')
    .waitFor();
  expect(await violations(cleo)).toEqual([]);
  await button(cleo, t('messages.stickers.send', { place: 1 })).click();
  release();
  await page.getByRole('link', { name: regex`dan.*${t('conversation.sticker')}` }).waitFor();
  const own = cleo
    .messages('dan')
    .locator(`[data-bubble]:has([aria-label="${t('conversation.sticker')}"] img)`);
  // The stored message takes the place of the waiting one, with another picture.
  await cleo.unsent('dan').waitFor({ state: 'detached' });
  await own.waitFor();
  const look = `{
    const image = document.querySelector('[data-bubble] [aria-label="${t('conversation.sticker')}"] img');
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    image.decode().then(() => {
      context.drawImage(image, 0, 0);
      const ground = getComputedStyle(image.closest('[data-bubble]')).backgroundColor;
      return [image.naturalWidth, image.naturalHeight, context.getImageData(0, 0, 1, 1).data[3], ground];
    });
  }`;
  expect(await page.evaluate(look)).toEqual([512, 400, 0, 'rgba(0, 0, 0, 0)']);

  const received = dan.messages('cleo').getByRole('img', named('conversation.sticker'));
  await received.tap();
  await dan.page.getByRole('menuitem', named('messages.stickers.add')).tap();
  await dan.page.getByText(t('messages.stickers.added')).first().waitFor();
  await received.tap();
  await dan.page.getByRole('menuitem', named('messages.quoteReply')).tap();
  await dan.field('cleo').and(dan.page.locator(':focus')).waitFor();
  await openStickers(dan);
  await button(dan, t('messages.stickers.send', { place: 1 })).tap();
  const answer = cleo.messages('dan').nth(2);
  await answer.getByRole('img', named('conversation.sticker')).waitFor();
  await answer.getByRole('button', { name: pattern('conversation.sticker') }).waitFor();
  await dan.messages('cleo').nth(2).getByText(t('conversation.sent'), { exact: true }).waitFor();
  const bottomOf = async (part: Locator) => part.boundingBox().then((box) => box && box.y + box.height);
  const field = (await dan.field('cleo').boundingBox())?.y ?? 0;
  await expect.poll(() => bottomOf(dan.messages('cleo').nth(2))).toBeLessThan(field);

  // Another device removes a sticker while the picker is open.
  await openStickers(dan);
  await button(dan, t('messages.stickers.send', { place: 1 }))
    .locator('img')
    .waitFor();
  const client = connect(server().address);
  const elsewhere = await login(client, 'dan');
  const kind = (await client.stickers.listStickers({}, elsewhere)).files[0]?.kind?.type;
  await client.stickers.removeSticker(
    { stickerId: kind?.case === 'sticker' ? kind.value.id : '' },
    elsewhere,
  );
  await button(dan, t('messages.stickers.send', { place: 1 })).waitFor({ state: 'detached' });

  await openStickers(cleo);
  await button(cleo, t('messages.stickers.tidy')).click();
  await button(cleo, t('messages.stickers.remove', { place: 1 })).click();
  await page.getByText(t('messages.stickers.none')).waitFor();
  await expect.poll(() => own.count()).toBe(2);
});

it('shows a seen picture without a server, and erases it with its message and at logout', async () => {
  const eve = await browser.person();
  const { page } = eve;
  const client = connect(server().address);
  await join(client, 'finn');
  await eve.signUp(server().webAddress, 'eve');
  await eve.talkTo('finn');
  const buffer = await photo().png().toBuffer();
  for (const name of ['one.png', 'two.png']) {
    await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'image/png', buffer });
    await page.getByRole('group', named('files.filesToSend')).waitFor();
    await eve.say('finn', name);
  }
  const kept = async () =>
    page.evaluate<string[]>(`new Promise((resolve) => {
      indexedDB.open('holdfast-kept').onsuccess = ({ target: { result } }) => {
        result.transaction('holder').objectStore('holder').getAll().onsuccess = ({ target }) => {
          result.close();
          resolve(target.result.flatMap(({ picture }) => picture?.kind ?? []));
        };
      };
    })`);
  await expect.poll(kept).toEqual(['sealed', 'sealed']);

  // The text of a picture is missing.
  await page.evaluate(`void (indexedDB.open('holdfast-kept').onsuccess = ({ target: { result } }) => {
    result.transaction('holder', 'readwrite').objectStore('holder').put({ picture: { kind: 'left' } }, '1\\ntext\\nfile');
    result.close();
  })`);
  await expect.poll(kept).toContain('left');

  eve.nodesFail = true;
  const pass = await eve.intercept('*', { outcome: 'lost' });
  await page.route(/\/files\//, (route) => route.abort());
  await page.reload();
  await expect.poll(() => eve.messages('finn').locator('img').count()).toBe(2);
  await expect.poll(kept).toEqual(['sealed', 'sealed']);
  await page.unrouteAll();
  pass();

  await eve.messages('finn').first().press('Enter');
  await page.getByRole('menuitem', named('common.deleteForEveryone')).click();
  await page.getByRole('button', named('messages.deleteNow')).click();
  await expect.poll(kept).toEqual(['sealed']);
  await page.getByRole('button', named('list.account', { username: 'eve' })).click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await expect.poll(kept).toEqual([]);
});

it('asks before it schedules @all, schedules answers in threads, and refuses files', async () => {
  const gus = await browser.person();
  const { page } = gus;
  const client = connect(server().address);
  const usernames = Array.from({ length: 11 }, (_, at) => `member${at}`);
  await Promise.all(usernames.map(async (username) => client.accounts.createAccount({ username, password })));
  await gus.signUp(server().webAddress, 'gus');
  const asGus = await login(client, 'gus');
  await client.conversations.createGroup({ title: 'Many', usernames }, asGus);
  await page.getByRole('link', { name: /Many/ }).click();
  await gus.field('Many').fill('@all lunch?');
  await button(gus, t('messages.scheduled.schedule')).click();
  await button(gus, t('messages.callAll', { count: 11 })).click();
  await button(gus, regex`^${t('messages.scheduled.inAnHour')}`).click();
  await button(gus, t('messages.scheduled.count', { count: 1 })).waitFor();

  await gus.say('Many', 'Plans');
  await gus.field('Many').fill('With a file');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'a', mimeType: 'text/plain', buffer: Buffer.of(97) });
  await page.getByRole('group', named('files.filesToSend')).waitFor();
  await gus.field('Many').press('Control+Shift+Enter');
  await page.getByText(t('messages.scheduled.noFiles')).waitFor();

  const root = page.locator('[data-seq]').filter({ hasText: 'Plans' });
  await root.press('Enter');
  await page.getByRole('menuitem', named('threads.answerInThread')).first().click();
  await page.locator('#answer').fill('An answer');
  await page.locator('#answer').press('Control+Shift+Enter');
  await button(gus, regex`^${tomorrowAt('09:00')}`).click();
  await button(gus, t('messages.scheduled.count', { count: 2 })).waitFor();
  const { messages } = await client.scheduled.listScheduled({}, asGus);
  expect(messages.map(({ threadSeq }) => String(threadSeq))).toEqual([
    '0',
    await root.first().getAttribute('data-seq'),
  ]);

  // The chosen file goes with the group. The server refuses its draft then.
  gus.nodesFail = true;
  const stored = async () => page.evaluate<string>('Object.keys(localStorage).join()');
  expect(await stored()).toContain('chosen');
  await client.conversations.deleteGroup({ conversationId: messages[0]?.conversationId ?? '' }, asGus);
  await expect.poll(stored).not.toContain('chosen');
});
