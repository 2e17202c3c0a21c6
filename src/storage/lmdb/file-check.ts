import { open, type FileHandle } from 'node:fs/promises';
import { endianness } from 'node:os';
import { isDamaged } from '../kv/value-checksum.js';
import { decodeChecksum, hashBytes, revisionBytes, summedBytes, viewOf } from './checksum.js';
import {
  Damage,
  PageWalk,
  integerKeys,
  nodeFlags,
  read64,
  readTree,
  treeBytes,
  type Layout,
  type Span,
  type Tree,
} from './page-walk.js';

// LMDB's file format 2 on 64-bit machines: `MDB_page_header`, followed by `MDB_meta` (libraries/liblmdb/mdb.c
// in lmdb).
const metaBytes = 160;
const isMeta = 0x08;
const magic = 0xbeefc0de;
const formatVersion = 2;
/** The flags of the tree of free pages that change how LMDB reads it: those of a table, and MDB_ENCRYPT. */
const formatFlags = 0x207e;
/** LMDB crashes if it cannot map the size that a meta page names. */
const maxMapBytes = 2 ** 44;
const maxDamagedKeys = 64;
const layoutKnown = ['x64', 'arm64'].includes(process.arch) && endianness() === 'LE';

/** The `sum` of a database that is yet to be created. */
export const emptySum = layoutKnown ? 0 : undefined;

type Meta = Layout & { readonly free: Tree; readonly main: Tree };

export type FileReport = {
  /** Completes the sentence "The database is damaged: …". Undefined if the file looks right. */
  readonly damage?: string;
  /** The checksum of the entries as they are. Undefined if they cannot all be read, or the machine's layout is unknown. */
  readonly sum?: number;
  /** The first keys whose values differ from their own checksums. The rest of the database can be used. */
  readonly damagedKeys?: readonly Buffer[];
};

/** Describes damage that keeps the entries from being read. Another process may be writing the file. */
export async function findDamage(path: string): Promise<string | undefined> {
  const transaction = async () =>
    withFile(path, newestMeta).then(
      (meta) => meta.transaction,
      () => undefined,
    );
  const before = await transaction();
  const { damage, sum } = await checkFile(path);
  // A running server may have reused pages meanwhile. It checks the file by itself.
  return sum === undefined && (await transaction()) === before ? damage : undefined;
}

/**
 * Reads all used pages, and compares the entries with their checksum. While the file is being written, hold a read
 * transaction, so that no page is reused. Throws the errors of the file system.
 */
export async function checkFile(path: string, signal?: AbortSignal): Promise<FileReport> {
  if (!layoutKnown) return {};
  try {
    return await withFile(path, async (file) => {
      const meta = await newestMeta(file);
      // Read the size last: a running server extends the file before it records the new size at the beginning
      // of the file.
      const { size } = await file.stat();
      return checkTrees(new PageWalk(file.fd, size, meta, signal), meta);
    });
  } catch (error) {
    if (error instanceof Damage) return { damage: error.message };
    if ((error as NodeJS.ErrnoException).code === 'EIO') return { damage: 'the disk cannot read it' };
    throw error;
  }
}

async function checkTrees(walk: PageWalk, { main, free }: Meta): Promise<FileReport> {
  const tables = new Map<string, Tree>();
  await walk.visit(main, (key, { view, start, end }, flags) => {
    if (flags === nodeFlags.database && end - start === treeBytes)
      tables.set(nameOf(key), readTree(view, start));
  });
  const facts = new Map<string, Buffer>();
  const damagedKeys: Buffer[] = [];
  let [sum, newest] = [0, 0];
  for (const [name, tree] of tables) {
    if (tree.flags !== 0) throw new Damage('one of its tables is malformed');
    await walk.visit(tree, (key, value, flags) => {
      if (flags === nodeFlags.database) throw new Damage('one of its tables is malformed');
      if (name === 'meta') facts.set(nameOf(key), copyOf(value));
      if (name !== 'data') return;
      const { view, start, end } = value;
      const stored = bytesOf(value).subarray(revisionBytes);
      const summedEnd = Math.min(end, start + summedBytes(stored));
      sum = (sum + hashBytes(hashBytes(0, key.view, key.start, key.end), view, start, summedEnd)) | 0;
      if (damagedKeys.length < maxDamagedKeys && isDamaged(bytesOf(key), stored))
        damagedKeys.push(copyOf(key));
      if (end - start >= 8)
        newest = Math.max(newest, view.getUint32(start) * 2 ** 32 + view.getUint32(start + 4));
    });
  }
  const lists: Buffer[] = [];
  await walk.visit(free, (_, list) => lists.push(copyOf(list)));
  for (const list of lists) checkFreeList(walk, list);

  const stored = facts.get('revision');
  const revision = stored?.length === 8 ? Number(stored.readBigUInt64BE()) : 0;
  if (tables.has('data') ? !tables.has('meta') && newest > 0 : revision > 0)
    throw new Damage('one of its tables is missing');
  const checksum = decodeChecksum(facts.get('checksum'));
  // Versions without checksums raise only the revision.
  const isOutdated = !checksum || checksum.revision < revision;
  const isRight =
    newest <= revision && (isOutdated || (checksum.revision === revision && checksum.sum === sum));
  if (!isRight) return { sum, damage: 'its records do not match their checksum' };
  return damagedKeys.length > 0 ? { sum, damagedKeys } : { sum };
}

/** A count, then page numbers. Zero is a gap, and a negative number is the length of the run that follows. */
function checkFreeList(walk: PageWalk, list: Buffer): void {
  const wordAt = (index: number) => {
    if ((index + 1) * 8 > list.length) throw new Damage('its list of free pages is invalid');
    return Number(list.readBigInt64LE(index * 8));
  };
  const count = wordAt(0);
  if (count < 0) throw new Damage('its list of free pages is invalid');
  for (let i = 1; i <= count; i += 1) {
    const entry = wordAt(i);
    if (entry > 0) walk.requireFree(entry, 1);
    else if (entry < 0) walk.requireFree(wordAt((i += 1)), -entry);
  }
}

/** Both meta pages must be intact: the older one alone would silently undo the last commit. Throws Damage. */
async function newestMeta(file: FileHandle): Promise<Meta> {
  if ((await file.stat()).size === 0) throw new Damage('it is empty');
  const first = await readMeta(file, 0);
  const second = first && (await readMeta(file, first.pageSize));
  if (!first || second?.pageSize !== first.pageSize)
    throw new Damage('it is not an LMDB database, or the start of the file is missing');
  const [newer, older] = second.transaction > first.transaction ? [second, first] : [first, second];
  // Transactions take turns at the two pages, and each writes a new root with its own number.
  const isInTurn = newer.transaction % 2 === (newer === first ? 0 : 1);
  const [root, olderRoot] = [await rootTransaction(file, newer), await rootTransaction(file, older)];
  // A running server may have reused the older root, but only after it has replaced that meta page.
  const isCurrent = async () =>
    (await readMeta(file, older === first ? 0 : first.pageSize))?.transaction === older.transaction;
  // After a failed write of a meta page, LMDB writes it again with the new roots and the old number.
  const isUndone = olderRoot === newer.transaction + 1 && older.transaction === newer.transaction - 1;
  const isOvertaken = root > 0 && olderRoot > root && !isUndone && (await isCurrent());
  const isRootless = newer.main.root === undefined && newer.transaction > 0;
  if (!isInTurn || isOvertaken || isRootless || newer.main.flags !== 0)
    throw new Damage('its record of the last commit is invalid');
  return newer;
}

/** The transaction that has written the root page. 0 if there is no such page. */
async function rootTransaction(
  file: FileHandle,
  { main: { root }, lastPage, pageSize }: Meta,
): Promise<number> {
  if (root === undefined || root > lastPage) return 0;
  const header = viewOf(new Uint8Array(16));
  await file.read(header, 0, header.byteLength, root * pageSize);
  return read64(header, 0) === root ? read64(header, 8) : 0;
}

async function readMeta(file: FileHandle, position: number): Promise<Meta | undefined> {
  const page = viewOf(new Uint8Array(metaBytes));
  const { bytesRead } = await file.read(page, 0, metaBytes, position);
  if (bytesRead < metaBytes) return undefined;
  const [pageSize, lastPage] = [page.getUint32(48, true), read64(page, 144)];
  const isPageSize = pageSize >= 512 && pageSize <= 65_536 && (pageSize & (pageSize - 1)) === 0;
  const known =
    (page.getUint16(18, true) & isMeta) !== 0 &&
    page.getUint32(24, true) === magic &&
    page.getUint16(28, true) === formatVersion;
  const meta = {
    pageSize,
    lastPage,
    transaction: read64(page, 152),
    free: readTree(page, 48),
    main: readTree(page, 96),
  };
  const mapBytes = read64(page, 40);
  const isPlausible =
    lastPage * pageSize <= mapBytes &&
    mapBytes <= maxMapBytes &&
    Number.isSafeInteger(meta.transaction) &&
    (meta.free.flags & formatFlags) === integerKeys;
  return known && isPageSize && isPlausible ? meta : undefined;
}

async function withFile<T>(path: string, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path, 'r');
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

function bytesOf({ view, start, end }: Span): Uint8Array {
  return new Uint8Array(view.buffer, view.byteOffset + start, end - start);
}

function copyOf(span: Span): Buffer {
  return Buffer.from(bytesOf(span));
}

/** lmdb ends the names of tables with a zero. */
function nameOf(key: Span): string {
  return copyOf(key).toString('latin1').replace(/\0$/, '');
}
