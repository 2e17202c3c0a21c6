import { limits } from './limits.js';
import { StoreError } from './store-error.js';
import type { Commit, Key, KeyRange, ReadRequest } from './store.js';

function invalid(message: string): StoreError {
  return new StoreError('INVALID', message);
}

function validateKey(key: Key): number {
  if (key.length === 0) throw invalid('a key must be at least 1 byte');
  if (key.length > limits.keyBytes) throw invalid(`a key must be at most ${limits.keyBytes} bytes`);
  return key.length;
}

/** Throws `INVALID` unless both ends are valid keys. An empty range is valid. */
export function validateRange(range: KeyRange): number {
  return validateKey(range.start) + validateKey(range.end);
}

/** Throws `INVALID` if a read is malformed or exceeds a limit. */
export function validateRead(requests: readonly ReadRequest[]): void {
  if (requests.length > limits.readRequests)
    throw invalid(`a read must have at most ${limits.readRequests} requests`);
  for (const request of requests) {
    if ('key' in request) {
      validateKey(request.key);
      continue;
    }
    validateRange(request);
    const limit = request.limit ?? limits.readEntries;
    if (!Number.isInteger(limit) || limit < 1 || limit > limits.readEntries) {
      throw invalid(`a read's limit must be a whole number from 1 to ${limits.readEntries}`);
    }
  }
}

/** Whether the operations and bytes of a commit are within the limits, with room for what packs add to it. */
export function fitsInCommit({ checks, writes }: Commit): boolean {
  let bytes = 0;
  for (const { key } of checks) bytes += key.length;
  for (const write of writes) {
    if (write.type === 'deleteRange') bytes += write.start.length + write.end.length;
    else bytes += write.key.length + (write.type === 'put' ? write.value.length : 0);
  }
  // Deleting packed rows takes a check, two writes and a list of ranges more.
  const spare = writes.every(({ type }) => type === 'put') ? 0 : 1;
  const operations = checks.length + writes.length + 3 * spare;
  return operations <= limits.commitOperations && bytes + spare * limits.valueBytes <= limits.commitBytes;
}

/** Throws `INVALID` if a commit is malformed or exceeds a limit. */
export function validateCommit({ checks, writes }: Commit): void {
  const operations = checks.length + writes.length;
  if (operations > limits.commitOperations) {
    throw invalid(`a commit must have at most ${limits.commitOperations} checks and writes`);
  }
  if (writes.length === 0) throw invalid('a commit must have at least 1 write');
  let bytes = 0;
  for (const check of checks) bytes += validateKey(check.key);
  for (const write of writes) {
    if (write.type === 'deleteRange') {
      bytes += validateRange(write);
      continue;
    }
    bytes += validateKey(write.key);
    if (write.type === 'put') {
      if (write.value.length > limits.valueBytes)
        throw invalid(`a value must be at most ${limits.valueBytes} bytes`);
      bytes += write.value.length;
    }
  }
  if (bytes > limits.commitBytes) throw invalid(`a commit must have at most ${limits.commitBytes} bytes`);
}
