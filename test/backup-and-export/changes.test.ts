import { expect, it } from 'vitest';
import type { Caller, Message } from '../../src/chat/context/types.js';
import type { CoreLine } from '../../src/export-format/export-line.js';
import type { Chat } from '../../src/features/create-chat.js';
import { answersOf, bodyOf, exportText, importText, openStore, sealed } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { startNodesInMemory } from '../testkit/domain/memory-chat.js';
import { login, say, startChat } from '../testkit/domain/test-chat.js';
import { auditChanges } from '../testkit/store/change-audit.js';

async function startNode() {
  const [node] = await startNodesInMemory(1);
  if (!node) throw new Error('no node');
  return node;
}

/** Everything that people can do to a message. */
async function live(chat: Chat, ann: Caller, ben: Caller, { conversationId, seq }: Message): Promise<void> {
  const message = { conversationId, seq };
  await chat.changes.edit(ann, { ...message, text: 'better', clientEditId: '1' });
  await chat.changes.edit(ann, { ...message, text: 'best', clientEditId: '2' });
  for (const emoji of ['👍', '❤️']) await chat.changes.react(ben, { ...message, emoji, remove: false });
  await chat.changes.react(ann, { ...message, emoji: '❤️', remove: false });
  await chat.changes.pin(ann, { ...message, remove: false });
  const reply = {
    text: 'yes',
    clientMessageId: `reply-${conversationId}`,
    knownSeq: undefined,
    replyTo: seq,
  };
  await chat.messages.send(ben, { ...reply, target: { conversationId } });
  const forward = { ...reply, text: '', clientMessageId: `forward-${conversationId}`, forward: message };
  await chat.messages.send(ben, { ...forward, replyTo: 0, target: { conversationId } });
  const gone = await write(chat, ann, conversationId, 'gone');
  await chat.changes.react(ben, { conversationId, seq: gone.seq, emoji: '👍', remove: false });
  await chat.messages.delete(ann, { conversationId, seqs: [gone.seq], forEveryone: true });
}

async function versionsOf(chat: Chat, { conversationId, seq }: Message) {
  const ann = await login(chat, 'ann');
  const message = { conversationId, seq };
  return {
    versions: await chat.changes.listVersions(ann, message),
    pinned: await chat.changes.listPinned(ann, conversationId),
    people: await chat.changes.listReactions(ann, { ...message, emoji: '❤️', pageSize: 0, pageToken: '' }),
  };
}

it('an export has what has become of messages', async () => {
  const { chat, store, join } = await startNode();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const first = await say(chat, ann, 'ben', 'good');
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const second = await write(chat, ann, id, 'good');
  for (const message of [first, second]) await live(chat, ann, ben, message);
  const text = await exportText(store);
  const copy = await openStore();
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  expect(await auditChanges(copy)).toEqual([]);
  const { chat: moved } = await startChat({ store: copy });
  expect(await answersOf(moved, ['ann', 'ben'])).toEqual(await answersOf(chat, ['ann', 'ben']));
  for (const message of [first, second]) {
    expect(await versionsOf(moved, message)).toEqual(await versionsOf(chat, message));
    // What was done before is known, also after the move.
    const edit = {
      conversationId: message.conversationId,
      seq: message.seq,
      text: 'better',
      clientEditId: '1',
    };
    expect(await moved.changes.edit(await login(moved, 'ann'), edit)).toMatchObject({ text: 'best' });
  }

  const lines = text
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as CoreLine);
  const changed = (type: string, change: object) =>
    sealed(lines.map((line) => (line.type === type ? { ...line, ...change } : line)));
  const without = (type: string) =>
    sealed(lines.filter((line, i) => i !== lines.findIndex((one) => one.type === type)));
  for (const damaged of [
    changed('reaction', { emoji: 'x' }),
    changed('changed_message', { versions: 1 }),
    changed('changed_message', { seq: 99 }),
    without('reaction'),
    without('version'),
    without('changed_message'),
  ]) {
    await expect(importText(await openStore(), damaged)).rejects.toMatchObject({ code: 'DAMAGED' });
  }
});
