import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { readImport } from '../../chat/packs/packable-import.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { readDataState, type DataState } from './data-state.js';

/** Milliseconds between reads of the store. */
const pollInterval = 500;

export type AwaitOptions = {
  readonly config: Config;
  readonly logger: Pick<Logger, 'warn'>;
  /** Also waits while the store is empty, because an empty service would let strangers register. */
  readonly isExpected: boolean;
  /** Called once if the wait is for an import that fits only if the nodes pack it. */
  readonly onLargeImport?: (() => Promise<void>) | undefined;
};

/**
 * Resolves once no restore or import is unfinished. Throws StartError if an empty single server expects one, because it
 * can't be restored while it runs, and StoreError once the store is closed.
 */
export async function awaitRestore(
  store: Pick<Store, 'read'>,
  { config, logger, isExpected, onLargeImport }: AwaitOptions,
): Promise<Exclude<DataState, 'partial'>> {
  let warned = false;
  let isLarge = false;
  for (;;) {
    const state = (await unlessUnavailable(readDataState(store)))?.state;
    if (state === 'whole' || (state === 'empty' && !isExpected)) return state;
    if (state !== undefined && !warned) {
      if (!config.cluster) {
        throw new StartError(
          `"await_restore" is set, but ${config.serverData} has no accounts. Correct "server_data", or run "holdfast restore FILE CONFIG.json" first.`,
        );
      }
      logger.warn(
        state === 'empty' && config.awaitRestore
          ? `"await_restore" is set, so this node is waiting for data. Run "holdfast restore FILE CONFIG.json --node-id ${config.cluster.nodeId}" on one node.`
          : 'this node is waiting for a restore or import to finish. If it was interrupted, run it again.',
      );
      warned = true;
    }
    if (state === 'partial' && !isLarge) {
      isLarge = (await unlessUnavailable(readImport(store))) === 'packable';
      if (isLarge) await onLargeImport?.();
    }
    await sleep(pollInterval);
  }
}

/** Undefined while the store does not answer. */
async function unlessUnavailable<T>(read: Promise<T>): Promise<T | undefined> {
  try {
    return await read;
  } catch (error) {
    if (error instanceof StoreError && error.code === 'UNAVAILABLE') return undefined;
    throw error;
  }
}
