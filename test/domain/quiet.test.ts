import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import { AlertMaker } from '../../src/features/messaging/notifications/push/alert-maker.js';
import { quietTables } from '../../src/features/messaging/notifications/quiet-hours/quiet-tables.js';
import { Subscriber, password, say, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { PushService } from '../testkit/external/push-service.js';

const evening = Date.parse('2026-12-07T21:00:00Z');
const hour = 3_600_000;
const night = { days: [1, 2, 3, 4, 5, 6, 7], start: 22 * 60, end: 7 * 60 };

/** Ann has a phone, on which the page is closed, and sleeps from ten to seven. */
async function world() {
  const service = await PushService.start();
  const poster = new PushPost({
    contact: 'mailto:admin@example.org',
    allowed: ['127.0.0.1'],
    patience: 10_000,
  });
  const elapsed = () => performance.now();
  const push = new WebPush({ poster, allowed: ['127.0.0.1'], elapsed, logger: silentLogger });
  const server = await startChat({ push, clock: { now: evening } });
  const [ann, ben, cat] = [await server.join('ann'), await server.join('ben'), await server.join('cat')];
  const phone = service.device();
  await server.chat.push.subscribe(ann, phone.subscription);
  await server.chat.quiet.update(ann, { timeZone: 'UTC', hours: [night] });
  const told = async (count: number) =>
    service.until(() => phone.pushed.length >= count).then(() => phone.texts);
  return { ...server, ann, ben, cat, phone, told };
}

/** Sends a message, and waits until the node has decided what the phone shows. */
async function decided(send: () => Promise<{ seq: number }>) {
  const alert = vi.spyOn(AlertMaker.prototype, 'alert');
  onTestFinished(() => alert.mockRestore());
  const { seq } = await send();
  await eventually('the node has decided', () =>
    alert.mock.calls.some(
      ([, , news], i) => news.has(seq) && alert.mock.settledResults[i]?.type === 'fulfilled',
    ),
  );
}

it('a phone is silent in quiet hours, but for people, words and calls that come through', async () => {
  const { chat, clock, ann, ben, cat, told } = await world();
  await say(chat, ben, 'ann', 'see you tomorrow');
  await told(1);
  clock.now += 2 * hour;
  await say(chat, ben, 'ann', 'are you asleep?');
  await chat.quiet.update(ann, { addPeople: ['cat'], addWords: ['pumps'], mentions: true });
  await say(chat, cat, 'ann', 'it is me');
  await say(chat, ben, 'ann', 'the PUMPS have stopped');
  await told(3);
  await say(chat, ben, 'ann', 'hello, @ann');
  await told(4);
  // The node would take a jump of the clock during its work for the length of that work, and rest accordingly.
  await decided(() => say(chat, ben, 'ann', 'never mind'));
  clock.now += 10 * hour;
  // Nothing of the night follows in the morning.
  await say(chat, ben, 'ann', 'good morning');
  const texts = await told(5);
  expect(texts[0]).toBe('see you tomorrow');
  expect(new Set(texts.slice(1, 3))).toEqual(new Set(['it is me', 'the PUMPS have stopped']));
  expect(texts.slice(3)).toEqual(['hello, @ann', 'good morning']);
  // They silence, but hide nothing.
  const { items } = await chat.conversations.list(ann, { pageSize: 0, pageToken: '', kinds: ['direct'] });
  expect(items.map(({ unreadCount }) => unreadCount)).toEqual([6, 1]);
});

it('what a phone shows stays there in quiet hours, and a conversation can have hours of its own', async () => {
  const { chat, clock, ann, ben, cat, phone, told } = await world();
  const { conversationId } = await say(chat, ben, 'ann', 'on call?');
  await told(1);
  const { conversationId: cats } = await say(chat, cat, 'ann', 'good night');
  await told(2);
  clock.now += 2 * hour;
  // The hours count as they are when the node comes to the message.
  await decided(() => say(chat, ben, 'ann', 'silent'));
  await chat.quiet.update(ann, { conversations: [{ conversationId, hours: [] }] });
  await say(chat, ben, 'ann', 'loud');
  await told(3);
  clock.now += 10 * hour;
  const own = { days: [2], start: 480, end: 720 };
  await chat.quiet.update(ann, { conversations: [{ conversationId: cats, hours: [own] }] });
  await say(chat, cat, 'ann', 'silent too');
  // Asking for quiet does not concern a conversation that is never quiet.
  await chat.quiet.update(ann, { until: clock.now + hour });
  await say(chat, ben, 'ann', 'still loud');
  expect(await told(4)).toEqual(['on call?', 'good night', 'loud', 'still loud']);
  expect(phone.pushed.map(({ payload }) => payload.seq)).toEqual([1, 1, 3, 4]);
});

it('other devices are told of a change, and of one that they have missed', async () => {
  const { chat, ann } = await world();
  const live = new Subscriber(chat, ann, { personal: true });
  const { resumeToken } = await live.caughtUp();
  await chat.quiet.update(ann, { addWords: ['Fire'] });
  await live.until(({ body }) => body.type === 'listChanged' && body.list === 'quietHours');
  const back = new Subscriber(chat, ann, { personal: true, resumeToken });
  await back.until(({ body }) => body.type === 'listChanged' && body.list === 'quietHours');
  await chat.quiet.update(ann, { removeWords: ['fire'] });
  expect((await chat.quiet.get(ann)).words).toEqual([]);
});

it('quiet hours name people as they are, and go with the account', async () => {
  const { chat, store, ann, cat } = await world();
  await expect(chat.quiet.update(ann, { addPeople: ['ben', 'nobody'] })).rejects.toThrow(
    'nobody: There is no account',
  );
  await chat.quiet.update(ann, { addPeople: ['cat', 'ben'] });
  expect((await chat.quiet.get(ann)).people.map(({ username }) => username)).toEqual(['ben', 'cat']);
  await chat.accounts.delete(cat, { password });
  expect((await chat.quiet.get(ann)).people.map(({ username }) => username)).toEqual(['ben']);
  await chat.accounts.delete(ann, { password });

  expect((await store.read([{ key: quietTables.quiet.key(ann.accountId) }])).results).toEqual([[]]);
});
