import { expect, it } from 'vitest';
import type { ListedConversation } from '../../client/conversations/conversation-list.js';
import type { OutboxEntry } from '../../client/outbox/outbox-entry.js';
import type { Group, Message, OutboxTarget } from '../../client/types.js';
import { columnsOfRow } from '../render/row.js';
import { conversationLines, lineFor, lineRow } from './conversation-lines.js';

const group: Group = {
  handle: '',
  topic: '',
  createTime: 0,
  memberCount: 3,
  join: 'invited',
  history: 'sinceJoining',
  posting: 'all',
  adding: 'all',
  role: 'member',
  mentionCount: 0,
};

function message(sender: string): Message {
  const rest = { conversationId: 'c', seq: 1, text: 'hi', createTime: 0, clientMessageId: 'x' };
  return { ...rest, sender, senderId: sender, senderDeleted: false, deleted: false };
}

function conversation(id: string, title: string, more: Partial<ListedConversation> = {}): ListedConversation {
  const counts = { headSeq: 1, readSeq: 0, unreadCount: 0, activity: 0, closed: false };
  return { id, title, members: [], lastMessage: message('ben'), ...counts, ...more };
}

function entry(target: OutboxTarget): OutboxEntry {
  const rest = { key: JSON.stringify(target), clientMessageId: 'x', text: 'hi', addTime: 0, tried: false };
  return { ...rest, target, state: 'waiting', problem: undefined };
}

function linesOf(conversations: readonly ListedConversation[], outbox: readonly OutboxEntry[] = []) {
  const counts = { loaded: true, current: true, hasMore: false, waiting: 0, refused: 0 };
  const snapshot = { connection: { state: 'connecting' }, conversations, beginnings: [], ...counts } as const;
  const me = { accountId: 'ann', username: 'ann' };
  return conversationLines(snapshot, { outbox, me, open: undefined, now: 0 });
}

/** A row as text, with what is bold in stars. */
function shown(one: ListedConversation, columns = 24): string {
  const [line] = linesOf([one]);
  if (!line) throw new Error('no line');
  const row = lineRow(line, columns, { isHere: false, isOpen: false, hasFocus: false });
  expect(columnsOfRow(row)).toBe(columns);
  return row.map(({ text, bold }) => (bold && text.trim() !== '' ? `*${text}*` : text)).join('');
}

it('keeps a person and a group with the same name apart', () => {
  const all = [conversation('p', 'ben'), conversation('g', 'ben', { group })];
  const outbox = [entry({ username: 'ben' }), entry({ conversationId: 'g' }), entry({ group: '#"ben"' })];
  const lines = linesOf(all, outbox);
  expect(lines.map(({ title, waiting }) => [title, waiting])).toEqual([
    ['ben', 1],
    ['# ben', 2],
  ]);
  expect(lineFor(lines, { username: 'Ben' })?.id).toBe('p');
  expect(lineFor(lines, { conversationId: 'g' })?.id).toBe('g');
  expect(linesOf([conversation('g', 'ann', { group })])[0]?.title).toBe('# ann');
});

it('shows who wrote last in a group, mentions, and unread messages', () => {
  const ops = { ...group, handle: 'ops' };
  expect(shown(conversation('g', 'Ops', { group: ops }))).toBe(' #ops · ben             ');
  const mine = { group: ops, lastMessage: message('ann') };
  expect(shown(conversation('g', 'Ops', mine))).toBe(' #ops · you             ');
  const news = { group: { ...ops, mentionCount: 1 }, unreadCount: 100 };
  expect(shown(conversation('g', 'Ops', news))).toBe(' *#ops* · ben      * @* 99+ ');
  expect(shown(conversation('g', 'Night shift 夜勤の人', { group }))).toBe(' # Night shift 夜勤の人 ');
  expect(shown(conversation('p', 'ben', { unreadCount: 3 }))).toBe(' *ben*                 * 3* ');
  expect(shown(conversation('p', 'ben', { unreadCount: 150 }))).toBe(' *ben*               * 99+* ');
});

it('lets nothing of a muted group stand out', () => {
  const muted = {
    group: { ...group, mentionCount: 1 },
    unreadCount: 2,
    notifications: { level: 'none' } as const,
  };
  expect(shown(conversation('g', 'Ops', muted))).toBe(' # Ops · ben        @ 2 ');
  expect(linesOf([conversation('g', 'Ops', muted)])[0]?.counted).toBe(0);
});
