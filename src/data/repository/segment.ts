import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import type { Key } from '../../storage/kv/store.js';
import { base64 } from './bytes.js';

/** The key and the value in base64. The row of a chunk or a pack also has the fingerprint of its content. */
export type SegmentLine = readonly [key: string, value: string, content?: string];

const averageRows = 1_024;
/** A segment ends with the row that reaches this size. */
const maxBytes = 2 * 1_024 * 1_024;

/** Collects rows. The keys decide where a segment ends, so a new or deleted row does not shift later segments. */
export class SegmentBuilder {
  private lines: string[] = [];
  private size = 0;

  /** Returns whether the segment ends with this row. */
  add(key: Key, value: Uint8Array, content: string | undefined): boolean {
    const line = `["${base64(key)}","${base64(value)}"${content === undefined ? '' : `,"${content}"`}]\n`;
    this.lines.push(line);
    this.size += line.length;
    return this.size >= maxBytes || isBoundary(key);
  }

  /** Returns the segment, and begins the next one. */
  take(): Buffer {
    const bytes = Buffer.from(this.lines.join(''), 'latin1');
    this.lines = [];
    this.size = 0;
    return bytes;
  }
}

/** FNV-1a, with a last round that spreads consecutive numbers. */
function isBoundary(key: Key): boolean {
  let hash = 0x81_1c_9d_c5;
  for (const byte of key) hash = Math.imul(hash ^ byte, 0x01_00_01_93);
  return (Math.imul(hash ^ (hash >>> 16), 0x85_eb_ca_6b) >>> 16) % averageRows === 0;
}

export async function compressSegment(bytes: Buffer): Promise<Buffer> {
  return promisify(gzip)(bytes, { level: 4 });
}

/** Throws for anything but a segment. */
export async function parseSegment(compressed: Buffer): Promise<SegmentLine[]> {
  const text = (await promisify(gunzip)(compressed, { maxOutputLength: 2 * maxBytes })).toString('latin1');
  return text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as SegmentLine);
}
