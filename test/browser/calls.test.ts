// Depends on timing: three browsers that encode video need all cores. Beside other tests, a page can stall for a minute.
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { GroupPermission, NotificationLevel } from '../../src/api/holdfast/v1/conversation_pb.js';
import { atRest, uncovered } from '../testkit/browser/at-rest.js';
import { TestBrowser, phone, type Person } from '../testkit/browser/browser.js';
import { named, regex, t } from '../testkit/browser/texts.js';
import { titleCount } from '../testkit/browser/title-count.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, login } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({
  intercepts: true,
  args: [
    '--use-fake-device-for-media-stream=fps=5',
    '--use-fake-ui-for-media-stream',
    '--allow-loopback-in-peer-connection',
  ],
});

/** Runs in the page: keeps its connections and the tracks of its devices, counts its tones and wake locks, and refuses devices while `refuses` is set. */
const watching = `{
  window.peers = [];
  window.tracks = [];
  window.tones = 0;
  window.awake = new Set();
  if (navigator.wakeLock) navigator.wakeLock.request = async () => {
    const lock = { release: async () => awake.delete(lock) };
    awake.add(lock);
    return lock;
  };
  window.MediaRecorder = class extends MediaRecorder {
    start() { super.start(); [window.recorded] = this.stream.getTracks(); }
  };
  window.OscillatorNode = class extends OscillatorNode {
    start(time) { super.start(time); tones += 1; }
  };
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(options) { super(options); peers.push(this); }
  };
  const ask = navigator.mediaDevices?.getUserMedia.bind(navigator.mediaDevices);
  if (ask) navigator.mediaDevices.getUserMedia = async (wish) => {
    if (window.refuses) throw new DOMException('refused', 'NotAllowedError');
    const stream = await ask(wish);
    tracks.push(...stream.getTracks());
    return stream;
  };
}`;
const patiently = { timeout: 30_000 };

const button = ({ page }: Person, name: string) => page.getByRole('button', { name, exact: true });
const tiles = ({ page }: Person) => page.getByRole('list', named('calls.people')).getByRole('listitem');
const liveTracks = async ({ page }: Person) =>
  page.evaluate<number>(`tracks.filter((one) => one.readyState === 'live').length`);

/** Waits until more bytes of this kind arrive from so many devices. */
async function receives({ page }: Person, kind: 'audio' | 'video', devices = 1): Promise<void> {
  const bytes = async () =>
    page.evaluate<number[]>(`Promise.all(peers.map(async (peer) => peer.connectionState !== 'connected' ? 0 :
      [...(await peer.getStats()).values()].find((one) => one.type === 'inbound-rtp' && one.kind === '${kind}')?.bytesReceived ?? 0))`);
  const before = await bytes();
  const growing = async () => (await bytes()).filter((now, at) => now > (before[at] ?? 0) + 500).length;
  await expect.poll(growing, patiently).toBe(devices);
}

it('calls a person and a group, also while the server dies', async () => {
  const server = await ServerProcess.start(await temporaryFolder(), { config: { host: '127.0.0.1' } });
  // Only with bubbles does the sidebar show how the last call ended.
  const ann = await browser.person({ layout: 'bubbles' });
  const ben = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  const cleo = await browser.person();
  for (const [name, person] of Object.entries({ ann, ben, cleo })) {
    await person.context.addInitScript(watching);
    await person.signUp(server.webAddress, name);
  }

  // Without a microphone, nobody is called.
  await ann.talkTo('ben');
  await ann.page.evaluate('window.refuses = true');
  await button(ann, t('calls.voiceCall')).click();
  await ann.page.getByText(t('calls.microphoneRefused')).waitFor();
  await ann.page.evaluate('window.refuses = false');

  // The first call creates the conversation. It rings within an open dialog, which stays.
  await button(ben, t('list.account', { username: 'ben' })).click();
  await ben.page.getByRole('menuitem', named('reminders.title')).click();
  const dialog = ben.page.getByRole('dialog', named('reminders.title'));
  await dialog.waitFor();
  await button(ann, t('calls.voiceCall')).click();
  await ben.page
    .getByRole('alert')
    .getByText(t('calls.calling', { name: 'ann' }))
    .waitFor();
  expect(await violations(ben)).toEqual([]);
  await button(ben, t('calls.accept')).press('Tab');
  expect(await dialog.locator(':focus').getAttribute('aria-label')).toBe(t('common.close'));
  await button(ben, t('calls.decline')).click();
  await ann.page.getByText(t('calls.declined', { name: 'ben' })).waitFor();
  await ann.messages('ben').getByText(t('calls.wasDeclined')).waitFor();
  expect(await ann.messages('ben').allInnerTexts()).toEqual([
    expect.not.stringContaining(t('conversation.edited')),
  ]);
  await ann.page
    .getByRole('link')
    .getByText(`${t('calls.voiceCall')} · ${t('calls.wasDeclined')}`)
    .waitFor();
  expect([await liveTracks(ann), await ben.page.evaluate('peers.length')]).toEqual([0, 0]);

  await button(ann, t('calls.videoCall')).dblclick({ delay: 50 });
  await dialog.getByText(`${t('calls.calling', { name: 'ann' })} ${t('calls.videoCall')}`).waitFor();
  expect(ann.page.url()).not.toContain('details');
  await button(ben, t('common.close')).click();
  await uncovered(ben.page);
  // The last button is the green one.
  const answers = ben.page.getByRole('region', named('calls.incoming')).getByRole('button');
  await answers
    .nth(1)
    .and(button(ben, t('calls.acceptVoice')))
    .waitFor();
  await answers
    .last()
    .and(button(ben, t('calls.acceptVideo')))
    .click();
  for (const person of [ann, ben])
    for (const kind of ['audio', 'video'] as const) await receives(person, kind);
  // Each side sends its sound and its picture as one stream, which keeps the lips in step.
  for (const { page } of [ann, ben]) {
    const sdp = await page.evaluate<string>('peers.at(-1).remoteDescription.sdp');
    const [first, ...others] = sdp.match(/^a=msid:[^-]\S+/gm) ?? [];
    expect(others).toEqual([first]);
  }
  await tiles(ann).filter({ hasText: 'ben' }).and(ann.page.locator('[data-speaks]')).waitFor();
  // On a phone it fills the screen, until the user asks for the messages or one arrives.
  const stage = ben.page.getByRole('region', named('calls.call'));
  await ben.field('ann').waitFor({ state: 'hidden' });
  expect(await stage.boundingBox()).toEqual({ x: 0, y: 0, ...phone });
  await button(ben, t('calls.showMessages')).click();
  await ben.messages('ann').getByText(t('calls.wasDeclined')).waitFor();
  expect(await button(ben, t('calls.callBack')).count()).toBe(0);
  await button(ben, t('calls.fullScreen')).click();
  await ben.field('ann').waitFor({ state: 'hidden' });
  await ann.say('ben', 'Look at this');
  await ben.messages('ann').getByText('Look at this').waitFor();
  await ben.page.getByRole('link', named('common.backToConversations')).click();
  await ann.say('ben', 'And at this');
  await ben.page.getByRole('link', { name: regex`^ann.*${t('list.unread')}` }).click();
  await button(ben, t('calls.fullScreen')).waitFor();
  await ben.messages('ann').getByText('And at this').waitFor();
  await ben.page.setViewportSize({ width: 320, height: 568 });
  const topOf = async (name: string) => (await button(ben, name).boundingBox())?.y;
  expect(await topOf(t('calls.hangUp'))).toBe(await topOf(t('calls.mute')));
  await ben.page.setViewportSize(phone);
  await button(ben, t('calls.cameraOff')).click();
  await tiles(ann).filter({ hasText: 'ben' }).locator('video').waitFor({ state: 'detached' });
  await button(ann, t('calls.cameraOff')).click();
  await button(ann, t('calls.devices')).click();
  await ann.page.getByRole('combobox', named('calls.microphone')).selectOption({ index: 1 });
  await expect
    .poll(async () => ann.page.evaluate('tracks.at(-1).label'), patiently)
    .toBe('Fake Audio Input 1');
  await receives(ben, 'audio');
  expect(await violations(ann)).toEqual([]);

  // A voice message uses the chosen microphone too, and leaves the call's sound on.
  // It opens no second one, also while the call is muted, and pauses when the system takes the microphone.
  const opened = await ann.page.evaluate('tracks.length');
  const locks = () => expect.poll(async () => ann.page.evaluate('awake.size'));
  await locks().toBe(1);
  await button(ann, t('calls.mute')).click();
  await button(ann, t('files.record')).click();
  await locks().toBe(2);
  const recorded = '[tracks.length, recorded.label, recorded.enabled, tracks.at(-1).enabled]';
  expect(await ann.page.evaluate(recorded)).toEqual([opened, 'Fake Audio Input 1', true, false]);
  await ann.page.evaluate(`recorded.dispatchEvent(new Event('mute'))`);
  await button(ann, t('files.resumeRecording')).waitFor();
  await button(ann, t('files.discardRecording')).click();
  await locks().toBe(1);
  expect(await ann.page.evaluate('[recorded.readyState, tracks.at(-1).readyState]')).toEqual([
    'ended',
    'live',
  ]);
  await button(ann, t('calls.unmute')).click();
  const heard = `[tracks.at(-1).label, document.querySelector('audio[autoplay]').paused]`;
  expect(await ann.page.evaluate(heard)).toEqual(['Fake Audio Input 1', false]);

  // Elsewhere it is a bar, and there is nobody to call in one's notes.
  await ann.page.goto(`${server.webAddress}/#/with/ann`);
  await ann.page.getByRole('region', named('calls.call')).getByRole('link', { name: 'ben' }).waitFor();
  await ann.page.getByRole('heading', { name: t('common.notes') }).waitFor();
  expect(await button(ann, t('calls.voiceCall')).count()).toBe(0);
  const plays = async () => ann.page.evaluate(`document.querySelector('audio[autoplay]').currentTime`);
  await expect.poll(plays, patiently).toBeGreaterThan(Number(await plays()));
  await button(ann, t('calls.hangUp')).click();
  await ben.page.getByText(t('calls.over')).waitFor();
  expect([await liveTracks(ann), await liveTracks(ben)]).toEqual([0, 0]);
  await locks().toBe(0);
  await ben
    .messages('ann')
    .getByText(regex`^${t('calls.videoCall')} \d+:\d\d$`)
    .waitFor();

  // A muted conversation does not ring.
  const client = connect(server.address);
  const asBen = await login(client, 'ben');
  await client.conversations.setNotifications({ username: 'ann', level: NotificationLevel.NONE }, asBen);
  await ann.talkTo('ben');
  await button(ann, t('calls.voiceCall')).click();
  await button(ben, t('calls.join')).waitFor();
  expect(await button(ben, t('calls.accept')).count()).toBe(0);
  await button(ann, t('calls.hangUp')).click();
  const missed = ben.messages('ann').filter({ hasText: t('calls.missed') });
  await missed.waitFor();
  expect(await violations(ben)).toEqual([]);
  await missed.getByRole('button', named('calls.callBack')).click();
  await button(ann, t('calls.accept')).waitFor();
  expect(await button(ann, t('calls.join')).count()).toBe(0);
  await button(ann, t('calls.decline')).click();

  // Neither do quiet hours.
  const asCleo = await login(client, 'cleo');
  await client.quiet.updateQuietHours({ quietUntil: timestampFromMs(Date.now() + 3_600_000) }, asCleo);
  await cleo.talkTo('ann');
  await ann.talkTo('cleo');
  await button(ann, t('calls.voiceCall')).click();
  await button(cleo, t('calls.join')).waitFor();
  expect(await button(cleo, t('calls.accept')).count()).toBe(0);
  await button(ann, t('calls.hangUp')).click();

  // Somebody who is blocked cannot be called.
  await button(cleo, t('calls.voiceCall')).waitFor();
  await client.people.block({ username: 'ann' }, asCleo);
  await button(cleo, t('calls.voiceCall')).waitFor({ state: 'detached' });
  await client.people.unblock({ username: 'ann' }, asCleo);
  await button(cleo, t('calls.voiceCall')).waitFor();

  // A group has a card and a button instead of the ringing.
  const asAnn = await login(client, 'ann');
  const group = { title: 'The crew', usernames: ['ben', 'cleo'] };
  const conversationId = (await client.conversations.createGroup(group, asAnn)).conversation?.id ?? '';
  for (const { page } of [ann, ben, cleo])
    await page.goto(`${server.webAddress}/#/conversation/${conversationId}`);
  await button(ann, t('calls.voiceCall')).click();
  await button(cleo, t('calls.join')).waitFor();
  // Only those who may write can call or join.
  await client.conversations.updateGroup({ conversationId, posting: GroupPermission.MODERATORS }, asAnn);
  await button(cleo, t('calls.join')).waitFor({ state: 'detached' });
  expect(await button(cleo, t('calls.voiceCall')).count()).toBe(0);
  await client.conversations.updateGroup({ conversationId, posting: GroupPermission.ALL }, asAnn);
  // Somebody without a microphone listens, and can speak once it works.
  await ben.page.evaluate('window.refuses = true');
  await button(ben, t('calls.join')).click();
  const unheard = ben.page.getByText(`${t('calls.unheard')} ${t('calls.microphoneRefused')}`);
  await unheard.waitFor();
  await tiles(ann).filter({ hasText: 'ben' }).getByText(t('calls.muted'), { exact: true }).waitFor();
  await receives(ben, 'audio');
  // A sound that the browser has not started begins with the next click.
  await ben.page.evaluate(`window.refuses = false; document.querySelector('audio[autoplay]').pause()`);
  await button(ben, t('calls.unmute')).click();
  await unheard.waitFor({ state: 'detached' });
  expect(await ben.page.evaluate(`document.querySelector('audio[autoplay]').paused`)).toBe(false);
  await cleo.page.getByRole('img', named('calls.inCall', { count: 2 })).waitFor();
  // Somebody who reads elsewhere learns who joins.
  await ann.page.goto(`${server.webAddress}/#/with/ann`);
  await ann.page.getByText(t('calls.withOthers', { count: 1 })).waitFor();
  const tones = await ann.page.evaluate<number>('tones');
  const joined = ann.page.getByRole('status').getByText(t('calls.joined', { name: 'cleo' }));
  await Promise.all([joined.waitFor(), button(cleo, t('calls.join')).click()]);
  await ann.page.getByText(t('calls.withOthers', { count: 2 })).waitFor();
  expect(await ann.page.evaluate('tones')).toBeGreaterThan(tones);
  await ann.page.getByRole('region', named('calls.call')).getByRole('link').click();
  for (const person of [ann, ben, cleo]) await receives(person, 'audio', 2);
  await button(cleo, t('calls.share')).click();
  await tiles(ann).filter({ hasText: 'cleo' }).locator('video').waitFor();
  await receives(ann, 'video');
  cleo.nodesFail = true;
  await client.conversations.removeMember({ conversationId, username: 'cleo' }, asAnn);
  await expect
    .poll(async () => [await tiles(ann).count(), await liveTracks(cleo)], patiently)
    .toEqual([2, 0]);

  // Where calls are off, the settings are empty and there are no buttons.
  await cleo.intercept('GetCallSettings', { atResponse: true, outcome: 'empty' });
  await cleo.page.goto(`${server.webAddress}/#/with/ann`);
  await button(cleo, t('calls.voiceCall')).waitFor();
  await Promise.all([cleo.calls.response('GetCallSettings'), cleo.page.reload()]);
  await cleo.say('ann', 'No calls here');
  await ann.page.getByRole('link', { name: regex`^cleo.*${t('list.unread')}` }).waitFor();
  expect(await button(cleo, t('calls.voiceCall')).count()).toBe(0);

  ann.nodesFail = ben.nodesFail = true;
  await server.kill();
  for (const person of [ann, ben]) await receives(person, 'audio');
  await button(ben, t('calls.cameraOn')).click();
  await receives(ann, 'video');
  await button(ben, t('calls.mute')).click();
  await tiles(ann).getByText(t('calls.muted'), { exact: true }).waitFor();
  await button(ben, t('calls.hangUp')).click();
  await ann.page.getByText(t('calls.alone')).waitFor();

  await button(ann, t('list.account', { username: 'ann' })).click();
  await ann.page.getByRole('menuitem', named('common.logOut')).click();
  await expect.poll(async () => liveTracks(ann), patiently).toBe(0);
}, 600_000);

it('leaves unread the messages that an answered video call covers', async () => {
  const server = await ServerProcess.start(await temporaryFolder(), { config: { host: '127.0.0.1' } });
  const ann = await browser.person();
  const ben = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  for (const [name, person] of Object.entries({ ann, ben })) await person.signUp(server.webAddress, name);
  await ann.talkTo('ben');
  await ann.say('ben', 'Read this first');
  await button(ann, t('calls.videoCall')).click();
  await expect.poll(() => ben.page.title()).toContain('(2)');
  await button(ben, t('calls.acceptVoice')).click();
  await button(ben, t('calls.showMessages')).waitFor();
  await ben.page.locator('[data-said]').getByText('Read this first').waitFor({ state: 'attached' });
  await ben.page.evaluate('new Promise(requestAnimationFrame)');
  await atRest(ben.page);
  expect(await ben.page.title()).toContain('(2)');
  await button(ben, t('calls.showMessages')).click();
  await expect.poll(() => titleCount(ben.page)).toBe(0);

  await button(ann, t('calls.hangUp')).click();
  await button(ben, t('calls.hangUp')).waitFor({ state: 'detached' });
  await button(ann, t('calls.videoCall')).click();
  await button(ben, t('calls.acceptVoice')).click();
  await button(ben, t('calls.showMessages')).waitFor();
  const client = connect(server.address);
  const asAnn = await login(client, 'ann');
  const target = { case: 'username', value: 'ben' } as const;
  for (const text of ['Meanwhile', 'a\n'.repeat(15), 'b\n'.repeat(15), 'c\n'.repeat(15), 'The end'])
    await client.messages.sendMessage({ target, text, clientMessageId: crypto.randomUUID() }, asAnn);
  await ben.page.locator('[data-said]').getByText('The end').waitFor({ state: 'attached' });
  await button(ben, t('calls.hangUp')).click();
  // The line has moved on from where it was before the call.
  const belowLine = () => ben.page.locator('[data-row=new] ~ [data-row=message]').allTextContents();
  await expect.poll(async () => (await belowLine()).join()).toMatch(/^(?!.*Read this first).*Meanwhile/s);
});

it('reads messages after hanging up while the browser asks for the microphone', async () => {
  const server = await ServerProcess.start(await temporaryFolder(), { config: { host: '127.0.0.1' } });
  const [ann, ben] = [await browser.person(), await browser.person()];
  for (const [name, person] of Object.entries({ ann, ben })) await person.signUp(server.webAddress, name);
  await ben.page.evaluate('void (navigator.mediaDevices.getUserMedia = () => new Promise(() => {}))');
  await ann.talkTo('ben');
  await button(ann, t('calls.videoCall')).click();
  await expect.poll(() => ben.page.title()).toContain('(1)');
  await button(ben, t('calls.acceptVoice')).click();
  await button(ben, t('calls.hangUp')).click();
  await expect.poll(() => ben.page.title()).not.toContain('(1)');
});
