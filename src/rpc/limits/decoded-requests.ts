import { ChatError } from '../../chat/errors/chat-error.js';

/** Of all running requests, about 50 MB. The largest valid request has a twentieth of it. */
const maxValues = 1_000_000;
/** A request up to this size is never refused. */
const freeValues = 256;

/**
 * Limits the fields and list items of running requests. Their bytes do not bound their memory: an empty message in a list
 * has two on the wire, and hundreds once it is decoded.
 */
export class DecodedRequests {
  private values = 0;

  /** Begins the work before it returns. Throws REQUEST_TOO_LARGE or SERVER_OVERLOADED. */
  run<T>(request: object, work: () => Promise<T>): Promise<T> {
    const values = countValues(request);
    if (values <= freeValues) return work();
    if (values > maxValues) throw new ChatError('REQUEST_TOO_LARGE');
    if (this.values + values > maxValues) throw new ChatError('SERVER_OVERLOADED', { retryDelay: 1_000 });
    return this.hold(values, work);
  }

  private async hold<T>(values: number, work: () => Promise<T>): Promise<T> {
    this.values += values;
    try {
      return await work();
    } finally {
      this.values -= values;
    }
  }
}

function countValues(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return 1;
  let count = 1;
  for (const inner of Array.isArray(value) ? value : Object.values(value)) {
    count += countValues(inner);
    if (count > maxValues) break;
  }
  return count;
}
