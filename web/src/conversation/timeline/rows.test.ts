import { expect, it } from 'vitest';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Message } from '../../../../src/client/types.js';
import { rowsOf, type Row } from './rows.js';

const noon = new Date('2026-03-10T12:00:00').getTime();
const minute = 60_000;

function message(seq: number, senderId: string, after: number): Message {
  return { seq, senderId, createTime: noon + after * minute, clientMessageId: `m${seq}` } as Message;
}

function waiting(id: string, after: number): OutboxEntry {
  return { clientMessageId: id, addTime: noon + after * minute } as OutboxEntry;
}

const rows = (messages: Message[], pending: OutboxEntry[] = [], newAfter?: number, hasOlder = false) =>
  rowsOf({ messages, hasOlder, pending, accountId: 'ann', newAfter });

/** `(` and `)` around a group. */
const short = (all: readonly Row[]) =>
  all
    .map((row) => {
      if (row.kind === 'day' || row.kind === 'new') return row.kind;
      if (row.kind === 'events' || row.kind === 'folded')
        return row.messages.map(({ seq }) => `${row.kind[0]}${seq}`).join('+');
      const name = row.kind === 'message' ? row.message.clientMessageId : row.entry.clientMessageId;
      return `${row.place.first ? '(' : ''}${name}${row.place.last ? ')' : ''}`;
    })
    .join(' ');

it('groups what one sender says in a row', () => {
  const all = [message(1, 'ben', 0), message(2, 'ben', 1), message(3, 'ann', 1), message(4, 'ann', 10)];
  expect(short(rows(all))).toBe('day (m1 m2) (m3) (m4)');
});

it('gives each call a group, and so a time, of its own', () => {
  const call = (seq: number) =>
    ({ ...message(seq, 'ben', 0), content: { type: 'call', video: false } }) as Message;
  expect(short(rows([message(1, 'ben', 0), call(2), call(3)]))).toBe('day (m1) (m2) (m3)');
});

it('divides days by the calendar', () => {
  expect(short(rows([message(1, 'ben', 719), message(2, 'ben', 721)]))).toBe('day (m1) day (m2)');
});

it('puts the line above the first new message of another person', () => {
  const all = [message(1, 'ben', 0), message(2, 'ann', 1), message(3, 'ben', 2), message(4, 'ben', 2)];
  expect(short(rows(all, [], 1))).toBe('day (m1) (m2) new (m3 m4)');
  expect(short(rows(all, [], 3))).toBe('day (m1) (m2) (m3) new (m4)');
  expect(short(rows(all, [], 4))).toBe('day (m1) (m2) (m3 m4)');
});

it('folds three or more deleted messages, also across days, but not across the line', () => {
  const folded = (signs: string, minutes: number, newAfter?: number) => {
    const messages = Array.from(signs, (_, at) => message(at + 1, 'ben', at * minutes));
    const is = (sign: string) => (one: Message) => signs[one.seq - 1] === sign;
    const input = { messages, hasOlder: false, pending: [], accountId: 'ann', newAfter };
    return short(rowsOf({ ...input, isGone: is('x'), isFolded: is('b') }));
  };
  expect(folded('xx.xxx.', 0)).toBe('day (m1 m2 m3) f4+f5+f6 (m7)');
  expect(folded('xxx.', 1_440)).toBe('day f1+f2+f3 day (m4)');
  expect(folded('xxxxxx', 0, 3)).toBe('day f1+f2+f3 new f4+f5+f6');
  expect(folded('xxxx', 0, 2)).toBe('day (m1 m2) new (m3 m4)');
  expect(folded('bxxxb', 0)).toBe('day f1 f2+f3+f4 f5');
});

it('has no line while older messages may be new too', () => {
  const all = [message(7, 'ben', 0), message(8, 'ben', 1)];
  expect(short(rows(all, [], 5, true))).toBe('day (m7 m8)');
  expect(short(rows(all, [], 5))).toBe('day new (m7 m8)');
  expect(short(rows(all, [], 6, true))).toBe('day new (m7 m8)');
});

it('goes on with what waits, whose row stays the same one when it is stored', () => {
  const before = rows([message(1, 'ann', 0)], [waiting('m2', 1), waiting('m3', 1)]);
  expect(short(before)).toBe('day (m1 m2 m3)');
  const after = rows([message(1, 'ann', 0), message(2, 'ann', 1)], [waiting('m3', 1)]);
  expect(after.map(({ key }) => key)).toEqual(before.map(({ key }) => key));
});

it('does not go back in time when the clock here is behind', () => {
  expect(short(rows([message(1, 'ann', 0)], [waiting('m2', -2_000)]))).toBe('day (m1 m2)');
});

it('tells what happened between messages in one row, which is never new', () => {
  const event = (seq: number, senderId: string) =>
    ({ ...message(seq, senderId, 0), event: { kind: 'joined' } }) as Message;
  const all = [message(1, 'ben', 0), event(2, 'ben'), event(3, 'cleo'), message(4, 'cleo', 0)];
  expect(short(rows(all))).toBe('day (m1) e2+e3 (m4)');
  expect(short(rows(all, [], 1))).toBe('day (m1) e2+e3 new (m4)');
});

it('has keys that differ', () => {
  const all = [message(1, 'ben', 0), { ...message(2, 'ann', 0), clientMessageId: 'm1' }];
  const keys = rows(all).map(({ key }) => key);
  expect(new Set(keys).size).toBe(keys.length);
});

it('folds what blocked people say, which is not new', () => {
  const all = [message(1, 'ann', 0), message(2, 'ben', 1), message(3, 'ben', 2), message(4, 'cleo', 2)];
  const input = { messages: all, hasOlder: false, pending: [], accountId: 'ann', newAfter: 1 };
  expect(short(rowsOf({ ...input, isFolded: ({ senderId }) => senderId === 'ben' }))).toBe(
    'day (m1) f2+f3 new (m4)',
  );
});
