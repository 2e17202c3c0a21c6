// etcd takes the first zeroed sector in its newest log file for a torn write, and drops everything after it. That is right
// only if the sector belongs to the last write, which was never acknowledged. A write consists of entries and then a state
// record, and etcd syncs it before it writes anything else. So if an entry, a state record and any further record follow
// the gap, the gap had been synced, and the log is damaged. Anything less can be a write whose sectors reached the disk out
// of order.
//
// Records are parsed by hand here, because this runs at every start on up to 64 MB for each file.
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { clipSpans, type TermSpan } from './term-spans.js';
import { crc32c, isTorn, recordTypes } from './wal-records.js';

/** The sequence number, and the index of the first entry. */
const segmentName = /^([0-9a-f]{16})-([0-9a-f]{16})\.wal$/;
const lengthBytes = 8;
/** Bytes that are read, or checked, before other work gets a turn. */
const chunkBytes = 1_048_576;
const types = {
  metadata: Number(recordTypes.metadata),
  entry: Number(recordTypes.entry),
  state: Number(recordTypes.state),
  crc: Number(recordTypes.crc),
  snapshot: Number(recordTypes.snapshot),
};

/** What the intact part of a log contains. */
export type LogSummary = {
  /** A clause that says what is wrong. Undefined for an intact log, also if its last write is torn. */
  readonly problem: string | undefined;
  /** Hexadecimal. Empty if the log has no header. */
  readonly memberId: string;
  /** Of the last entry. */
  readonly endIndex: number;
  /** Entries up to this one are committed. The member may have known of more. */
  readonly commitIndex: number;
  readonly spans: readonly TermSpan[];
};

type Frame = { readonly type: number; readonly crc: number; readonly data: Buffer; readonly end: number };

/** `quick` leaves out the checksums of most entries without a zeroed sector, because etcd refuses such damage by itself. */
export type CheckDepth = 'quick' | 'thorough';

/**
 * Checks the files from the one that has the entry `from`. `live` only summarizes the log of a member that runs. Returns
 * undefined if there is no log. Throws errors of the file system.
 */
export async function checkLog(
  dataFolder: string,
  from: number,
  depth: CheckDepth | 'live' = 'thorough',
): Promise<LogSummary | undefined> {
  const folder = join(dataFolder, 'member', 'wal');
  const segments = (await listSegments(folder)).map((name) => {
    const [, sequence = '', index = ''] = segmentName.exec(name) ?? [];
    return { name, sequence: parseInt(sequence, 16), index: parseInt(index, 16) };
  });
  if (segments.length === 0) return undefined;
  const scan = new LogScan(depth === 'thorough');
  const first = segments.findLastIndex(({ index }) => index <= from);
  const afterGap = segments.find(({ sequence }, i) => sequence !== (segments[0]?.sequence ?? 0) + i);
  let problem = afterGap && `the log file before ${afterGap.name} is missing`;
  for (const { name, index } of segments.slice(Math.max(first, 0))) {
    if (problem !== undefined) break;
    const offset = await scan.read(
      await readUsed(join(folder, name), depth === 'live'),
      index,
      name === segments.at(-1)?.name,
    );
    if (offset !== undefined) problem = `${name} is unreadable at byte ${offset}`;
  }
  const { memberId, endIndex, commitIndex, spans } = scan;
  return { problem, memberId, endIndex, commitIndex, spans };
}

class LogScan {
  memberId = '';
  endIndex = 0;
  commitIndex = 0;
  spans: { -readonly [Key in keyof TermSpan]: TermSpan[Key] }[] = [];
  private crc: number | undefined;

  constructor(private readonly isThorough: boolean) {}

  /** Returns the offset of the damage, if there is any. */
  async read(segment: Buffer, firstIndex: number, isLast: boolean): Promise<number | undefined> {
    if (this.crc === undefined) this.endIndex = Math.max(0, firstIndex - 1);
    let at = 0;
    let hasHeader = false;
    for (let pause = chunkBytes; ;) {
      const frame = frameAt(segment, at);
      if (!frame || !this.accept(frame, !this.isThorough && !isTorn(segment, at + lengthBytes, frame.end)))
        break;
      hasHeader ||= frame.type === types.metadata;
      at = frame.end;
      if (at < pause) continue;
      pause = at + chunkBytes;
      await nextTurn();
    }
    // etcd syncs a file's header before it gives the file its name.
    if (!hasHeader) return at;
    if (!isLast) return segment.subarray(at).some((byte) => byte !== 0) ? at : undefined;
    const isCutShort = at + lengthBytes > segment.length || segment.readBigUInt64LE(at) === 0n;
    const end = isCutShort ? at : frameEnd(segment, at);
    if (!isCutShort && (end === undefined || !isTorn(segment, at + lengthBytes, end))) return at;
    return hasLaterWrite(segment, at + lengthBytes) ? at : undefined;
  }

  /** Returns false if the record does not continue the chain of checksums. `mayTrust`: if it only extends the last span. */
  private accept({ type, crc, data }: Frame, mayTrust: boolean): boolean {
    const fields = readFields(data);
    if (!fields) return false;
    const [, first = 0, second = 0, third = 0] = fields.numbers;
    const span = this.spans.at(-1);
    const isRoutine =
      type === types.entry && third === this.endIndex + 1 && second === span?.term && span.sample;
    if (
      !(mayTrust && isRoutine) &&
      crc !== (type === types.crc ? (this.crc ?? crc) : crc32c(data, this.crc ?? 0))
    )
      return false;
    this.crc = crc;
    // No checksum covers the type. A record of the wrong one leaves a gap, or has a member's id as its term.
    if (type === types.entry && (third > this.endIndex + 1 || !Number.isSafeInteger(second))) return false;
    if (type === types.entry) this.addEntry(second, third, fields.bytes);
    else if (type === types.state) this.commitIndex = third;
    else if (type === types.snapshot) this.addSnapshot(second, first);
    else if (type === types.metadata) this.memberId = readId(data);
    return true;
  }

  private addEntry(term: number, index: number, content: Buffer | undefined): void {
    // A new leader overwrites what its predecessor has not committed.
    if (index <= this.endIndex) this.spans = clipSpans(this.spans, index - 1);
    this.endIndex = index;
    let span = this.spans.at(-1);
    if (span?.term !== term) this.spans.push((span = { term, first: index, last: index }));
    span.last = index;
    if (!span.sample && content?.length) span.sample = { index, crc: crc32c(content, 0) };
  }

  /** The leader's snapshot replaces a log that does not lead to it. */
  private addSnapshot(term: number, index: number): void {
    const isOwn = this.spans.some((span) => span.term === term && span.first <= index && index <= span.last);
    if (isOwn || index <= Math.min(this.commitIndex, this.endIndex)) return;
    this.spans = clipSpans(this.spans, this.commitIndex);
    this.endIndex = this.commitIndex;
    this.addEntry(term, index, undefined);
  }
}

/** Whether the intact records from this offset on show that a write was completed, and another one begun. */
function hasLaterWrite(segment: Buffer, from: number): boolean {
  let previous: Frame | undefined;
  let seen: 'nothing' | 'entry' | 'write' = 'nothing';
  for (let at = from; at < segment.length;) {
    const frame = frameAt(segment, at);
    at = frame?.end ?? at + lengthBytes;
    // The first record after a gap cannot be verified, because its checksum continues that of the record before.
    if (frame && (!previous || crc32c(frame.data, previous.crc) === frame.crc)) {
      if (seen === 'write') return true;
      if (frame.type === types.entry) seen = 'entry';
      else if (frame.type === types.snapshot || seen === 'entry') seen = 'write';
    }
    previous = frame;
  }
  return false;
}

/** Undefined unless the length at this offset is one that etcd writes: padded to 8 bytes, with the padding in its top byte. */
function frameEnd(segment: Buffer, at: number): number | undefined {
  if (at + lengthBytes > segment.length) return undefined;
  const length = segment.readUInt32LE(at);
  const padding = -length & 7;
  const isValid =
    length > 0 && segment.readUInt32LE(at + 4) === (padding === 0 ? 0 : (0x80 | padding) * 2 ** 24);
  return isValid ? at + lengthBytes + length + padding : undefined;
}

function frameAt(segment: Buffer, at: number): Frame | undefined {
  const end = frameEnd(segment, at);
  if (end === undefined || end > segment.length) return undefined;
  const start = at + lengthBytes;
  const fields = readFields(segment.subarray(start, start + segment.readUInt32LE(at)));
  const [, type = 0, crc = 0] = fields?.numbers ?? [];
  if (!fields || type < types.metadata || type > types.snapshot) return undefined;
  return { type, crc, data: fields.bytes ?? Buffer.alloc(0), end };
}

/** A protocol buffer of integers, by field number, and at most one byte string. Undefined if it is malformed. */
function readFields(message: Buffer): { numbers: number[]; bytes: Buffer | undefined } | undefined {
  const numbers = [0, 0, 0, 0];
  let bytes: Buffer | undefined;
  for (let at = 0; at < message.length;) {
    const tag = message[at++] ?? 0;
    let value = 0;
    for (let scale = 1, byte = 0x80; byte >= 0x80; scale *= 0x80) {
      if (at === message.length) return undefined;
      byte = message[at++] ?? 0;
      value += (byte & 0x7f) * scale;
    }
    if ((tag & 7) === 0) numbers[tag >>> 3] = value;
    else if ((tag & 7) === 2 && at + value <= message.length) bytes = message.subarray(at, (at += value));
    else return undefined;
  }
  return { numbers, bytes };
}

/** The first field of the header, which is too large for a number. */
function readId(metadata: Buffer): string {
  let id = 0n;
  for (const [i, byte] of metadata.subarray(1).entries()) {
    id |= BigInt(byte & 0x7f) << BigInt(7 * i);
    if (byte < 0x80) break;
  }
  return id.toString(16);
}

async function listSegments(folder: string): Promise<string[]> {
  try {
    return (await readdir(folder)).filter((name) => segmentName.test(name)).sort();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}

/** Leaves out the zeros that etcd allocates ahead. `isLive`: does not look for anything behind the first of them. */
async function readUsed(path: string, isLive: boolean): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const [chunk, zeros] = [Buffer.allocUnsafe(chunkBytes), Buffer.alloc(chunkBytes)];
    const isEmpty = async (position: number) => {
      const { bytesRead } = await file.read(chunk, 0, chunkBytes, position);
      return chunk.compare(zeros, 0, bytesRead, 0, bytesRead) === 0;
    };
    let last = isLive ? 0 : size - (size % chunkBytes);
    if (isLive) while (!(await isEmpty(last + chunkBytes))) last += chunkBytes;
    else while (last > 0 && (await isEmpty(last))) last -= chunkBytes;
    // A record can end with a few zeros.
    const length = Math.min(size, last + chunkBytes + 4_096);
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
