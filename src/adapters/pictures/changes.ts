import type { ReadContent } from '../../storage/blobs/read-content.js';
import type { ByteSource } from './byte-source.js';

/** Replaces the bytes with from <= position < to. */
type Change = { readonly from: number; readonly to: number; readonly by: Uint8Array | 'zeros' };

const zeros = Buffer.alloc(65_536);

/** What to change in a file's content. Everything else stays as it is, bit for bit. */
export class Changes {
  private readonly list: Change[] = [];

  constructor(private readonly source: ByteSource) {}

  /** Number of bytes by which the content gets shorter. */
  get removed(): number {
    return this.list.reduce((sum, { from, to, by }) => sum + (by === 'zeros' ? 0 : to - from - by.length), 0);
  }

  /** Does nothing if the same bytes are there. */
  async replace(from: number, to: number, by: Uint8Array): Promise<void> {
    if (to - from === by.length && (await this.source.bytes(from, by.length)).equals(by)) return;
    this.list.push({ from, to, by });
  }

  remove(from: number, to: number): void {
    if (to > from) this.list.push({ from, to, by: new Uint8Array() });
  }

  /** Fills a range with zeros, so that nothing behind it moves. */
  erase(from: number, to: number): void {
    const end = Math.min(to, this.source.size);
    if (end > from) this.list.push({ from, to: end, by: 'zeros' });
  }

  /** The same, but does nothing if there are only zeros. */
  async wipe(from: number, to: number): Promise<void> {
    const end = Math.min(to, this.source.size);
    for (let at = from; at < end;) {
      const part = (await this.source.some(at)).subarray(0, end - at);
      if (!isZero(part)) {
        this.erase(at, end);
        return;
      }
      at += part.length;
    }
  }

  /** The changed content; undefined if there is nothing to change. */
  apply(read: ReadContent): AsyncIterable<Uint8Array, unknown> | undefined {
    if (this.list.length === 0) return undefined;
    // Parts of a range can be wiped on their own.
    const list = this.list.toSorted((a, b) => a.from - b.from || a.to - b.to);
    return changed(read, this.source.size, list);
  }
}

function isZero(bytes: Buffer): boolean {
  for (let at = 0; at < bytes.length; at += zeros.length) {
    const part = bytes.subarray(at, at + zeros.length);
    if (!part.equals(zeros.subarray(0, part.length))) return false;
  }
  return true;
}

async function* changed(
  read: ReadContent,
  size: number,
  list: readonly Change[],
): AsyncGenerator<Uint8Array, undefined> {
  let at = 0;
  for (const { from, to, by } of list) {
    if (from > at) yield* read(at, from);
    if (by !== 'zeros') yield by;
    else for (let i = Math.max(at, from); i < to; i += zeros.length) yield zeros.subarray(0, to - i);
    at = Math.max(at, to);
  }
  if (at < size) yield* read(at, size);
}
