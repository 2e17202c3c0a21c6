import { setTimeout as delay } from 'node:timers/promises';
import { oldestServedSchema, raiseSchema, readSchema } from '../../chat/store-access/schema.js';
import type { Store } from '../../storage/kv/store.js';
import { StartError } from '../../process/start-error.js';

/** Milliseconds for the nodes of a new cluster to agree on a schema. */
const patience = 20_000;
const interval = 250;

/**
 * Waits until an empty store has a served schema that supports `schema`. A single server raises its schema itself; in a cluster, the
 * nodes raise it to the newest that all of them know. Throws StartError.
 */
export async function awaitSchema(
  store: Store,
  {
    alone,
    schema,
    signal,
  }: { readonly alone: boolean; readonly schema: number; readonly signal: AbortSignal },
): Promise<void> {
  if (alone) return raiseSchema(store);
  const until = performance.now() + patience;
  for (;;) {
    signal.throwIfAborted();
    const current = await readSchema(store);
    if (Math.max(schema, oldestServedSchema) <= current) return;
    if (performance.now() > until) {
      throw new StartError(
        `the file needs schema ${Math.max(schema, oldestServedSchema)}, but the cluster only supports up to ${current}. Upgrade every node to this version first.`,
      );
    }
    await delay(interval);
  }
}
