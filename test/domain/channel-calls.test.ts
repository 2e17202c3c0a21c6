import { expect, it } from 'vitest';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import type { Caller } from '../../src/chat/context/types.js';
import { callHint } from '../../src/client/display-text/call-hint.js';
import type { RingState } from '../../src/model/calls.js';
import type { Call } from '../../src/model/content/content.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, login, password, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { PushService } from '../testkit/external/push-service.js';

const minute = 60_000;

/** Ann, Ben and Cat are in a channel, and Dan is not. */
async function start(options: Parameters<typeof startChat>[0] = {}) {
  const server = await startChat(options);
  const { chat, join } = server;
  const [ann, ben, cat, dan] = [await join('ann'), await join('ben'), await join('cat'), await join('dan')];
  const { id: conversationId } = await chat.groups.create(ann, groupOf({ usernames: ['ben', 'cat'] }));
  return { ...server, ann, ben, cat, dan, conversationId };
}

async function startCall(options?: Parameters<typeof startChat>[0], more: Partial<Call> = {}) {
  const world = await start(options);
  const { chat, ann, conversationId } = world;
  const content = { type: 'call', video: false, ...more } as const;
  const request = { text: '', content, clientMessageId: 'call', knownSeq: undefined };
  const { seq } = await chat.messages.send(ann, { target: { conversationId }, ...request });
  const record = async (caller: Caller, ended = false) =>
    chat.callRecords.add(caller, { conversationId, seq, ended });
  const read = async (through = chat, caller = ann) =>
    (await through.changes.get(caller, { conversationId, seqs: [seq] }))[0] ?? expect.fail();
  return { ...world, seq, record, read };
}

it('records who took part and for how long, also after the starter has left', async () => {
  const { chat, clock, ann, ben, cat, record, read } = await startCall();
  const stream = new Subscriber(chat, cat, { kinds: ['direct', 'group'], changes: true });
  await stream.caughtUp();
  await record(ann);
  clock.now += 2 * minute;
  await record(ben);
  expect(callHint(await read())).toBe('with ann and ben, at least 2:00, calls need a browser');
  clock.now += 10 * minute + 5_000;
  const content = { outcome: 'completed', seconds: 725, participants: ['ann', 'ben'] };
  expect(await record(ben, true)).toMatchObject({ text: '📞 Call · 12:05', content });
  const { body } = await stream.until((event) => JSON.stringify(event.body).includes('completed'));
  expect(body).toMatchObject({ message: { text: '📞 Call · 12:05', content } });
  clock.now += 5_000;
  const last = await record(ann, true);
  expect([last.content, last.editTime, callHint(last)]).toMatchObject([
    content,
    undefined,
    'with ann and ben',
  ]);
});

it('lets a call go on that was ended by mistake, but not one that is long over', async () => {
  const { clock, ann, ben, cat, record } = await startCall();
  await record(ann, true);
  clock.now += minute;
  const content = { outcome: 'completed', seconds: 60, participants: ['ann', 'ben'] };
  expect((await record(ben)).content).toMatchObject(content);
  clock.now += 3 * minute;
  expect((await record(cat)).content).toMatchObject(content);
});

it('takes no participants from the sender, and no record from somebody who cannot join', async () => {
  const { chat, ann, ben, dan, conversationId, record, read } = await startCall(
    {},
    { participants: ['ben'] },
  );
  await expect(record(dan)).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
  const { seq } = await write(chat, ann, conversationId, 'Hello');
  await expect(chat.callRecords.add(ben, { conversationId, seq, ended: true })).rejects.toMatchObject({
    reason: 'NOT_A_CALL',
  });
  await chat.groups.update(ann, { conversationId, posting: 'moderators' });
  await expect(record(ben)).rejects.toMatchObject({ reason: 'POSTING_DENIED' });
  expect((await read()).content).toEqual({ type: 'call', video: false });
});

it('keeps the participants in an export, and leaves out a deleted account', async () => {
  const { chat, store, ann, ben, record, read } = await startCall();
  await record(ben);
  await record(ann, true);
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: copy });
  expect((await read(moved, await login(moved, 'ann'))).content).toMatchObject({
    participants: ['ben', 'ann'],
  });
  await chat.accounts.delete(ben, { password });
  await expect.poll(async () => (await read()).content).toMatchObject({ participants: ['ann'] });
});

/** Ben has a phone, on which the app is closed. */
async function startRinging() {
  const service = await PushService.start();
  const allowed = ['127.0.0.1'];
  const poster = new PushPost({ contact: 'mailto:admin@example.org', allowed, patience: 10_000 });
  const world = await start({
    push: new WebPush({ poster, allowed, elapsed: () => 0, logger: silentLogger }),
  });
  const { chat, ann, ben, conversationId } = world;
  const phone = service.device(false);
  await chat.push.subscribe(ben, phone.subscription);
  const ring = async (state: RingState = 'ringing', caller = ann, username = 'ben') => {
    await chat.rings.set(caller, { conversationId, username, state });
    await chat.rings.idle();
  };
  const pushed = () =>
    phone.pushed.map(({ payload }) => payload).filter(({ id }) => id === `${conversationId}/call`);
  return { ...world, ring, pushed };
}

it('rings a closed app once, and then says that the call was missed, or takes the notification back', async () => {
  const { ring, pushed } = await startRinging();
  for (const state of ['ringing', 'ringing', 'missed', 'missed', 'ringing', 'handled'] as const)
    await ring(state);
  const ringing = { group: 'Ops', sender: 'ann', rings: true, summary: { type: 'call', missed: false } };
  expect(pushed()).toMatchObject([ringing, { quiet: true, summary: { missed: true } }, ringing, { seq: 0 }]);
});

it.each(['a block', 'muting', 'quiet hours'])('a ring keeps to %s, and does not reveal it', async (rule) => {
  const { chat, clock, ben, cat, conversationId, ring, pushed } = await startRinging();
  if (rule === 'a block') await chat.blocks.block(ben, 'ann');
  else if (rule === 'quiet hours')
    await chat.quiet.update(ben, { until: clock.now + minute, addPeople: ['cat'] });
  else await chat.conversations.setNotifications(ben, { conversationId, notifications: { level: 'none' } });
  await ring();
  await ring('missed');
  await ring('ringing', cat);
  expect(pushed().map(({ sender }) => sender)).toEqual(rule === 'muting' ? [] : ['cat']);
});

it('lets only members who can post ring each other', async () => {
  const { chat, ann, cat, dan, conversationId, ring, pushed } = await startRinging();
  await expect(ring('ringing', dan)).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
  await chat.groups.leave(cat, conversationId);
  for (const name of ['ann', 'cat', 'dan', '', 'a\0'])
    await expect(ring('ringing', ann, name)).rejects.toMatchObject({ reason: 'VOICE_RING_INVALID' });
  await chat.groups.update(ann, { conversationId, posting: 'moderators' });
  await expect(ring()).rejects.toMatchObject({ reason: 'VOICE_RING_INVALID' });
  await expect(ring('ringing', await login(chat, 'ben'), 'ann')).rejects.toMatchObject({
    reason: 'POSTING_DENIED',
  });
  expect(pushed()).toEqual([]);
});

it('limits how often somebody rings the same person', async () => {
  const { clock, ann, ring } = await startRinging();
  for (let turn = 0; turn < 3; turn += 1) await ring().then(async () => ring('missed'));
  await expect(ring()).rejects.toMatchObject({ reason: 'VOICE_RINGS_TOO_MANY' });
  await ring('ringing', ann, 'cat');
  clock.now += 2 * minute;
  await ring();
});

it('keeps the participants when the author edits the message', async () => {
  const { chat, ann, ben, conversationId, seq, record, read } = await startCall();
  await record(ben);
  const content = { type: 'call', video: false, outcome: 'completed', seconds: 5 } as const;
  await chat.changes.edit(ann, { conversationId, seq, text: '', content, clientEditId: 'a' });
  const asText = chat.changes.edit(ann, { conversationId, seq, text: 'No call', clientEditId: 'b' });
  await expect(asText).rejects.toMatchObject({ reason: 'CONTENT_INVALID' });
  expect((await read()).content).toMatchObject({ ...content, participants: ['ben'] });
});
