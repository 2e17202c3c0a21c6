import { StoreError } from './store-error.js';
import type { ReadRequest } from './store.js';

/** A stored value is not the one that was written. The other rows can still be read. */
export class DamagedValue extends StoreError {
  /** UNAVAILABLE: another node may have a valid copy. */
  constructor(
    code: 'CORRUPT' | 'UNAVAILABLE' = 'CORRUPT',
    message = 'a stored record does not match its checksum (docs/admin/damaged-data.md#damaged-records)',
  ) {
    super(code, message);
  }
}

/** Hears of a read that has met a damaged value. Returns whether another node may have a valid copy. */
export type DamageListener = (request: ReadRequest) => boolean;
