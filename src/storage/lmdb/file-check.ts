import { endianness } from 'node:os';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { rootsIn, usesOnly } from './used-pages.js';

// LMDB's file format 2 on 64-bit machines: `MDB_page_header`, followed by `MDB_meta` (libraries/liblmdb/mdb.c
// in lmdb).
const metaBytes = 160;
const isMeta = 0x08;
const magic = 0xbeefc0de;
const formatVersion = 2;
const layoutKnown = ['x64', 'arm64'].includes(process.arch) && endianness() === 'LE';

type Meta = {
  readonly pageSize: number;
  readonly lastPage: number;
  readonly transaction: bigint;
  readonly roots: readonly number[];
};

/**
 * Detects damage that would crash the program when LMDB maps the file: a file of another kind, or a truncated
 * one. Returns a description, or undefined if the file looks right.
 */
export async function findDamage(path: string): Promise<string | undefined> {
  if (!layoutKnown) return undefined;
  const file = await open(path, 'r');
  try {
    if ((await file.stat()).size === 0) return 'it is empty';
    const meta = await newestMeta(file);
    if (!meta) return 'it is no LMDB database, or its start is lost';
    const { lastPage, pageSize } = meta;
    const wanted = (lastPage + 1) * pageSize;
    // Read the size last: a running server extends the file before it records the new size at the beginning
    // of the file.
    const { size } = await file.stat();
    // LMDB does not write pages that a transaction has taken and freed again, so a whole file can be shorter.
    if (size >= wanted || (await usesOnly(file, meta, Math.floor(size / pageSize)))) return undefined;
    // A running server may have reused the pages meanwhile.
    const isInUse = (await newestMeta(file))?.transaction !== meta.transaction;
    return isInUse ? undefined : `it has ${size} bytes of at least ${wanted}`;
  } finally {
    await file.close();
  }
}

async function newestMeta(file: FileHandle): Promise<Meta | undefined> {
  const first = await readMeta(file, 0);
  const second = first && (await readMeta(file, first.pageSize));
  if (!first || second?.pageSize !== first.pageSize) return undefined;
  return second.transaction > first.transaction ? second : first;
}

async function readMeta(file: FileHandle, position: number): Promise<Meta | undefined> {
  const page = Buffer.alloc(metaBytes);
  const { bytesRead } = await file.read(page, 0, metaBytes, position);
  if (bytesRead < metaBytes) return undefined;
  const pageSize = page.readUInt32LE(48);
  const isPageSize = pageSize >= 512 && pageSize <= 65_536 && (pageSize & (pageSize - 1)) === 0;
  const known =
    (page.readUInt16LE(18) & isMeta) !== 0 &&
    page.readUInt32LE(24) === magic &&
    page.readUInt16LE(28) === formatVersion;
  if (!known || !isPageSize) return undefined;
  return {
    pageSize,
    lastPage: Number(page.readBigUInt64LE(144)),
    transaction: page.readBigUInt64LE(152),
    roots: [...rootsIn(page, 48), ...rootsIn(page, 96)],
  };
}
