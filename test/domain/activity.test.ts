import { expect, it } from 'vitest';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import type { Caller } from '../../src/chat/context/types.js';
import type { Chat, ChatOptions } from '../../src/features/create-chat.js';
import { tables } from '../../src/chat/tables/tables.js';
import { maxMentionRows } from '../../src/model/teams.js';
import { operator } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { MemoryContents, inStore, packing, sendMany } from '../testkit/domain/packs.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { Subscriber, allPages, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { any, isMyTurn, startUrgent, step } from '../testkit/domain/urgent-group.js';
import { PushService } from '../testkit/external/push-service.js';
import { storeOver } from '../testkit/store/store-over.js';

const first = { pageSize: 0, pageToken: '' };

/** Ann is in Ben's group, and has the keyword "outage". */
async function world(options: ChatOptions = { search: { index: directIndex() } }) {
  const node = await startChat(options);
  const { chat } = node;
  const [ann, ben] = [await node.join('ann'), await node.join('ben')];
  const newGroup = async () => {
    const { id } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
    return { id, anns: new ThreadCalls(chat, ann, id), bens: new ThreadCalls(chat, ben, id) };
  };
  await chat.keywords.update(ann, { add: ['outage'] });
  return { ...node, ...(await newGroup()), ann, ben, newGroup };
}

/** Unread items have a star. */
async function listed(chat: Chat, caller: Caller): Promise<string[]> {
  const items = await allPages(async (pageToken) => chat.activity.list(caller, { pageSize: 3, pageToken }));
  return items.map(({ kind, unread, message }) => `${kind}${unread ? '*' : ''} ${message.text}`);
}

it.each([false, true])(
  'lists each message once, unread until its cursor passes it; cached: %s',
  async (isCached) => {
    const { chat, ann, anns, bens } = await world();
    if (isCached) expect(await listed(chat, ann)).toEqual([]);
    const own = await anns.send('@all my outage');
    await bens.answer((await bens.send('outages')).seq, 'not followed');
    await bens.send('@ann outage');
    await bens.send('quoted', { replyTo: own.seq });
    const reply = await bens.answer(own.seq, 'followed');
    const hit = await bens.send('OUTAGE');
    await bens.send('@all');
    await anns.readConversation(hit.seq);
    expect(await listed(chat, ann)).toEqual([
      'mention* @all',
      'keyword OUTAGE',
      'thread* followed',
      'reply quoted',
      'mention @ann outage',
    ]);
    await anns.read(own.seq, reply.seq);
    expect(await listed(chat, ann)).toContain('thread followed');
    await anns.follow(own.seq, true);
    expect(await listed(chat, ann)).toHaveLength(4);
  },
);

it('follows edits, deletions, keywords, blocks and leaving', async () => {
  const { chat, id, ann, ben, anns, bens } = await world();
  const edit = async (seq: number, text: string) =>
    chat.changes.edit(ben, { conversationId: id, seq, text, clientEditId: `e${seq}` });
  const [plain, edited, deleted, hidden] = [
    await bens.send('plain'),
    await bens.send('@ann 1'),
    await bens.send('@ann 2'),
    await bens.send('@ann 3'),
  ];
  expect(await listed(chat, ann)).toHaveLength(3);
  await edit(plain.seq, 'outage');
  await edit(edited.seq, 'lunch');
  await bens.delete([deleted.seq]);
  await anns.delete([hidden.seq], false);
  expect(await listed(chat, ann)).toEqual(['keyword* outage']);
  await chat.keywords.update(ann, { add: ['lunch'], remove: ['OUTAGE'] });
  await chat.blocks.block(ann, 'ben');
  expect(await listed(chat, ann)).toEqual([]);
  await chat.blocks.unblock(ann, 'ben');
  expect(await listed(chat, ann)).toEqual(['keyword* lunch']);
  await chat.groups.leave(ann, id);
  expect(await listed(chat, ann)).toEqual([]);
});

it('merges groups and threads by time, also on a node that gets a later page first', async () => {
  const { chat, store, clock, ann, newGroup } = await world();
  const groups = [];
  for (let i = 0; i < 4; i += 1) {
    const { anns, bens } = await newGroup();
    groups.push({ bens, root: (await anns.send('root')).seq });
  }
  const texts: string[] = [];
  for (let round = 0; round < 15; round += 1) {
    for (const { bens, root } of groups) {
      clock.now += 1_000;
      const word = ['@ann', 'outage'][texts.length % 3];
      const text = `${word ?? 'reply'} ${texts.length}`;
      await (word === undefined ? bens.answer(root, text) : bens.send(text));
      texts.unshift(text);
    }
  }
  const other = await startChat({ store, clock, search: { index: directIndex() } });
  const items = await allPages(async (pageToken) =>
    (pageToken === '' ? chat : other.chat).activity.list(ann, { pageSize: 7, pageToken }),
  );
  expect(items.map(({ message }) => message.text)).toEqual(texts);
});

it('orders more groups than are read together, whose last messages hide how old their activity is', async () => {
  const { chat, clock, ann, newGroup } = await world({});
  const groups = await Promise.all(Array.from({ length: 70 }, newGroup));
  const expected: string[] = [];
  for (const [i, { anns, bens }] of groups.entries()) {
    clock.now += 1_000;
    await bens.answer((await anns.send('root')).seq, `reply ${i}`);
    clock.now += 1_000;
    await bens.send(`@ann ${i}`);
    expected.unshift(`mention* @ann ${i}`, `thread* reply ${i}`);
  }
  for (const { bens } of groups.toReversed()) {
    clock.now += 1_000;
    await bens.send('later');
  }
  expect(await listed(chat, ann)).toEqual(expected);
});

it.each([false, true])(
  'lists urgent messages for the people whom they alerted; cached: %s',
  async (isCached) => {
    const { chat, store, clock, join, id, ann, ben, cat, dan, send, setPolicy } = await startUrgent();
    const list = async (caller: Caller) =>
      listed(isCached ? chat : (await startChat({ store, clock, isMyTurn })).chat, caller);
    expect(await list(dan)).toEqual([]);
    await send('everybody');
    await setPolicy({ steps: [{ ...step, afterSeconds: 0, people: ['cat'] }, step] });
    const root = await send('root', { content: undefined });
    const escalated = await send('escalated', { threadSeq: root.seq });
    // Dan's rows are behind several batches of rows for other people.
    for (let i = 0; i < 7; i += 1) await send('ann only', { content: { ...any, to: ['ann'] } });
    expect(await list(cat)).toEqual(['mention* escalated', 'mention* everybody']);
    expect(await list(dan)).toEqual(['mention* everybody']);
    clock.now += 60_000;
    for (let i = 0; i < 2; i += 1) await chat.escalations.begin(escalated);
    await send('@dan plain', { content: undefined });
    expect(await list(dan)).toEqual(['mention* @dan plain', 'mention* escalated', 'mention* everybody']);
    const { items } = await chat.activity.list(dan, first);
    expect(items.map(({ alerted }) => alerted)).toEqual([false, true, true]);
    expect(await list(ben)).toEqual([]);

    const eve = await join('eve');
    await chat.groups.addMembers(ann, { conversationId: id, usernames: ['eve'], allHistory: true });
    expect(await list(eve)).toEqual([]);
    await new ThreadCalls(chat, cat, id).delete([escalated.seq], false);
    expect(await list(cat)).toEqual(['mention* everybody']);
    await chat.blocks.block(dan, 'ben');
    expect(await list(dan)).toEqual([]);
  },
);

it('finds an alert whose rows a batch has cut in two', async () => {
  const { chat, clock, cat, send, setPolicy } = await startUrgent();
  await setPolicy({ steps: [step] });
  const escalated = await send('first cat, then dan', { content: { ...any, to: ['cat'] } });
  await send('ann only', { content: { ...any, to: ['ann'] } });
  clock.now += 60_000;
  await chat.escalations.begin(escalated);
  expect(await listed(chat, cat)).toEqual(['mention* first cat, then dan']);
});

it('shows items as unread again from a marked message on', async () => {
  const { chat, id, ann, anns, bens } = await world();
  await bens.send('@ann 1');
  const [marked, last] = [await bens.send('@ann 2'), await bens.send('outage')];
  await anns.readConversation(last.seq);
  expect(await listed(chat, ann)).toEqual(['keyword outage', 'mention @ann 2', 'mention @ann 1']);
  await chat.conversations.markUnreadFrom(ann, id, marked.seq);
  expect(await listed(chat, ann)).toEqual(['keyword* outage', 'mention* @ann 2', 'mention @ann 1']);
  await anns.readConversation(marked.seq);
  expect(await listed(chat, ann)).toEqual(['keyword* outage', 'mention @ann 2', 'mention @ann 1']);
});

it.each([1, maxMentionRows + 1])(
  'lists the mention of a team for its members in the group: %i others',
  async (length) => {
    const { chat, join, id, ann, ben, bens } = await world();
    const others = Array.from({ length }, (_, i) => `person${i}`);
    const [cat, dan] = [await join('cat'), await join('dan')];
    await Promise.all(others.map(join));
    await chat.groups.addMembers(ben, {
      conversationId: id,
      usernames: ['cat', ...others],
      allHistory: false,
    });
    await chat.teams.create(operator, { name: 'oncall', usernames: ['ann', 'dan', ...others] });
    await bens.send('@oncall');
    expect(await listed(chat, ann)).toEqual(['mention* @oncall']);
    for (const caller of [cat, dan]) expect(await listed(chat, caller)).toEqual([]);
  },
);

it('lists imported mentions and hits, which are never unread', async () => {
  const { chat, ann, ben } = await world();
  const target = chat.imports.as(operator);
  const place = { source: 'slack', key: 'C1', pair: [] };
  const creator = { accountId: ben.accountId, username: 'ben' };
  const people = [creator, { accountId: ann.accountId, username: 'ann' }];
  const createTime = 1_600_000_000_000;
  await target.group({ place, title: 'Old', topic: '', handle: 'old', createTime, creator, archived: false });
  const { headSeq: afterSeq } = await target.get({ place, afterSeq: 0, handles: [] });
  const messages = ['@ann look', 'annual outage', 'ann'].map((text, i) => ({
    id: Buffer.alloc(8, i + 1),
    author: 0,
    createTime,
    editTime: 0,
    text,
    mentions: i === 0 ? [1] : [],
    threadSeq: 0,
    alsoToGroup: false,
    pinned: false,
    reactions: [],
    fileIds: [],
  }));
  await target.messages({ place, afterSeq, people, messages });
  const members = people.map((one) => ({ ...one, moderator: false }));
  await target.members({
    place,
    members,
    ownSeq: 0,
    readSeq: 0,
    finish: true,
    open: false,
    validateOnly: false,
  });
  expect(await listed(chat, ann)).toEqual(['keyword annual outage', 'mention @ann look']);
});

it('lists packed messages', async () => {
  const options = packing(new MemoryContents());
  const { chat, store, clock, id, ann, ben, anns, bens } = await world(options);
  await bens.answer((await anns.send('root')).seq, 'reply');
  await bens.send('@all');
  await bens.send('outage');
  await sendMany(chat, [ben], id, 100);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBeLessThan(100);
  const other = await startChat({ store, clock, ...options, search: { index: directIndex() } });
  expect(await listed(other.chat, ann)).toEqual(['keyword* outage', 'mention* @all', 'thread* reply']);
});

it('shows no text that was written after a removal during the call (G11)', async () => {
  const { chat, store, clock, id, ann, ben, bens } = await world();
  const { seq } = await bens.send('@all');
  const key = Buffer.from(tables.message.key(id, seq));
  let isRemoved = false;
  const slow = storeOver(store, {
    async read(requests, options) {
      if (!isRemoved && requests.some((request) => 'key' in request && key.equals(request.key))) {
        isRemoved = true;
        await chat.groups.removeMember(ben, { conversationId: id, username: 'ann', ban: false });
        await chat.changes.edit(ben, { conversationId: id, seq, text: '@all secret', clientEditId: 'e' });
      }
      return store.read(requests, options);
    },
  });
  expect(await listed((await startChat({ store: slow, clock })).chat, ann)).toEqual([]);
});

it('loses only earlier keyword hits without the search index, and says so', async () => {
  const { chat, ann, bens } = await world({});
  await bens.send('@ann');
  await bens.send('old outage');
  expect((await chat.activity.list(ann, first)).incomplete).toBe(true);
  await bens.send('new outage');
  expect(await listed(chat, ann)).toEqual(['keyword* new outage', 'mention* @ann']);
});

it('refuses bad keywords and too many, and keeps the others', async () => {
  const { chat, ann, ben } = await world();
  for (const word of [' ', 'a\nb', 'x'.repeat(65)])
    await expect(chat.keywords.update(ann, { add: ['fine', word] })).rejects.toMatchObject({
      reason: 'KEYWORD_INVALID',
    });
  const add = Array.from({ length: 50 }, (_, i) => `word${i}`);
  await expect(chat.keywords.update(ann, { add })).rejects.toMatchObject({ reason: 'KEYWORDS_TOO_MANY' });
  expect(await chat.keywords.update(ann, { add: [' Outage '] })).toEqual(['Outage']);
  expect(await chat.keywords.list(ben)).toEqual([]);
});

it('marks hits in the streams of their person only, also after a resume on another node', async () => {
  const { chat, store, ann, ben, anns, bens } = await world();
  const wanted = { kinds: ['group'], personal: true } as const;
  const [hers, his] = [new Subscriber(chat, ann, wanted), new Subscriber(chat, ben, wanted)];
  const { resumeToken } = await hers.caughtUp();
  await his.caughtUp();
  await anns.send('my outage');
  for (const stream of [hers, his])
    expect((await stream.message('my outage')).body).not.toHaveProperty('keywordHit');
  await chat.keywords.update(ann, { add: ['lunch'] });
  await bens.send('lunch');
  const resumed = new Subscriber((await startChat({ store })).chat, ann, { ...wanted, resumeToken });
  for (const stream of [hers, resumed])
    expect((await stream.message('lunch')).body).toHaveProperty('keywordHit', true);
  expect((await his.message('lunch')).body).not.toHaveProperty('keywordHit');
});

it('pushes hits like mentions, unless the group is muted', async () => {
  const service = await PushService.start();
  const allowed = ['127.0.0.1'];
  const poster = new PushPost({ contact: 'mailto:admin@example.org', allowed, patience: 10_000 });
  const push = new WebPush({ poster, allowed, elapsed: () => 0, logger: silentLogger });
  const { chat, clock, id, ann, bens, newGroup } = await world({ push });
  const muted = await newGroup();
  await chat.conversations.setNotifications(ann, {
    conversationId: id,
    notifications: { level: 'mentions' },
  });
  await chat.conversations.setNotifications(ann, {
    conversationId: muted.id,
    notifications: { level: 'none' },
  });
  const phone = service.device(true);
  await chat.push.subscribe(ann, phone.subscription);
  const pushed = () => phone.pushed.flatMap(({ payload }) => payload.text ?? []);
  await muted.bens.send('muted outage');
  await bens.send('an outage');
  const root = await bens.send('nothing');
  await expect.poll(pushed).toEqual(['an outage']);
  clock.now += 600_000;
  await chat.keywords.update(ann, { add: ['lunch'] });
  await bens.answer(root.seq, 'lunch in a thread');
  await expect.poll(pushed).toEqual(['an outage', 'lunch in a thread']);
});
