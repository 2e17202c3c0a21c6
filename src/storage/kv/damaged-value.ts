import { StoreError } from './store-error.js';
import type { Key, ReadRequest } from './store.js';

/** A stored value is not the one that was written. The other rows can still be read. */
export class DamagedValue extends StoreError {
  /** Of the damaged row, if it is known. */
  key: Key | undefined;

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

/** Whether the error comes from stored data that is damaged or can't be decoded, on this node at least. */
export function isBadData(error: unknown): error is StoreError {
  return error instanceof DamagedValue || (error instanceof StoreError && error.code === 'CORRUPT');
}
