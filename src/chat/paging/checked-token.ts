import { hash } from 'node:crypto';
import { Unpackr, pack } from 'msgpackr';

const checksumBytes = 12;
/** With references, a forged token of a kilobyte can take days to decode. */
const decoder = new Unpackr({ useRecords: false, structuredClone: false });

function checksum(purpose: string, payload: Uint8Array): Buffer {
  // A hash object for each event is slow to create and to collect.
  const digest = hash('sha256', Buffer.concat([Buffer.from(`holdfast ${purpose}\0`), payload]));
  return Buffer.from(digest.slice(0, 2 * checksumBytes), 'hex');
}

/**
 * Encodes values as text that a client stores and sends back. The checksum detects damage. It is not a
 * signature: anybody can make a token, so a token must never grant a permission.
 */
export function makeToken(purpose: string, values: readonly unknown[]): string {
  const payload = pack(values);
  return Buffer.concat([checksum(purpose, payload), payload]).toString('base64url');
}

/** The values that were given to `makeToken` with the same purpose. Undefined if the token is damaged. */
export function readToken(purpose: string, token: string): readonly unknown[] | undefined {
  if (token.length > 8_192 || !/^[A-Za-z0-9_-]+$/.test(token)) return undefined;
  const bytes = Buffer.from(token, 'base64url');
  const payload = bytes.subarray(checksumBytes);
  if (!checksum(purpose, payload).equals(bytes.subarray(0, checksumBytes))) return undefined;
  // Base64 decoding ignores the unused bits of the last character: accept only the text that `makeToken`
  // returns.
  if (bytes.toString('base64url') !== token) return undefined;
  try {
    const values: unknown = decoder.unpack(payload);
    return Array.isArray(values) ? values : undefined;
  } catch {
    return undefined;
  }
}
