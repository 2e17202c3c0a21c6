import type { Logger } from 'pino';
import {
  newestSchema,
  oldestServedSchema,
  raiseSchema,
  readSchema,
  requireKnownSchema,
} from '../../chat/store-access/schema.js';
import { tables } from '../../chat/tables/tables.js';
import { StartError } from '../../process/start-error.js';
import type { Store } from '../../storage/kv/store.js';
import type { LmdbStore } from '../../storage/lmdb/lmdb-store.js';
import { isInForce, readHold } from './hold-file.js';
import { releaseFor } from './migrations.js';

export type SingleMigrationOptions = {
  readonly config: { readonly serverData: string };
  readonly logger: Pick<Logger, 'info' | 'warn'>;
  /** Runs before the data is upgraded, and returns where the backup is. Throws StartError. */
  readonly backUp: (store: Store) => Promise<string>;
};

/**
 * Backs up a single server's data, and raises it to the newest schema. If that is held or fails, data with a served schema stays
 * as it is. For older data, it throws StartError.
 */
export async function migrateSingle(store: LmdbStore, options: SingleMigrationOptions): Promise<void> {
  const schema = await readSchema(store);
  if (schema >= newestSchema) return;
  if (schema >= oldestServedSchema) {
    // The backup must not take the space of the reserve.
    await store.holdReserve();
    await migrate(store, schema, options).catch((err: unknown) =>
      options.logger.warn({ err, schema }, 'the data upgrade is postponed until the next start'),
    );
  } else if (!(await migrate(store, schema, options))) throw heldError(schema);
}

/** Throws SchemaError or StartError for data that may not be migrated. Call it before the store is opened for writing. */
export async function requireUsableData(store: Pick<Store, 'read'>, serverData: string): Promise<void> {
  await requireKnownSchema(store);
  const schema = await readSchema(store);
  if (schema < oldestServedSchema && isInForce(await readHold(serverData), schema)) throw heldError(schema);
}

function heldError(schema: number): StartError {
  return new StartError(
    `the upgrade is on hold, but this version cannot run on data with schema ${schema}. ` +
      `To end the hold, run "holdfast upgrade finalize". To keep it, go back to ${releaseFor(schema)}.`,
  );
}

/** Returns false if the upgrade is held. */
async function migrate(store: Store, schema: number, options: SingleMigrationOptions): Promise<boolean> {
  const { config, logger, backUp } = options;
  const isHeld = async (): Promise<boolean> => isInForce(await readHold(config.serverData), schema);
  if (await isHeld()) return false;
  // New data has no accounts yet, and nothing to go back to.
  const backup = (await store.count(tables.account.range())) > 0 ? await backUp(store) : undefined;
  // A backup can take minutes, during which `upgrade hold` still succeeds.
  if (await isHeld()) return false;
  await raiseSchema(store);
  if (backup !== undefined)
    logger.info(
      { backup },
      'the data was upgraded. To go back to the previous version, restore this backup.',
    );
  return true;
}
