// Damages the intact data folder (SERVER_DATA/ID) of a stopped node. Each function returns a description of the damage.
// Damage to the log always reaches an entry that the database has applied: the loss of later entries alone looks like a
// torn write, which G15 leaves to the witnesses.
import { execFileSync } from 'node:child_process';
import {
  closeSync,
  openSync,
  readFileSync,
  readSync,
  readdirSync,
  rmSync,
  truncateSync,
  writeSync,
} from 'node:fs';
import { basename, join, relative } from 'node:path';
import { crc32c } from '../src/storage/etcd-files/wal-records.js';
import { readDatabaseLayout, type Range } from './disk/database-layout.js';
import {
  decodeFields,
  encodeFields,
  encodeFrame,
  lengthBytes,
  logSegments,
  padded,
  readFrames,
  recordTypes,
  type Frame,
} from './disk/log-layout.js';

const sectorBytes = 512;
const blockBytes = 4_096;

/** A seeded generator, such as `Random` of robustness/random.ts. */
export interface Choices {
  /** Returns an integer with from <= number < to. */
  int(from: number, to: number): number;
}

/** `database`: any used byte of the tree. `value`: a stored value, which leaves the tree intact. */
export type Target = 'log' | 'database' | 'value';
export type Deletable = 'log' | 'database' | 'snapshot' | 'member';

export function flipBits(folder: string, target: Target, random: Choices, count = 1): string {
  const { path, ranges } = usedBytes(folder, target);
  const offsets = new Set(Array.from({ length: count }, () => pickOffset(ranges, random)));
  const flips = [...offsets].map((offset) => {
    const bit = random.int(0, 8);
    writeAt(path, offset, Buffer.of(readByte(path, offset) ^ (1 << bit)));
    return `bit ${bit} at ${offset}`;
  });
  return `flipped ${flips.join(', ')} of ${relative(folder, path)}`;
}

/** Flips a bit in each copy of a text in the database, and returns their number. The node may also be just paused. */
export function flipText(folder: string, text: string): number {
  const file = readFileSync(databaseOf(folder));
  let copies = 0;
  for (let at = file.indexOf(text); at >= 0; at = file.indexOf(text, at + 1)) {
    writeAt(databaseOf(folder), at, Buffer.of(file.readUInt8(at) ^ 8));
    copies += 1;
  }
  return copies;
}

/** Zeroes an aligned block of 4 KiB. */
export function zeroBlock(folder: string, target: 'log' | 'database', random: Choices): string {
  const { path, ranges } = usedBytes(folder, target);
  const offset = pickOffset(ranges, random);
  const start = offset - (offset % blockBytes);
  writeAt(path, start, Buffer.alloc(blockBytes));
  return `zeroed ${blockBytes} bytes at ${start} of ${relative(folder, path)}`;
}

/** Cuts the log at or within one of its last 50 applied records. The file is shortened, or keeps its size. */
export function loseLogTail(folder: string, random: Choices): string {
  const { path, start, end } = pick(appliedFrames(folder).slice(-50), random);
  const offset = random.int(0, 2) === 0 ? start : random.int(start, start + (end - start) / 2);
  for (const later of logSegments(etcdOf(folder)).filter((other) => other > path)) rmSync(later);
  truncateSync(path, offset);
  const isShortened = random.int(0, 2) === 0;
  if (!isShortened) truncateSync(path, Math.max(end, 64_000_000));
  return `${isShortened ? 'truncated' : 'zeroed'} ${relative(folder, path)} from ${offset}`;
}

/** Deletes the newest file of a kind, or all of etcd's files. Undefined if etcd has not written a snapshot file yet. */
export function deleteFile(folder: string, what: Deletable): string | undefined {
  const member = join(etcdOf(folder), 'member');
  const path = {
    log: () => appliedFrames(folder).at(-1)?.path,
    database: () => databaseOf(folder),
    snapshot: () => {
      const names = readdirSync(join(member, 'snap')).filter((name) => name.endsWith('.snap'));
      return names.map((name) => join(member, 'snap', name)).sort()[names.length - 1];
    },
    member: () => member,
  }[what]();
  if (path === undefined) return undefined;
  rmSync(path, { recursive: true });
  return `deleted ${relative(folder, path)}`;
}

/** Copies the folder of a stopped or paused node to the new path `copy`, like a snapshot of its disk. */
export function takeCopy(folder: string, copy: string): void {
  execFileSync('cp', ['--archive', '--sparse=always', '--no-target-directory', folder, copy]);
}

/** Replaces the folder with the result of `takeCopy`, which stays. */
export function putBackCopy(folder: string, copy: string): string {
  rmSync(folder, { recursive: true });
  takeCopy(copy, folder);
  return `replaced the folder with ${basename(copy)}`;
}

/**
 * Appends a write that a power cut has interrupted before its fsync. Synced records stay untouched. `prefix`: only the
 * first sectors reached the disk. `holes`: intact sectors follow lost ones.
 *
 * etcd does not sync a hard state that only advances the commit index, so such a state can precede the entries in the
 * same write. The entries are invented, and another node may have a real entry with the same term and index. So the
 * first entry always loses a sector, and etcd must discard all of them.
 */
export function tearLastWrite(
  folder: string,
  random: Choices,
  shape: 'prefix' | 'holes' = pick(['prefix', 'holes'], random),
): string {
  const frames = logSegments(etcdOf(folder)).flatMap((path) => readFrames(path));
  const last = frames.at(-1);
  const state = frames.findLast(({ type }) => type === recordTypes.state)?.data;
  if (!last || !state) throw new Error(`${folder} has no log`);
  const [term = 0, , commit = 0] = decodeFields(state).numbers;
  const entries = frames.filter(({ type }) => type === recordTypes.entry);
  const index = Math.max(commit, indexOf(entries.at(-1)));
  const requests = entries.map(({ data }) => decodeFields(data).data).filter(({ length }) => length > 0);

  let { crc } = last;
  const frame = (type: number, data: Uint8Array) => encodeFrame(type, (crc = crc32c(data, crc)), data);
  const entry = (number: number, data: Uint8Array) =>
    frame(recordTypes.entry, encodeFields([0, term, index + number], data));
  const filler = (least: number) =>
    Uint8Array.from({ length: random.int(least, 3_000) }, () => random.int(1, 256));
  const before = random.int(0, 2) === 0 ? frame(recordTypes.state, state) : Buffer.alloc(0);
  const first = entry(1, filler(3 * sectorBytes));
  const further = Array.from({ length: random.int(0, 6) }, (_, i) =>
    entry(i + 2, requests.length > 0 ? pick(requests, random) : filler(1)),
  );
  // A follower that catches up learns of entries and of their commit at once. The vote is copied: it has 64 bits.
  const newCommit = random.int(commit, index + further.length + 2);
  const newState = Buffer.concat([
    state.subarray(0, state.length - encodeFields([commit]).length),
    encodeFields([0, 0, newCommit]).subarray(4),
  ]);
  const after = random.int(0, 3) > 0 ? [frame(recordTypes.state, newState)] : [];
  const write = Buffer.concat([before, first, ...further, ...after]);

  const start = padded(last.end);
  const sectorOf = (offset: number) => Math.floor((start + offset) / sectorBytes);
  const [firstOfEntry, lastOfEntry] = [sectorOf(before.length), sectorOf(before.length + first.length - 8)];
  const torn = random.int(firstOfEntry + (shape === 'prefix' ? 1 : 0), lastOfEntry);
  const lost: number[] = [];
  for (let sector = sectorOf(0); sector <= sectorOf(write.length - 1); sector += 1) {
    const isLost =
      shape === 'prefix'
        ? sector >= torn
        : sector === torn || (sector !== torn + 1 && random.int(0, 5) === 0);
    if (!isLost) continue;
    lost.push(sector - sectorOf(0));
    const from = sector * sectorBytes - start;
    write.fill(0, Math.max(from, 0), Math.min(from + sectorBytes, write.length));
  }
  writeAt(last.path, start, write);
  return `tore a write of ${write.length} bytes at ${start} of ${relative(folder, last.path)}: lost its sectors ${lost.join(', ')}`;
}

function usedBytes(folder: string, target: Target): { path: string; ranges: readonly Range[] } {
  if (target !== 'log') {
    const { pages, values } = readDatabaseLayout(databaseOf(folder));
    return { path: databaseOf(folder), ranges: target === 'value' ? values : pages };
  }
  const frames = appliedFrames(folder);
  // Nothing reads the padding, or all bits of the byte that gives its size.
  const ranges = frames.flatMap(({ start, end }) => [
    { start, end: start + 4 },
    { start: start + lengthBytes, end },
  ]);
  return { path: frames[0]?.path ?? '', ranges };
}

/** The records of one segment, up to the last entry that the database has applied. */
function appliedFrames(folder: string): Frame[] {
  const { appliedIndex } = readDatabaseLayout(databaseOf(folder));
  const segments = logSegments(etcdOf(folder)).map((path) => readFrames(path));
  for (const frames of segments.toReversed()) {
    const last = frames.findLastIndex(
      (one) => one.type === recordTypes.entry && indexOf(one) <= appliedIndex,
    );
    if (last >= 0) return frames.slice(0, last + 1);
  }
  // The database came from the leader, and has applied nothing since. These records identify the member.
  return segments.at(-1)?.slice(0, 2) ?? [];
}

function indexOf(entry: Frame | undefined): number {
  return (entry && decodeFields(entry.data).numbers[2]) ?? 0;
}

function etcdOf(folder: string): string {
  return join(folder, 'etcd');
}

function databaseOf(folder: string): string {
  return join(etcdOf(folder), 'member', 'snap', 'db');
}

function pick<const T>(items: readonly T[], random: Choices): T {
  const item = items[random.int(0, items.length)];
  if (item === undefined) throw new Error('there is nothing to damage');
  return item;
}

/** Picks a range first, so that small records and pages are hit as often as large ones. */
function pickOffset(ranges: readonly Range[], random: Choices): number {
  const { start, end } = pick(ranges, random);
  return random.int(start, end);
}

function readByte(path: string, offset: number): number {
  const byte = Buffer.alloc(1);
  withFile(path, (file) => readSync(file, byte, 0, 1, offset));
  return byte.readUInt8();
}

function writeAt(path: string, offset: number, bytes: Buffer): void {
  withFile(path, (file) => writeSync(file, bytes, 0, bytes.length, offset));
}

function withFile(path: string, action: (file: number) => void): void {
  const file = openSync(path, 'r+');
  try {
    action(file);
  } finally {
    closeSync(file);
  }
}
