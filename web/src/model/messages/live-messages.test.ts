import { expect, it } from 'vitest';
import type { ChatEvent, Message } from '../../../../src/client/types.js';
import { LiveMessages } from './live-messages.js';

const messageOf = (conversationId: string, seq: number, more: Partial<Message> = {}): Message => ({
  conversationId,
  seq,
  senderId: 'b',
  sender: 'ben',
  senderDeleted: false,
  text: 'Hello',
  createTime: 1,
  clientMessageId: '',
  deleted: false,
  ...more,
});
const liked: ChatEvent = {
  type: 'messageMarked',
  conversationId: 'g',
  seq: 1,
  pinned: false,
  reactions: [{ emoji: '👍', count: 1 }],
  reacted: [{ emoji: '👍', accountId: 'me', removed: false }],
};
const settle = async () => new Promise((resolve) => setImmediate(resolve));

async function start(...listed: readonly Message[]) {
  const requests: { readonly name: string; readonly respond: (found: readonly Message[]) => void }[] = [];
  const live = new LiveMessages(
    async ({ conversationId, seqs }) =>
      new Promise((respond) => requests.push({ name: `${conversationId} ${seqs.join()}`, respond })),
    'me',
  );
  const releases = listed.map((message) => live.hold(message, message));
  await settle();
  const respond = async (at: number, ...found: readonly Message[]) => {
    requests[at]?.respond(found);
    await settle();
  };
  return { live, requests, releases, respond };
}

it('reads the messages of a conversation together, and hides those that are missing', async () => {
  const [one, two, other] = [messageOf('g', 1), messageOf('g', 2), messageOf('h', 1)];
  const { live, requests, respond } = await start(one, other, two);
  expect(requests.map(({ name }) => name)).toEqual(['g 1,2', 'h 1']);
  await respond(0, { ...one, pinned: true });
  expect([live.get(one), live.get(two), live.get(other)]).toEqual([
    { ...one, pinned: true },
    'unseen',
    other,
  ]);
});

it('counts a reaction once, although both its event and its response tell of it', async () => {
  const one = messageOf('g', 1);
  const { live, respond } = await start(one);
  await respond(0, one);
  live.apply(liked);
  live.confirm({ kind: 'react', conversationId: 'g', seq: 1, emoji: '👍', remove: false });
  expect(live.get(one)).toMatchObject({ reactions: [{ emoji: '👍', count: 1, own: true }] });
});

it('does not let a late response bring back a deleted text', async () => {
  const one = messageOf('g', 1);
  const { live, requests, respond } = await start(one);
  live.apply({ type: 'messageDeleted', conversationId: 'g', seqs: [1], forEveryone: true });
  await respond(0, one);
  expect(live.get(one)).toMatchObject({ deleted: true, text: '' });
  expect(requests).toHaveLength(2);
});

it('hides the messages of a group that the user has left, and forgets those that nothing shows', async () => {
  const [one, other] = [messageOf('g', 1), messageOf('h', 1)];
  const { live, releases } = await start(one, other);
  live.apply({ type: 'conversationLeft', conversationId: 'g' });
  releases[1]?.();
  await settle();
  expect([live.get(one), live.get(other)]).toEqual(['unseen', undefined]);
});
