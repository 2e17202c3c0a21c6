import { expect, it } from 'vitest';
import { emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, type PersonOptions } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { recordedFor } from '../testkit/browser/recorded-for.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join } from '../testkit/client/api-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({
  intercepts: true,
  args: ['--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream'],
});
const server = shared(() => startServer());

/** Runs in the page: `microphones` has all that it has opened. */
const watchMicrophones = `{
  const open = MediaDevices.prototype.getUserMedia;
  window.microphones = [];
  MediaDevices.prototype.getUserMedia = async function (wanted) {
    if (window.microphoneError) throw new DOMException('', window.microphoneError);
    const stream = await open.call(this, wanted);
    microphones.push(...stream.getTracks());
    return stream;
  };
}`;

/** Two people of this test; the first one has the second one's conversation open. */
async function talking(name: string, options: PersonOptions = {}) {
  const other = `${name}-other`;
  const client = connect(server().address);
  const others = await join(client, other);
  const person = await browser.person(options);
  const { page } = person;
  await page.addInitScript(watchMicrophones);
  await person.signUp(server().webAddress, name);
  await person.talkTo(other);
  await emojiButton(page).waitFor();
  const target = { case: 'username' as const, value: name };
  const received = async () => (await client.messages.listMessages({ target }, others)).messages;
  const button = (label: string) => page.getByRole('button', { name: label, exact: true });
  const microphones = async () => page.evaluate<string[]>('microphones.map((one) => one.readyState)');
  return {
    person,
    page,
    field: person.field(other),
    other,
    others,
    target,
    client,
    received,
    button,
    microphones,
  };
}

it('formats a selection, and completes emoji in the chosen skin tone', async () => {
  const { person, page, field, other, received, button } = await talking('stylist');
  const { keyboard } = page;
  const holds = async (text: string) => expect.poll(() => field.inputValue()).toBe(text);
  const bar = page.getByRole('toolbar', named('conversation.tools'));
  await field.fill('one\ntwo');
  await keyboard.press('Control+a');
  await button(t('messages.formats.bold')).click();
  await holds('*one*\n*two*');
  await bar.getByRole('button', { name: t('messages.formats.bold'), exact: true, pressed: true }).waitFor();
  expect(await violations(person)).toEqual([]);
  await keyboard.press('Control+z');
  await holds('one\ntwo');
  await keyboard.press('Control+a');
  await keyboard.press('Tab');
  // Past the paper clip, the emoji, three formats of words and the link.
  for (let i = 0; i < 6; i += 1) await keyboard.press('ArrowRight');
  await keyboard.press('Enter');
  await holds('- one\n- two');
  await keyboard.press('Space');
  await holds('one\ntwo');
  await keyboard.press('Escape');
  await button(t('messages.formats.block')).click();
  await keyboard.press('Enter');
  await holds('');
  await bar.getByRole('button', { pressed: true }).waitFor({ state: 'detached' });

  const menu = page.getByRole('listbox', named('messages.emojiToInsert'));
  await keyboard.type(':ta');
  await menu.getByRole('option', { name: '🎉 :tada:' }).waitFor();
  expect(await violations(person)).toEqual([]);
  await keyboard.press('Tab');
  await keyboard.type(' :rock');
  await menu.waitFor();
  for (const key of ['ArrowDown', 'Enter']) await keyboard.press(key);
  await keyboard.type(' :+1:');
  await holds('🎉 🚀 👍');
  await keyboard.press('Control+z');
  await holds('🎉 🚀 :+1:');
  await field.fill('');
  await keyboard.type(':tada');
  await menu.waitFor();
  // This Enter only ends an input method's conversion.
  await field.dispatchEvent('keydown', { key: 'Enter', isComposing: true });
  await holds(':tada');
  await keyboard.press('Enter');
  await holds('🎉');
  await field.fill('');
  await keyboard.type('`:tada:` at 10:100: :ta');
  await menu.waitFor();
  await keyboard.press('Escape');
  await keyboard.press('Enter');
  await expect
    .poll(async () => (await received().catch(() => [])).map(({ text }) => text))
    .toEqual(['`:tada:` at 10:100: :ta', '```\none\ntwo\n```']);

  await emojiButton(page).click();
  await button(`${t('messages.skinTone')}: ${t('messages.skinTones.yellow')}`).click();
  await button(t('messages.skinTones.mediumDark')).waitFor();
  await button(t('messages.skinTones.mediumDark')).click();
  await button('✌🏾').click();
  await holds('✌🏾');
  await page.reload();
  await emojiButton(page).waitFor();
  await holds('✌🏾');
  await field.pressSequentially(' :wav');
  await menu.getByRole('option', { name: '👋🏾 :wave:' }).waitFor();
  await keyboard.type('e:');
  await holds('✌🏾 👋🏾');
  await person.messages(other).filter({ hasText: 'at 10:100' }).hover();
  await button(t('messages.reactWith', { emoji: '👍🏾' })).click();
  await expect.poll(async () => (await received())[0]?.reactions.map(({ emoji }) => emoji)).toEqual(['👍🏾']);
});

it('leaves the caret where it is when the first message makes the conversation', async () => {
  const { person, page, field, other, button } = await talking('quick');
  const release = await person.hold('SendMessage');
  await field.fill('first');
  await field.press('Enter');
  await person.unsent(other).waitFor();
  await page.keyboard.type('ac');
  await page.keyboard.press('ArrowLeft');
  release();
  await button(t('conversation.find')).waitFor();
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();
  await page.keyboard.type('b');
  expect(await field.inputValue()).toBe('abc');
});

it('records voice messages, keeps what was not sent, and plays one at a time', async () => {
  const { person, page, other, others, target, client, received, button, microphones } = await talking(
    'speaker',
    { layout: 'bubbles' },
  );
  await join(client, 'elsewhere');
  const record = async (seconds: number) => {
    await button(t('files.record')).click();
    await recordedFor(page, seconds);
  };
  await record(2);
  await button(t('files.pauseRecording')).click();
  expect(await violations(person)).toEqual([]);
  await button(t('files.resumeRecording')).click();
  const notice = page.getByText(t('files.recordingKept')).first();
  await Promise.all([notice.waitFor(), person.talkTo('elsewhere')]);
  expect(await microphones()).toEqual(['ended']);
  // The conversation gets its id meanwhile.
  await client.messages.sendMessage({ target, text: 'Hello?', clientMessageId: 'first' }, others);
  await page
    .getByRole('navigation')
    .getByRole('link')
    .filter({ hasText: `1 ${t('list.unread')}` })
    .click();
  const chosen = page.getByRole('group', named('files.filesToSend'));
  // A recording that repeats itself is still playing on a slow machine.
  const repeat = async () =>
    page.evaluate(`document.querySelectorAll('audio').forEach((one) => (one.loop = true))`);
  await page.locator('audio').waitFor({ state: 'attached' });
  await repeat();
  await chosen.getByRole('button', named('files.play')).click();
  await chosen.getByText(/^0:00 \/ 0:\d\d$/).waitFor();
  const stored = async () =>
    page.evaluate<number>(`new Promise((resolve) => {
      indexedDB.open('holdfast-files').onsuccess = ({ target: { result } }) => {
        result.transaction('contents').objectStore('contents').count().onsuccess = ({ target }) => resolve(target.result);
        result.close();
      };
    })`);
  await expect.poll(stored).toBe(1);
  const asked = page.waitForEvent('dialog').then(async (dialog) => dialog.accept());
  await Promise.all([page.reload(), asked]);
  await chosen.getByRole('group', named('conversation.voiceMessage')).waitFor();
  await button(t('conversation.send')).click();
  await person.messages(other).getByText(t('conversation.sent'), { exact: true }).waitFor();

  await record(0);
  await button(t('files.discardRecording')).click();
  person.nodesFail = true;
  await person.context.setOffline(true);
  await record(1);
  await button(t('files.sendRecording')).click();
  await person.unsent(other).getByRole('group', named('conversation.voiceMessage')).waitFor();
  expect(await microphones()).toEqual(['ended', 'ended']);
  await person.unsent(other).getByRole('button', named('conversation.whatToDo')).waitFor();
  await person.context.setOffline(false);
  await expect.poll(() => person.unsent(other).count()).toBe(0);
  const files = (await received()).flatMap((message) => message.files);
  expect(files.map(({ type }) => type)).toEqual(['audio/webm', 'audio/webm']);
  expect(files[1]?.name).toMatch(/^Voice message 0m\d\ds .*[▂-█].*\.webm$/);

  // The page removes what it has sent a moment later. A reload before that leaves it for a day.
  await expect.poll(stored).toBe(0);

  // From here on, the recordings come from the server.
  await page.reload();
  await page
    .getByRole('navigation')
    .getByText(`${t('common.you')}: ${t('conversation.voiceMessage')}`)
    .waitFor();
  const [first, second] = [person.messages(other).nth(1), person.messages(other).last()];
  const played = async () =>
    page.evaluate<unknown[]>(
      `[...document.querySelectorAll('audio')].map((one) => !one.paused && one.playbackRate)`,
    );
  // What the browser has kept may lack the second one.
  await expect.poll(played).toEqual([false, false]);
  await repeat();
  await first.getByRole('slider').fill('1.5');
  await first.getByRole('button', named('files.speed', { speed: '1×' })).click();
  const begins = page.evaluate<number>(
    `new Promise((resolve) => (document.querySelector('audio').onseeked = ({ target }) => resolve(target.currentTime)))`,
  );
  await first.getByRole('button', named('files.play')).click();
  expect(await begins).toBeGreaterThanOrEqual(1.5);
  await expect.poll(played).toEqual([1.5, false]);
  await second.getByRole('button', named('files.play')).click();
  await expect.poll(played).toEqual([false, 1.5]);
  expect(await violations(person)).toEqual([]);

  // A logout leaves neither a recording that waits nor one that runs.
  const isGuarded = `!dispatchEvent(new Event('beforeunload', { cancelable: true }))`;
  await record(1);
  await person.talkTo('elsewhere');
  await expect.poll(stored).toBe(1);
  expect(await page.evaluate(isGuarded)).toBe(true);
  await record(1);
  await button(t('list.account', { username: 'speaker' })).click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await button(t('common.logIn')).waitFor();
  await expect.poll(microphones).toEqual(['ended', 'ended']);
  await expect.poll(stored).toBe(0);
  expect(await page.evaluate(isGuarded)).toBe(false);
  expect(await page.evaluate('Object.keys(localStorage).join()')).not.toContain('chosen');
});

it('says why it can’t record, stops at the maximum length and out of sight, and formats on a phone', async () => {
  const options = { viewport: phone, hasTouch: true, isMobile: true };
  const { page, field, button, microphones } = await talking('thumb', options);
  for (const [cause, sentence] of [
    [`microphoneError = 'NotAllowedError'`, t('calls.microphoneRefused')],
    [`microphoneError = 'NotFoundError'`, t('calls.microphoneMissing')],
    [
      `Object.defineProperty(window, 'isSecureContext', { value: false, configurable: true }), 0`,
      t('files.microphoneProblems.insecure'),
    ],
  ] as const) {
    await page.evaluate(cause);
    await button(t('files.record')).press('Enter');
    await page.getByRole('alert').filter({ hasText: sentence }).waitFor();
  }
  await page.evaluate(
    `microphoneError = '', Object.defineProperty(window, 'isSecureContext', { value: true }), 0`,
  );
  await button(t('files.record')).tap();
  await recordedFor(page, 1);
  await page.evaluate(
    `{ const now = performance.now.bind(performance); performance.now = () => now() + 900_000; 0 }`,
  );
  await page
    .getByRole('alert')
    .filter({ hasText: t('files.recordingFull', { minutes: 15 }) })
    .waitFor();
  expect(await microphones()).toEqual(['ended']);
  await button(t('files.discardRecording')).tap();

  // The details cover the conversation.
  await button(t('files.record')).tap();
  await recordedFor(page, 1);
  await page.evaluate(`location.hash += '/details'`);
  await expect.poll(microphones).toEqual(['ended', 'ended']);
  await page.goBack();
  await page
    .getByRole('group', named('files.filesToSend'))
    .getByRole('button', named('files.discardRecording'))
    .tap();

  await field.fill('soon');
  await field.selectText();
  await button(t('messages.formatting')).tap();
  await button(t('messages.formats.italic')).tap();
  await expect.poll(() => field.inputValue()).toBe('_soon_');
});

it("a waiting message and an earlier version link to a channel that the user hasn't joined", async () => {
  const servers = [server().address];
  const { token } = await signUp(servers, 'hiker');
  await clientOf(servers).as(token).groups.create({ title: 'Hills', handle: 'hills', join: 'open' });
  const person = await browser.person();
  await person.signUp(server().webAddress, 'walker');
  await person.talkTo('hiker');
  await person.say('hiker', 'Hello');
  await person.page.getByText(t('conversation.sent'), { exact: true }).waitFor();
  const release = await person.hold('SendMessage');
  await person.say('hiker', 'See #hills');
  await person.unsent('hiker').getByRole('link', { name: '#hills' }).waitFor();
  release();
  await person.unsent('hiker').waitFor({ state: 'detached' });
  const message = person.messages('hiker').nth(1);
  await chooseFromMenu(message, t('messages.edit'));
  await person.editor.fill('Never mind');
  await person.editor.press('Enter');
  await message.getByRole('button', named('conversation.edited')).click();
  await person.page.getByRole('dialog').getByRole('link', { name: '#hills' }).waitFor();
});
