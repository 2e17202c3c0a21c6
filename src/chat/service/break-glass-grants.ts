import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Store, Write } from '../../storage/kv/store.js';
import type { BreakGlassGrant } from '../tables/break-glass-tables.js';
import { tables } from '../tables/tables.js';
import { readRecord } from '../store-access/optimistic.js';
import { readPages } from '../store-access/read-pages.js';
import { firstSchemaWith, hasSchema } from '../store-access/schema.js';

const batchSize = 400;

/** By account id, including those that are being withdrawn. */
export async function readGrants(store: Pick<Store, 'read'>): Promise<ReadonlyMap<string, BreakGlassGrant>> {
  const [entries = []] = (await store.read([tables.breakGlassGrant.range()])).results;
  return new Map(
    entries.map(({ key, value }) => [String(decodeKey(key).at(-1)), tables.breakGlassGrant.decode(value)]),
  );
}

/** Undefined unless the person is named now. */
export async function findGrant(
  store: Pick<Store, 'read'>,
  accountId: string,
): Promise<BreakGlassGrant | undefined> {
  const stored = await readRecord(store, tables.breakGlassGrant.key(accountId), tables.breakGlassGrant);
  return stored?.record.withdrawn ? undefined : stored?.record;
}

/** Stores a provider's last verdict on a person, because not every refusal suspends or disables the account. */
export async function noteVerdict(
  store: Store,
  accountId: string,
  source: string,
  verdict: 'accepted' | 'refused',
): Promise<void> {
  if (!(await hasSchema(store, firstSchemaWith.breakGlass))) return;
  const key = tables.providerRefusal.key(accountId, source);
  const wasRefused = (await readRecord(store, key, tables.providerRefusal)) !== undefined;
  if (wasRefused === (verdict === 'refused')) return;
  const value = tables.providerRefusal.encode({ source });
  await store.commit({
    reserve: true,
    checks: [],
    writes: [wasRefused ? { type: 'delete', key } : { type: 'put', key, value }],
  });
}

/** For a source that judges all its people at once. Includes those who are not named, because they may be later. */
export async function replaceRefusals(
  store: Store,
  source: string,
  accountIds: readonly string[],
): Promise<void> {
  if (!(await hasSchema(store, firstSchemaWith.breakGlass))) return;
  const missing = new Set(accountIds);
  const writes: Write[] = [];
  for await (const { entries } of readPages(store, tables.providerRefusal.range(), batchSize)) {
    for (const { key } of entries) {
      const [accountId, refusedBy] = decodeKey(key).slice(-2);
      if (refusedBy === source && !missing.delete(String(accountId))) writes.push({ type: 'delete', key });
    }
  }
  const value = tables.providerRefusal.encode({ source });
  for (const id of missing) writes.push({ type: 'put', key: tables.providerRefusal.key(id, source), value });
  for (let at = 0; at < writes.length; at += batchSize)
    await store.commit({ reserve: true, checks: [], writes: writes.slice(at, at + batchSize) });
}

/** For an account that is being deleted. Idempotent. */
export async function forgetBreakGlass(store: Store, accountId: string): Promise<void> {
  const { results } = await store.read([
    { key: tables.breakGlassGrant.key(accountId) },
    tables.providerRefusal.range(accountId),
  ]);
  const writes = results.flat().map(({ key }) => ({ type: 'delete' as const, key }));
  if (writes.length > 0) await store.commit({ reserve: true, checks: [], writes });
}
