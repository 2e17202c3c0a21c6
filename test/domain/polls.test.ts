import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import type { Caller, Message } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import { textWith } from '../../src/model/content/fallback.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import type { ContentInput, PollInput } from '../../src/model/content/content.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { uploadTo } from '../testkit/domain/files.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { MemoryContents, historyOf, packedText, packing, sendMany } from '../testkit/domain/packs.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';
import { auditChanges } from '../testkit/store/change-audit.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const page = { pageSize: 0, pageToken: '' };
const [mon, wed, fri] = [
  { id: 1, text: 'Mon' },
  { id: 2, text: 'Wed' },
  { id: 3, text: 'Fri' },
];
const days: PollInput = { type: 'poll', question: 'Day?', single: false, options: [mon, wed, fri] };

const fieldsOf = (what: ContentInput | string) =>
  typeof what === 'string' ? { text: what } : { text: '', content: what };

/** Each option as `ID TEXT VOTES`, with a star if the reader has chosen it. */
function summary(message: Message | undefined): string {
  const options = message?.content?.type === 'poll' ? message.content.options : [];
  return options.map(({ id, text, votes, own }) => `${id} ${text} ${votes}${own ? '*' : ''}`).join(', ');
}

async function expectRefusal(request: Promise<unknown>, reason: string): Promise<void> {
  await expect(request).rejects.toMatchObject({ reason });
}

/** Ben has sent this to Ann's group. */
async function start(first: ContentInput | string = days) {
  const [store, blobs] = [new MemoryStore(), new MemoryContents()];
  const { chat, join, clock } = await startChat({ store, ...packing(blobs) });
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben', 'cat'] }));
  const send = (what: ContentInput | string, more: object = {}) =>
    chat.messages.send(ben, {
      target: { conversationId: id },
      clientMessageId: randomUUID(),
      knownSeq: undefined,
      ...fieldsOf(what),
      ...more,
    });
  const place = { conversationId: id, seq: (await send(first)).seq };
  const edit = (what: ContentInput | string, more: object = {}) =>
    chat.changes.edit(ben, { ...place, clientEditId: randomUUID(), ...fieldsOf(what), ...more });
  const vote = (who: Caller, optionId: number, remove = false) =>
    chat.changes.vote(who, { ...place, optionId, remove });
  const react = (who: Caller, emoji: string) => chat.changes.react(who, { ...place, emoji, remove: false });
  const seenBy = async (who: Caller) =>
    summary((await chat.changes.get(who, { ...place, seqs: [place.seq] }))[0]);
  return { chat, store, blobs, clock, ann, ben, cat, id, place, send, edit, vote, react, seenBy };
}

it('votes stay with their options through edits, and are reactions by position', async () => {
  const { chat, ann, ben, cat, place, edit, vote, react, seenBy } = await start();
  await Promise.all([vote(ann, 1), vote(ben, 2), vote(ben, 2)]);
  expect(
    await edit({ ...days, options: [{ id: 2, text: 'Wednesday' }, fri, { text: 'Mon' }] }),
  ).toMatchObject({
    text: '📊 Day?\n1️⃣ Wednesday\n2️⃣ Fri\n3️⃣ Mon',
    reactions: [{ emoji: '1️⃣', count: 1, own: true }],
  });
  await react(cat, '1️⃣');
  expect(await seenBy(cat)).toBe('2 Wednesday 2*, 3 Fri 0, 4 Mon 0');
  const voters = await chat.changes.listVoters(ann, { ...place, ...page, optionId: 2 });
  expect(voters.items.map(({ username }) => username)).toEqual(['ben', 'cat']);
  expect(await chat.changes.listReactions(ann, { ...place, ...page, emoji: '1️⃣' })).toEqual(voters);
  expect(summary(await edit('📊 Day?\n1️⃣ Sun\n2️⃣ Wednesday'))).toBe('5 Sun 0, 2 Wednesday 2*');
  await expectRefusal(vote(ann, 1), 'POLL_OPTION_NOT_FOUND');
  await expectRefusal(react(ann, '3️⃣'), 'POLL_OPTION_NOT_FOUND');
  await expectRefusal(edit(days), 'POLL_OPTION_NOT_FOUND');
  await expectRefusal(edit('never mind'), 'POLL_HAS_VOTES');
  await expectRefusal(edit('🔘 Day?\n1️⃣ Sun\n2️⃣ Wednesday'), 'POLL_HAS_VOTES');
});

it.each([
  ['wedensday noon', 'Wednesday noon', '1 Wednesday noon 1*'],
  ['Tuesday', 'Thursday', '3 Thursday 0'],
  ['Plan A', 'Plan B', '3 Plan B 0'],
  ['2026', '2027', '3 2027 0'],
  ['Ship it', 'Ship it later', '3 Ship it later 0'],
])('an edit of the text keeps votes only through a corrected spelling: %s to %s', async (was, now, seen) => {
  const { ann, edit, vote, seenBy } = await start(`📊 Day?\n1️⃣ ${was}\n2️⃣ Never`);
  await vote(ann, 1);
  await edit(`📊 Day?\n1️⃣ ${now}\n2️⃣ Never`);
  expect(await seenBy(ann)).toBe(`${seen}, 2 Never 0`);
});

it('a single choice replaces the earlier one, within a commit and from another node', async () => {
  const { store, clock, ann, place, vote, react, seenBy } = await start({ ...days, single: true });
  await Promise.all([vote(ann, 1), vote(ann, 2)]);
  expect(await seenBy(ann)).toBe('1 Mon 0, 2 Wed 1*, 3 Fri 0');
  await (await startChat({ store, clock })).chat.changes.vote(ann, { ...place, optionId: 3, remove: false });
  await react(ann, '1️⃣');
  expect(await seenBy(ann)).toBe('1 Mon 1*, 2 Wed 0, 3 Fri 0');
  expect(await auditChanges(store)).toEqual([]);
});

it('the author or a moderator closes a poll, also days later', async () => {
  const { chat, clock, ann, ben, cat, place, send, edit, vote, react } = await start();
  await vote(ann, 1);
  await expectRefusal(chat.changes.closePoll(cat, place), 'POLL_NOT_YOURS');
  expect(summary(await chat.changes.closePoll(ann, place))).toBe('1 Mon 1*, 2 Wed 0, 3 Fri 0');
  await vote(ann, 1);
  await react(ann, '👍');
  await Promise.all(
    [vote(cat, 1), vote(ann, 1, true), react(cat, '2️⃣'), edit('x')].map((one) =>
      expectRefusal(one, 'POLL_CLOSED'),
    ),
  );
  const copy = await send('', { forward: place, target: { username: 'ann' } });
  expect(summary(copy)).toBe('1 Mon 0, 2 Wed 0, 3 Fri 0');
  clock.now += 3 * 86_400_000;
  await expectRefusal(chat.changes.closePoll(ann, copy), 'POLL_NOT_YOURS');
  expect((await chat.changes.closePoll(ben, copy)).content).toMatchObject({ closed: true });
});

it('malformed content is refused', async () => {
  const { ann, place, send, vote } = await start('hello');
  const eleven = Array.from({ length: 11 }, () => ({ text: 'x' }));
  for (const options of [[mon], [mon, mon], [mon, { text: ' ' }], [mon, { text: 'a\nb' }], eleven])
    await expectRefusal(send({ ...days, options }), 'POLL_INVALID');
  await expectRefusal(send({ ...days, question: 'x'.repeat(20_000) }), 'TEXT_TOO_LONG');
  await expectRefusal(send(days, { forward: place }), 'CONTENT_INVALID');
  await expectRefusal(vote(ann, 1), 'NOT_A_POLL');
});

it('numbers under an ordinary message do not become several votes for a single choice', async () => {
  const { ann, edit, react, seenBy } = await start('Day?');
  await Promise.all([react(ann, '1️⃣'), react(ann, '2️⃣')]);
  await expectRefusal(edit({ ...days, single: true }), 'POLL_HAS_VOTES');
  await edit(days);
  expect(await seenBy(ann)).toBe('1 Mon 1*, 2 Wed 1*, 3 Fri 0');
});

it('an edit gives no content to a message with files, but changes a poll that is their caption', async () => {
  const { chat, ben, place, send, edit } = await start();
  place.seq = (await send('plans', { fileIds: [(await uploadTo(chat, ben)).id] })).seq;
  await expectRefusal(edit({ type: 'call', video: false }), 'CONTENT_INVALID');
  await edit('📊 Day?\n1️⃣ Mon\n2️⃣ Wed');
  expect(summary(await edit({ ...days, options: [wed, mon] }))).toBe('2 Wed 0, 1 Mon 0');
});

it('exactly the accepted votes count when they race with a move or the closing', async () => {
  const { chat, store, ann, ben, cat, place, send, vote, seenBy } = await start('Plans');
  const threadSeq = place.seq;
  place.seq = (await send(days)).seq;
  await Promise.all([vote(ann, 1), chat.threads.move(ben, { ...place, threadSeq }), vote(cat, 1)]);
  const votes = Promise.allSettled([vote(ann, 2), vote(cat, 2)]);
  const closed = await chat.changes.closePoll(ben, place);
  const accepted = (await votes).filter(({ status }) => status === 'fulfilled');
  expect(summary(closed)).toBe(`1 Mon 2, 2 Wed ${accepted.length}, 3 Fri 0`);
  expect(await seenBy(ben)).toBe(summary(closed));
  expect(await auditChanges(store)).toEqual([]);
});

it('votes and reactions do not crowd each other out', async () => {
  const { ann, vote, react, seenBy } = await start();
  await vote(ann, 1);
  for (let i = 0; i < 50; i += 1) await react(ann, String.fromCodePoint(0x1f600 + i));
  await expectRefusal(react(ann, '👍'), 'REACTIONS_TOO_MANY');
  await react(ann, '2️⃣');
  expect(await seenBy(ann)).toBe('1 Mon 1*, 2 Wed 1*, 3 Fri 0');
});

it('events have ids and tallies, without the votes of blocked people', async () => {
  const { chat, ann, ben, cat, place, edit, vote } = await start();
  await edit({ ...days, options: [fri, mon] });
  await chat.blocks.block(ann, 'cat');
  await vote(cat, 3);
  const subscriber = new Subscriber(chat, ann, { kinds: ['group'], changes: true });
  await subscriber.caughtUp();
  await vote(ann, 3);
  expect((await subscriber.until(({ body }) => body.type === 'messageMarked')).body).toMatchObject({
    reactions: [{ emoji: '1️⃣', count: 1 }],
    reacted: [{ emoji: '1️⃣', optionId: 3, username: 'ann' }],
    tallies: [
      { optionId: 3, votes: 1 },
      { optionId: 1, votes: 0 },
    ],
  });
  await chat.changes.closePoll(ben, place);
  expect((await subscriber.until(({ body }) => body.type === 'messageChanged')).body).toMatchObject({
    message: {
      content: {
        closed: true,
        options: [
          { votes: 1, own: true },
          { votes: 0, own: false },
        ],
      },
    },
  });
});

it('a resumed stream and the list of pins have the votes, edits and closing', async () => {
  const { chat, ann, ben, cat, id, place, edit, vote } = await start();
  const first = new Subscriber(chat, ann, { kinds: ['group'], changes: true });
  await first.caughtUp();
  const resumeToken = first.events.at(-1)?.resumeToken ?? '';
  await Promise.all([vote(ann, 3), vote(cat, 3), chat.changes.pin(ann, { ...place, remove: false })]);
  await edit({ ...days, options: [fri, mon] });
  await chat.changes.closePoll(ben, place);
  const resumed = new Subscriber(chat, ann, { kinds: ['group'], changes: true, resumeToken });
  await resumed.caughtUp();
  const changed = resumed.events.flatMap(({ body }) =>
    body.type === 'messageChanged' ? [body.message] : [],
  );
  for (const message of [changed.at(-1), (await chat.changes.listPinned(ann, id))[0]?.message]) {
    expect(summary(message)).toBe('3 Fri 2*, 1 Mon 0');
    expect(message?.content).toMatchObject({ closed: true });
  }
});

it('a poll that version 0.3 stored as a text can be edited and closed', async () => {
  const { chat, store, ann, ben, id, place, edit, vote, react, seenBy } = await start('soon a poll');
  // The rows that version 0.3 permits: two votes on a single choice, and a number without an option.
  for (const emoji of ['1️⃣', '2️⃣', '4️⃣']) await react(ann, emoji);
  await react(ben, '2️⃣');
  const single = { ...days, single: true };
  await transact(store, async (tx) => {
    const row = await tx.readRow(tables.message.at(id, place.seq));
    const text = textWith({ ...single, options: [mon, wed, { text: 'Sat' }] }, '');
    if (row) tx.put(row, { ...row.record, text });
  });
  const moved = { ...single, options: [wed, mon, { text: 'Sun' }] };
  await edit(moved);
  expect(await seenBy(ann)).toBe('2 Wed 2*, 1 Mon 1*, 5 Sun 0');
  await vote(ann, 1);
  expect(summary(await chat.changes.closePoll(ben, place))).toBe('2 Wed 1*, 1 Mon 1, 5 Sun 0');
});

it('an export keeps calls, polls in threads, and votes for high ids', async () => {
  const { chat, store, ann, id, send, edit, vote, place } = await start({ type: 'call', video: true });
  expect(await edit({ type: 'call', video: true, outcome: 'completed', seconds: 65 })).toMatchObject({
    text: '📹 Video call · 1:05',
    content: { seconds: 65 },
  });
  place.seq = (await send(days, { threadSeq: place.seq })).seq;
  await vote(ann, 1);
  await edit({ ...days, options: Array.from({ length: 10 }, (_, i) => ({ text: `day ${i}` })) });
  await vote(ann, 13);
  expect(summary(await chat.changes.closePoll(ann, place))).toContain('13 day 9 1*');
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: copy });
  expect(await historyOf(moved, await login(moved, 'ann'), id)).toEqual(await historyOf(chat, ann, id));
});

it('a packed poll takes votes, and outlasts a voter', async () => {
  const { chat, store, blobs, clock, ann, cat, id, vote, seenBy } = await start({ ...days, single: true });
  await Promise.all([vote(ann, 1), vote(cat, 1)]);
  await sendMany(chat, [ann], id, 600);
  clock.now += 8 * 86_400_000;
  await chat.packer.survey();
  expect(await packedText(store, blobs, id)).toContain('Day?');
  await vote(ann, 2);
  await chat.accounts.delete(cat, { password });
  expect(await seenBy(ann)).toBe('1 Mon 1, 2 Wed 1*, 3 Fri 0');
});

it('deleting a poll leaves neither its words nor votes', async () => {
  const { chat, store, ann, ben, place, vote, edit } = await start();
  await vote(ann, 1);
  await edit({ ...days, options: [wed, fri] });
  await chat.messages.delete(ben, { ...place, seqs: [place.seq], forEveryone: true });
  expect(await exportText(store)).not.toContain('Day?');
  expect(await auditChanges(store)).toEqual([]);
  await expectRefusal(vote(ann, 2), 'MESSAGE_DELETED');
});

it('tasks can be ticked after a day and more than 100 times, but nothing else can change', async () => {
  const { chat, store, clock, ben, place, edit } = await start('- [ ] test `a[ ]`');
  clock.now += 2 * 86_400_000;
  let base = { editTime: 0 };
  for (let i = 0; i < 104; i += 1)
    base = { editTime: (await edit(`- [${i % 2 ? ' ' : 'x'}] test \`a[ ]\``, { base })).editTime ?? 0 };
  expect(await chat.changes.listVersions(ben, place)).toHaveLength(101);
  await expectRefusal(edit('- [ ] test `a[x]`', { base }), 'EDIT_TOO_LATE');
  await expectRefusal(edit('- [x] test `a[ ]`', { base: { editTime: 0 } }), 'EDIT_CONFLICT');
  expect(await auditChanges(store)).toEqual([]);
  await importText(await openStore(), await exportText(store));
});
