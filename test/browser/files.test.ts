import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { create, toBinary } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { ErrorInfoSchema } from '../../src/api/google/rpc/error_details_pb.js';
import { pressAtRest } from '../testkit/browser/at-rest.js';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { holdScript } from '../testkit/browser/hold-script.js';
import { inOutbox } from '../testkit/browser/on-device.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { picture } from '../testkit/data/media.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** Two people with their conversation open. */
async function talking(one: string, other: string): Promise<readonly [Person, Person]> {
  const people = [await browser.person(), await browser.person()] as const;
  await people[0].signUp(server().webAddress, one);
  await people[1].signUp(server().webAddress, other);
  await people[0].talkTo(other);
  await people[1].talkTo(one);
  return people;
}

function chosen({ page }: Person) {
  return page.getByRole('group', named('files.filesToSend'));
}

/** Drops or pastes a text file onto the page. */
async function bring({ page }: Person, how: 'drop' | 'paste', name: string, text: string): Promise<void> {
  const event = how === 'drop' ? "DragEvent('drop'" : "ClipboardEvent('paste'";
  await page.evaluate(`{
    const data = new DataTransfer();
    data.items.add(new File([${JSON.stringify(text)}], ${JSON.stringify(name)}));
    const init = { dataTransfer: data, clipboardData: data, bubbles: true, cancelable: true };
    document.body.dispatchEvent(new ${event}, init));
  }`);
}

it('keeps files that are dropped or pasted before the part for files has loaded', async () => {
  const ivy = await browser.person();
  const release = await holdScript(ivy.context, 'files');
  await join(connect(server().address), 'jon');
  await ivy.signUp(server().webAddress, 'ivy');
  // Notifications and search don't wait for it, nor for the pages that import it.
  await backgroundParts(ivy.page);
  await ivy.talkTo('jon');
  await bring(ivy, 'drop', 'dropped.txt', 'dropped');
  await bring(ivy, 'paste', 'pasted.txt', 'pasted');
  expect(await ivy.page.locator('input[type=file]').count()).toBe(0);

  release();
  await expect.poll(() => chosen(ivy).getByRole('listitem').count()).toBe(2);
  await ivy.say('jon', 'both of them');
  await ivy.messages('jon').getByText(t('conversation.sent'), { exact: true }).waitFor();
  await ivy.messages('jon').getByText('dropped').waitFor();
  await ivy.messages('jon').getByText('pasted').waitFor();
});

it('sends what is chosen, dropped and pasted with one text, and others save it', async () => {
  const [ann, ben] = await talking('ann', 'ben');
  const content = randomBytes(300_000);
  const report = { name: 'report.bin', mimeType: 'application/octet-stream', buffer: content };
  await ann.page.locator('input[type=file]').setInputFiles([report]);
  await bring(ann, 'drop', 'dropped.txt', 'dropped');
  await bring(ann, 'paste', 'pasted.txt', 'pasted');
  await chosen(ann).getByText('pasted').waitFor();
  await chosen(ann)
    .getByRole('button', named('files.remove', { name: 'dropped.txt' }))
    .click();
  await expect.poll(() => chosen(ann).getByRole('listitem').count()).toBe(2);
  await ann.say('ben', 'both of them');
  await chosen(ann).waitFor({ state: 'detached' });
  await ann.messages('ben').getByText(t('conversation.sent'), { exact: true }).waitFor();

  const message = ben.messages('ann').filter({ hasText: 'both of them' });
  await message.getByText('pasted').waitFor();
  expect(await violations(ben)).toEqual([]);
  const download = ben.page.waitForEvent('download');
  await message
    .getByRole('button', { name: pattern('files.downloadThis', { name: /report\.bin.*/ }) })
    .click();
  const saved = await download;
  expect(saved.suggestedFilename()).toBe('report.bin');
  expect(await readFile(await saved.path())).toEqual(content);
});

it('keeps a message with files that waits, through a reload, and goes on', async () => {
  const [cleo, dan] = await talking('cleo', 'dan');
  const { page, context } = cleo;
  cleo.nodesFail = true;
  await context.route('**/files/**', async (route) => route.abort());
  const content = randomBytes(200_000);
  const file = { name: 'waits.bin', mimeType: 'application/octet-stream', buffer: content };
  await page.locator('input[type=file]').setInputFiles([file]);
  await page.getByRole('button', named('conversation.send')).click();
  await cleo.unsent('dan').getByText('waits').first().waitFor();
  await cleo.say('dan', 'and this after it');
  await inOutbox(page, 'and this after it');
  await page.reload();
  await cleo.unsent('dan').getByText('waits').first().waitFor();
  await context.unroute('**/files/**');
  await dan.messages('cleo').getByText('and this after it').waitFor();
  const texts = await dan.messages('cleo').allInnerTexts();
  expect(texts).toEqual([expect.stringContaining('waits'), expect.stringContaining('and this after it')]);
});

it('shows pictures in full size and texts as they are, until they are deleted', async () => {
  const [eve, finn] = await talking('eve', 'finn');
  const { page } = finn;
  const buffer = await picture({ scale: 10 }).png().toBuffer();
  const page1 = `<script>document.title = 'taken over'</script><h1>A heading</h1>`;
  await eve.page.locator('input[type=file]').setInputFiles([
    { name: 'first.png', mimeType: 'image/png', buffer },
    { name: 'second.png', mimeType: 'image/png', buffer },
    { name: 'notes.html', mimeType: 'text/html', buffer: Buffer.from(page1) },
  ]);
  await chosen(eve).getByRole('img', { name: 'first.png' }).waitFor();
  expect(await violations(eve)).toEqual([]);
  await eve.page.getByRole('button', named('conversation.send')).click();

  const tile = page.getByRole('button', {
    name: `${t('files.oneOf', { what: t('files.picture'), place: 1, count: 2 })}: first.png`,
    exact: true,
  });
  await tile.locator('img').waitFor();
  const { width = 0, height = 1 } = (await tile.boundingBox()) ?? {};
  expect(width / height).toBeCloseTo(2, 1);
  await page.getByRole('button', { name: pattern('files.open', { name: /notes\.html.*/ }) }).click();
  const viewer = page.getByRole('dialog');
  await viewer.getByText('<h1>A heading</h1>').waitFor();
  expect(await page.title()).not.toBe('taken over');
  await pressAtRest(page, 'Escape');
  await viewer.waitFor({ state: 'detached' });

  await tile.click();
  await viewer.getByRole('img', { name: 'first.png' }).waitFor();
  await pressAtRest(page, 'ArrowRight');
  const second = viewer.getByRole('img', { name: 'second.png' });
  await second.waitFor();
  await viewer.getByText(regex`^${t('files.place', { place: 2, count: 2 })} · eve, `).waitFor();
  const before = await second.boundingBox();
  await pressAtRest(page, '+');
  await expect.poll(async () => (await second.boundingBox())?.width).toBeGreaterThan(before?.width ?? 0);
  expect(await violations(finn)).toEqual([]);
  await page.keyboard.press('Escape');

  await page.evaluate("location.hash = '#/with/eve/details'");
  await page.getByRole('link', named('details.files')).click();
  const listed = page
    .getByRole('region', named('details.files'))
    .getByRole('button', { name: pattern('details.pictureFrom', { file: 'first.png' }) });
  await listed.click();
  await viewer.getByRole('img', { name: 'first.png' }).waitFor();
  // Pictures may still be on their way when they are deleted.
  for (const person of [eve, finn]) person.foreseen = / 404 .*(\/files\/|FileService)/;
  const client = connect(server().address);
  const target = { case: 'username' as const, value: 'finn' };
  const caller = await login(client, 'eve');
  const { messages } = await client.messages.listMessages({ target }, caller);
  for (const { conversationId, seq } of messages)
    await client.messages.deleteMessages({ conversationId, seqs: [seq], forEveryone: true }, caller);
  await viewer.getByText(t('files.gone')).waitFor();
  await page.keyboard.press('Escape');
  await page.getByText(t('details.noPictures')).waitFor();
});

it('says that the server cannot read a picture, not that no server can be reached', async () => {
  const [gus, hal] = await talking('gus', 'hal');
  for (const person of [gus, hal]) person.foreseen = /status of 404/;
  const buffer = await picture({ scale: 30 }).png().toBuffer();
  const data = buffer.indexOf('IDAT') + 4;
  buffer.fill(255, data, data + 20);
  await gus.page
    .locator('input[type=file]')
    .setInputFiles({ name: 'bad.png', mimeType: 'image/png', buffer });
  await chosen(gus)
    .getByText('bad.png')
    .or(chosen(gus).getByRole('img', { name: 'bad.png' }))
    .first()
    .waitFor();
  await gus.page.getByRole('button', named('conversation.send')).click();
  await hal.page
    .getByRole('button', { name: /bad\.png/ })
    .getByText(t('files.broken'))
    .click();
  await hal.page.getByRole('dialog').getByText(t('files.pictureProblems.unreadable')).waitFor();

  // A server that can make no previews at all.
  const info = create(ErrorInfoSchema, { domain: 'holdfast', reason: 'PREVIEW_NOT_FOUND' });
  const noPreview = Buffer.from(toBinary(ErrorInfoSchema, info)).toString('base64');
  const details = [{ type: ErrorInfoSchema.typeName, value: noPreview }];
  await hal.page.route(/\/files\/.*preview/, async (route) =>
    route.fulfill({ status: 404, json: { code: 'not_found', details } }),
  );
  const good = {
    name: 'good.png',
    mimeType: 'image/png',
    buffer: await picture({ scale: 30 }).png().toBuffer(),
  };
  await gus.page.locator('input[type=file]').setInputFiles(good);
  await chosen(gus).getByRole('img', { name: 'good.png' }).waitFor();
  await hal.page.keyboard.press('Escape');
  const refused = hal.page.waitForResponse(/\/files\/.*preview/);
  await gus.page.getByRole('button', named('conversation.send')).click();
  await refused;
  await hal.page
    .getByRole('button', { name: /good\.png/ })
    .locator('img')
    .waitFor();
});
