import { asBuffer } from '../../platform/as-buffer.js';
import { StoreError } from './store-error.js';
import type { Key, KeyRange } from './store.js';

/** Part of a key: text without NUL, a safe integer from 0, or bytes. */
export type KeyPart = string | number | Uint8Array;

const NUMBER = 0x01;
const TEXT = 0x02;
const BYTES = 0x03;

/** Keys are built here, and then copied. */
const scratch = Buffer.alloc(1_024);

/**
 * Encodes parts into a key. Keys are sorted like their parts: numbers by value, text by its UTF-8. Every key
 * that begins with some parts and has more is within `rangeOf` these parts.
 *
 * Number: 01, then 7 bytes big-endian. Text: 02, UTF-8, 00. Bytes: 03, each 00 followed by ff, 00 00.
 */
export function encodeKey(parts: readonly KeyPart[]): Key {
  let length = 0;
  for (const part of parts) length += mostBytes(part);
  // Written in one buffer and copied once, because each call creates dozens of keys.
  const bytes = length > scratch.length ? Buffer.allocUnsafe(length) : scratch;
  let at = 0;
  for (const part of parts) {
    if (typeof part === 'number') at = writeNumber(bytes, at, part);
    else if (typeof part === 'string') at = writeText(bytes, at, part);
    else at = writeBytes(bytes, at, part);
  }
  const key = Buffer.allocUnsafe(at);
  for (let i = 0; i < at; i += 1) key[i] = bytes[i] ?? 0;
  return key;
}

/** All keys that begin with these parts and have more. */
export function rangeOf(parts: readonly KeyPart[]): KeyRange {
  const prefix = encodeKey(parts);
  return {
    start: Buffer.concat([prefix, Uint8Array.of(0x00)]),
    end: Buffer.concat([prefix, Uint8Array.of(0xff)]),
  };
}

/** The smallest key that is greater than this one. */
export function keyAfter(key: Key): Key {
  return Buffer.concat([key, Buffer.from([0])]);
}

/** Orders like `Buffer.compare`. Keys are so short that loops beat calls of native code, here and in the whole file. */
export function compareKeys(a: Key, b: Key): number {
  for (let i = 0; i < a.length && i < b.length; i += 1) if (a[i] !== b[i]) return (a[i] ?? 0) - (b[i] ?? 0);
  return a.length - b.length;
}

/** A range includes its start, but not its end. */
export function isWithin(key: Key, { start, end }: KeyRange): boolean {
  return compareKeys(start, key) <= 0 && compareKeys(key, end) < 0;
}

/** Returns the parts that were passed to `encodeKey`. Throws `CORRUPT` for other bytes. */
export function decodeKey(key: Key): KeyPart[] {
  const bytes = asBuffer(key);
  const parts: KeyPart[] = [];
  let at = 0;
  while (at < bytes.length) {
    const tag = bytes[at];
    at += 1;
    if (tag === NUMBER) {
      if (at + 7 > bytes.length) throw corrupt();
      parts.push(bytes.readUIntBE(at, 1) * 2 ** 48 + bytes.readUIntBE(at + 1, 6));
      at += 7;
    } else if (tag === TEXT) {
      let end = at;
      while (bytes[end]) end += 1;
      if (end >= bytes.length) throw corrupt();
      const first = bytes[at] ?? 0;
      parts.push(
        end === at + 1 && first < 0x80 ? String.fromCharCode(first) : bytes.toString('utf8', at, end),
      );
      at = end + 1;
    } else if (tag === BYTES) {
      const out: number[] = [];
      for (;;) {
        const byte = bytes[at];
        if (byte === undefined) throw corrupt();
        at += 1;
        if (byte !== 0) {
          out.push(byte);
          continue;
        }
        const escape = bytes[at];
        at += 1;
        if (escape === 0xff) out.push(0);
        else if (escape === 0x00) break;
        else throw corrupt();
      }
      parts.push(Uint8Array.from(out));
    } else {
      throw corrupt();
    }
  }
  return parts;
}

function corrupt(): StoreError {
  return new StoreError('CORRUPT', 'a key has an unrecognized format');
}

/** Maximum encoded size of a part. */
function mostBytes(part: KeyPart): number {
  if (typeof part === 'number') return 8;
  return typeof part === 'string' ? 3 * part.length + 2 : 2 * part.length + 3;
}

// Each function writes a part at an offset, and returns the offset after it.

function writeNumber(to: Buffer, at: number, value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) {
    throw new StoreError('INVALID', 'a number in a key must be a non-negative safe integer');
  }
  to[at] = NUMBER;
  to[at + 1] = Math.floor(value / 2 ** 48);
  return to.writeUIntBE(value % 2 ** 48, at + 2, 6);
}

function writeText(to: Buffer, at: number, text: string): number {
  if (text.includes('\0')) throw new StoreError('INVALID', 'text in a key must not contain NUL');
  to[at] = TEXT;
  let ascii = 0;
  for (; ascii < text.length && text.charCodeAt(ascii) < 0x80; ascii += 1)
    to[at + 1 + ascii] = text.charCodeAt(ascii);
  const end = at + 1 + (ascii === text.length ? ascii : to.write(text, at + 1, 'utf8'));
  to[end] = 0;
  return end + 1;
}

function writeBytes(to: Buffer, start: number, value: Uint8Array): number {
  to[start] = BYTES;
  let at = start + 1;
  for (const byte of value) {
    to[at] = byte;
    at += 1;
    if (byte !== 0) continue;
    to[at] = 0xff;
    at += 1;
  }
  to[at] = 0;
  to[at + 1] = 0;
  return at + 2;
}
