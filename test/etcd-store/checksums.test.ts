import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readFolderCopy } from '../../src/node/survivor/folder-copy.js';
import { MemberCopy } from '../../src/storage/etcd-files/member-copy.js';
import { EtcdMoment } from '../../src/storage/etcd/etcd-moment.js';
import { EtcdStore, type EtcdStoreOptions } from '../../src/storage/etcd/etcd-store.js';
import { take, text, write } from '../../src/storage/kv/contract/fixture.js';
import { DamagedValue } from '../../src/storage/kv/damaged-value.js';
import { limits } from '../../src/storage/kv/limits.js';
import type { Moment } from '../../src/storage/kv/moment.js';
import { toStored } from '../../src/storage/kv/value-checksum.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { EtcdCluster } from '../testkit/etcd/etcd-cluster.js';
import { lifetime, shared } from '../testkit/lifetime.js';
import { flipInFile } from '../testkit/store/flip-in-file.js';
import { setSchema } from '../testkit/store/set-schema.js';

const call = { deadline: 10_000 };
const rowOf = (key: string, value: string) => ({
  type: 'put' as const,
  key: Buffer.from(key),
  value: Buffer.from(value),
});
const [a, b] = [rowOf('a', '1000 euros'), rowOf('b', 'other')];
const texts = async (from: Moment, { key }: typeof a) =>
  (await from.read([{ key }])).results.flat().map(({ value }) => text(value));

const one = shared(async () => {
  const cluster = await EtcdCluster.start(1);
  lifetime()(async () => cluster.stop());
  return cluster;
});

async function open(prefix: string, options: Partial<EtcdStoreOptions> = {}) {
  const { client = one().member(0).client } = options;
  const store = await EtcdStore.open({ client, prefix, ...options });
  onTestFinished(async () => store.close());
  const raise = async (schema: number) => {
    const { revision } = await store.read([]);
    await setSchema(store, schema);
    await take(store, revision, 1);
  };
  const storedBytes = async () =>
    (await client.range({ key: Buffer.from(`${prefix}a`) }, call)).kvs[0]?.value.length;
  return { store, client, raise, storedBytes };
}

it('adds checksums from schema 8 on, also to the largest forwarded value and after a restart', async () => {
  const { store, raise, storedBytes } = await open('schema/');
  await raise(7);
  await write(store, a);
  expect(await storedBytes()).toBe(a.value.length);
  await raise(8);
  expect(await texts(store, a)).toEqual(['1000 euros']);
  await store.commitHere(
    { checks: [], writes: [{ ...a, value: Buffer.alloc(limits.valueBytes) }] },
    Infinity,
  );
  expect(await storedBytes()).toBe(limits.valueBytes + 5);
  await write((await open('schema/')).store, a);
  expect(await storedBytes()).toBe(a.value.length + 5);
});

it('refuses a damaged value in reads, moments and the feed, and serves the other rows', async () => {
  const onDamage = vi.fn(() => true);
  const prefix = 'damage/';
  const { store, client, raise } = await open(prefix, { onDamage });
  await raise(8);
  const { revision } = await store.read([]);
  const live = take(store, revision, 1).catch((error: unknown) => error);
  const value = { key: Buffer.from(`${prefix}a`), value: toStored(a.key, a.value, true).fill(0x39, 1, 2) };
  await client.txn({ success: [{ request: { case: 'requestPut', value } }] }, call);
  expect(await live).toMatchObject({ code: 'COMPACTED' });
  await eventually('the feed has reported it', () => onDamage.mock.calls.length > 0);
  await expect(take(store, revision, 1)).rejects.toMatchObject({ code: 'COMPACTED' });

  const later = take(store, (await store.read([])).revision, 1);
  await write(store, b);
  expect((await later)[0]?.changes.map((change) => 'value' in change && text(change.value))).toEqual([
    'other',
  ]);
  expect(await Promise.allSettled([texts(store, a), texts(store, b)])).toMatchObject([
    { reason: { code: 'UNAVAILABLE' } },
    { value: ['other'] },
  ]);
  const moment = await EtcdMoment.open({ client, prefix });
  onTestFinished(async () => moment.close());
  await expect(texts(moment, a)).rejects.toThrow(DamagedValue);
  expect(await texts(moment, b)).toEqual(['other']);
});

it('has only rows without a checksum confirmed, as they were at the revision of the read', async () => {
  const confirm = vi.fn<NonNullable<EtcdStoreOptions['confirm']>>().mockResolvedValue(false);
  const { store, raise } = await open('confirm/', { confirm });
  await write(store, a);
  await raise(8);
  await write(store, b);
  await store.read([{ key: b.key }], { confirm: true });
  await expect(store.read([{ key: a.key }], { confirm: true })).rejects.toMatchObject({
    code: 'UNAVAILABLE',
  });
  const [requests = [], revision = 0, digest] = confirm.mock.lastCall ?? [];
  await write(store, rowOf('a', 'newer'));
  expect(await store.digest(requests, revision)).toEqual(digest);
  expect(await store.digest(requests, 0)).not.toEqual(digest);
});

it('a survivor with a flipped bit counts as damaged, and is read from its log', async () => {
  const cluster = await EngineCluster.start(1, { maintenance: { poll: 600_000 } });
  const { client, folder } = cluster.get('node1');
  const { store, raise } = await open('d/', { client });
  await raise(8);
  await write(store, a, { type: 'put', ...tables.incarnation.at().with({ id: 'one' }) });
  await store.close();
  await cluster.closeNode('node1');
  flipInFile(join(folder.path, 'etcd', 'member', 'snap', 'db'), '1000 euros');

  const database = await MemberCopy.open(join(folder.path, 'etcd'));
  onTestFinished(async () => database.close());
  await expect(texts(database, a)).rejects.toThrow(DamagedValue);
  database.salvage = true;
  expect(await texts(database, a)).toEqual(['9000 euros']);

  const { copy, salvaged } = await readFolderCopy(folder.path, folder.record, {});
  onTestFinished(async () => copy.close());
  expect(salvaged).toMatchObject({ kind: 'database', basis: 'log' });
  expect(await texts(copy, a)).toEqual(['1000 euros']);
});
