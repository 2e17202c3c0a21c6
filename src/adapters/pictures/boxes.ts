import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';

/** A part of an ISO media file (ISO/IEC 14496-12, 4.2): HEIC, AVIF, MP4, MOV. */
export type Box = {
  readonly type: string;
  readonly start: number;
  /** Where its content begins. */
  readonly body: number;
  readonly end: number;
};

/** Types of boxes whose content means nothing. */
const free = new Set(['free', 'skip', 'wide']);

/** The boxes between two positions. Only the last one of a file may be cut off. */
export async function boxesIn(source: ByteSource, from: number, to: number): Promise<Box[]> {
  const boxes: Box[] = [];
  for (let at = from; at + 8 <= to;) {
    const header = await source.bytes(at, 8);
    const [short, type] = [header.readUInt32BE(), header.toString('latin1', 4)];
    const isLong = short === 1;
    const length = isLong
      ? Number((await source.bytes(at + 8, 8)).readBigUInt64BE())
      : short === 0
        ? to - at
        : short;
    const body = at + (isLong ? 16 : 8);
    const end = at + length;
    if (end < body || (end > to && to < source.size))
      throw new FormatError(`box ${type} has an invalid size`);
    boxes.push({ type, start: at, body, end: Math.min(end, to) });
    at = end;
  }
  return boxes;
}

/** The content of a box. */
export async function contentOfBox(source: ByteSource, { body, end }: Box): Promise<Fields> {
  return new Fields(await source.bytes(body, end - body));
}

/** Removes the content of a box. Nothing moves, as other boxes refer to positions in the file. */
export async function empty(changes: Changes, { type, start, body, end }: Box): Promise<void> {
  if (!free.has(type)) await changes.replace(start + 4, start + 8, Buffer.from('free'));
  await changes.wipe(body, end);
}

/** Reads one field after the other. Throws FormatError after the last. */
export class Fields {
  at = 0;

  constructor(private readonly bytes: Buffer) {}

  get left(): number {
    return this.bytes.length - this.at;
  }

  /** An unsigned number of 0 to 8 bytes. */
  number(length: number): number {
    this.skip(length);
    let value = 0;
    for (let i = this.at - length; i < this.at; i += 1) value = value * 256 + (this.bytes[i] ?? 0);
    return value;
  }

  text(length: number): string {
    this.skip(length);
    return this.bytes.toString('latin1', this.at - length, this.at);
  }

  skip(length: number): this {
    if (length > this.left) throw new FormatError('a box is truncated');
    this.at += length;
    return this;
  }
}
