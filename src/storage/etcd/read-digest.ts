import { createHash } from 'node:crypto';
import type { ReadRequest, Revision, Snapshot } from '../kv/store.js';

/** Returns whether another node gets the same digest for a read at this revision. */
export type ConfirmRead = (
  requests: readonly ReadRequest[],
  revision: Revision,
  digest: Uint8Array,
) => Promise<boolean>;

/** Nodes of different versions compare this digest, so its form must not change. */
export function readDigest({ results }: Snapshot): Uint8Array {
  const hash = createHash('sha256');
  for (const { key, value, revision } of results.flat())
    hash.update(`${revision} ${key.length} ${value.length} `).update(key).update(value);
  return hash.digest();
}
