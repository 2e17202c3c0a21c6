// bbolt's file format, version 2: two meta pages, of which the newer names the root of a copy-on-write B+ tree. The values
// of that tree are buckets, each a tree of its own.
import { open, type FileHandle } from 'node:fs/promises';
import { StoreError } from '../kv/store-error.js';

const magic = 0xed0cdaed;
const formatVersion = 2;
const pageFlags = { branch: 1, leaf: 2 };
/** Bytes of the header of a page, of an element and of a bucket. */
const headerBytes = 16;
/** Offsets in a meta page. */
const metaFields = {
  magic: 16,
  version: 20,
  pageSize: 24,
  root: 32,
  pages: 56,
  transaction: 64,
  checksum: 72,
};
const metaBytes = 80;
/** The second meta page lies at the page size of the machine that created the file. */
const metaPositions = [0, 4_096, 8_192, 16_384, 32_768, 65_536];
const maxDepth = 32;

export type BoltEntry = { readonly key: Buffer; readonly value: Buffer };

type Meta = {
  readonly pageSize: number;
  readonly root: number;
  readonly pages: number;
  readonly transaction: number;
};

/** Reads etcd's database file, without a lock. Throws StoreError CORRUPT, and errors of the file system. */
export class BoltFile {
  private constructor(
    private readonly file: FileHandle,
    private readonly meta: Meta,
  ) {}

  static async open(path: string): Promise<BoltFile> {
    const file = await open(path, 'r');
    try {
      return new BoltFile(file, await readMeta(file));
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  get sizeBytes(): number {
    return this.meta.pages * this.meta.pageSize;
  }

  /** After a commit, etcd may reuse pages, and what was read since `open` can be wrong. */
  async hasChanged(): Promise<boolean> {
    return (await readMeta(this.file)).transaction !== this.meta.transaction;
  }

  /** The entries of a bucket in the order of their keys, page by page. */
  async *scan(bucket: string): AsyncGenerator<BoltEntry[]> {
    for await (const buckets of this.walk(await this.readPage(this.meta.root))) {
      const value = buckets.find(({ key }) => key.toString() === bucket)?.value;
      if (!value) continue;
      const root = uint64(value, 0);
      // A small bucket has its only page inline.
      yield* this.walk(root === 0 ? value.subarray(headerBytes) : await this.readPage(root));
    }
  }

  async entries(bucket: string): Promise<BoltEntry[]> {
    const entries: BoltEntry[] = [];
    for await (const page of this.scan(bucket)) entries.push(...page);
    return entries;
  }

  async close(): Promise<void> {
    await this.file.close();
  }

  private async *walk(page: Buffer, depth = 0): AsyncGenerator<BoltEntry[]> {
    const flags = page.readUInt16LE(8);
    const elements = Array.from({ length: page.readUInt16LE(10) }, (_, i) => (i + 1) * headerBytes);
    if (flags === pageFlags.leaf) {
      yield elements.map((at) => leafEntry(page, at));
      return;
    }
    if (flags !== pageFlags.branch || depth > maxDepth) throw damaged();
    const children = await Promise.allSettled(
      elements.map(async (at) => this.readPage(uint64(page, at + 8))),
    );
    for (const child of children) {
      // The pages before a damaged one can be salvaged.
      if (child.status === 'rejected') throw child.reason;
      yield* this.walk(child.value, depth + 1);
    }
  }

  private async readPage(id: number): Promise<Buffer> {
    const { pageSize, pages } = this.meta;
    if (id >= pages) throw damaged();
    const first = await readAt(this.file, id * pageSize, pageSize);
    if (first.length < pageSize || uint64(first, 0) !== id) throw damaged();
    const overflow = first.readUInt32LE(12);
    if (id + overflow >= pages) throw damaged();
    return overflow === 0 ? first : readAt(this.file, id * pageSize, (overflow + 1) * pageSize);
  }
}

function leafEntry(page: Buffer, element: number): BoltEntry {
  const key = element + page.readUInt32LE(element + 4);
  const value = key + page.readUInt32LE(element + 8);
  const end = value + page.readUInt32LE(element + 12);
  if (end > page.length) throw damaged();
  return { key: page.subarray(key, value), value: page.subarray(value, end) };
}

/** A crash can tear either meta page. */
async function readMeta(file: FileHandle): Promise<Meta> {
  let newest: Meta | undefined;
  for (const position of metaPositions) {
    const meta = decodeMeta(await readAt(file, position, metaBytes));
    if (!meta || (position > 0 && position !== (newest ?? meta).pageSize)) continue;
    if (!newest || meta.transaction > newest.transaction) newest = meta;
  }
  if (!newest) throw new StoreError('CORRUPT', "etcd's database is damaged or has an unknown format");
  return newest;
}

function decodeMeta(page: Buffer): Meta | undefined {
  const isValid =
    page.length === metaBytes &&
    page.readUInt32LE(metaFields.magic) === magic &&
    page.readUInt32LE(metaFields.version) === formatVersion &&
    page.readBigUInt64LE(metaFields.checksum) === fnv1a(page.subarray(headerBytes, metaFields.checksum));
  if (!isValid) return undefined;
  return {
    pageSize: page.readUInt32LE(metaFields.pageSize),
    root: uint64(page, metaFields.root),
    pages: uint64(page, metaFields.pages),
    transaction: uint64(page, metaFields.transaction),
  };
}

function fnv1a(bytes: Buffer): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}

async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}

function uint64(bytes: Buffer, offset: number): number {
  return Number(bytes.readBigUInt64LE(offset));
}

export function damaged(cause?: unknown): StoreError {
  return new StoreError('CORRUPT', "etcd's database is damaged", { cause });
}
