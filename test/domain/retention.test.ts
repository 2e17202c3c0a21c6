import { stat } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller, Message } from '../../src/chat/context/types.js';
import { GroupPeople } from '../../src/chat/membership/group-people.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { RetentionOptions } from '../../src/features/workspace/retention/retention.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { ConversationWriters } from '../../src/chat/writer/conversation-writers.js';
import type { Chat } from '../../src/features/create-chat.js';
import { retentionTables } from '../../src/features/workspace/retention/tables.js';
import { ServiceClock } from '../../src/node/clock/service-clock.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import { isWithin } from '../../src/storage/kv/key-codec.js';
import type { KeyRange, Store } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { reasonOf } from '../testkit/domain/admin.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import {
  Subscriber,
  allPages,
  password,
  plainHasher,
  say,
  silentLogger,
  startChat,
} from '../testkit/domain/test-chat.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { checkStore } from '../testkit/store/check-store.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { auditGroups } from '../testkit/store/group-audit.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const day = 24 * 3_600_000;

/** Looks all the time, as only tests need it. */
function often(limits: RetentionOptions): { retention: RetentionOptions } {
  return { retention: { first: 1, interval: 5, ...limits } };
}

async function textsOf(chat: Chat, caller: Caller, username: string): Promise<(string | undefined)[]> {
  const query = { target: { username }, beforeSeq: undefined, afterSeq: 0, pageSize: 200 };
  const messages = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
  expect(messages.map(({ seq }) => seq)).toEqual(messages.map((_, i) => i + 1));
  return messages.map(({ text, deleted }) => (deleted ? undefined : text));
}

async function groupStore(): Promise<Store> {
  const store = new MemoryStore();
  await raiseSchema(store);
  return store;
}

async function openStore(): Promise<Store> {
  const store = await LmdbStore.open({ folder: await temporaryFolder() });
  onTestFinished(() => store.close());
  return store;
}

it('keeps the last messages of each conversation, and everything else as it is', async () => {
  const store = await openStore();
  const { chat, join } = await startChat({ store, ...often({ maxMessages: 3 }) });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const watching = new Subscriber(chat, ben);
  await watching.next();
  for (let i = 1; i <= 250; i += 1) await say(chat, i % 2 ? ann : ben, i % 2 ? 'ben' : 'ann', `${i}`);
  await say(chat, ann, 'ann', 'a note');
  const kept = [...Array.from({ length: 247 }, () => undefined), '248', '249', '250'];
  await eventually('only the last are left', async () => {
    const texts = await textsOf(chat, ben, 'ann');
    return texts.filter((text) => text !== undefined).length === 3;
  });
  expect(await textsOf(chat, ben, 'ann')).toEqual(kept);
  expect(await textsOf(chat, ann, 'ann')).toEqual(['a note']);
  // Told of as of any deletion (G5), and what is sent again is still known (G3).
  await watching.until(({ body }) =>
    body.type === 'message'
      ? body.message.seq === 247 && body.message.deleted
      : body.type === 'messageDeleted' && body.seqs.includes(247),
  );
  const [conversation] = (await chat.conversations.list(ann, { pageSize: 1, pageToken: '' })).items;
  expect(conversation).toBeDefined();
  const { conversationId } = await say(chat, ann, 'ben', 'one more');
  const again = { target: { username: 'ben' }, text: 'x', clientMessageId: 'first', knownSeq: 0 };
  const stored = await chat.messages.send(ann, again);
  await eventually('it is over, too', async () => {
    await say(chat, ben, 'ann', 'and on');
    return (await textsOf(chat, ben, 'ann'))[stored.seq - 1] === undefined;
  });
  expect((await chat.messages.send(ann, again)).seq).toBe(stored.seq);
  // A person's own deletion works on what is left and on what is gone.
  await chat.messages.delete(ann, { conversationId, seqs: [1, 3], forEveryone: true });
  await chat.messages.delete(ben, { conversationId, seqs: [1, 2], forEveryone: false });
  expect(
    (
      await chat.messages.list(ben, {
        target: { conversationId },
        beforeSeq: 4,
        afterSeq: undefined,
        pageSize: 9,
        pageToken: '',
      })
    ).items,
  ).toHaveLength(1);
  await chat.close();
  expect(await checkStore(store)).toEqual([]);
  await chat.accounts.delete(ann, { password }).catch(() => undefined);
});

it('ends messages at their age, however many there are, and is not misled by a clock that jumps', async () => {
  const store = await openStore();
  const clock = { now: 1_700_000_000_000 };
  const first = await startChat({ store, clock });
  const [ann, ben] = [await first.join('ann'), await first.join('ben')];
  for (let i = 1; i <= 20; i += 1) {
    await say(first.chat, ann, 'ben', `${i}`);
    clock.now += day;
  }
  const { confirmedNow } = new ServiceClock({ wall: () => clock.now, monotonic: () => 0 }, true);
  const logged: object[] = [];
  const context = {
    confirmedNow,
    logger: { ...silentLogger, info: (details: object) => void logged.push(details) },
  };
  const second = await startChat({ store, clock, context, ...often({ maxAge: 7.5 * day, maxMessages: 10 }) });
  const kept = [...Array.from({ length: 13 }, () => undefined), '14', '15', '16', '17', '18', '19', '20'];
  await eventually(
    'the old ones are gone',
    async () => (await textsOf(second.chat, ben, 'ann'))[12] === undefined,
  );
  expect(await textsOf(second.chat, ben, 'ann')).toEqual(kept);
  await expect
    .poll(() => logged)
    .toMatchObject([{ messages: 13, fromSeq: 1, toSeq: 13, olderThan: new Date(clock.now - 7.5 * day) }]);
  // Days pass for the clock, but not for the machine.
  clock.now += 100 * day;
  for (let i = 1; i <= 12; i += 1) await say(second.chat, ann, 'ann', `note ${i}`);
  clock.now += 100 * day;
  await eventually('it goes on for those that are too many', async () => {
    return (await textsOf(second.chat, ann, 'ann'))[1] === undefined;
  });
  expect((await textsOf(second.chat, ann, 'ann')).slice(2)).toEqual(
    Array.from({ length: 10 }, (_, i) => `note ${i + 3}`),
  );
  expect(await textsOf(second.chat, ben, 'ann')).toEqual(kept);
});

it('by two nodes at once, and cut off, it comes to the same', async () => {
  const store = await openStore();
  const before = await startChat({ store });
  const [ann, ben] = [await before.join('ann'), await before.join('ben')];
  const sends = Array.from({ length: 900 }, (_, i) =>
    say(before.chat, i % 2 ? ann : ben, i % 2 ? 'ben' : 'ann', `${i}`),
  );
  await Promise.all(sends);
  const nodes = await Promise.all([1, 2].map(async () => startChat({ store, ...often({ maxMessages: 5 }) })));
  await nodes[0]?.chat.close();
  const [, last = before] = nodes;
  await eventually('only the last are left', async () => {
    const texts = await textsOf(last.chat, ben, 'ann');
    return texts.filter((text) => text !== undefined).length === 5;
  });
  await last.chat.close();
  expect(await checkStore(store)).toEqual([]);
});

it('goes on past a conversation whose last member is gone, and leaves nothing of it', async () => {
  const store = await openStore();
  const clock = { now: 1_700_000_000_000 };
  const before = await startChat({ store, clock });
  const people = await Promise.all(
    ['ann', 'ben', 'cat'].map(async (name) => ({ name, caller: await before.join(name), id: '' })),
  );
  for (const person of people) {
    for (const text of ['1', '2', '3']) {
      person.id = (await say(before.chat, person.caller, person.name, text)).conversationId;
      clock.now += day;
    }
  }
  for (const { name, caller } of people) await say(before.chat, caller, name, 'new');
  // The first one that is looked at.
  const [gone, ...others] = people.sort((a, b) => (a.id < b.id ? -1 : 1));
  if (!gone) throw new Error('nobody');
  const few = await startChat({ store, clock, ...often({ maxMessages: 3 }) });
  const retained = async () => (await store.read([{ key: retentionTables.cursor.key(gone.id) }])).results[0];
  await eventually('the look has been noted', async () => (await retained())?.length === 1);
  await few.chat.close();
  await before.chat.accounts.delete(gone.caller, { password });
  const { chat } = await startChat({ store, clock, ...often({ maxAge: 1.5 * day }) });
  for (const { name, caller } of others) {
    await eventually('the old ones are gone', async () => {
      return (await textsOf(chat, caller, name)).filter((one) => one !== undefined).length < 3;
    });
  }
  await eventually('nothing is noted of it any more', async () => (await retained())?.length === 0);
});

describe('in a group', () => {
  async function messagesOf(chat: Chat, caller: Caller, conversationId: string): Promise<Message[]> {
    const query = { target: { conversationId }, beforeSeq: undefined, afterSeq: 0, pageSize: 50 };
    return allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
  }

  it('texts go, numbers stay, and what is unread and mentions somebody is counted right', async () => {
    const first = await startChat({ store: await groupStore() });
    const { store, clock } = first;
    const [ann, ben] = [await first.join('ann'), await first.join('ben')];
    const { id } = await first.chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
    for (let seq = 2; seq <= 75; seq += 1) {
      await write(first.chat, seq % 3 ? ann : ben, id, seq % 2 ? `@ben ${seq}` : `${seq}`);
    }
    const sent = {
      target: { conversationId: id },
      text: 'once',
      clientMessageId: 'once',
      knownSeq: undefined,
    };
    await first.chat.messages.send(ann, sent);
    await first.chat.conversations.markRead(ben, { conversationId: id, seq: 10 });
    await first.chat.messages.delete(ben, { conversationId: id, seqs: [20, 74], forEveryone: false });
    await first.chat.close();

    const { chat } = await startChat({ store, clock, ...often({ maxMessages: 8 }) });
    const left = async (caller: Caller) => {
      const messages = await messagesOf(chat, caller, id);
      return messages.filter(({ deleted }) => !deleted).map(({ text }) => text);
    };
    const counts = async () => {
      const { unreadCount, group } = await chat.conversations.get(ben, { conversationId: id });
      const page = { pageSize: 200, pageToken: '', kinds: ['group' as const] };
      expect((await chat.messages.listUnread(ben, page)).items).toHaveLength(unreadCount);
      return [unreadCount, group?.mentionCount];
    };
    await eventually('only the last are left', async () => (await left(ann)).length === 8);
    expect(await auditGroups(store)).toEqual([]);
    expect((await messagesOf(chat, ann, id)).map(({ seq }) => seq)).toEqual(
      Array.from({ length: 76 }, (_, i) => i + 1),
    );
    // Ben has sent 69, 72 and 75, and hides 74.
    expect(await left(ben)).toEqual(['@ben 69', '70', '@ben 71', '72', '@ben 73', '@ben 75', 'once']);
    expect(await counts()).toEqual([4, 2]);
    for (let i = 0; i < 8; i += 1) await write(chat, ben, id, 'later');
    await eventually('the others are over, too', async () => (await left(ann)).length === 8);
    expect(await counts()).toEqual([0, 0]);
    // Still known when it is sent again (G3).
    expect((await chat.messages.send(ann, sent)).seq).toBe(76);
  });

  it('owners choose a shorter time, which members see', async () => {
    const store = await groupStore();
    const clock = { now: 1_700_000_000_000 };
    const first = await startChat({ store, clock });
    const [ann, ben] = [await first.join('ann'), await first.join('ben')];
    const { chat } = first;
    const groups: string[] = [];
    for (let i = 0; i < 3; i += 1) {
      const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
      await write(chat, ben, id, 'old');
      groups.push(id);
    }
    await say(chat, ben, 'ann', 'between two');
    const [short = '', long = '', none = ''] = groups;
    const keep = async (conversationId: string, retentionDays: number, who = ann) =>
      reasonOf(chat.groups.update(who, { conversationId, retentionDays }));
    expect(await keep(short, 7)).toBe('none');
    expect(await keep(long, 90)).toBe('none');
    expect(await keep(short, 8, ben)).toBe('OWNERS_ONLY');
    expect(await keep(short, 3_651)).toBe('RETENTION_INVALID');
    const seen = await chat.conversations.get(ben, { conversationId: short });
    expect(seen.group?.retentionDays).toBe(7);
    clock.now += 30 * day;
    for (const id of groups) await write(chat, ann, id, 'new');
    await say(chat, ann, 'ben', 'new');

    // A service without a limit looks at groups only, and one with a limit keeps nothing longer than that.
    const left = async (id: string) =>
      (await messagesOf(chat, ben, id)).flatMap((one) => (one.event || one.deleted ? [] : [one.text]));
    const open = await startChat({ store, clock, ...often({}) });
    await eventually('the short one is over', async () => (await left(short)).length === 1);
    expect([await left(short), await left(long), await left(none)]).toEqual([
      ['new'],
      ['old', 'new'],
      ['old', 'new'],
    ]);
    expect(await textsOf(chat, ann, 'ben')).toEqual(['between two', 'new']);
    await open.chat.close();
    await startChat({ store, clock, ...often({ maxAge: 20 * day }) });
    await eventually('the long one is over, too', async () => (await left(long)).length === 1);
    await eventually('and those without a time', async () => (await left(none)).length === 1);
    expect(await auditGroups(store)).toEqual([]);
  });

  it('nothing is noted any more of one that is deleted', async () => {
    const store = await groupStore();
    const { chat, join } = await startChat({ store, ...often({ maxMessages: 3 }) });
    const ann = await join('ann');
    const { id } = await chat.groups.create(ann, groupOf());
    for (let i = 0; i < 9; i += 1) await write(chat, ann, id, `${i}`);
    const noted = async () =>
      (await store.read([{ key: retentionTables.cursor.key(id) }])).results[0]?.length;
    await eventually('the look has been noted', async () => (await noted()) === 1);
    await chat.groups.delete(ann, id);
    await eventually('nothing is noted any more', async () => (await noted()) === 0);
    expect(await auditGroups(store)).toEqual([]);
  });
});

it('puts nothing back of a conversation that is being emptied', async () => {
  const store = await openStore();
  const hasMessage = (range: KeyRange) => isWithin(tables.message.key(conversationId, 1), range);
  const stopping = new FaultyStore(store, (_, { writes }) =>
    writes.some((write) => write.type === 'deleteRange' && hasMessage(write)) ? 'unavailable' : 'done',
  );
  const { chat, clock, join } = await startChat({ store: stopping });
  const ann = await join('ann');
  const { conversationId } = await say(chat, ann, 'ann', 'a note');
  await expect(chat.accounts.delete(ann, { password })).rejects.toMatchObject({ reason: 'OUTCOME_UNKNOWN' });
  // The messages are still there, and may go at any moment: no commit can check for that.
  const random = (count: number) => Buffer.alloc(count);
  const context = {
    store,
    hasher: plainHasher,
    now: () => clock.now,
    elapsed: () => clock.now,
    random,
    logger: silentLogger,
  };
  const deletion = new ConversationWriters(context, new GroupPeople(store))
    .get(conversationId)
    .delete(undefined, [1]);
  await expect(deletion).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
});

it('waits for a restore to be finished, and then ends what it has brought', async () => {
  const { store: source, folder } = await storeInFolder();
  const before = await startChat({ store: source });
  const [ann, ben] = [await before.join('ann'), await before.join('ben')];
  const last = 300;
  let conversationId = '';
  for (let i = 1; i <= last; i += 1) ({ conversationId } = await say(before.chat, ann, 'ben', `${i}`));
  const backup = await backupOf(folder);
  const store = await openStore();
  const lastKey = Buffer.from(tables.message.key(conversationId, last));
  const dying = new FaultyStore(store, (_, { writes }) =>
    writes.some((write) => write.type === 'put' && lastKey.equals(write.key)) ? 'killedBefore' : 'done',
  );
  await expect(restoreText(dying, backup)).rejects.toMatchObject({ code: 'CLOSED' });
  let looks = 0;
  const watched = storeOver(store, {
    read: (requests) => {
      if (requests[0] && 'limit' in requests[0] && requests[0].limit === 1) looks += 1;
      return store.read(requests);
    },
  });
  const { chat } = await startChat({ store: watched, ...often({ maxMessages: 3 }) });
  await eventually('it has looked at the conversation', () => looks > 5);
  expect(await restoreText(store, backup)).toEqual({ already: false, resumed: true });
  await eventually('only the last are left', async () => {
    const texts = await textsOf(chat, ben, 'ann');
    return texts.filter((one) => one !== undefined).length === 3;
  });
});

const text = 'x'.repeat(8_000);
const count = 600;

/** Fills a store with texts, then ends all but the last. `onFull` is told in between. */
async function fillAndEnd(store: Store, onFull: () => Promise<void>): Promise<void> {
  const before = await startChat({ store });
  const [ann, ben] = [await before.join('ann'), await before.join('ben')];
  for (let i = 0; i < count; i += 10) {
    await Promise.all(Array.from({ length: 10 }, () => say(before.chat, ann, 'ben', text)));
  }
  await onFull();
  const { chat } = await startChat({ store, ...often({ maxMessages: 1 }) });
  await eventually('only the last is left', async () => {
    const target = { username: 'ann' };
    const query = { target, beforeSeq: count, afterSeq: undefined, pageSize: 1, pageToken: '' };
    return (await chat.messages.list(ben, query)).items[0]?.deleted === true;
  });
  for (const one of [before.chat, chat]) await one.close();
}

it('gives back the room of what has ended: a server alone, at its next start', async () => {
  const folder = await temporaryFolder();
  const store = await LmdbStore.open({ folder });
  const size = async () => (await stat(joinPath(folder, 'data.mdb'))).size;
  await fillAndEnd(store, async () => {
    expect(await size()).toBeGreaterThan(count * text.length);
  });
  await store.close();
  await (await LmdbStore.open({ folder })).close();
  // What is left of each message is its number, time, sender and id.
  expect(await size()).toBeLessThan(count * 400);
});

it('gives back the room of what has ended: a cluster, by itself', async () => {
  const maintenance = {
    poll: 200,
    compaction: 400,
    history: 400,
    tightHistory: 400,
    defragmentation: 3_000,
    longTime: 3_000,
  };
  const cluster = await EngineCluster.start(1, { maintenance });
  const { client, maintenance: keeper } = cluster.get('node1');
  const store = await EtcdStore.open({ client });
  const size = () => keeper.space?.sizeBytes ?? 0;
  await fillAndEnd(store, () => eventually('it is large', () => size() > count * text.length));
  await eventually('the room is there again', async () => {
    // etcd counts what a compaction has freed when something is written.
    await store.commit({ checks: [], writes: [{ type: 'delete', key: Buffer.from('none') }] });
    return size() < count * 1_000;
  });
  await store.close();
});
