import sharp from 'sharp';
import { expect, it } from 'vitest';
import { emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, type PersonOptions } from '../testkit/browser/browser.js';
import { recordedFor } from '../testkit/browser/recorded-for.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({
  args: ['--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream'],
});
const server = shared(() => startServer());

/** Two people of this test; the first one has the second one's conversation open. */
async function talking(name: string, options: PersonOptions = {}) {
  const other = `${name}-other`;
  const client = connect(server().address);
  const others = await join(client, other);
  const person = await browser.person(options);
  const { page } = person;
  await person.signUp(server().webAddress, name);
  await person.talkTo(other);
  await emojiButton(page).waitFor();
  const target = { case: 'username' as const, value: name };
  const received = async () => (await client.messages.listMessages({ target }, others)).messages;
  const button = (label: string) => page.getByRole('button', { name: label, exact: true });
  return { person, page, other, received, button };
}

const halves = (left: string) =>
  sharp(
    Buffer.from(
      `<svg width="2000" height="1000"><rect width="1000" height="1000" fill="${left}"/><rect x="1000" width="1000" height="1000" fill="#00f"/></svg>`,
    ),
  );

/** Runs in the page: the size of a chosen picture, and whether red, green, blue and alpha are high in its first pixel. */
const chosenLook = (name: string) => `{
  const image = document.querySelector('img[alt="${name}"]');
  const context = new OffscreenCanvas(1, 1).getContext('2d');
  if (image?.naturalWidth) context.drawImage(image, 0, 0);
  [image?.naturalWidth, image?.naturalHeight, [...context.getImageData(0, 0, 1, 1).data].map((one) => +(one > 127)).join('')];
}`;

it('crops and rotates chosen pictures, and sends a sticker of the page without a connection', async () => {
  const { person, page, other, received, button } = await talking('cropper', {
    viewport: phone,
    hasTouch: true,
  });
  const file = (name: string, buffer: Buffer) => ({
    name,
    mimeType: `image/${name.split('.')[1] ?? ''}`,
    buffer,
  });
  await page.locator('input[type=file]').setInputFiles([
    // Its camera was held upright, so red is at the top.
    file('harbour.jpeg', await halves('#f00').withMetadata({ orientation: 6 }).jpeg().toBuffer()),
    file('clear.png', await halves('none').png().toBuffer()),
    file('moving.gif', await halves('#f00').resize(20).gif().toBuffer()),
    file('broken.png', Buffer.from('no picture')),
  ]);
  const size = page.getByRole('dialog').getByRole('status');
  await button(t('files.crop.open', { name: 'harbour.jpeg' })).click();
  await size.getByText('1000 × 2000').waitFor();
  expect(await violations(person)).toEqual([]);
  await button(t('files.crop.rotate')).click();
  await size.getByText('2000 × 1000').waitFor();
  await button(t('files.crop.reset')).click();
  const box = await page.getByRole('group', named('files.crop.frame')).boundingBox();
  if (!box) throw new Error('there is no frame');
  const fingers = await person.context.newCDPSession(page);
  const touch = async (type: 'touchStart' | 'touchMove', y: number) =>
    fingers.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: box.x, y }] });
  await touch('touchStart', box.y);
  await touch('touchMove', box.y + box.height * 0.6);
  await fingers.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await size.getByText('1000 × 800').waitFor();
  await page.getByRole('slider', named('files.crop.edges.right')).press('Shift+ArrowLeft');
  await button(t('files.crop.rotate')).click();
  // A browser that returns stripes for what was drawn makes no picture. A faint noise does no harm.
  await page.evaluate(`{
    const { getImageData } = CanvasRenderingContext2D.prototype;
    window.noise = 128;
    CanvasRenderingContext2D.prototype.getImageData = function (...area) {
      const read = getImageData.apply(this, area);
      read.data.set(read.data.map((value) => value ^ noise));
      return read;
    };
    undefined;
  }`);
  await button(t('common.done')).click();
  await page.getByRole('dialog').getByText(t('files.canvasRefused')).waitFor();
  await page.evaluate('window.noise = 1');
  await button(t('common.done')).click();
  await expect.poll(() => page.evaluate(chosenLook('harbour.jpeg'))).toEqual([800, 900, '0011']);

  await button(t('files.crop.open', { name: 'clear.png' })).click();
  // A click on an edge and one on the picture do what dragging does.
  await page.getByRole('slider', named('files.crop.edges.bottom')).click();
  await page.getByRole('group', named('files.crop.frame')).click();
  await size.getByText(/^2000 × (49|50)\d$/).waitFor();
  await button(t('files.crop.reset')).click();
  await button(t('files.crop.rotate')).click();
  await button(t('common.done')).click();
  await expect.poll(() => page.evaluate(chosenLook('clear.png'))).toEqual([1000, 2000, '0000']);
  await expect.poll(() => page.getByRole('button', { name: pattern('files.crop.open') }).count()).toBe(2);
  await button(t('files.remove', { name: 'broken.png' })).click();
  await button(t('conversation.send')).click();
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();

  await button(t('conversation.emoji')).click();
  await page.getByRole('tab', named('messages.stickers.title')).click();
  await page.getByText(t('messages.stickers.none')).waitFor();
  expect(await violations(person)).toEqual([]);
  person.nodesFail = true;
  await person.context.setOffline(true);
  await button(t('files.sendSticker', { name: t('files.pack.party') })).click();
  await person.unsent(other).waitFor();
  await person.context.setOffline(false);
  await expect.poll(() => person.unsent(other).count()).toBe(0);
  await person
    .messages(other)
    .getByRole('img', { name: `${t('conversation.sticker')}: ${t('files.pack.party')}`, exact: true })
    .waitFor();
  const files = (await received()).flatMap((message) => message.files);
  expect(files.map(({ name, width, height }) => `${name} ${width} ${height}`).sort()).toEqual([
    'Sticker 0c700008.webp 512 512',
    'clear.png 1000 2000',
    'harbour.jpeg 800 900',
    'moving.gif 20 10',
  ]);
});

it('plays a voice message on in other conversations, until it is closed or deleted, or the user logs out', async () => {
  const { person, page, other, received, button } = await talking('listener');
  // The clock of the recording stands still, so that it is too short on a slow machine too.
  await page.evaluate('performance.now = () => 1');
  await button(t('files.record')).click();
  await button(t('files.stopRecording')).click();
  await page.getByText(t('files.recordingTooShort')).waitFor();
  await page.evaluate('delete performance.now');
  await button(t('files.record')).click();
  await recordedFor(page, 1);
  await button(t('files.sendRecording')).click();
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  expect(await received()).toHaveLength(1);

  const bar = page.getByRole('region', named('conversation.voiceMessage'));
  const playing = async () =>
    page.evaluate(`[...document.querySelectorAll('audio')].filter((one) => !one.paused).length`);
  const playAndLeave = async () => {
    await person.messages(other).getByRole('button', named('files.play')).waitFor();
    // A recording that repeats itself is still playing on a slow machine.
    await page.evaluate(`document.querySelectorAll('audio').forEach((one) => (one.loop = true))`);
    await button(t('files.play')).click();
    await expect.poll(playing).toBe(1);
    await page.evaluate(`location.hash = '#/with/listener'`);
    await bar.getByRole('button', named('files.pause')).waitFor();
    expect(await playing()).toBe(1);
  };
  await playAndLeave();
  expect(await violations(person)).toEqual([]);
  await bar
    .getByRole('link', { name: `${t('common.you')} ${t('conversation.voiceMessage')}`, exact: true })
    .click();
  await person.messages(other).getByRole('button', named('files.pause')).waitFor();
  expect([await bar.count(), await playing()]).toEqual([0, 1]);
  await page.evaluate(`location.hash = '#/'`);
  await bar.getByRole('button', named('files.pause')).click();
  await expect.poll(playing).toBe(0);
  await button(t('files.play')).click();
  await expect.poll(playing).toBe(1);
  await button(t('files.stopPlaying')).click();
  expect([await bar.count(), await page.locator('audio').count()]).toEqual([0, 0]);

  const search = page.getByPlaceholder(t('list.find'), { exact: true });
  await search.fill('has:file');
  await page
    .getByRole('link', { name: regex`${t('common.you')}: ${t('conversation.voiceMessage')}, 0:\d\d$` })
    .waitFor();
  await page.keyboard.press('Escape');
  await page.evaluate(`location.hash = '#/with/${other}/files'`);
  await page.getByRole('radio', named('details.files')).check({ force: true });
  await page
    .getByRole('button', {
      name: pattern('files.open', { name: regex`${t('conversation.voiceMessage')}, 0:\d\d, .*` }),
    })
    .waitFor();
  await page.evaluate(`location.hash = '#/with/${other}'`);
  await playAndLeave();
  const client = connect(server().address);
  const own = await login(client, 'listener');
  const { conversationId = '', seq = 0n } = (await received())[0] ?? {};
  await client.messages.deleteMessages({ conversationId, seqs: [seq], forEveryone: true }, own);
  await bar.waitFor({ state: 'detached' });
  expect(await playing()).toBe(0);

  await page.evaluate(`location.hash = '#/with/${other}'`);
  await person.field(other).waitFor();
  await button(t('files.record')).click();
  await recordedFor(page, 1);
  await button(t('files.sendRecording')).click();
  await expect.poll(() => person.unsent(other).count()).toBe(0);
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  await playAndLeave();
  // A call may be under way when the session ends.
  person.foreseen = / 401 .*\/holdfast\.v1\./;
  await button(t('list.account', { username: 'listener' })).click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await expect.poll(() => page.locator('audio').count()).toBe(0);
});
