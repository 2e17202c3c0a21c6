import { Code } from '@connectrpc/connect';
import type { Locator } from 'playwright-core';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import type { Person } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login, password } from '../testkit/client/api-client.js';
import { picture as photo } from '../testkit/data/media.js';
import { shared } from '../testkit/lifetime.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

/** Two people with their conversation open. The second one has a phone. */
async function talking(one: string, other: string): Promise<readonly [Person, Person]> {
  // Not where midnight is near, at which tomorrow becomes today.
  const timezoneId = new Date().getUTCHours() === 14 ? 'Asia/Dubai' : 'Asia/Tokyo';
  const people = [
    await browser.person({ timezoneId, locale: 'en-GB' }),
    await browser.person({ viewport: phone, isMobile: true, hasTouch: true }),
  ] as const;
  await people[0].signUp(server().webAddress, one);
  await people[1].signUp(server().webAddress, other);
  await people[0].talkTo(other);
  await people[1].talkTo(one);
  await Promise.all(people.map(async ({ page }) => backgroundParts(page)));
  return people;
}

function button({ page }: Person, name: string | RegExp) {
  return page.getByRole('button', { name, exact: true });
}

it('schedules a text once, keeps it until then, and changes, sends and deletes it', async () => {
  const [ann, ben] = await talking('ann', 'ben');
  const { page } = ann;
  const field = ann.field('ben');
  const dialog = page.getByRole('dialog');
  ann.nodesFail = true;

  // The server stores the first attempt, but the page hears that it knows no such call.
  await field.fill('Happy birthday');
  const pass = await ann.intercept('ScheduleMessage', {
    atResponse: true,
    outcome: { code: Code.Unimplemented },
  });
  await button(ann, 'Schedule for later').click();
  await button(ann, /^In an hour/).click();
  await dialog.getByText('This server can’t send messages later yet.').waitFor();
  expect(await page.locator('#compose').inputValue()).toBe('Happy birthday');
  pass();
  await dialog.getByLabel('Date').fill('2020-01-01');
  await button(ann, 'Schedule').click();
  await dialog.getByText('This time has passed.').waitFor();
  expect(await violations(ann)).toEqual([]);
  await button(ann, /^Tomorrow at 09:00/).click();
  await button(ann, '1 scheduled message').waitFor();
  expect(await field.inputValue()).toBe('');

  await field.fill('Never mind');
  await field.press('Control+Shift+Enter');
  await button(ann, /^In an hour/).press('Enter');
  await button(ann, '2 scheduled messages').click();
  const [soon, birthday] = [dialog.getByRole('listitem').first(), dialog.getByRole('listitem').last()];
  await birthday.getByText('Tomorrow at 09:00').waitFor();
  expect(await violations(ann)).toEqual([]);
  await soon.getByRole('button', { name: 'Delete' }).click();
  await button(ann, 'Keep it').waitFor();
  await soon.getByRole('button', { name: 'Delete' }).click();
  await dialog.getByText('Never mind').waitFor({ state: 'detached' });
  await button(ann, 'Edit').click();
  await dialog.getByRole('textbox').fill('Happy birthday, Ben');
  await button(ann, 'Save').click();
  await button(ann, 'Change the time').click();
  await dialog.getByLabel('Time', { exact: true }).fill('18:30');
  await button(ann, 'Schedule').click();
  await dialog.getByText('Tomorrow at 18:30').waitFor();
  expect(await ben.messages('ann').count()).toBe(0);
  await button(ann, 'Send now').click();
  await ben.messages('ann').getByText('Happy birthday, Ben').waitFor();
  await dialog.getByText('Nothing is scheduled.').waitFor();
  await button(ann, 'Close').click();

  // Another device schedules an answer in a thread, which direct conversations don't have.
  const client = connect(server().address);
  const asAnn = await login(client, 'ann');
  const sendTime = { seconds: BigInt(Math.round(Date.now() / 1_000) + 600) };
  const target = { case: 'username', value: 'ben' } as const;
  await client.scheduled.scheduleMessage({ id: 'a', target, text: 'Lost', sendTime, threadSeq: 1n }, asAnn);
  await button(ann, '1 scheduled message').waitFor();
  await client.scheduled.updateScheduled({ id: 'a', now: true }, asAnn);
  await page.getByRole('alert').getByText('A scheduled message was not sent').waitFor();
  await page.getByRole('button', { name: 'Account ann' }).click();
  await page.getByRole('menuitem', { name: 'Scheduled messages' }).click();
  await dialog.getByText(/Not sent.*channel/).waitFor();
  await dialog.getByRole('link', { name: 'ben' }).waitFor();

  // The call hangs, and the page is loaded again before its answer.
  await button(ann, 'Close').click();
  await ann.hold('ScheduleMessage');
  await field.fill('Only once');
  await button(ann, 'Schedule for later').click();
  await button(ann, /^In an hour/).click();
  await button(ann, 'Cancel').click();
  expect(await field.inputValue()).toBe('');
  await page.reload();
  await expect.poll(() => field.inputValue()).toBe('Only once');
  await field.press('Enter');
  await page.getByText('This text may be scheduled already.').waitFor();
  await field.press('Enter');
  await ben.messages('ann').getByText('Only once').waitFor();

  await ben.field('ann').fill('Thanks');
  await button(ben, 'Send').click({ button: 'right' });
  ben.nodesFail = true;
  await ben.context.setOffline(true);
  await button(ben, /^In an hour/).tap();
  await ben.page.getByText('This needs a connection.').waitFor();
  await button(ben, 'Cancel').tap();
  expect(await ben.field('ann').inputValue()).toBe('Thanks');
});

itLong('makes, sends, collects and removes a sticker, and removes the text of a picture', async () => {
  const [cleo, dan] = await talking('cleo', 'dan');
  const { page } = cleo;
  const drawing = `<svg width="1024" height="800"><circle cx="512" cy="400" r="380" fill="orange"/></svg>`;
  const buffer = await sharp(Buffer.from(drawing)).png().toBuffer();
  const picture = { name: 'sun.png', mimeType: 'image/png', buffer };
  const openStickers = async (person: Person) => {
    await button(person, 'Emoji').click();
    await person.page.getByRole('tab', { name: 'Stickers' }).click();
  };

  await page.locator('input[type=file]').setInputFiles(picture);
  await page.getByRole('group', { name: 'Files to send' }).waitFor();
  await cleo.say('dan', 'a caption');
  await cleo.messages('dan').getByText('Sent').waitFor();
  await cleo.field('dan').press('ArrowUp');
  await expect.poll(() => cleo.field('dan').inputValue()).toBe('a caption');
  await dan.messages('cleo').getByText('a caption').waitFor();
  await cleo.field('dan').fill('');
  await cleo.field('dan').press('Enter');
  await dan.messages('cleo').getByText('edited').waitFor();
  expect(await dan.messages('cleo').innerText()).not.toMatch(/caption|sun\.png/);

  await openStickers(cleo);
  await page.getByText('Make a sticker from any picture').waitFor();
  const input = page.getByRole('dialog').locator('input[type=file]');
  await input.setInputFiles({ ...picture, buffer: Buffer.from('no picture') });
  await page.getByText('This browser can’t read that picture.').waitFor();
  // A sticker can be sent as soon as it is shown, even before the server has answered.
  const release = await cleo.hold('AddSticker', { once: true, atResponse: true });
  await input.setInputFiles(picture);
  await button(cleo, 'Send sticker 1').locator('img').waitFor();
  expect(await violations(cleo)).toEqual([]);
  await button(cleo, 'Send sticker 1').click();
  release();
  await page.getByRole('link', { name: /dan.*Sticker/ }).waitFor();
  const own = cleo.messages('dan').locator('[data-bubble]:has([aria-label=Sticker] img)');
  // The stored message takes the place of the waiting one, with another picture.
  await cleo.unsent('dan').waitFor({ state: 'detached' });
  await own.waitFor();
  const look = `{
    const image = document.querySelector('[data-bubble] [aria-label=Sticker] img');
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    image.decode().then(() => {
      context.drawImage(image, 0, 0);
      const ground = getComputedStyle(image.closest('[data-bubble]')).backgroundColor;
      return [image.naturalWidth, image.naturalHeight, context.getImageData(0, 0, 1, 1).data[3], ground];
    });
  }`;
  expect(await page.evaluate(look)).toEqual([512, 400, 0, 'rgba(0, 0, 0, 0)']);

  const received = dan.messages('cleo').getByRole('img', { name: 'Sticker' });
  await received.tap();
  await dan.page.getByRole('menuitem', { name: 'Add to my stickers' }).tap();
  await dan.page.getByText('Added to your stickers').first().waitFor();
  await received.tap();
  await dan.page.getByRole('menuitem', { name: 'Reply', exact: true }).tap();
  await dan.field('cleo').and(dan.page.locator(':focus')).waitFor();
  await openStickers(dan);
  await button(dan, 'Send sticker 1').tap();
  const answer = cleo.messages('dan').nth(2);
  await answer.getByRole('img', { name: 'Sticker' }).waitFor();
  await answer.getByRole('button', { name: /Sticker/ }).waitFor();
  await dan.messages('cleo').nth(2).getByText('Sent').waitFor();
  const bottomOf = async (part: Locator) => part.boundingBox().then((box) => box && box.y + box.height);
  const field = (await dan.field('cleo').boundingBox())?.y ?? 0;
  await expect.poll(() => bottomOf(dan.messages('cleo').nth(2))).toBeLessThan(field);

  // Another device removes a sticker while the picker is open.
  await openStickers(dan);
  await button(dan, 'Send sticker 1').locator('img').waitFor();
  const client = connect(server().address);
  const elsewhere = await login(client, 'dan');
  const kind = (await client.stickers.listStickers({}, elsewhere)).files[0]?.kind?.type;
  await client.stickers.removeSticker(
    { stickerId: kind?.case === 'sticker' ? kind.value.id : '' },
    elsewhere,
  );
  await button(dan, 'Send sticker 1').waitFor({ state: 'detached' });

  await openStickers(cleo);
  await button(cleo, 'Remove…').click();
  await button(cleo, 'Remove sticker 1').click();
  await page.getByText('Make a sticker from any picture').waitFor();
  await expect.poll(() => own.count()).toBe(2);
});

itLong('shows a seen picture without a server, and erases it with its message and at logout', async () => {
  const eve = await browser.person();
  const { page } = eve;
  const client = connect(server().address);
  await join(client, 'finn');
  await eve.signUp(server().webAddress, 'eve');
  await eve.talkTo('finn');
  const buffer = await photo().png().toBuffer();
  for (const name of ['one.png', 'two.png']) {
    await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'image/png', buffer });
    await page.getByRole('group', { name: 'Files to send' }).waitFor();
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

  // An older page has erased the text of a picture.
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
  await page.getByRole('menuitem', { name: 'Delete for everyone' }).click();
  await expect.poll(kept).toEqual(['sealed']);
  await page.getByRole('button', { name: 'Account eve' }).click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await expect.poll(kept).toEqual([]);
});

itLong('asks before it schedules @all, schedules answers in threads, and refuses files', async () => {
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
  await button(gus, 'Schedule for later').click();
  await button(gus, 'Notify all 11').click();
  await button(gus, /^In an hour/).click();
  await button(gus, '1 scheduled message').waitFor();

  await gus.say('Many', 'Plans');
  await gus.field('Many').fill('With a file');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'a', mimeType: 'text/plain', buffer: Buffer.of(97) });
  await page.getByRole('group', { name: 'Files to send' }).waitFor();
  await button(gus, 'Schedule for later').waitFor({ state: 'detached' });
  await gus.field('Many').press('Control+Shift+Enter');
  await page.getByText('Only texts can be sent later.').waitFor();

  const root = page.locator('[data-seq]').filter({ hasText: 'Plans' });
  await root.press('Enter');
  await page
    .getByRole('menuitem', { name: /thread/i })
    .first()
    .click();
  await page.locator('#answer').fill('An answer');
  await page.locator('#answer').press('Control+Shift+Enter');
  await button(gus, /^Tomorrow/).click();
  await button(gus, '2 scheduled messages').waitFor();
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
