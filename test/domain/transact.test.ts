import { expect, it, onTestFinished } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { BucketFailure } from '../../src/chat/errors/unreadable-pack.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { newestSchema, raiseSchema } from '../../src/chat/store-access/schema.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { keyIn } from '../../src/chat/tables/partitions.js';
import { defineRecord, kinds } from '../../src/chat/tables/record.js';
import { defineTable } from '../../src/chat/tables/table.js';
import { DurableTimers } from '../../src/chat/tasks/durable-timers.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { silentLogger } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const record = defineRecord('counter', { count: kinds.number });
const counters = defineTable({ key: keyIn.user<[name: string]>('x'), record });
const counter = counters.at('ann', 'a');

async function open() {
  const store = await LmdbStore.open({ folder: await temporaryFolder() });
  onTestFinished(async () => store.close());
  return store;
}

async function increment(store: Store) {
  await transact(store, async (tx) => {
    tx.put(counter, { count: ((await tx.readRow(counter))?.record.count ?? 0) + 1 });
  });
}

it('loses none of several concurrent changes, also while the row does not exist', async () => {
  const store = await open();
  await Promise.all(Array.from({ length: 8 }, async () => increment(store)));
  expect((await readRow(store, counter))?.record).toEqual({ count: 8 });
});

it('returns and checks the rows of nested queries', async () => {
  const store = await open();
  const other = counters.at('ann', 'b');
  const seen: unknown[] = [];
  await transact(store, async (tx) => {
    const [nothing, [[row], all]] = await tx.read([undefined, [[counter], counters.range('ann')]]);
    seen.push([nothing, row?.record.count, all.length]);
    if (!row) await increment(store);
    tx.put(other, { count: 1 });
  });
  expect(seen).toEqual([
    [undefined, undefined, 0],
    [undefined, 1, 1],
  ]);
});

it('refuses only on rows that were current at the same time', async () => {
  const store = await open();
  const seen: unknown[] = [];
  const refusal = transact(store, async (tx) => {
    const row = await tx.readRow(counter);
    seen.push(row?.record.count);
    if (seen.length < 3) await increment(store);
    throw new ChatError(seen.length < 3 ? 'PASSWORD_MISSING' : 'USERNAME_MISSING');
  });
  await expect(refusal).rejects.toMatchObject({ reason: 'USERNAME_MISSING' });
  expect(seen).toEqual([undefined, 1, 2]);
});

it.each([new StoreError('UNKNOWN_OUTCOME', 'the response is lost'), new ChatError('OUTCOME_UNKNOWN')])(
  'does not run again after an unknown outcome inside its work ($name)',
  async (error) => {
    const store = await open();
    const failure = transact(store, async (tx) => {
      await tx.readRow(counter);
      await increment(store);
      throw error;
    });
    await expect(failure).rejects.toBe(error);
    expect((await readRow(store, counter))?.record).toEqual({ count: 1 });
  },
);

it('never repeats a commit of unknown outcome', async () => {
  const store = await open();
  const lossy = {
    read: store.read.bind(store),
    async commit(commit) {
      await store.commit(commit);
      throw new StoreError('UNKNOWN_OUTCOME', 'the response is lost');
    },
  } as Store;
  await expect(increment(lossy)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
  expect((await readRow(store, counter))?.record).toEqual({ count: 1 });
});

it("writes no row before the store has its table's schema", async () => {
  const store = await open();
  const row = defineTable({ key: keyIn.user('y'), record, sinceSchema: newestSchema }).at('ann');
  const write = async () => transact(store, (tx) => tx.put(row, { count: 1 }));
  await expect(write()).rejects.toMatchObject({ reason: 'UPGRADE_UNFINISHED' });
  expect(await readRow(store, row)).toBeUndefined();
  await raiseSchema(store);
  await write();
  expect(await readRow(store, row)).toBeDefined();
});

it('does not take a limited range for the whole one', async () => {
  const store = await open();
  await increment(store);
  await expect(transact(store, (tx) => tx.delete(counters.range('ann').first(1)))).rejects.toThrow('limit');
  expect(await readRow(store, counter)).toBeDefined();
});

it('fires the later timers although one needs a pack that cannot be read', async () => {
  const store = await open();
  const fired: number[] = [];
  const timers = new DurableTimers({
    context: { store, now: () => 10, logger: silentLogger } as never,
    name: 'test',
    table: defineTable({ key: keyIn.service<[time: number]>('x'), record: defineRecord('timer', {}) }),
    isMyTurn: () => true,
    inOrder: true,
    async fire(time) {
      if (time === 1) throw new BucketFailure(undefined);
      fired.push(time);
      return Promise.resolve('done');
    },
  });
  for (const time of [1, 2, 11]) await timers.set(time);
  expect([await timers.round(), fired]).toEqual([11, [2]]);
});
