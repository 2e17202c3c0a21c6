import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { Semaphore } from '../../chat/concurrency/semaphore.js';
import {
  BlobError,
  blockBytes,
  isBlock,
  putCopy,
  type BlobErrorCode,
  type BlobStore,
  type FoundChunk,
  type Chunk,
} from '../../storage/blobs/blob-store.js';
import type { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import type { NodeAddress } from '../peers/node-client.js';
import type { ChunkClient } from './chunk-client.js';
import { hedgedRead } from './hedged-read.js';

/** The other nodes, as this one knows them now. */
export type OtherNodes = {
  /** By node id, those that answer first. */
  readonly addresses: ReadonlyMap<string, NodeAddress>;
  /** Ids of all members with a vote, usually with this one. Only their copies count for a majority. */
  readonly voters: ReadonlySet<string>;
  readonly self: string;
};

/**
 * Milliseconds after which a further node is asked for a copy, because one of those asked before may hang. A chunk
 * takes less than a second on a usual disk and network.
 */
const defaultPatience = 2_000;
/** Milliseconds between two looks whether clients are served, and how often to look before each copy. */
const pause = 100;
const mostPauses = 20;
/**
 * Number of chunks that a majority copies at the same time. Every copy takes memory, and is done sooner if it shares the disks
 * and the network with fewer others.
 */
const mostCopied = 4;
/** Maximum of chunks that wait to be copied to one node. The node finds further ones by itself. */
const mostWaiting = 1_000;

/**
 * Keeps the content of files on the disk of every node. A chunk is stored once a majority has it, so any two of five
 * nodes can fail. The others get their copies right after that. A node that misses a chunk reads it from another one.
 */
export class ReplicatedBlobs implements BlobStore {
  /** Chunks that wait to be copied, by node id. */
  private readonly waiting = new Map<string, Chunk[]>();
  private readonly copying = new Semaphore(mostCopied);
  /** Number of chunks that are being stored for clients. */
  private storing = 0;

  constructor(
    private readonly disk: DiskBlobs,
    private readonly calls: Pick<ChunkClient, 'take' | 'read' | 'remove'>,
    private readonly others: () => OtherNodes,
    private readonly logger: Pick<Logger, 'debug'>,
    /** Milliseconds after which a further node is asked for a copy. Default: 2,000. */
    private readonly patience = defaultPatience,
  ) {}

  async put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk> {
    this.storing += 1;
    try {
      const chunk = await this.disk.put(name, bytes).catch((cause: unknown) => {
        // Other nodes may have space, and clients try them.
        throw isCode(cause, 'FULL') ? tooFew(cause) : cause;
      });
      // Nobody needs copies of an empty chunk.
      if (chunk.size > 0) await this.copying.run(async () => this.copyToMajority(chunk));
      return chunk;
    } finally {
      this.storing -= 1;
    }
  }

  async *read(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array> {
    let at = from;
    try {
      for await (const bytes of this.disk.read(chunk, from, to)) {
        yield bytes;
        at += bytes.length;
      }
    } catch (error) {
      if (!isCode(error, 'MISSING')) throw error;
      yield* this.readElsewhere(chunk, at, to);
      // The next reader finds it here.
      this.repair(chunk).catch((cause: unknown) => {
        this.logger.debug({ err: cause, piece: chunk.name }, 'a piece could not be copied to this node yet');
      });
    }
  }

  async has(chunk: Chunk): Promise<boolean> {
    return this.disk.has(chunk);
  }

  async repair(chunk: Chunk): Promise<boolean> {
    try {
      return await this.disk.repair(chunk);
    } catch (error) {
      if (!isCode(error, 'MISSING')) throw error;
      await putCopy(chunk, this.readElsewhere(chunk, 0, chunk.size), this.disk);
      return true;
    }
  }

  /** Copies a chunk from another node, unless this one has it. */
  async take(chunk: Chunk, holder: string): Promise<void> {
    if (await this.disk.has(chunk)) return;
    const node = this.others().addresses.get(holder);
    if (!node) throw new BlobError('UNAVAILABLE', `the address of node ${holder} is not known yet`);
    await putCopy(chunk, this.calls.read(node, chunk, 0, chunk.size), {
      put: async (name, bytes) => this.disk.put(name, bytes, 'node'),
      remove: async (names) => this.disk.remove(names),
    });
  }

  /** Reads only this node's own copy. */
  async *readHere(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array, undefined> {
    yield* this.disk.read(chunk, from, to, 'node');
  }

  async remove(names: readonly string[]): Promise<void> {
    await this.removeHere(names);
    // Nodes that are away find these chunks later.
    for (const node of this.others().addresses.values()) void this.calls.remove(node, names);
  }

  async removeHere(names: readonly string[]): Promise<void> {
    await this.disk.remove(names);
  }

  list(): AsyncIterable<FoundChunk> {
    return this.disk.list();
  }

  async room(): Promise<number | undefined> {
    return this.disk.room();
  }

  /** Reads a chunk from the other nodes, and continues with the next one if a node fails. */
  private async *readElsewhere(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array> {
    let at = from;
    const causes: unknown[] = [];
    const sources = [...this.others().addresses.values()].map(
      (node) => () => checked(chunk, at, this.calls.read(node, chunk, at - (at % blockBytes), to)),
    );
    while (at < to) {
      // Somebody may be waiting for a page of packed messages, and two nodes may hang.
      const answer = await hedgedRead(sources, this.patience / 4, causes);
      if (!answer) break;
      const { first, rest } = answer;
      try {
        yield first;
        at += first.length;
        for await (const bytes of rest) {
          yield bytes;
          at += bytes.length;
        }
      } catch (error) {
        causes.push(error);
      } finally {
        await rest.return(undefined);
      }
    }
    if (at >= to) return;
    const cause = new AggregateError(causes);
    throw new BlobError('MISSING', `no reachable node has chunk ${chunk.name}`, { cause });
  }

  /** Throws UNAVAILABLE. */
  private async copyToMajority(chunk: Chunk): Promise<void> {
    const { addresses, voters, self } = this.others();
    const majority = Math.floor(voters.size / 2) + 1;
    // `calls.take` resolves only if the node with that id has answered.
    const holders = new Set(voters.has(self) ? [self] : []);
    const left = [...addresses].filter(([id]) => id !== self && voters.has(id));
    const needed = majority - holders.size;
    const spare = left.length - needed;
    if (spare < 0) throw tooFew();
    await new Promise<void>((resolve, reject) => {
      let [running, full] = [0, 0];
      let timer: NodeJS.Timeout | undefined;
      let isOver = false;
      const end = (how: () => void) => {
        isOver = true;
        clearTimeout(timer);
        how();
      };
      const ask = () => {
        const next = left.shift();
        if (!next) return;
        const [id, node] = next;
        running += 1;
        this.calls.take(node, chunk, self).then(
          () => {
            running -= 1;
            holders.add(id);
            if (holders.size >= majority && !isOver) end(resolve);
          },
          (cause: unknown) => {
            running -= 1;
            if (isCode(cause, 'FULL')) full += 1;
            if (isOver) return;
            // The node may only be slow or away.
            this.copyLater(id, chunk);
            if (left.length > 0) ask();
            else if (holders.size + running < majority)
              // No node could store it then.
              end(() => reject(full > spare ? (cause as Error) : tooFew(cause)));
          },
        );
      };
      const askMore = () => {
        ask();
        timer = setTimeout(askMore, this.patience);
      };
      if (needed === 0) {
        end(resolve);
        return;
      }
      for (let i = 0; i < needed; i += 1) ask();
      timer = setTimeout(askMore, this.patience);
    });
    for (const [id] of left) this.copyLater(id, chunk);
  }

  /** One chunk after the other, so that new uploads are not held up. */
  private copyLater(id: string, chunk: Chunk): void {
    const busy = this.waiting.get(id);
    if (busy) {
      if (busy.length < mostWaiting) busy.push(chunk);
      return;
    }
    const waiting = [chunk];
    this.waiting.set(id, waiting);
    void this.copyWaiting(id, waiting);
  }

  private async copyWaiting(id: string, waiting: Chunk[]): Promise<void> {
    for (let chunk = waiting.shift(); chunk; chunk = waiting.shift()) {
      // Clients wait for their chunks, and nobody for these.
      for (let i = 0; i < mostPauses && this.storing > 0; i += 1)
        await sleep(pause, undefined, { ref: false });
      const { addresses, self } = this.others();
      const node = addresses.get(id);
      try {
        if (node) await this.calls.take(node, chunk, self);
      } catch (error) {
        // The node copies what it misses as soon as it is back.
        this.logger.debug({ err: error, node: id }, 'a piece of a file could not be copied to another node');
        waiting.length = 0;
      }
    }
    this.waiting.delete(id);
  }
}

/** The bytes from `at` on. They begin with a whole block, and every block is checked. */
async function* checked(
  chunk: Chunk,
  at: number,
  blocks: AsyncIterable<Uint8Array, unknown>,
): AsyncGenerator<Uint8Array> {
  let number = Math.floor(at / blockBytes);
  let skip = at % blockBytes;
  for await (const block of blocks) {
    const isWhole = block.length === Math.min(blockBytes, chunk.size - number * blockBytes);
    // The last block that is asked for can be a part of one. Its node has checked it.
    if (isWhole && !isBlock(chunk, number, block))
      throw new BlobError('MISSING', `the copy of chunk ${chunk.name} is damaged`);
    number += 1;
    yield block.subarray(skip);
    skip = 0;
  }
}

function isCode(error: unknown, code: BlobErrorCode): error is BlobError {
  return error instanceof BlobError && error.code === code;
}

function tooFew(cause?: unknown): BlobError {
  return new BlobError('UNAVAILABLE', 'too few nodes are available to store the file', { cause });
}
