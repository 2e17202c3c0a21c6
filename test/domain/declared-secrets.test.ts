import { expect, it } from 'vitest';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { keyIn } from '../../src/chat/tables/partitions.js';
import { defineRecord } from '../../src/chat/tables/record.js';
import { defineTable } from '../../src/chat/tables/table.js';
import { allAuditActions, allSecrets, features } from '../../src/features/features.js';
import { revocableRows } from '../../src/features/secrets/secret.js';
import { startBotWorld } from '../testkit/domain/bots.js';

const record = defineRecord('test link', {});
const words = { noun: 'test link', advice: 'Create new ones.' };

it.each(['user', 'conversation', 'service'] as const)(
  'a rotation deletes the declared rows of a table in the %s partition',
  async (partition) => {
    const { store, ann, id } = await startBotWorld();
    const table = defineTable({ key: keyIn[partition]('zzz') as never, record });
    const prefix = { user: [ann.accountId], conversation: [id], service: [] }[partition];
    await transact(store, (tx) => {
      for (const hash of ['a', 'b']) tx.put(table.at(...prefix, hash), {});
    });
    const step = revocableRows('test_links', table, words).rotation?.replace;
    const rotate = async () =>
      step?.run({ context: { store } } as never, { replacesKeys: false, signal: undefined });
    expect([await rotate(), await rotate()]).toEqual([2, 0]);
    expect(await readRows(store, table.startingWith(...prefix))).toEqual([]);
    expect(step?.text(2)).toBe('Revoked 2 test links. Create new ones.');
  },
);

it('has the secrets and audit actions of every descriptor', () => {
  expect(allSecrets).toEqual(expect.arrayContaining(features.flatMap(({ secrets = [] }) => secrets)));
  expect(allSecrets.map(({ id }) => id)).toEqual(
    expect.arrayContaining(['heartbeat_urls', 'channel_invitations']),
  );
  expect(allAuditActions.map(([action]) => action)).toEqual(
    expect.arrayContaining(['monitor.create', 'sign-in']),
  );
});
