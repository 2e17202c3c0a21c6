import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import type { Message } from '../../src/chat/context/types.js';
import { pushContent } from '../../src/features/messaging/notifications/push/push-content.js';
import type { Call } from '../../src/model/content/content.js';
import type { FileKind } from '../../src/model/content/file-kind.js';
import { say, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { PushService } from '../testkit/external/push-service.js';

const call = { type: 'call', video: false } as const;

/** Ann has a phone, on which the page is closed. The clock stands still. */
async function world(withText = true) {
  const service = await PushService.start();
  const allowed = ['127.0.0.1'];
  const poster = new PushPost({ contact: 'mailto:admin@example.org', allowed, patience: 10_000 });
  const server = await startChat({
    push: new WebPush({ poster, allowed, elapsed: () => 0, logger: silentLogger }),
  });
  const { chat } = server;
  const [ann, ben] = [await server.join('ann'), await server.join('ben')];
  const phone = service.device(withText);
  await chat.push.subscribe(ann, phone.subscription);
  const pushed = async (at: number) => {
    await eventually('the phone is told', () => phone.pushed.length > at);
    return phone.pushed[at] ?? expect.fail();
  };
  const ring = async () =>
    chat.messages.send(ben, {
      target: { username: 'ann' },
      text: '',
      content: call,
      clientMessageId: 'call',
      knownSeq: undefined,
    });
  const end = async ({ conversationId, seq }: Message, outcome: NonNullable<Call['outcome']>) =>
    chat.changes.edit(ben, {
      conversationId,
      seq,
      text: '',
      content: { ...call, outcome },
      clientEditId: 'end',
    });
  return { ...server, ann, ben, phone, pushed, ring, end };
}

it('a call rings although the person uses another device, and becomes a missed call', async () => {
  const { chat, ann, ben, pushed, ring, end } = await world();
  chat.live.receive({
    present: [{ accountId: ann.accountId, activeFor: 300_000, connectedFor: 60_000 }],
    typing: [],
  });
  await say(chat, ben, 'ann', 'this one waits');
  const message = await ring();
  expect(await pushed(0)).toMatchObject({
    headers: { ttl: '45', urgency: 'high' },
    payload: { rings: true, summary: call, text: 'Voice call' },
  });
  await end(message, 'missed');
  const { headers, payload } = await pushed(1);
  expect(payload).toMatchObject({ quiet: true, summary: { missed: true }, text: 'Missed call' });
  expect([headers.ttl, payload.rings]).toEqual(['86400', undefined]);
});

it.each([[[]], [['call me']]])('a declined call gives way to what was unread before: %j', async (texts) => {
  const { chat, ben, pushed, ring, end } = await world();
  for (const text of texts) await say(chat, ben, 'ann', text).then(async () => pushed(0));
  const message = await ring();
  await pushed(texts.length);
  await end(message, 'declined');
  const { payload } = await pushed(texts.length + 1);
  expect([payload.seq, payload.text]).toEqual([texts.length, texts[0]]);
});

it('a call of version 0.3 rings, and stops although its caller has vanished', async () => {
  const { chat, clock, ben, phone, pushed } = await world();
  await say(chat, ben, 'ann', '📹 Video call');
  expect((await pushed(0)).payload.rings).toBe(true);
  await eventually('the ringing ends', () => {
    clock.now += 60_000;
    return phone.pushed.length > 1;
  });
  const { payload } = await pushed(1);
  expect([payload.text, payload.quiet, payload.rings]).toEqual(['Video call', true, undefined]);
});

it.each(['mute', 'quiet hours'])('a call keeps to %s', async (rule) => {
  const { chat, clock, join, ann, phone, pushed, ring } = await world();
  const cat = await join('cat');
  const { conversationId } = await say(chat, ann, 'ben', 'not now');
  if (rule === 'mute')
    await chat.conversations.setNotifications(ann, { conversationId, notifications: { level: 'none' } });
  else await chat.quiet.update(ann, { until: clock.now + 60_000, addPeople: ['cat'] });
  await ring();
  await say(chat, cat, 'ann', 'later');
  await pushed(0);
  expect(phone.texts).toEqual(['later']);
});

it.each([true, false])(
  'a poll shows its question only with texts (%s), and a call always rings',
  async (withText) => {
    const { chat, ben, pushed, ring } = await world(withText);
    await say(chat, ben, 'ann', '📊 *Lunch*?\n1️⃣ Yes\n2️⃣ No');
    const { text, summary } = (await pushed(0)).payload;
    expect({ text, summary }).toEqual(
      withText ? { text: 'Poll: Lunch?', summary: { type: 'poll', question: 'Lunch?' } } : {},
    );
    await ring();
    expect((await pushed(1)).payload).toMatchObject({ rings: true, summary: call });
  },
);

it.each<[string, FileKind]>([
  ['Voice message, 1:07', { type: 'voice', seconds: 67, waveform: [1] }],
  ['Sticker', { type: 'sticker', id: '12345678' }],
])('older workers get the text "%s", and no count of files', (text, kind) => {
  const message = { text: 'made up', withoutText: true, files: [{ kind }] } as unknown as Message;
  const { summary, ...known } = pushContent(message, true);
  expect([summary?.type, known]).toEqual([kind.type, { text }]);
  expect(pushContent(message, false)).toEqual({});
});

it('a call of a blocked person does not ring', async () => {
  const { chat, join, ann, phone, pushed, ring } = await world();
  await chat.blocks.block(ann, 'ben');
  await Promise.allSettled([ring()]);
  await say(chat, await join('cat'), 'ann', 'later');
  await pushed(0);
  expect(phone.texts).toEqual(['later']);
});

it('pushes no escape code or direction override', async () => {
  const { chat, ben, pushed } = await world();
  await say(chat, ben, 'ann', '\u001b[2J\u202eمرحبا');
  expect((await pushed(0)).payload.text).toBe('␛[2Jمرحبا');
});
