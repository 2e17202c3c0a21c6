import { createHmac } from 'node:crypto';
import { isSameBytes } from '../../../platform/text/same-bytes.js';
import type { Time } from '../../context/types.js';

/** Milliseconds for which an app shows a code. */
const stepTime = 30_000;
const digits = 6;
/** As long as the hash (RFC 4226, section 4). */
export const secretBytes = 20;
/** Steps by which a code can be early or late: people type slowly, and phones are off by some seconds. */
const slack = 1;
/** Steps by which a wrong clock is recognised: ten minutes. */
const farthest = 20;

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** The number of the step in which a code is valid (RFC 6238, section 4.2). */
export function stepAt(time: Time): number {
  return Math.floor(time / stepTime);
}

/** The code of a step: HOTP (RFC 4226, section 5.3) with SHA-1 and six digits, the only form that every app knows. */
export function codeOf(secret: Uint8Array, step: number, length = digits): string {
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(step));
  const hash = createHmac('sha1', secret).update(counter).digest();
  const offset = (hash.at(-1) ?? 0) & 15;
  const number = hash.readUInt32BE(offset) & 0x7f_ff_ff_ff;
  return String(number % 10 ** length).padStart(length, '0');
}

/** The step to which a code belongs: now, or up to ten minutes earlier or later. Undefined for a wrong code. */
export function findStep(
  secret: Uint8Array,
  code: string,
  now: Time,
): { readonly step: number; readonly isNow: boolean } | undefined {
  const given = Buffer.from(code);
  const current = stepAt(now);
  for (let away = 0; away <= farthest; away += 1) {
    for (const step of away === 0 ? [current] : [current - away, current + away]) {
      const right = Buffer.from(codeOf(secret, step));
      if (isSameBytes(given, right)) return { step, isNow: away <= slack };
    }
  }
  return undefined;
}

/** The secret as people type it into an app (RFC 4648, section 6, without padding). */
export function base32(bytes: Uint8Array): string {
  const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('');
  const groups = bits.match(/.{1,5}/g) ?? [];
  return groups.map((group) => letters[Number.parseInt(group.padEnd(5, '0'), 2)]).join('');
}

/** The link that a QR code contains. SHA-1, six digits and 30 s are the defaults, which some apps ignore if they are given. */
export function totpLink(secret: Uint8Array, username: string, host: string): string {
  const account = host === '' ? username : `${username}@${host}`;
  return `otpauth://totp/Holdfast:${encodeURIComponent(account)}?secret=${base32(secret)}&issuer=Holdfast`;
}
