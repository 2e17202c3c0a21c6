import type { Store } from '../../../../storage/kv/store.js';
import { read, readRow, readRowPages } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact } from '../../../../chat/store-access/transaction.js';
import type { RefOf } from '../../../../chat/tables/table.js';
import { breakGlassTables, type BreakGlassGrant } from './break-glass-tables.js';

const batchSize = 400;

type RefusalChange = { readonly place: RefOf<typeof breakGlassTables.refusal>; readonly wasRefused: boolean };

/** By account id, including those that are being withdrawn. */
export async function readGrants(store: Pick<Store, 'read'>): Promise<ReadonlyMap<string, BreakGlassGrant>> {
  const [grants] = await read(store, [breakGlassTables.grant.range()]);
  return new Map(grants.map(({ parts: [accountId], record }) => [accountId, record]));
}

/** Undefined unless the person is named now. */
export async function findGrant(
  store: Pick<Store, 'read'>,
  accountId: string,
): Promise<BreakGlassGrant | undefined> {
  const stored = await readRow(store, breakGlassTables.grant.at(accountId));
  return stored?.record.withdrawn ? undefined : stored?.record;
}

/** Stores a provider's last verdict on a person, because not every refusal suspends or disables the account. */
export async function noteVerdict(
  store: Store,
  accountId: string,
  source: string,
  verdict: 'accepted' | 'refused',
): Promise<void> {
  const place = breakGlassTables.refusal.at(accountId, source);
  const wasRefused = (await readRow(store, place)) !== undefined;
  if (wasRefused !== (verdict === 'refused')) await toggleRefusals(store, source, [{ place, wasRefused }]);
}

/** For a source that judges all its people at once. Includes those who are not named, because they may be later. */
export async function replaceRefusals(
  store: Store,
  source: string,
  accountIds: readonly string[],
): Promise<void> {
  const missing = new Set(accountIds);
  const changes: RefusalChange[] = [];
  for await (const page of readRowPages(store, breakGlassTables.refusal.range(), batchSize)) {
    for (const place of page) {
      const [accountId, refusedBy] = place.parts;
      if (refusedBy === source && !missing.delete(accountId)) changes.push({ place, wasRefused: true });
    }
  }
  for (const id of missing)
    changes.push({ place: breakGlassTables.refusal.at(id, source), wasRefused: false });
  for (let at = 0; at < changes.length; at += batchSize)
    await toggleRefusals(store, source, changes.slice(at, at + batchSize));
}

async function toggleRefusals(
  store: Store,
  source: string,
  changes: readonly RefusalChange[],
): Promise<void> {
  await tryTransact(store, (tx) => {
    for (const { place, wasRefused } of changes) {
      if (wasRefused) tx.delete(place);
      else tx.put(place, { source });
    }
    tx.useReserve();
  });
}

/** For an account that is being deleted. Idempotent. */
export async function forgetBreakGlass(store: Store, accountId: string): Promise<void> {
  const [grant, refusals] = await read(store, [
    breakGlassTables.grant.at(accountId),
    breakGlassTables.refusal.range(accountId),
  ]);
  await deleteRows(store, grant ? [grant, ...refusals] : refusals);
}
