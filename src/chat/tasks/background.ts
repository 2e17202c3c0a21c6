import type { ChangeBatch } from '../../storage/kv/store.js';

/** Something that runs, or follows the store, for as long as the chat does. */
export interface Background {
  /** The feed is running by then. */
  start?(): void | Promise<void>;
  /** Called for each commit, after the subscribers; undefined: some were missed. */
  readonly take?: (batch: ChangeBatch | undefined) => void;
  /** Idempotent, and also called if `start` never was. */
  close?(): void | Promise<void>;
}
