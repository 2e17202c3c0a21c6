import { expect, it } from 'vitest';
import { decodeKey, isWithin } from '../../storage/kv/key-codec.js';
import { keyAs, keyIn, partitions } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { TableIndex } from './table-index.js';
import { defineTable } from './table.js';

const record = defineRecord('note', { text: kinds.text });
const notes = defineTable({ key: keyIn.user<[seq: number]>('x'), record });
const head = defineTable({ key: keyIn.user('xn'), record });
const shared = defineTable({ key: keyIn.service<[name: string]>('x'), record });
const names = defineTable({ key: keyAs<[name: string]>(partitions.handle), record });

it('builds, recognizes and takes apart the keys of each layout', () => {
  const keys = [notes.key('ann', 7), head.key('x'), shared.key('xn'), names.key('ops')];
  expect(keys.map(decodeKey)).toEqual([
    ['u', 'ann', 'x', 7],
    ['u', 'x', 'xn'],
    ['s', 'service', 'x', 'xn'],
    ['n', 'ops'],
  ]);
  const index = new TableIndex([notes, head, shared, names]);
  expect(keys.map((key) => index.of(key)?.partsOf(key) as unknown)).toEqual([
    ['ann', 7],
    ['x'],
    ['xn'],
    ['ops'],
  ]);
  expect(keys.map((key) => partitions.user.idOf(key))).toEqual(['ann', 'x', undefined, undefined]);
  expect(keys.map((key) => isWithin(key, notes.range('ann')))).toEqual([true, false, false, false]);
});

it('refuses two tables with the same keys', () => {
  expect(() => new TableIndex([notes, defineTable({ key: keyIn.user('x'), record })])).toThrow("'ux'");
});

it('refuses a change event that could tell the wrong people', () => {
  const declare = (key: typeof head.options.key, more: object) => () =>
    defineTable({ key, record, changeEvent: { list: 'saved', ...more } });
  expect(declare(keyIn.conversation('x'), { everybody: true })).toThrow('who is told');
  expect(declare(keyIn.service<[string]>('x'), {})).toThrow('who is told');
  expect(declare(keyIn.service<[string]>('x'), { recipient: String })).toThrow('who is told');
  expect(declare(keyIn.service<[string]>('x'), { recipient: String, catchUp: false })).not.toThrow();
});

it('fails for a damaged row only when its record is used', () => {
  const row = notes.row({ key: notes.key('ann', 7), value: Uint8Array.of(0xc1), revision: 3 });
  expect([row.parts, row.revision]).toEqual([['ann', 7], 3]);
  expect(() => row.record).toThrow('note');
});
