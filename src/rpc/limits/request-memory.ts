import { afterReceiving } from '../../platform/http2/after-receiving.js';

/** Approximate overhead of a call and of each chunk of its request, in bytes. */
const callBytes = 8_192;
const pieceBytes = 256;
const mebibyte = 1_024 * 1_024;

/** The connection of a call: an HTTP/2 session, or the socket of HTTP/1.1. */
export type Connection = { destroy(): unknown };

/** The memory that one call takes. */
export interface MemoryHold {
  /** Adds a received chunk of the request, or a chunk of the answer that waits for its reader. */
  add(bytes: number): void;
  /** Replaces all that was added, for a buffer that also shrinks. */
  set(bytes: number, chunks: number): void;
  /** Removes the overhead of the call, once another limit bounds the number of such calls. */
  settle(): void;
  /** Idempotent. */
  end(): void;
}

type Holder = { readonly connection: Connection; bytes: number; gone: boolean };

const noHold: MemoryHold = {
  add: () => undefined,
  set: () => undefined,
  settle: () => undefined,
  end: () => undefined,
};

/**
 * Limits the memory of calls that wait for their callers, on both ports together: unfinished requests and unread
 * answers. Above the limit, it closes the connections that take most. Normal clients take next to nothing.
 */
export class RequestMemory {
  private readonly known = new WeakMap<Connection, Holder>();
  /** The connections that take memory. */
  private readonly holders = new Set<Holder>();
  private total = 0;
  private cut = 0;

  constructor(private readonly limit = 256 * mebibyte) {}

  /** Memory of all calls in bytes. */
  get bytes(): number {
    return this.total;
  }

  /** Number of connections that were closed to free memory. */
  get cutOff(): number {
    return this.cut;
  }

  /** `connection`: undefined if it has closed. */
  begin(connection: Connection | undefined): MemoryHold {
    if (!connection) return noHold;
    return new Hold(this, this.holderOf(connection));
  }

  /** For a connection that has closed, and whose calls may never end. */
  forget(connection: Connection): void {
    const holder = this.holderOf(connection);
    this.change(holder, -holder.bytes);
    holder.gone = true;
  }

  /** Adjusts the memory of one connection. */
  change(holder: Holder, bytes: number): void {
    if (holder.gone) return;
    holder.bytes += bytes;
    this.total += bytes;
    if (holder.bytes > 0) this.holders.add(holder);
    else this.holders.delete(holder);
    if (this.total > this.limit) this.makeRoom();
  }

  private holderOf(connection: Connection): Holder {
    const known = this.known.get(connection);
    if (known) return known;
    const holder = { connection, bytes: 0, gone: false };
    this.known.set(connection, holder);
    return holder;
  }

  /** Frees more than necessary, so that it is not needed again at once. */
  private makeRoom(): void {
    const largestFirst = [...this.holders].sort((a, b) => b.bytes - a.bytes);
    for (const holder of largestFirst) {
      if (this.total <= this.limit * 0.75) return;
      this.holders.delete(holder);
      this.total -= holder.bytes;
      holder.gone = true;
      this.cut += 1;
      afterReceiving(() => holder.connection.destroy());
    }
  }
}

/** A class instead of closures, because there is one object for every open stream. */
class Hold implements MemoryHold {
  private own = callBytes;
  private added = 0;
  private ended = false;

  constructor(
    private readonly memory: RequestMemory,
    private readonly holder: Holder,
  ) {
    memory.change(holder, callBytes);
  }

  add(bytes: number): void {
    // The server discards whatever arrives after the end of the call.
    if (this.ended) return;
    this.added += bytes + pieceBytes;
    this.memory.change(this.holder, bytes + pieceBytes);
  }

  set(bytes: number, chunks: number): void {
    if (this.ended) return;
    const change = bytes + chunks * pieceBytes - this.added;
    this.added += change;
    this.memory.change(this.holder, change);
  }

  settle(): void {
    this.memory.change(this.holder, -this.own);
    this.own = 0;
  }

  end(): void {
    this.ended = true;
    this.settle();
    this.memory.change(this.holder, -this.added);
    this.added = 0;
  }
}
