import { expect, it, onTestFinished } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { startChat, Subscriber } from '../testkit/domain/test-chat.js';
import { LaggingReplica } from '../testkit/store/lagging-replica.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

it.each([
  { pauseAt: 'listChanged', returns: false },
  { pauseAt: 'listChanged', returns: true },
  { pauseAt: 'read', returns: false },
])(
  'delivers nothing behind what it has skipped for a member who left meanwhile (G5): %j',
  async ({ pauseAt, returns }) => {
    const shared = new MemoryStore();
    await raiseSchema(shared);
    const store = new LaggingReplica(shared);
    const { chat, join } = await startChat({ store });
    const [ann, ben] = [await join('ann'), await join('ben')];
    const { id: conversationId } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
    const { id: notes } = await chat.groups.create(ben, groupOf({ title: 'Notes' }));
    const send = async (text: string) =>
      chat.messages.send(ann, {
        target: { conversationId },
        text,
        clientMessageId: text,
        knownSeq: undefined,
      });
    const request = { kinds: ['group'] as const, personal: true };
    const { resumeToken } = await new Subscriber(chat, ben, request).caughtUp();
    const watcher = new Subscriber(chat, ann, request);
    await watcher.caughtUp();
    const { seq } = await send('skipped');
    await chat.conversations.markRead(ben, { conversationId, seq });
    await chat.drafts.save(ben, { conversationId, text: 'first', knownVersion: 0 });

    const subscriber = new Subscriber(chat, ben, { ...request, resumeToken });
    await subscriber.until(({ body }) => body.type === pauseAt);
    await send('queued');
    await watcher.message('queued');
    const release = store.holdFeed();
    onTestFinished(release);
    await chat.groups.removeMember(ann, { conversationId, username: 'ben', ban: false });
    if (returns) await chat.groups.addMembers(ann, { conversationId, usernames: ['ben'], allHistory: false });
    await subscriber.until(({ body }) => body.type === 'heartbeat');
    const next = subscriber.next();
    await send('later');
    await chat.drafts.save(ben, { conversationId: notes, text: 'end', knownVersion: 0 });
    release();
    if ((await next).body.type !== 'feature') await subscriber.until(({ body }) => body.type === 'feature');
    expect(subscriber.texts().filter(Boolean)).toEqual(returns ? ['later'] : []);
    expect(subscriber.events.filter(({ body }) => body.type === 'left')).toHaveLength(1);
    expect(subscriber.events.some(({ body }) => body.type === 'resync')).toBe(returns);
  },
);
