import { blockBytes, chunkBytes, type BlobStore, type Chunk } from '../../../storage/blobs/blob-store.js';
import { contentOf } from '../../../storage/blobs/read-content.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ownsFile } from '../../../chat/context/reach.js';
import type { Caller, FileInfo } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { FileRecord } from '../../../chat/tables/file-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { asRefusal } from './blob-errors.js';
import type { Pictures } from './pictures.js';
import { fileReasons } from './reasons.js';
import { fileView, readFile, type StoredFile } from './stored-file.js';
import { finalName } from './upload-kind.js';
import { UploadWatchdog } from '../../../chat/concurrency/upload-watchdog.js';

/** A chunk whose bytes have all arrived. */
type Arrived = {
  /** Resolves once it is stored. Undefined: there was nothing left that is worth a chunk. */
  readonly stored: Promise<Chunk | undefined>;
};

/** What arrives before an interruption is kept if it has at least this many bytes. */
const worthKeeping = blockBytes;

/**
 * Stores the content of files, chunk by chunk. Each chunk is durable before the file's partition refers to it.
 * The row of a chunk can be written only once, so when a client continues through another server while this
 * one still works, one of the two wins, and the other's chunk is deleted.
 */
export class Uploads {
  constructor(
    private readonly context: ChatContext,
    private readonly contents: BlobStore,
    private readonly pictures: Pictures,
  ) {}

  async upload(
    caller: Caller,
    { fileId, offset }: { readonly fileId: string; readonly offset: number },
    bytes: AsyncIterable<Uint8Array, unknown>,
  ): Promise<FileInfo> {
    let file = await readFile(this.context.store, fileId);
    if (!file || !ownsFile(caller, file.record)) throw new ChatError('FILE_NOT_FOUND');
    if (file.record.state === 'complete') return fileView(file);
    if (offset > file.storedBytes) throw new ChatError(fileReasons.FILE_OFFSET_WRONG);
    const source = new Source(bytes, file.storedBytes - offset, file.record.size - file.storedBytes);
    let added = Promise.resolve(file);
    try {
      // While other nodes copy a chunk, the next one arrives.
      while (!source.ended) {
        const before = added;
        added = this.addNext(before, await this.begin(fileId, source));
        // Otherwise an error would be unhandled until the next chunk has arrived.
        added.catch(() => undefined);
        await before;
      }
    } finally {
      source.close();
    }
    file = await added;
    if (file.storedBytes === file.record.size) return this.complete(file);
    if (source.error !== undefined) throw source.error;
    return fileView(file);
  }

  /** Completes a file whose bytes are all stored. After FILES_UNAVAILABLE, an upload without bytes tries this again. */
  async complete(file: StoredFile): Promise<FileInfo> {
    try {
      return await this.examineAndCommit(file);
    } catch (error) {
      throw asRefusal(error);
    }
  }

  private async examineAndCommit(file: StoredFile): Promise<FileInfo> {
    const read = contentOf(this.contents, file.chunks);
    const { name, size, keepsDetails: keepDetails } = file.record;
    const { cleaned, ...seen } = await this.pictures.examine({ name, size, keepDetails }, read);
    const examined = { ...seen, name: finalName(file.record, { ...seen, size }) };
    const chunks = cleaned ? await this.replace(file, cleaned) : undefined;
    const stored = chunks ? chunks.reduce((sum, chunk) => sum + chunk.size, 0) : size;
    const record: FileRecord = { ...file.record, ...examined, size: stored, state: 'complete' };
    const result = await tryTransact(this.context.store, (tx) => {
      tx.check(tables.file.at(file.id), file);
      tx.put(tables.file.at(file.id), record);
      if (!chunks) return;
      tx.delete(tables.piece.range(file.id));
      const time = this.context.now();
      for (const [i, chunk] of chunks.entries()) tx.put(tables.piece.at(file.id, i), { ...chunk, time });
    });
    if (result.ok) {
      if (chunks) this.discard(file.chunks);
      return fileView({ id: file.id, record, storedBytes: stored });
    }
    if (chunks) this.discard(chunks);
    // Another server has completed or deleted it.
    const now = await readFile(this.context.store, file.id);
    if (now?.record.state !== 'complete') throw new ChatError('CONTENDED');
    return fileView(now);
  }

  /** Resolves once all bytes of the next chunk have arrived. */
  private async begin(fileId: string, source: Source): Promise<Arrived> {
    return new Promise((resolve) => {
      const arrived = () => resolve({ stored });
      const stored = this.store(fileId, source, arrived);
      // It can also fail before anything arrives. The caller handles the error.
      stored.catch(arrived);
    });
  }

  /** Undefined if there was nothing left that is worth a chunk. Throws FILE_LENGTH_WRONG. */
  private async store(id: string, source: Source, onArrived: () => void): Promise<Chunk | undefined> {
    const name = this.newName(id);
    const chunk = await this.put(name, source.next(onArrived));
    const isEnough = chunk.size > 0 && (source.error === undefined || chunk.size >= worthKeeping);
    if (isEnough && !source.tooLong) return chunk;
    this.discard([chunk]);
    if (source.tooLong) throw new ChatError(fileReasons.FILE_LENGTH_WRONG);
    return undefined;
  }

  private async addNext(before: Promise<StoredFile>, { stored }: Arrived): Promise<StoredFile> {
    const chunk = await stored;
    const file = await before.catch((error: unknown) => {
      if (chunk) this.discard([chunk]);
      throw error;
    });
    return chunk ? this.add(file, chunk) : file;
  }

  private async add(file: StoredFile, chunk: Chunk): Promise<StoredFile> {
    const { id, chunks, storedBytes } = file;
    const stored = { ...chunk, time: this.context.now() };
    const place = tables.piece.at(id, chunks.length);
    const result = await tryTransact(this.context.store, (tx) => {
      tx.check(tables.file.at(id), file);
      tx.check(place, undefined);
      tx.put(place, stored);
    });
    if (!result.ok) {
      this.discard([chunk]);
      throw new ChatError('CONTENDED');
    }
    return { ...file, chunks: [...chunks, stored], storedBytes: storedBytes + chunk.size };
  }

  /** Stores other content for a file. */
  private async replace({ id }: StoredFile, content: AsyncIterable<Uint8Array, unknown>): Promise<Chunk[]> {
    const source = new Source(content, 0, Infinity);
    const chunks: Chunk[] = [];
    while (!source.ended) {
      const chunk = await this.put(this.newName(id), source.next());
      if (chunk.size > 0) chunks.push(chunk);
      else this.discard([chunk]);
    }
    if (source.error !== undefined) throw source.error;
    return chunks;
  }

  private async put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk> {
    try {
      return await this.contents.put(name, bytes);
    } catch (error) {
      throw asRefusal(error);
    }
  }

  private newName(fileId: string): string {
    return `${fileId}-${Buffer.from(this.context.random(8)).toString('base64url')}`;
  }

  /** If this fails, the reconciler finds them. */
  private discard(chunks: readonly Chunk[]): void {
    this.contents.remove(chunks.map(({ name }) => name)).catch((error: unknown) => {
      this.context.logger.warn({ err: error }, 'a part of a file could not be deleted yet');
    });
  }
}

/** Divides what a client sends into chunks. */
class Source {
  private readonly buffers: AsyncIterator<Uint8Array, unknown>;
  private rest: Uint8Array = new Uint8Array();
  private readonly pace = new UploadWatchdog();
  /** Nothing more will come. */
  ended = false;
  /** The client has sent more than it has announced. */
  tooLong = false;
  /** The error with which the bytes have ended, if any. */
  error: Error | undefined;

  /** `skip`: number of bytes to leave out first. `left`: number of bytes that are expected after those. */
  constructor(
    bytes: AsyncIterable<Uint8Array, unknown>,
    private skip: number,
    private left: number,
  ) {
    this.buffers = bytes[Symbol.asyncIterator]();
    this.ended = left === 0;
  }

  /** The bytes of the next chunk. An interruption ends the chunk. */
  async *next(onArrived?: () => void): AsyncGenerator<Uint8Array> {
    try {
      for (let room = chunkBytes; room > 0;) {
        if (!(await this.fill())) return;
        const part = this.rest.subarray(0, Math.min(room, this.left));
        this.rest = this.rest.subarray(part.length);
        room -= part.length;
        this.left -= part.length;
        yield part;
        if (this.left > 0) continue;
        this.tooLong = await this.fill();
        this.ended = true;
        return;
      }
    } finally {
      onArrived?.();
    }
  }

  close(): void {
    // Not awaited: it can wait for a client that sends nothing.
    void this.buffers.return?.().catch(() => undefined);
  }

  /** Returns whether there are further bytes. */
  private async fill(): Promise<boolean> {
    while (this.rest.length === 0 && !this.ended) {
      try {
        const next = await this.pace.follow(this.buffers.next());
        if (next.done) this.ended = true;
        else {
          const { value } = next;
          this.pace.add(value.length);
          const skipped = Math.min(this.skip, value.length);
          this.skip -= skipped;
          this.rest = value.subarray(skipped);
        }
      } catch (error) {
        this.error = error instanceof Error ? error : new Error('the bytes ended', { cause: error });
        this.ended = true;
      }
    }
    return this.rest.length > 0;
  }
}
