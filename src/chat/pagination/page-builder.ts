import { maxPageBytes } from '../../model/limits.js';

/** Items that are prepared before their size is known. A page of the default size needs no second batch. */
const firstBatch = 51;

/** Collects the items of a page until it has `size` of them, or `maxBytes`. The first item always fits. */
export class PageBuilder<T> {
  readonly items: T[] = [];
  /** An item did not fit, so another page follows. */
  isFull = false;
  private bytes = 0;
  private examined = 0;

  constructor(
    private readonly size: number,
    private readonly maxBytes: number = maxPageBytes,
  ) {}

  /** How many candidates to prepare next, so that little work is lost if they turn out to be large. */
  get batch(): number {
    if (this.bytes === 0) return Math.max(firstBatch, this.examined);
    return (
      Math.max(
        0,
        Math.ceil(((this.maxBytes - this.bytes) / this.bytes) * Math.max(this.examined, this.items.length)),
      ) + 1
    );
  }

  /** Returns false if the item belongs on the next page. */
  add(item: T): boolean {
    if (this.isFull) return false;
    const bytes = this.bytes + sizeOf(item);
    this.isFull = this.items.length >= this.size || (bytes > this.maxBytes && this.items.length > 0);
    if (this.isFull) return false;
    this.bytes = bytes;
    this.items.push(item);
    return true;
  }

  /** Adds what `show` makes of the candidates, in batches, until the page is full. `show` may leave some out. */
  async fill<C>(
    candidates: readonly C[],
    show: (some: readonly C[]) => Promise<readonly T[]>,
  ): Promise<void> {
    for (let at = 0; at < candidates.length && !this.isFull;) {
      const some = candidates.slice(at, at + this.batch);
      for (const item of await show(some)) this.add(item);
      at += some.length;
      this.examined += some.length;
    }
  }
}

/** Estimates the bytes of a value in Protobuf, generously. It knows no field by name, so new fields count too. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string') return 4 + Buffer.byteLength(value);
  // A time becomes a message with two fields.
  if (typeof value === 'number') return 16;
  if (typeof value !== 'object' || value === null) return value === undefined ? 0 : 3;
  let bytes = 4;
  for (const inner of Array.isArray(value) ? value : Object.values(value)) bytes += sizeOf(inner);
  return bytes;
}
