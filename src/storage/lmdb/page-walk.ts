import { readSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { viewOf } from './checksum.js';

// `MDB_page_header`, `MDB_node`, `MDB_ovpage` and `MDB_db` in LMDB's file format 2 on 64-bit machines.
const headerBytes = 24;
const nodeBytes = 8;
const overflowBytes = 24;
export const treeBytes = 48;
const pageFlags = { branch: 0x01, leaf: 0x02, overflow: 0x04 };
export const nodeFlags = { overflow: 0x01, database: 0x02 };
export const integerKeys = 0x08;
const maxDepth = 32;
/** The root of an empty tree. */
const noPage = 2n ** 64n - 1n;
/** Milliseconds of work after which the event loop gets a turn. */
const slice = 2;

/** Its message completes the sentence "The database is damaged: …". */
export class Damage extends Error {}

export type Tree = {
  readonly flags: number;
  readonly depth: number;
  readonly entries: number;
  readonly pages: number;
  /** Undefined if the tree is empty. */
  readonly root: number | undefined;
};

export type Layout = { readonly pageSize: number; readonly lastPage: number; readonly transaction: number };

/** Bytes within a page or a large value. Only valid during the call that gets them. */
export type Span = { view: DataView; start: number; end: number };

type Visitor = (key: Span, value: Span, flags: number) => void;

/** `at`: where the `MDB_db` begins. */
export function readTree(view: DataView, at: number): Tree {
  const root = view.getBigUint64(at + 40, true);
  return {
    flags: view.getUint16(at + 4, true),
    depth: view.getUint16(at + 6, true),
    entries: read64(view, at + 32),
    pages: read64(view, at + 8) + read64(view, at + 16) + read64(view, at + 24),
    root: root === noPage ? undefined : Number(root),
  };
}

export function read64(view: DataView, at: number): number {
  return view.getUint32(at, true) + view.getUint32(at + 4, true) * 2 ** 32;
}

/**
 * Reads the trees of one transaction, and checks everything that LMDB would trust. It reads with system calls, which
 * fail where a mapped file would crash the program. Throws Damage.
 */
export class PageWalk {
  private readonly used: Uint8Array;
  private pauseAt = performance.now() + slice;

  constructor(
    private readonly descriptor: number,
    private readonly fileBytes: number,
    private readonly layout: Layout,
    private readonly signal: AbortSignal | undefined,
  ) {
    this.used = new Uint8Array(Math.floor(fileBytes / layout.pageSize)).fill(1, 0, 2);
  }

  /** Visits the entries of a tree in order. */
  async visit(tree: Tree, visitor: Visitor): Promise<void> {
    if (tree.depth > maxDepth || tree.pages > this.layout.lastPage)
      throw new Damage('one of its tables is malformed');
    const pages = Array.from({ length: tree.depth }, () => viewOf(new Uint8Array(this.layout.pageSize)));
    const order = tree.flags & integerKeys ? undefined : new KeyOrder(this.layout.pageSize);
    let entries = 0;
    const descend = async (number: number, level: number): Promise<void> => {
      const view = pages[level];
      if (!view) throw malformed(number);
      if (performance.now() > this.pauseAt) await this.pause();
      const isLeaf = level === tree.depth - 1;
      this.read(number, view, isLeaf ? pageFlags.leaf : pageFlags.branch);
      if (isLeaf) {
        entries += this.visitLeaf(number, view, order, visitor);
        return;
      }
      for (let i = 0, count = countNodes(number, view); i < count; i += 1) {
        const node = nodeAt(number, view, i);
        const start = node + nodeBytes;
        // The first key of a branch is not used.
        if (i > 0 && order?.add({ view, start, end: start + view.getUint16(node + 6, true) }, true) === false)
          throw malformed(number);
        await descend(view.getUint32(node, true) + view.getUint16(node + 4, true) * 2 ** 32, level + 1);
      }
    };
    if (tree.root !== undefined) await descend(tree.root, 0);
    if (entries !== tree.entries)
      throw new Damage(`a table has ${entries} entries instead of ${tree.entries}`);
  }

  /** Call this after all trees have been visited. LMDB would overwrite these pages. */
  requireFree(first: number, count: number): void {
    if (
      first < 2 ||
      first + count > this.layout.lastPage + 1 ||
      this.used.subarray(first, first + count).includes(1)
    )
      throw new Damage('its list of free pages is invalid');
  }

  /** Returns the number of entries. */
  private visitLeaf(number: number, view: DataView, order: KeyOrder | undefined, visitor: Visitor): number {
    const count = countNodes(number, view);
    for (let i = 0; i < count; i += 1) {
      const node = nodeAt(number, view, i);
      const size = view.getUint32(node, true);
      const flags = view.getUint16(node + 4, true);
      const data = node + nodeBytes + view.getUint16(node + 6, true);
      const key = { view, start: node + nodeBytes, end: data };
      const isLarge = flags === nodeFlags.overflow;
      const end = data + (isLarge ? overflowBytes : size);
      if (flags > nodeFlags.database || end > view.byteLength || order?.add(key, false) === false)
        throw malformed(number);
      visitor(key, isLarge ? this.readLarge(number, view, data, size) : { view, start: data, end }, flags);
    }
    return count;
  }

  private readLarge(leaf: number, page: DataView, at: number, size: number): Span {
    const [first, count] = [read64(page, at), read64(page, at + 16)];
    const end = headerBytes + size;
    if (end > count * this.layout.pageSize) throw malformed(leaf);
    this.requireInFile(first, count);
    const view = viewOf(new Uint8Array(end));
    this.read(first, view, pageFlags.overflow, count);
    if (view.getUint32(20, true) !== count) throw malformed(first);
    return { view, start: headerBytes, end };
  }

  private read(number: number, view: DataView, kind: number, count = 1): void {
    const { pageSize, transaction } = this.layout;
    this.requireInFile(number, count);
    for (let i = number; i < number + count; i += 1) {
      if (this.used[i]) throw malformed(i);
      this.used[i] = 1;
    }
    const length = readSync(this.descriptor, view, 0, view.byteLength, number * pageSize);
    const isRight = read64(view, 0) === number && view.getUint16(18, true) === kind;
    if (length < view.byteLength || !isRight || read64(view, 8) > transaction) throw malformed(number);
  }

  private requireInFile(first: number, count: number): void {
    const { pageSize, lastPage } = this.layout;
    if (first + count > lastPage + 1) throw new Damage('it refers to a page that does not exist');
    // LMDB does not write pages that a transaction has taken and freed again, so only a used one must be in the file.
    if (first + count > this.used.length)
      throw new Damage(
        `it is only ${this.fileBytes} bytes long, but should be at least ${(first + count) * pageSize}`,
      );
  }

  private async pause(): Promise<void> {
    await setImmediate();
    this.signal?.throwIfAborted();
    this.pauseAt = performance.now() + slice;
  }
}

/** Checks that keys ascend. A lookup misses entries if they do not, or if a key of a branch is wrong. */
class KeyOrder {
  private readonly last: Uint8Array;
  private length = 0;
  /** The first entry below a key of a branch may have that same key. */
  private mayRepeat = true;

  constructor(pageSize: number) {
    this.last = new Uint8Array(pageSize);
  }

  /** Returns whether the key follows the one before. */
  add({ view, start, end }: Span, ofBranch: boolean): boolean {
    const { last } = this;
    const length = end - start;
    const common = Math.min(length, this.length);
    let at = 0;
    while (at < common && view.getUint8(start + at) === last[at]) at += 1;
    const difference = at < common ? view.getUint8(start + at) - (last[at] ?? 0) : length - this.length;
    const follows = difference > 0 || (difference === 0 && this.mayRepeat);
    for (; at < length; at += 1) last[at] = view.getUint8(start + at);
    this.length = length;
    this.mayRepeat = ofBranch;
    return follows;
  }
}

function countNodes(number: number, page: DataView): number {
  const [lower, upper] = [page.getUint16(20, true), page.getUint16(22, true)];
  if (lower === 0 || lower % 2 !== 0 || lower > upper || headerBytes + upper > page.byteLength)
    throw malformed(number);
  // LMDB puts the next node right below `upper`, so the lowest one must begin there.
  let lowest = Infinity;
  for (let at = 0; at < lower; at += 2) lowest = Math.min(lowest, page.getUint16(headerBytes + at, true));
  if (lowest !== upper) throw malformed(number);
  return lower / 2;
}

/** The position of a node, whose key lies within the page. */
function nodeAt(number: number, page: DataView, index: number): number {
  const node = headerBytes + page.getUint16(headerBytes + index * 2, true);
  const key = node + nodeBytes;
  if (key > page.byteLength || key + page.getUint16(node + 6, true) > page.byteLength)
    throw malformed(number);
  return node;
}

function malformed(page: number): Damage {
  return new Damage(`page ${page} is malformed`);
}
