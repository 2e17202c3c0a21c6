import { isDeepStrictEqual } from 'node:util';
import { Job } from '../../platform/jobs/job.js';
import { BlobError, chunkName, type BlobStore, type Chunk } from '../../storage/blobs/blob-store.js';
import type { ChatContext } from '../context/chat-context.js';
import { readAllPacks } from '../packs/conversation-packs.js';
import { packFileOf } from '../packs/pack-tables.js';
import { UploadReader } from '../packs/upload-reader.js';
import { tables } from '../tables/tables.js';
import { FingerprintSet } from '../store-access/fingerprint-set.js';
import { importUnfinished } from '../store-access/import-state.js';
import { read } from '../store-access/read-rows.js';
import { BlobScrubber, type BlobScrubberOptions } from './blob-scrubber.js';
import { storedChunks } from './stored-chunks.js';

/**
 * Milliseconds for which a chunk without a file stays. Uploads that still run have such chunks. Measured since this node
 * has first seen it, so no clock can make it seem older.
 */
const strayFor = 3_600_000;
/** Number of chunks whose files are looked up at once. */
const together = 200;
/** Maximum number of chunks that a log entry names. */
const mostLogged = 100;

/** The files and packs of which a node has no whole copy, and the bytes that it lacks. */
export type MissingBlobs = { readonly bytes: number; readonly files: number; readonly packs: number };

export const nothingMissing: MissingBlobs = { bytes: 0, files: 0, packs: 0 };

export type BlobReconcilerOptions = {
  /** Milliseconds before the first round, and between rounds. Defaults: 5 s and 1 hour. */
  readonly first?: number;
  readonly interval?: number;
  /** Called with what this node still has to copy from others, after the first check and when it changes. */
  readonly onMissing?: (missing: MissingBlobs) => void;
  /** Called after each round with the part of it that is damaged, or for which no copy was found twice in a row. */
  readonly onUnrepairable?: (unrepairable: MissingBlobs) => void;
  readonly scrub?: BlobScrubberOptions;
};

/**
 * Compares the chunks that this node has with those that the store knows. Copies what is missing, for example
 * after the node was away or has lost its disk, and deletes what nothing refers to. A damaged copy that
 * `BlobScrubber` could not replace counts as missing.
 */
export class BlobReconciler {
  /** What this node still has to copy, as far as it knows. */
  private missing: MissingBlobs | undefined;
  private reported = false;
  /** Chunks to which nothing refers, with the time when they were first found. */
  private strays: ReadonlyMap<string, number> = new Map();
  /** The last round has left nothing to copy. */
  private complete = false;
  /** The chunks of packed messages, as the last round has found them. */
  private packed: readonly Chunk[] = [];
  /** The last result of `awaitsData`; undefined until the store has answered. */
  private awaited: boolean | undefined;
  /** The names of the chunks for which the last round found no copy, and of those that it reported. */
  private notFound: ReadonlySet<string> = new Set();
  private unrepairable: ReadonlySet<string> = new Set();
  private readonly first: number;
  private readonly job: Job;
  private readonly scrubber: BlobScrubber;

  constructor(
    private readonly context: ChatContext,
    private readonly contents: BlobStore,
    private readonly options: BlobReconcilerOptions = {},
  ) {
    const { first = 5_000, interval = 3_600_000 } = options;
    this.first = first;
    this.job = new Job({
      name: 'blob_copies',
      observer: context.jobObserver,
      firstDelay: first,
      interval: () => {
        // Try again soon if something is still missing, because its nodes may be back.
        const usual = this.missing?.bytes || this.reported ? Math.min(interval, 60_000) : interval;
        return this.awaited === false ? usual : Math.min(usual, first);
      },
      run: async () => this.run().finally(() => this.scrubber.start()),
      onError: (error) => this.report(error),
    });
    this.scrubber = new BlobScrubber(context, contents, () => this.hurry(), options.scrub);
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await Promise.all([this.job.close(), this.scrubber.close()]);
  }

  /** Begins the next round soon, because something may be missing. */
  hurry(): void {
    this.job.wake(this.first);
  }

  /** Begins the next round soon if the last one has left something to copy. */
  retry(): void {
    if (this.missing?.bytes) this.hurry();
  }

  /** Deletes what nothing refers to, and copies what is missing. */
  async round(): Promise<void> {
    // An import may have created only a part of the files.
    if (await importUnfinished(this.context.store)) return;
    // Before the store is read, so that a damaged chunk that the round does not meet has been deleted.
    const damaged = await this.scrubber.damaged();
    await this.removeStrays();
    await this.copyMissing(damaged);
  }

  private async run(): Promise<void> {
    const before = this.awaited;
    this.awaited = await this.awaitsData();
    if (!this.awaited || !before) await this.round();
    this.reported = false;
  }

  /**
   * Whether a restore or an import may still fill the store. Only the node on which it runs gets the files, and nothing
   * tells the others. The accounts are read first, because the marker is written before them.
   */
  private async awaitsData(): Promise<boolean> {
    const { store } = this.context;
    const [accounts] = await read(store, [tables.account.range().first(1)]);
    return accounts.length === 0 || importUnfinished(store);
  }

  private report(error: unknown): void {
    if (this.reported) return;
    this.reported = true;
    this.context.logger.warn({ err: error }, "could not check this node's copies of files; will retry");
  }

  private async removeStrays(): Promise<void> {
    const now = this.context.elapsed();
    const strays = new Map<string, number>();
    const store = new UploadReader(this.context.store);
    /** Empties `names`. Only a lookup after a chunk was listed proves that no file has it. */
    const look = async (names: string[]) => {
      while (names.length > 0 && !this.job.closed) {
        const some = names.splice(0, together);
        const files = [...new Set(some.map((name) => chunkName.exec(name)?.[1] ?? ''))];
        const rows = await read(
          store,
          files.map((id) => tables.piece.range(id)),
        );
        const known = new Set(rows.flat().map(({ record }) => record.name));
        const unknown = some.filter((name) => !known.has(name));
        for (const name of unknown) strays.set(name, this.strays.get(name) ?? now);
        await this.contents.remove(unknown.filter((name) => now - (strays.get(name) ?? now) >= strayFor));
      }
    };
    // Chunks are listed in any order, so a lookup for each would decode a block of packed uploads for each.
    const ofFiles = await FingerprintSet.of(this.namesOfFileChunks());
    const [found, ofPacks]: [string[], string[]] = [[], []];
    for await (const { name } of this.contents.list()) {
      if (this.job.closed) return;
      if (!ofFiles.has(name)) (packFileOf(name) === undefined ? found : ofPacks).push(name);
      if (found.length === together) await look(found);
    }
    await look(found);
    // After the list, so that it knows every pack in the list that is still needed.
    const { chunks, fileIds } = await readAllPacks(this.context.store, this.job.signal);
    this.packed = chunks;
    await look(ofPacks.filter((name) => !fileIds.has(packFileOf(name) ?? '')));
    this.strays = strays;
  }

  private async *namesOfFileChunks(): AsyncGenerator<string> {
    for await (const { name } of storedChunks(this.context.store, [])) {
      if (this.job.closed) return;
      yield name;
    }
  }

  private async copyMissing(damaged: ReadonlySet<string>): Promise<void> {
    const missing: Chunk[] = [];
    let isEmpty = true;
    for await (const chunk of storedChunks(this.context.store, this.packed)) {
      if (this.job.closed) return;
      isEmpty = false;
      if (damaged.has(chunk.name) || !(await this.contents.has(chunk))) missing.push(chunk);
    }
    const tally = new Tally();
    for (const chunk of missing) tally.add(chunk, 1);
    this.note(tally.total);
    const count = missing.length;
    let failures = 0;
    let failure: unknown;
    const notFound = new Set<string>();
    const unrepairable: Chunk[] = [];
    for (let chunk = takeAny(missing); chunk; chunk = takeAny(missing)) {
      if (this.job.closed) return;
      try {
        await this.contents.repair(chunk);
        tally.add(chunk, -1);
        this.note(tally.total);
      } catch (error) {
        failures += 1;
        failure = error;
        if (error instanceof BlobError && error.code === 'MISSING') notFound.add(chunk.name);
        // Once is no proof: the file may have been deleted during the round.
        const isLost = notFound.has(chunk.name) && this.notFound.has(chunk.name);
        if (isLost || damaged.has(chunk.name)) unrepairable.push(chunk);
      }
    }
    this.notFound = notFound;
    this.noteUnrepairable(unrepairable, failure);
    await this.scrubber.forget([...damaged].filter((name) => !this.unrepairable.has(name)));
    const wasComplete = this.complete;
    this.complete = failures === 0;
    if (this.complete && !isEmpty && (count > 0 || !wasComplete))
      this.context.logger.info({ copied: count }, 'all files are where they belong');
    if (failures > 0) throw new Error(`${failures} file chunks are missing on this node`, { cause: failure });
  }

  private note(missing: MissingBlobs): void {
    if (isDeepStrictEqual(missing, this.missing)) return;
    this.missing = missing;
    this.options.onMissing?.(missing);
  }

  private noteUnrepairable(chunks: readonly Chunk[], err: unknown): void {
    const names = chunks.map(({ name }) => name);
    const pieces = names.filter((name) => !this.unrepairable.has(name)).slice(0, mostLogged);
    if (pieces.length > 0)
      this.context.logger.error({ err, pieces }, 'damaged or missing files could not be repaired');
    this.unrepairable = new Set(names);
    const tally = new Tally();
    for (const chunk of chunks) tally.add(chunk, 1);
    this.options.onUnrepairable?.(tally.total);
  }
}

/** Counts missing chunks by the files and packs that they belong to. */
class Tally {
  private bytes = 0;
  private readonly files = new Map<string, number>();
  private readonly packs = new Map<string, number>();

  get total(): MissingBlobs {
    return { bytes: this.bytes, files: this.files.size, packs: this.packs.size };
  }

  add({ name, size }: Chunk, count: 1 | -1): void {
    const counts = packFileOf(name) === undefined ? this.files : this.packs;
    const id = chunkName.exec(name)?.[1] ?? name;
    const chunks = (counts.get(id) ?? 0) + count;
    if (chunks > 0) counts.set(id, chunks);
    else counts.delete(id);
    this.bytes += count * size;
  }
}

/**
 * Removes one at random. When all nodes move their copies of the same chunks to a bucket, they rarely work on the same one
 * at the same time.
 */
function takeAny(chunks: Chunk[]): Chunk | undefined {
  const at = Math.floor(Math.random() * chunks.length);
  const [taken, last] = [chunks[at], chunks.pop()];
  if (last && at < chunks.length) chunks[at] = last;
  return taken;
}
