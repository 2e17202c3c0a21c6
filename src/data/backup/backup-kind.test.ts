import { expect, it } from 'vitest';
import { keys } from '../../chat/store-keys/keys.js';
import { notifiedKeys } from '../../chat/store-keys/notified-keys.js';
import { pushKeys } from '../../chat/store-keys/push-keys.js';
import { serviceKeys } from '../../chat/store-keys/service-keys.js';
import { signInKeys } from '../../chat/store-keys/sign-in-keys.js';
import { urgentKeys } from '../../chat/store-keys/urgent-keys.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';
import { backupParts, kindOf } from './backup-kind.js';

/**
 * Keys that describe a store itself. They are not in backups, because the restored store has its own. All
 * others are.
 */
const ofTheStore = [
  'incarnation',
  'rewind',
  'reopening',
  'schema',
  'yieldRequest',
  'retained',
  'ownersProvided',
  'linkSecret',
  'signingKey',
  'sealSecret',
  'backupSecret',
  'importMarker',
  'pushPosition',
];

/**
 * One key of every kind, with the name of the function that makes it. The parts of the keys are valid for all
 * kinds.
 */
const makers: readonly (readonly [string, unknown])[] = [
  ...Object.entries(keys),
  ...Object.entries(serviceKeys),
  ...Object.entries(pushKeys),
  ...Object.entries(signInKeys),
  ...Object.entries(urgentKeys),
  ...Object.entries(notifiedKeys),
];
const stored = makers.flatMap(([name, one]): [string, Key][] => {
  const make = one as (...parts: string[]) => Key | KeyRange;
  const made = make(...Array.from({ length: make.length }, () => 'acts'));
  return made instanceof Uint8Array ? [[name, made]] : [];
});

const isIn = (key: Key, { start, end }: KeyRange) =>
  Buffer.compare(start, key) <= 0 && Buffer.compare(key, end) < 0;

it('every kind of key is known, as one of its own, and is in one part that is read', () => {
  const backedUp = stored.filter(([name]) => !ofTheStore.includes(name) && name !== 'loginTicket');
  const kinds = backedUp.map(([name, key]) => ({ name, key, kind: kindOf(key) }));
  expect(kinds.filter(({ kind }) => !kind).map(({ name }) => name)).toEqual([]);
  expect(new Set(kinds.map(({ kind }) => kind?.name)).size).toBe(backedUp.length);
  for (const { name, key, kind } of kinds) {
    const parts = backupParts.filter(({ part, range }) => part === kind?.part && isIn(key, range));
    expect([name, parts.length]).toEqual([name, 1]);
  }
});

it('login tickets are left out', () => {
  expect(kindOf(keys.loginTicket('account', 'hash'))?.part).toBe('none');
});

it('what a store notes of itself is in no part', () => {
  const own = stored.filter(([name]) => ofTheStore.includes(name));
  expect(own.map(([name]) => name)).toEqual(ofTheStore);
  for (const [name, key] of own) {
    const parts = backupParts.filter(({ range }) => isIn(key, range));
    expect([name, kindOf(key), parts]).toEqual([name, undefined, []]);
  }
});
