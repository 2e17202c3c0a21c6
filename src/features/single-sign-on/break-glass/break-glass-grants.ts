import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Store, Write } from '../../../storage/kv/store.js';
import type { BreakGlassGrant } from './break-glass-tables.js';
import { readRecord } from '../../../chat/store-access/optimistic.js';
import { readPages } from '../../../chat/store-access/read-pages.js';
import { hasSchema } from '../../../chat/store-access/schema.js';
import { breakGlassTables } from './break-glass-tables.js';

const batchSize = 400;

/** By account id, including those that are being withdrawn. */
export async function readGrants(store: Pick<Store, 'read'>): Promise<ReadonlyMap<string, BreakGlassGrant>> {
  const [entries = []] = (await store.read([breakGlassTables.grant.range()])).results;
  return new Map(
    entries.map(({ key, value }) => [String(decodeKey(key).at(-1)), breakGlassTables.grant.decode(value)]),
  );
}

/** Undefined unless the person is named now. */
export async function findGrant(
  store: Pick<Store, 'read'>,
  accountId: string,
): Promise<BreakGlassGrant | undefined> {
  const stored = await readRecord(store, breakGlassTables.grant.key(accountId), breakGlassTables.grant);
  return stored?.record.withdrawn ? undefined : stored?.record;
}

/** Stores a provider's last verdict on a person, because not every refusal suspends or disables the account. */
export async function noteVerdict(
  store: Store,
  accountId: string,
  source: string,
  verdict: 'accepted' | 'refused',
): Promise<void> {
  if (!(await hasSchema(store, breakGlassTables.refusal.sinceSchema))) return;
  const key = breakGlassTables.refusal.key(accountId, source);
  const wasRefused = (await readRecord(store, key, breakGlassTables.refusal)) !== undefined;
  if (wasRefused === (verdict === 'refused')) return;
  const value = breakGlassTables.refusal.encode({ source });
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
  if (!(await hasSchema(store, breakGlassTables.refusal.sinceSchema))) return;
  const missing = new Set(accountIds);
  const writes: Write[] = [];
  for await (const { entries } of readPages(store, breakGlassTables.refusal.range(), batchSize)) {
    for (const { key } of entries) {
      const [accountId, refusedBy] = decodeKey(key).slice(-2);
      if (refusedBy === source && !missing.delete(String(accountId))) writes.push({ type: 'delete', key });
    }
  }
  const value = breakGlassTables.refusal.encode({ source });
  for (const id of missing)
    writes.push({ type: 'put', key: breakGlassTables.refusal.key(id, source), value });
  for (let at = 0; at < writes.length; at += batchSize)
    await store.commit({ reserve: true, checks: [], writes: writes.slice(at, at + batchSize) });
}

/** For an account that is being deleted. Idempotent. */
export async function forgetBreakGlass(store: Store, accountId: string): Promise<void> {
  const { results } = await store.read([
    { key: breakGlassTables.grant.key(accountId) },
    breakGlassTables.refusal.range(accountId),
  ]);
  const writes = results.flat().map(({ key }) => ({ type: 'delete' as const, key }));
  if (writes.length > 0) await store.commit({ reserve: true, checks: [], writes });
}
