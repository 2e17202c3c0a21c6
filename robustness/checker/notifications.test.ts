import { expect, it } from 'vitest';
import type { NotificationHistory } from '../history/notification-record.js';
import { checkNotifications } from './notifications.js';

const sent = [1, 2, 3].map((seq) => ({ conversation: 'g', seq, text: `text ${seq}`, begun: seq * 10_000 }));
const taken = (seq: number, at: number, person = 'ann') => ({
  person,
  conversation: 'g',
  seq,
  text: `text ${seq}`,
  quiet: false,
  at,
});
const right: NotificationHistory = {
  sent,
  taken: [taken(1, 10_100), taken(3, 30_100), taken(3, 30_200, 'ben')],
  absences: [{ person: 'ann', conversation: 'g', from: 15_000, to: 25_000 }],
  deaths: [50_000],
  last: [{ conversation: 'g', seq: 3, people: ['ann', 'ben'] }],
};

function kinds(changed: Partial<NotificationHistory>): readonly string[] {
  return checkNotifications({ ...right, ...changed }).findings.all.map(({ kind }) => kind);
}

it('finds who is told twice, wrongly or never', () => {
  expect(kinds({})).toEqual([]);
  expect(kinds({ taken: [...right.taken, taken(1, 12_000)] })).toEqual(['told-twice']);
  expect(kinds({ taken: [...right.taken, { ...taken(1, 12_000), quiet: true }] })).toEqual([]);
  expect(kinds({ taken: [...right.taken, taken(2, 20_100)] })).toEqual(['not-theirs']);
  expect(kinds({ taken: [...right.taken, taken(4, 40_100)] })).toEqual(['invented']);
  expect(kinds({ taken: [...right.taken, { ...taken(2, 20_100, 'ben'), text: 'text 1' }] })).toEqual([
    'text',
  ]);
  expect(kinds({ taken: right.taken.slice(0, 2) })).toEqual(['never-told']);
  expect(kinds({ deaths: [] })).toEqual(['no-death']);
});

it('lets a node that dies before its note tell once more', () => {
  const history = { ...right, taken: [...right.taken, taken(1, 14_000)], deaths: [10_300] };
  expect(checkNotifications(history)).toMatchObject({ repeated: 1 });
  expect(kinds(history)).toEqual([]);
});
