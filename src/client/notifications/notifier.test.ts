import { expect, it } from 'vitest';
import type { ListedConversation } from '../conversations/conversation-list.js';
import type { Message } from '../types.js';
import { Notifier } from './notifier.js';

function conversation(id: string, headSeq: number, senderId = 'ben', unreadCount = 1): ListedConversation {
  const lastMessage = { seq: headSeq, senderId, deleted: false, text: 'hello' };
  return { id, headSeq, unreadCount, lastMessage } as ListedConversation;
}

function group(headSeq: number, mentionCount: number, more: object = {}): ListedConversation {
  const counts = { memberCount: 3, mentionCount };
  return { ...conversation('g', headSeq), group: counts, ...more } as unknown as ListedConversation;
}

it('tells what came in, once, and not what was there before or came from oneself', () => {
  const notifier = new Notifier('ann');
  const ids = (list: ListedConversation[]) => notifier.news(list, 0).map(({ id }) => id);
  expect(ids([conversation('a', 3), conversation('b', 1)])).toEqual([]);
  expect(ids([conversation('a', 4), conversation('b', 1)])).toEqual(['a']);
  expect(ids([conversation('a', 4), conversation('b', 1)])).toEqual([]);
  expect(ids([conversation('a', 5, 'ann', 0), conversation('b', 2, 'ben', 0)])).toEqual([]);
  expect(ids([conversation('c', 1), conversation('a', 5)])).toEqual(['c']);
  expect(ids([conversation('c', 2), conversation('a', 5)])).toEqual(['c']);
});

it('tells once of what is over: read, or deleted', () => {
  const notifier = new Notifier('ann');
  const deleted = { ...conversation('b', 3), lastMessage: undefined };
  expect(notifier.over([conversation('a', 3), conversation('b', 3)])).toEqual([]);
  expect(notifier.over([conversation('a', 3, 'ben', 0), deleted])).toEqual(['a', 'b']);
  expect(notifier.over([conversation('a', 3, 'ben', 0), deleted])).toEqual([]);
  expect(notifier.over([conversation('a', 4), deleted])).toEqual([]);
  expect(notifier.over([conversation('a', 4, 'ben', 0), deleted])).toEqual(['a']);
});

it('tells of a group what its reader wants to know, and not of joinings', () => {
  const notifier = new Notifier('ann');
  const told = (one: ListedConversation) => notifier.news([one], 0).length === 1;
  const mentions = { notifications: { level: 'mentions' } };
  const joined = { lastMessage: { senderId: 'ben', deleted: false, event: { kind: 'joined' } } };
  expect(told(group(1, 0))).toBe(false);
  expect(told(group(2, 0))).toBe(true);
  expect(told(group(3, 0, joined))).toBe(false);
  expect(told(group(4, 0, mentions))).toBe(false);
  expect(told(group(5, 1, mentions))).toBe(true);
  expect(told(group(6, 1, mentions))).toBe(false);
  expect(told(group(7, 2, { notifications: { level: 'none' } }))).toBe(false);
});

it('tells that somebody has put the reader into a group, until that was seen', () => {
  const notifier = new Notifier('ann');
  const event = { seq: 1, senderId: 'ben', deleted: false, event: { kind: 'created' } };
  const added = { unreadCount: 0, lastMessage: event, added: event };
  expect(notifier.news([], 0)).toEqual([]);
  expect(notifier.news([group(1, 0, added)], 0)).toHaveLength(1);
  expect(notifier.over([group(1, 0, added)])).toEqual([]);
  expect(notifier.news([group(1, 0, added)], 0)).toEqual([]);
  expect(notifier.over([group(1, 0, { ...added, added: undefined })])).toEqual(['g']);
});

it('takes back what it told of a group that the reader has left', () => {
  const notifier = new Notifier('ann');
  notifier.news([group(1, 0)], 0);
  expect(notifier.over([group(1, 0)])).toEqual([]);
  notifier.news([], 0);
  expect(notifier.over([])).toEqual(['g']);
  expect(notifier.over([])).toEqual([]);
});

it('tells of messages that came in before one that tells nobody anything, as after a computer has slept', () => {
  const notifier = new Notifier('ann', { isBlocked: (accountId) => accountId === 'bore' });
  const told = (one: ListedConversation) => notifier.news([one], 0).length === 1;
  const joined = { lastMessage: { senderId: 'cat', deleted: false, event: { kind: 'joined' } } };
  const ignored = { lastMessage: { senderId: 'bore', deleted: false } };
  const deleted = { lastMessage: { senderId: 'ben', deleted: true } };
  const mentions = { notifications: { level: 'mentions' } };
  expect(told(group(1, 0, { unreadCount: 0 }))).toBe(false);
  expect(told(group(4, 0, { ...joined, unreadCount: 2 }))).toBe(true);
  expect(told(group(5, 0, { ...joined, unreadCount: 2 }))).toBe(false);
  expect(told(group(6, 0, { ...ignored, unreadCount: 2 }))).toBe(false);
  expect(told(group(8, 0, { ...ignored, unreadCount: 3 }))).toBe(true);
  expect(told(group(10, 0, { ...joined, ...mentions, unreadCount: 4 }))).toBe(false);
  expect(told(group(12, 1, { ...joined, ...mentions, unreadCount: 5 }))).toBe(true);
  expect(told(group(14, 1, { ...deleted, unreadCount: 6 }))).toBe(true);
  const after = group(14, 1, { ...deleted, unreadCount: 6 });
  expect(notifier.over([after])).toEqual([]);
  expect(told(after)).toBe(false);
  expect(notifier.over([after])).toEqual([]);
  expect(notifier.over([group(14, 0, { ...deleted, unreadCount: 0 })])).toEqual(['g']);
});

it('tells of mentions although there are as many as before: others were read elsewhere, or they are too many', () => {
  const notifier = new Notifier('ann');
  const told = (one: ListedConversation) => notifier.news([one], 0).length === 1;
  const joined = { lastMessage: { senderId: 'cat', deleted: false, event: { kind: 'joined' } } };
  const mentions = { notifications: { level: 'mentions' }, readSeq: 0 };
  expect(told(group(3, 1, mentions))).toBe(false);
  // Of messages 4 to 6, one mentions her.
  expect(told(group(6, 1, { ...mentions, ...joined, readSeq: 3 }))).toBe(true);
  expect(told(group(7, 1, { ...mentions, ...joined, readSeq: 3 }))).toBe(false);
  const call = {
    senderId: 'ben',
    deleted: false,
    mentions: [{ accountId: '', username: '', everyone: true }],
  };
  expect(told(group(200, 100, { ...mentions, lastMessage: call }))).toBe(true);
  expect(told(group(201, 100, { ...mentions, lastMessage: call }))).toBe(true);
  expect(told(group(202, 100, mentions))).toBe(false);
});

it('tells whom an edit mentions for the first time', () => {
  const notifier = new Notifier('ann', { isBlocked: (accountId) => accountId === 'bore' });
  const calls = (accountId: string, { senderId = 'ben', more = {} } = {}) => {
    const message = { seq: 1, senderId, deleted: false } as Message;
    const mentioned = [{ accountId, username: accountId, everyone: false }];
    return notifier.isCall({ message, mentioned }, group(3, 0, more), 0);
  };
  expect(calls('ann')).toBe(true);
  expect(calls('cat')).toBe(false);
  expect(calls('ann', { senderId: 'bore' })).toBe(false);
  expect(calls('ann', { more: { notifications: { level: 'none' } } })).toBe(false);
});

it('is silent in quiet hours, but for what comes through, also if more follows at once', () => {
  const hour = 3_600_000;
  const rules = { people: [], words: ['fire'], mentions: false, conversations: [] };
  const hours = { getSnapshot: () => ({ ...rules, periods: [{ start: hour, end: 3 * hour }] }) as never };
  const notifier = new Notifier('ann', { quiet: { hours, username: 'ann' } });
  const at = (headSeq: number, createTime: number, text = 'hello') => {
    const one = conversation('a', headSeq);
    const lastMessage = { ...one.lastMessage, conversationId: 'a', createTime, text };
    return { ...one, readSeq: 0, lastMessage } as never;
  };
  const news = (one: ListedConversation, now: number) => notifier.news([one], now).length;
  const call = (one: ListedConversation, now: number) => {
    const model = { getSnapshot: () => ({ conversations: [one] }) as never };
    const { lastMessage: message } = one;
    return message !== undefined && notifier.callIn({ type: 'message', message }, model, now) !== undefined;
  };
  expect(news(at(1, 0), 0)).toBe(0);
  expect([call(at(2, 0), 0), news(at(2, 0), 0)]).toEqual([false, 1]);
  expect([call(at(3, hour), hour), news(at(3, hour), hour)]).toEqual([false, 0]);
  // The next message comes before the list is compared.
  const fire = at(4, hour, 'Fire!');
  expect([call(fire, hour), call(at(5, hour), hour), news(at(5, hour), hour)]).toEqual([true, false, 0]);
  expect([news(at(6, hour, 'fire'), hour), call(at(6, hour, 'fire'), hour)]).toEqual([1, false]);
  // A computer that has slept is not told of the night in the morning.
  expect(news(at(7, 2 * hour), 4 * hour)).toBe(0);
  expect(news(at(8, 4 * hour), 4 * hour)).toBe(1);
});

it('takes back what it told of somebody who is blocked since', () => {
  const blocked = new Set<string>();
  const notifier = new Notifier('ann', { isBlocked: (accountId) => blocked.has(accountId) });
  notifier.news([conversation('a', 1)], 0);
  expect(notifier.news([conversation('a', 2)], 0)).toHaveLength(1);
  expect(notifier.over([conversation('a', 2)])).toEqual([]);
  blocked.add('ben');
  expect(notifier.over([conversation('a', 2)])).toEqual(['a']);
  expect(notifier.over([conversation('a', 2)])).toEqual([]);
});

it('tells once of a keyword hit, unless the group is muted or tells of all messages anyway', () => {
  const calls = (level: string, keywordHit: boolean) => {
    const notifier = new Notifier('ann');
    const one = group(2, 0, { readSeq: 0, notifications: { level } });
    notifier.news([one], 0);
    const model = { getSnapshot: () => ({ conversations: [one] }) as never };
    const message = { ...one.lastMessage, conversationId: 'g' } as Message;
    return [0, 1].filter((now) => notifier.callIn({ type: 'message', message, keywordHit }, model, now))
      .length;
  };
  expect([
    calls('mentions', true),
    calls('mentions', false),
    calls('none', true),
    calls('all', true),
  ]).toEqual([1, 0, 0, 0]);
});
