import { expect, it } from 'vitest';
import type { EncryptedPlace, EncryptionRecord, EncryptionStep } from '../../history/encryption-record.js';
import { Findings } from '../violation.js';
import { checkEncryption } from './encryption.js';

/** `early`: it began this many steps before its end. */
type Told = EncryptionStep & { readonly failure?: string; readonly early?: number };

const ann = { person: 'ann', device: 'ann-0' };
const ben = { person: 'ben', device: 'ben-1' };

function stepsIn(place: EncryptedPlace) {
  return {
    add: { op: 'add', person: 'ben', place },
    remove: { op: 'remove', person: 'ben', place },
    send: { op: 'send', ...ann, place, message: 'm', text: 'text' },
    edit: { op: 'edit', ...ann, place, message: 'm', text: 'edited' },
    read: { op: 'listAll', ...ben, place, messages: [{ message: 'm', state: 'confirmed', text: 'text' }] },
    unread: { op: 'listAll', ...ben, place, messages: [{ message: 'm', state: 'missingKey' }] },
    probe: { op: 'probe', ...ben, place, opened: ['text'] },
    decide: { op: 'decide', ...ben, place, about: 'ann', standing: 'changed', identity: 1 },
  } as const;
}

const { add, remove, send, edit, read, unread, probe, decide } = stepsIn('all');
const since = stepsIn('sinceJoining');
const [backUp, restore] = [{ op: 'backUp' }, { op: 'restore' }] as const;
const reset = { op: 'reset', person: 'ben', device: 'ben-2' } as const;

function findingsOf(steps: readonly Told[], isThorough = false) {
  const all: readonly Told[] = [{ op: 'recover', ...ben }, ...steps];
  const records = all.map((step, i): EncryptionRecord => {
    return {
      ...step,
      type: 'encryption',
      start: 10 * (i - (step.early ?? 0)) + (step.early ? 1 : 0),
      at: 10 * i + 5,
    };
  });
  const findings = new Findings();
  checkEncryption(records, isThorough, findings);
  return findings.all;
}

it.each<[string, readonly Told[], ...string[]]>([
  ['a member reads', [add, send, read, probe]],
  ['a member lacks a key', [add, send, unread], 'unreadable'],
  ['an event lacks a key', [add, send, { ...unread, op: 'receive' }], 'unreadable'],
  ['shared history lacks a key', [send, add, unread], 'unreadable'],
  ['the history is still being shared', [send, add, { ...unread, early: 1 }]],
  ['the keys were replaced elsewhere', [add, send, reset, unread]],
  ['the new keys have arrived', [add, send, reset, { op: 'recover', ...ben }, unread], 'unreadable'],
  ['a message is absent', [send, add, { ...read, messages: [] }], 'missing'],
  ['a failed send is absent', [add, { ...send, failure: 'SESSION_ENDED' }, { ...read, messages: [] }]],
  ['hidden history is absent', [since.send, since.add, { ...since.read, messages: [] }]],
  [
    'a message is there twice',
    [add, send, { ...read, messages: [...read.messages, ...read.messages] }],
    'repeated',
  ],
  ['an edit is undone', [add, send, edit, read], 'wrong-text'],
  ['an edit is under way', [add, send, edit, { ...read, early: 1 }]],
  ['a removed member decrypts', [add, remove, send, probe], 'removed-member-reads'],
  ['a send races with the removal', [add, remove, { ...send, early: 1 }, probe]],
  ['a member is back, with history', [add, remove, send, add, probe]],
  [
    'a member is back, without',
    [since.add, since.remove, since.send, since.add, since.probe],
    'removed-member-reads',
  ],
  ['a newcomer decrypts', [since.send, since.add, since.probe], 'newcomer-reads'],
  ['a revoked device decrypts', [add, { op: 'revoke', ...ben }, send, probe], 'ended-device-reads'],
  ['a stolen device decrypts', [add, { ...reset, stolen: ben.device }, send, probe], 'ended-device-reads'],
  ['a revoked device keeps old keys', [add, send, { op: 'revoke', ...ben }, probe]],
  ['a restore loses a message', [add, backUp, send, restore, { ...read, messages: [] }]],
  ['a restore loses a key', [add, send, backUp, restore, unread], 'unreadable'],
  ['a restore undoes a removal', [add, backUp, remove, restore, send, probe], 'removed-member-reads'],
  ['an unchanged key is questioned', [decide], 'false-alarm'],
  ['a changed key is questioned', [{ op: 'reset', ...ann }, decide]],
  [
    'a foreign key is shown',
    [
      { op: 'reset', ...ann },
      { ...decide, identity: -1 },
    ],
    'false-alarm',
  ],
  ['a member is questioned', [{ ...decide, standing: 'unannounced' }], 'false-alarm'],
  ['a member is refused', [add, { ...send, ...ben, failure: 'ENCRYPTION_MISMATCH' }], 'failed'],
  ['a removed member is refused', [add, remove, { ...send, ...ben, failure: 'CONVERSATION_NOT_FOUND' }]],
])('judges that %s', (_, steps, ...kinds) => {
  expect(findingsOf(steps).flatMap(({ promise, kind }) => (promise === 'G18' ? kind : []))).toEqual(kinds);
});

it('asks only a thorough run for messages that were kept secret', () => {
  const short = [add, send, read, probe, { op: 'finish' } as const];
  expect(findingsOf(short)).toEqual([]);
  expect(findingsOf(short, true)).toHaveLength(3);
  expect(findingsOf(short.slice(0, -1))).toMatchObject([{ kind: 'encryption-unproven' }]);
  expect(findingsOf([add, send, read, { op: 'finish' }])).toMatchObject([{ kind: 'encryption-unproven' }]);
});
