import { describe, expect, it, vi } from 'vitest';
import type { Caller, Message } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { Chat } from '../../src/features/create-chat.js';
import type { EditBase } from '../../src/model/edit-base.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { startNodesInMemory } from '../testkit/domain/memory-chat.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { storeOver } from '../testkit/store/store-over.js';

const page = { pageSize: 200, pageToken: '' };
const day = 24 * 3_600_000;

/** Ann and Ben, who have a conversation in which Ann has said "hello". */
async function startTalk() {
  const [node] = await startNodesInMemory(1);
  if (!node) throw new Error('no node');
  const { chat, join } = node;
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { conversationId: id } = await say(chat, ann, 'ben', 'hello');
  return { ...node, ann, ben, id };
}

async function read(chat: Chat, caller: Caller, conversationId: string): Promise<readonly Message[]> {
  const query = { ...page, target: { conversationId }, beforeSeq: undefined, afterSeq: 0 };
  return (await chat.messages.list(caller, query)).items;
}

let edits = 0;

async function edit(chat: Chat, caller: Caller, id: string, seq: number, text: string): Promise<Message> {
  edits += 1;
  return chat.changes.edit(caller, { conversationId: id, seq, text, clientEditId: `edit-${edits}` });
}

async function react(chat: Chat, caller: Caller, id: string, seq: number, emoji: string, remove = false) {
  await chat.changes.react(caller, { conversationId: id, seq, emoji, remove });
}

async function reasonOf(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'none';
  } catch (error) {
    if (error instanceof ChatError) return error.reason;
    throw error;
  }
}

describe('editing', () => {
  it('changes the text for everybody and nothing else, and keeps the versions', async () => {
    const { chat, clock, ann, ben, id } = await startTalk();
    await react(chat, ben, id, 1, '👍');
    await say(chat, ben, 'ann', 'hi');
    const list = async () => (await chat.conversations.list(ben, page)).items;
    const [before] = await list();
    clock.now += 1_000;
    const edited = await edit(chat, ann, id, 1, 'Hello!');
    expect(edited).toMatchObject({ seq: 1, text: 'Hello!', editTime: clock.now });
    const [seen] = await read(chat, ben, id);
    expect(seen).toEqual({ ...edited, reactions: [{ emoji: '👍', count: 1, own: true }] });
    expect(await list()).toEqual([before]);
    clock.now += 1_000;
    await edit(chat, ann, id, 1, 'Hello, Ben!');
    const versions = await chat.changes.listVersions(ben, { conversationId: id, seq: 1 });
    expect(versions.map(({ text }) => text)).toEqual(['hello', 'Hello!', 'Hello, Ben!']);
    expect(versions.map(({ createTime }) => createTime - (seen?.createTime ?? 0))).toEqual([0, 1_000, 2_000]);
  });

  it("is answered with the editor's own reactions, through any node", async () => {
    const [here, there] = await startNodesInMemory(2);
    if (!here || !there) throw new Error('no nodes');
    const [ann, ben] = [await here.join('ann'), await here.join('ben')];
    const { conversationId: id } = await say(here.chat, ann, 'ben', 'hello');
    await react(here.chat, ann, id, 1, '👍');
    await react(here.chat, ben, id, 1, '🎉');
    const reactions = [
      { emoji: '👍', count: 1, own: true },
      { emoji: '🎉', count: 1, own: false },
    ];
    for (const { chat } of [here, there])
      expect((await edit(chat, ann, id, 1, 'Hello!')).reactions).toEqual(reactions);
  });

  it('is done once however often it is sent, also after another one', async () => {
    const { chat, ann, id } = await startTalk();
    const first = { conversationId: id, seq: 1, text: 'first', clientEditId: '1' };
    await Promise.all([chat.changes.edit(ann, first), chat.changes.edit(ann, first)]);
    await edit(chat, ann, id, 1, 'second');
    expect(await chat.changes.edit(ann, first)).toMatchObject({ text: 'second' });
    expect(await chat.changes.listVersions(ann, { conversationId: id, seq: 1 })).toHaveLength(3);
    expect(await reasonOf(chat.changes.edit(ann, { ...first, text: 'x' }))).toBe('CLIENT_EDIT_ID_REUSED');
    // One that changes nothing counts, too.
    const same = { ...first, text: 'second', clientEditId: 'same' };
    await chat.changes.edit(ann, same);
    await edit(chat, ann, id, 1, 'third');
    expect(await chat.changes.edit(ann, same)).toMatchObject({ text: 'third' });
  });

  it('is refused by every node if it is based on an earlier version', async () => {
    const [here, there] = await startNodesInMemory(2);
    if (!here || !there) throw new Error('no nodes');
    const ann = await here.join('ann');
    const { conversationId, seq } = await say(here.chat, ann, 'ann', 'note');
    const based = ({ chat }: typeof here, text: string, base: EditBase, clientEditId = text) =>
      chat.changes.edit(ann, { conversationId, seq, text, clientEditId, base });
    const first = await based(here, 'first', {});
    expect(await reasonOf(based(there, 'old', {}))).toBe('EDIT_CONFLICT');
    await based(there, 'second', { clientEditId: 'first' });
    // This node has cached the first edit.
    const third = await based(here, 'third', { clientEditId: 'second' });
    for (const base of [{ clientEditId: 'second' }, { clientEditId: 'old' }, { editTime: first.editTime }])
      expect(await reasonOf(based(there, 'old', base))).toBe('EDIT_CONFLICT');
    expect(await reasonOf(based(there, 'old', { clientEditId: '' }))).toBe('CLIENT_EDIT_ID_INVALID');
    // Neither a retry nor an equal text is a conflict.
    expect(await based(there, 'first', {})).toEqual(third);
    expect(await based(there, 'third', {}, 'equal')).toEqual(third);
    const racing = [here, there, here, there].map((node, i) =>
      reasonOf(based(node, `race${i}`, { editTime: third.editTime })),
    );
    expect((await Promise.all(racing)).sort()).toEqual([
      'EDIT_CONFLICT',
      'EDIT_CONFLICT',
      'EDIT_CONFLICT',
      'none',
    ]);
  });

  it('leaves one of two texts, whole, when two devices edit at once', async () => {
    const nodes = await startNodesInMemory(2);
    const [first, second] = nodes;
    if (!first || !second) throw new Error('no nodes');
    const ann = await first.join('ann');
    const { conversationId: id } = await say(first.chat, ann, 'ann', 'note');
    const texts = Array.from({ length: 20 }, (_, i) => `text ${i}`);
    await Promise.all(texts.map((text, i) => edit((i % 2 ? first : second).chat, ann, id, 1, text)));
    const [[one], [other]] = [await read(first.chat, ann, id), await read(second.chat, ann, id)];
    expect(other).toEqual(one);
    const versions = await first.chat.changes.listVersions(ann, { conversationId: id, seq: 1 });
    expect(versions.at(-1)?.text).toBe(one?.text);
    expect(versions.map(({ text }) => text).sort()).toEqual(['note', ...texts].sort());
  });

  it('keeps a message recognisable that is sent again (G3)', async () => {
    const { chat, ann, id } = await startTalk();
    const target = { username: 'ben' };
    const message = { target, text: 'typo', clientMessageId: 'a', knownSeq: undefined };
    const { seq } = await chat.messages.send(ann, message);
    await edit(chat, ann, id, seq, 'type');
    await react(chat, ann, id, seq, '👍');
    await chat.changes.pin(ann, { conversationId: id, seq, remove: false });
    // Clients put the answer in the place of what they have.
    const again = await chat.messages.send(ann, message);
    expect(again).toMatchObject({ text: 'type', pinned: true, reactions: [{ emoji: '👍', own: true }] });
    expect(await read(chat, ann, id)).toEqual([expect.anything(), again]);
  });

  it('keeps whom the message mentions, also when a group has grown too large for @all', async () => {
    const { chat, ann, ben, join } = await startTalk();
    const cleo = await join('cleo');
    const names = Array.from({ length: 99 }, (_, i) => `p${i}`);
    for (const username of names) await chat.accounts.create({ username, password });
    const group = await chat.groups.create(ann, groupOf({ usernames: ['ben', 'cleo', ...names.slice(2)] }));
    const { seq } = await write(chat, ben, group.id, '@all @cleo lunhc');
    await chat.groups.leave(cleo, group.id);
    await chat.groups.addMembers(ann, {
      conversationId: group.id,
      usernames: names.slice(0, 2),
      allHistory: false,
    });
    const edited = await edit(chat, ben, group.id, seq, '@all @cleo lunch');
    expect(edited.mentions?.map(({ username, everyone }) => everyone || username)).toEqual([true, 'cleo']);
    const seen = await chat.conversations.get(ann, { conversationId: group.id });
    expect(seen.group).toMatchObject({ memberCount: 101, mentionCount: 1 });
    const { mentions } = await edit(chat, ben, group.id, seq, 'lunch');
    expect(mentions).toBeUndefined();
    expect((await edit(chat, ben, group.id, seq, '@all lunch')).mentions).toBeUndefined();
  });

  it('is refused to others, for deleted messages, and after a day', async () => {
    const { chat, clock, ann, ben, id } = await startTalk();
    expect(await reasonOf(edit(chat, ben, id, 1, 'x'))).toBe('NOT_THE_AUTHOR');
    expect(await reasonOf(edit(chat, ann, id, 2, 'x'))).toBe('MESSAGE_NOT_FOUND');
    expect(await reasonOf(edit(chat, ann, id, 1, ''))).toBe('TEXT_MISSING');
    const stranger = {
      conversationId: id.replace(/^./, (first) => (first === 'x' ? 'y' : 'x')),
      seq: 1,
      text: 'x',
      clientEditId: 'x',
    };
    expect(await reasonOf(chat.changes.edit(ann, stranger))).toBe('CONVERSATION_NOT_FOUND');
    clock.now += day;
    await edit(chat, ann, id, 1, 'in time');
    clock.now += 1;
    expect(await reasonOf(edit(chat, ann, id, 1, 'x'))).toBe('EDIT_TOO_LATE');
    await chat.messages.delete(ann, { conversationId: id, seqs: [1], forEveryone: true });
    expect(await reasonOf(edit(chat, ann, id, 1, 'x'))).toBe('MESSAGE_DELETED');
  });

  it('is taken with the message when that is deleted, with every earlier text (G8)', async () => {
    const { chat, store, ann, ben, id } = await startTalk();
    await edit(chat, ann, id, 1, 'secret');
    await edit(chat, ann, id, 1, 'harmless');
    await react(chat, ben, id, 1, '👍');
    await chat.changes.pin(ben, { conversationId: id, seq: 1, remove: false });
    await chat.messages.delete(ann, { conversationId: id, seqs: [1], forEveryone: true });
    expect(await read(chat, ben, id)).toMatchObject([{ text: '', deleted: true }]);
    expect(await reasonOf(chat.changes.listVersions(ben, { conversationId: id, seq: 1 }))).toBe(
      'MESSAGE_DELETED',
    );
    const [rows = []] = (await store.read([partitions.conversation.of(id)])).results;
    expect(rows.filter(({ value }) => Buffer.from(value).includes('secret'))).toEqual([]);
    expect((await store.read([tables.reaction.range(id, 1), tables.annotation.range(id)])).results).toEqual([
      [],
      [],
    ]);
    expect((await store.read([tables.reacted.range(id, ben.accountId)])).results).toEqual([[]]);
    expect(await chat.changes.listPinned(ben, id)).toEqual([]);
  });
});

describe('reactions', () => {
  it('count each person once for each emoji, and can be taken back', async () => {
    const { chat, ann, ben, id } = await startTalk();
    for (const emoji of ['❤️', '❤', '👍']) await react(chat, ben, id, 1, emoji);
    await react(chat, ann, id, 1, '❤');
    await react(chat, ann, id, 1, '👍', true);
    expect((await read(chat, ann, id))[0]?.reactions).toEqual([
      { emoji: '❤️', count: 2, own: true },
      { emoji: '👍', count: 1, own: false },
    ]);
    const who = { conversationId: id, seq: 1, emoji: '❤', pageSize: 1, pageToken: '' };
    const first = await chat.changes.listReactions(ann, who);
    const second = await chat.changes.listReactions(ann, { ...who, pageToken: first.nextPageToken });
    expect([...first.items, ...second.items].map(({ username }) => username)).toEqual(['ben', 'ann']);
    expect(second.nextPageToken).toBe('');
    await react(chat, ben, id, 1, '❤', true);
    await react(chat, ben, id, 1, '👍', true);
    expect((await read(chat, ben, id))[0]?.reactions).toEqual([{ emoji: '❤️', count: 1, own: false }]);
  });

  it('are given and taken back through any node, whatever another one remembers', async () => {
    const [here, there] = await startNodesInMemory(2);
    if (!here || !there) throw new Error('no nodes');
    const [ann, ben] = [await here.join('ann'), await here.join('ben')];
    const { conversationId: id } = await say(here.chat, ann, 'ben', 'hello');
    const shown = async () => (await read(there.chat, ben, id))[0]?.reactions ?? [];
    for (const [first, second] of [
      [here.chat, there.chat],
      [there.chat, here.chat],
    ] as const) {
      await react(first, ben, id, 1, '👍');
      await react(second, ben, id, 1, '👍', true);
      expect(await shown()).toEqual([]);
      await react(first, ben, id, 1, '👍');
      expect(await shown()).toEqual([{ emoji: '👍', count: 1, own: true }]);
      await react(second, ben, id, 1, '👍', true);
    }
    // One that this node has not heard of yet.
    const { seq } = await say(there.chat, ann, 'ben', 'new');
    await react(here.chat, ben, id, seq, '👍');
    expect((await read(here.chat, ben, id))[1]?.reactions).toHaveLength(1);
  });

  it('are never unread, and are refused where they make no sense', async () => {
    const { chat, ann, ben, id } = await startTalk();
    await chat.conversations.markRead(ben, { conversationId: id, seq: 1 });
    await react(chat, ann, id, 1, '👍');
    expect((await chat.conversations.list(ben, page)).items).toMatchObject([{ unreadCount: 0 }]);
    expect(await reasonOf(react(chat, ben, id, 1, 'ok'))).toBe('EMOJI_INVALID');
    expect(await reasonOf(react(chat, ben, id, 9, '👍'))).toBe('MESSAGE_NOT_FOUND');
    for (let i = 1; i < 50; i += 1) await react(chat, ann, id, 1, String.fromCodePoint(0x1f600 + i));
    expect(await reasonOf(react(chat, ben, id, 1, '🎉'))).toBe('REACTIONS_TOO_MANY');
    await react(chat, ben, id, 1, '👍');
  });

  it('leave one entry in the log of changes, however often somebody changes their mind', async () => {
    const { chat, store, ann, ben, id } = await startTalk();
    await say(chat, ann, 'ben', 'two');
    const { next } = await chat.changes.list(ben, { conversationId: id, after: undefined });
    for (let i = 0; i < 50; i += 1) await react(chat, ben, id, 1, '👍', i % 2 === 1);
    await react(chat, ben, id, 2, '👍');
    expect(await store.count(tables.deletion.range(id))).toBe(2);
    const changes = await chat.changes.list(ben, { conversationId: id, after: next });
    expect(changes.messages.map(({ seq }) => seq)).toEqual([1, 2]);
    expect(changes).toMatchObject({ next: 51, more: false });
  });

  it('are told although the message changes again while the log is read', async () => {
    const { chat, store, ann, ben, id } = await startTalk();
    await react(chat, ben, id, 1, '👍');
    const slow = storeOver(store, {
      async read(...args) {
        const snapshot = await store.read(...args);
        await react(chat, ben, id, 1, '🎉', edits++ % 2 === 1);
        return snapshot;
      },
    });
    const other = await startChat({ store: slow });
    const changes = await other.chat.changes.list(ann, { conversationId: id, after: 0 });
    expect(changes.messages.map(({ seq }) => seq)).toEqual([1]);
  });

  it('of a deleted account stay, without its name', async () => {
    const { chat, ann, join, id: talk } = await startTalk();
    const cleo = await join('cleo');
    const { id } = await chat.groups.create(ann, groupOf({ usernames: ['cleo', 'ben'] }));
    const { seq } = await write(chat, ann, id, 'hello');
    await react(chat, cleo, id, seq, '👍');
    await chat.accounts.delete(cleo, { password: 'correct horse' });
    const query = { conversationId: id, seq, emoji: '👍', ...page };
    expect((await chat.changes.listReactions(ann, query)).items).toMatchObject([
      { username: '', deleted: true },
    ]);
    expect(talk).not.toBe(id);
  });
});

describe('replies', () => {
  it('name the message that they answer, which is looked up as it is now', async () => {
    const { chat, ann, ben, id } = await startTalk();
    const target = { conversationId: id };
    const reply = { target, text: 'yes', clientMessageId: 'r', knownSeq: undefined, replyTo: 1 };
    expect(await chat.messages.send(ben, reply)).toMatchObject({ seq: 2, replyTo: 1 });
    await edit(chat, ann, id, 1, 'hello?');
    const quoted = await chat.changes.get(ben, { conversationId: id, seqs: [1, 7] });
    expect(quoted.map(({ text }) => text)).toEqual(['hello?']);
    expect(await reasonOf(chat.messages.send(ben, { ...reply, clientMessageId: 's', replyTo: 9 }))).toBe(
      'REPLY_NOT_FOUND',
    );
  });

  it('tell the author of the other one in a group, as if mentioned, unless they are to be quiet', async () => {
    const { chat, ann, ben } = await startTalk();
    const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
    const { seq } = await write(chat, ann, id, 'who comes?');
    const target = { conversationId: id };
    const reply = { target, text: 'me', clientMessageId: 'r', knownSeq: undefined, replyTo: seq };
    const mentions = [{ accountId: ann.accountId, username: 'ann', everyone: false }];
    const sent = await chat.messages.send(ben, reply);
    expect(sent).toMatchObject({ mentions, replyTo: seq });
    await chat.messages.send(ben, { ...reply, clientMessageId: 's', quietly: true });
    const kinds = ['group' as const];
    const mentionCount = async () =>
      (await chat.conversations.list(ann, { ...page, kinds })).items[0]?.group?.mentionCount;
    expect(await mentionCount()).toBe(1);
    // An edit keeps that.
    expect(await edit(chat, ben, id, sent.seq, 'me, too')).toMatchObject({ mentions });
    expect(await mentionCount()).toBe(1);
  });
});

describe('forwarding', () => {
  it('takes the text from the message itself, and says who wrote it', async () => {
    const { chat, ann, ben, join, id } = await startTalk();
    const cleo = await join('cleo');
    const forward = { conversationId: id, seq: 1 };
    const request = { text: '', clientMessageId: 'f', knownSeq: undefined, forward };
    const toCleo = { ...request, target: { username: 'cleo' } };
    const sent = await chat.messages.send(ben, toCleo);
    expect(sent).toMatchObject({ text: 'hello', sender: 'ben', forwardedFrom: 'ann' });
    const again = { conversationId: sent.conversationId, seq: 1 };
    const further = await chat.messages.send(cleo, {
      ...request,
      target: { username: 'ann' },
      forward: again,
    });
    expect(further).toMatchObject({ text: 'hello', forwardedFrom: 'ann' });
    expect(await reasonOf(edit(chat, ben, sent.conversationId, 1, 'x'))).toBe('NOT_THE_AUTHOR');
    // Sent again, it is the same one, whatever has become of the first.
    await edit(chat, ann, id, 1, 'changed');
    expect(await chat.messages.send(ben, toCleo)).toEqual(sent);
    await chat.messages.delete(ann, { conversationId: id, seqs: [1], forEveryone: true });
    expect(await chat.messages.send(ben, toCleo)).toEqual(sent);
    const late = chat.messages.send(ben, { ...toCleo, clientMessageId: 'g' });
    expect(await reasonOf(late)).toBe('FORWARD_NOT_FOUND');
    const foreign = chat.messages.send(ann, { ...toCleo, clientMessageId: 'g', forward: again });
    expect(await reasonOf(foreign)).toBe('FORWARD_NOT_FOUND');
    expect(await reasonOf(chat.messages.send(ben, { ...toCleo, text: 'x' }))).toBe('FORWARD_WITH_TEXT');
  });
});

describe('pins', () => {
  it('are for both in a conversation of two, and for moderators in a group', async () => {
    const { chat, ann, ben, id } = await startTalk();
    await say(chat, ben, 'ann', 'two');
    const pin = async (caller: Caller, conversationId: string, seq: number, remove = false) =>
      chat.changes.pin(caller, { conversationId, seq, remove });
    await pin(ben, id, 1);
    await pin(ann, id, 2);
    await pin(ann, id, 2);
    const pinned = await chat.changes.listPinned(ann, id);
    expect(pinned.map(({ message, pinnedBy }) => [message.seq, message.pinned, pinnedBy])).toEqual([
      [2, true, 'ann'],
      [1, true, 'ben'],
    ]);
    await pin(ben, id, 2, true);
    expect(await chat.changes.listPinned(ben, id)).toHaveLength(1);
    const group = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
    const { seq } = await write(chat, ben, group.id, 'mine');
    expect(await reasonOf(pin(ben, group.id, seq))).toBe('MODERATORS_ONLY');
    expect(await reasonOf(pin(ann, group.id, 1))).toBe('EVENT_NOT_CHANGEABLE');
    await pin(ann, group.id, seq);
  });

  it('are at most 100', async () => {
    const { chat, ann, id } = await startTalk();
    for (let i = 2; i <= 101; i += 1) await say(chat, ann, 'ben', String(i));
    const all = Array.from({ length: 101 }, (_, i) =>
      reasonOf(chat.changes.pin(ann, { conversationId: id, seq: i + 1, remove: false })),
    );
    expect((await Promise.all(all)).filter((reason) => reason !== 'none')).toEqual(['PINS_TOO_MANY']);
  });
});

it.each(['new', 'marked as unread'])(
  'counts right if the reader deletes a deleted message meanwhile: %s',
  async (kind) => {
    const { chat, store, ann, ben, id } = await startTalk();
    await say(chat, ann, 'ben', 'still there');
    await chat.messages.delete(ann, { conversationId: id, seqs: [1], forEveryone: true });
    if (kind !== 'new') {
      await chat.conversations.markRead(ben, { conversationId: id, seq: 2 });
      await chat.conversations.markUnreadFrom(ben, id, 1);
    }
    const original = store.read.bind(store);
    const spy = vi.spyOn(store, 'read').mockImplementation(async (requests, options) => {
      if (requests.some((one) => 'key' in one && tables.hidden.has(one.key))) {
        spy.mockRestore();
        await chat.messages.delete(ben, { conversationId: id, seqs: [1], forEveryone: false });
      }
      return original(requests, options);
    });
    for (let i = 0; i < 2; i += 1)
      expect((await chat.conversations.list(ben, page)).items).toMatchObject([{ unreadCount: 1 }]);
    expect(await store.count(tables.hidden.range(ben.accountId))).toBe(1);
  },
);
