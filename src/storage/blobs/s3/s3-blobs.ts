import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { retry } from '../../../platform/retry/retry.js';
import {
  BlobError,
  blockBytes,
  chunkName,
  type BlobStore,
  type FoundChunk,
  type Chunk,
} from '../blob-store.js';
import { S3Client } from './s3-client.js';
import { asBlobError, isAbsent } from './s3-error.js';
import { S3Objects, type Listing } from './s3-objects.js';
import { S3Retries } from './s3-retries.js';
import type { S3Settings } from './s3-settings.js';
import type { Spool } from './s3-spool.js';

/** Each can fail alone: a full bucket can still be read. */
export type S3Operation = 'read' | 'write' | 'delete';

export type S3Options = {
  /** Milliseconds after which a request that keeps failing is not repeated any more. Default: 20 s. */
  readonly deadline?: number;
  /** Milliseconds for which a connection can be silent. Default: half of `deadline`. */
  readonly timeout?: number;
  /** Of `list`. Default: as the store likes. */
  readonly pageSize?: number;
  /** Called with the reason when a request is given up, unless an object is only missing. */
  readonly onFault?: (error: unknown, operation: S3Operation) => void;
  readonly onSuccess?: (operation: S3Operation) => void;
};

/** Number of chunks that are deleted at the same time. */
const together = 8;

/**
 * Keeps chunks as objects in a bucket of an S3-compatible store. Objects are written once and never changed, and every call
 * can be repeated safely.
 */
export class S3Blobs implements BlobStore {
  private readonly client: S3Client;
  private readonly objects: S3Objects;
  private readonly closed = new AbortController();
  private readonly deadline: number;
  private readonly page: Readonly<Record<string, string>>;

  /** `spool`: for what is on its way. */
  constructor(
    settings: S3Settings,
    private readonly spool: Pick<Spool, 'take'>,
    private readonly options: S3Options = {},
  ) {
    const { deadline = 20_000, timeout = deadline / 2, pageSize } = options;
    const { signal } = this.closed;
    // Each running request listens.
    setMaxListeners(0, signal);
    this.client = new S3Client(settings, { timeout, signal });
    this.objects = new S3Objects(this.client, settings.prefix);
    this.deadline = deadline;
    this.page = pageSize === undefined ? {} : { 'max-keys': String(pageSize) };
  }

  /** Tries once to list, write and delete. Passes the first failure to `onFault`, and never throws. */
  async check(): Promise<void> {
    let operation: S3Operation = 'read';
    try {
      await this.objects.list({ 'max-keys': '1' });
      operation = 'write';
      await this.client.call({ method: 'PUT', name: 'writable' });
      operation = 'delete';
      await this.client.call({ method: 'DELETE', name: 'writable' });
    } catch (error) {
      // Another node that is starting may have deleted the object.
      if (operation === 'delete' && isAbsent(error)) return;
      if (!this.closed.signal.aborted) this.options.onFault?.(error, operation);
    }
  }

  async put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk> {
    requireName(name);
    const body = await this.spool.take(name, bytes);
    const chunk = { name, size: body.size, hashes: body.hashes };
    try {
      await this.repeat('write', async () => this.objects.put(chunk, body));
    } finally {
      await body.close();
    }
    return chunk;
  }

  async *read(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array> {
    requireName(chunk.name);
    const end = Math.min(to, chunk.size);
    const retries = new S3Retries(this.deadline);
    let missingAt: number | undefined;
    for (let at = from; at < end;) {
      try {
        for await (const block of this.objects.blocks(chunk, Math.floor(at / blockBytes), end)) {
          const start = at - (at % blockBytes);
          this.options.onSuccess?.('read');
          yield block.subarray(at - start, end - start);
          at = start + block.length;
          // A slow reader, for whom the store does not wait, is no reason to give up.
          retries.reset();
        }
      } catch (error) {
        if (error instanceof BlobError) {
          // Bytes can be damaged on their way: once is no proof.
          if (missingAt === at || isAbsent(error.cause)) throw error;
          missingAt = at;
        } else await this.pause(retries, error, 'read');
      }
    }
  }

  async has(chunk: Chunk): Promise<boolean> {
    requireName(chunk.name);
    return this.repeat('read', async () => this.objects.has(chunk));
  }

  /** Only finds damage: the store keeps copies of its own. */
  async repair(chunk: Chunk): Promise<boolean> {
    const blocks = this.read(chunk, 0, chunk.size);
    while (!(await blocks.next()).done);
    return false;
  }

  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) requireName(name);
    for (let at = 0; at < names.length; at += together) {
      const some = names.slice(at, at + together);
      await Promise.all(
        some.map(async (name) => this.repeat('delete', async () => this.objects.delete(name))),
      );
    }
  }

  async *list(): AsyncGenerator<FoundChunk, undefined> {
    for (let next: string | undefined = ''; next !== undefined;) {
      const token: Record<string, string> = next === '' ? {} : { 'continuation-token': next };
      const page: Listing = await this.repeat('read', async () =>
        this.objects.list({ ...this.page, ...token }),
      );
      yield* page.objects.filter(({ name }) => chunkName.test(name));
      ({ next } = page);
    }
  }

  /** Unknown. */
  async room(): Promise<undefined> {
    return Promise.resolve(undefined);
  }

  close(): void {
    this.closed.abort();
  }

  private async repeat<T>(operation: S3Operation, act: () => Promise<T>): Promise<T> {
    const retries = new S3Retries(this.deadline);
    const result = await retry(act, async (error) => this.pause(retries, error, operation));
    this.options.onSuccess?.(operation);
    return result;
  }

  /** Resolves when it is time for the next attempt. Throws a BlobError if there is none. */
  private async pause(retries: S3Retries, error: unknown, operation: S3Operation): Promise<void> {
    const { signal } = this.closed;
    const pause = retries.pauseAfter(error);
    if (pause !== undefined) await sleep(pause, undefined, { signal }).catch(() => undefined);
    else if (!signal.aborted) this.options.onFault?.(error, operation);
    if (pause === undefined || signal.aborted) throw asBlobError(error);
  }
}

/** Names come from the store and from other nodes. None may lead to other objects. */
function requireName(name: string): void {
  if (!chunkName.test(name)) throw new BlobError('MISSING', 'invalid chunk name');
}
