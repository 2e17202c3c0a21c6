import type { ReadOptions, Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { tables } from '../tables/tables.js';
import { optimistically } from './optimistic.js';
import { readRow } from './read-rows.js';

/**
 * The newest schema that this program supports. The program reads data of all older schemas too. It writes
 * newer record versions only once the store's schema permits it, because then every program that uses the
 * store can read them (docs/development/design/schema.md).
 */
export const newestSchema = 9;

/** The oldest schema on which the chat runs. Older data is migrated first (src/node/migrations). */
export const oldestServedSchema = 8;

/** The first schema that permits each of these fields and behaviors. A new kind of row has `sinceSchema` in its table. */
export const firstSchemaWith = {
  quietEscalations: 9,
  backupDisk: 9,
} as const;

/** The schema of a store. A store without a schema record has schema 1. */
export async function readSchema(store: Pick<Store, 'read'>, options?: ReadOptions): Promise<number> {
  const stored = await readRow(store, tables.schema.at(), options);
  return stored?.record.version ?? 1;
}

/** The last known schema of each store. A schema never decreases. */
const schemas = new WeakMap<object, number>();

/** Throws UPGRADE_UNFINISHED while a program without this schema may be using the store. */
export async function requireSchema(
  store: Pick<Store, 'read'>,
  wanted: number,
  options?: ReadOptions,
): Promise<void> {
  if (!(await hasSchema(store, wanted, options))) throw new ChatError('UPGRADE_UNFINISHED');
}

/** Whether all programs that may use the store know this schema. */
export async function hasSchema(
  store: Pick<Store, 'read'>,
  wanted: number,
  options?: ReadOptions,
): Promise<boolean> {
  const known = schemas.get(store) ?? 0;
  if (known >= wanted) return true;
  const schema = await readSchema(store, options);
  schemas.set(store, schema);
  return schema >= wanted;
}

/** The data needs a newer program. The message is one line for the operator. */
export class SchemaError extends Error {
  override readonly name = 'SchemaError';
}

/** Throws SchemaError if the store has a newer schema than this program supports. */
export async function requireKnownSchema(store: Pick<Store, 'read'>): Promise<void> {
  const schema = await readSchema(store);
  if (schema <= newestSchema) return;
  throw new SchemaError(
    `the data was written by a newer Holdfast (schema ${schema}, this program supports ${newestSchema}): use the newer version`,
  );
}

/** Raises the store's schema. Call this only when no older program uses the store. */
export async function raiseSchema(store: Store, version: number = newestSchema): Promise<void> {
  const place = tables.schema.at();
  // Without `transact`, which builds on this file.
  await optimistically(async () => {
    const stored = await readRow(store, place);
    if ((stored?.record.version ?? 1) >= version) return true;
    const { ok } = await store.commit({
      reserve: true,
      checks: [{ key: place.key, revision: stored?.revision ?? null }],
      writes: [{ type: 'put', ...place.with({ version }) }],
    });
    return ok || undefined;
  });
}
