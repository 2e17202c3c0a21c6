import { hash } from 'node:crypto';
import { Unpackr, pack } from 'msgpackr';

/** In characters of Base64, which make 12 whole bytes. */
const checksumLength = 16;
/** With references, a forged token of a kilobyte can take days to decode. */
const decoder = new Unpackr({ useRecords: false, structuredClone: false });

/** Returns the checksum and the payload as text. Each event has a token, so this needs one buffer and no hash object. */
function seal(purpose: string, payload: Uint8Array): string {
  const prefix = `holdfast ${purpose}\0`;
  const start = Buffer.byteLength(prefix);
  const bytes = Buffer.allocUnsafe(start + payload.length);
  bytes.write(prefix);
  bytes.set(payload, start);
  const checksum = hash('sha256', bytes, 'base64url').slice(0, checksumLength);
  return checksum + bytes.toString('base64url', start);
}

/**
 * Encodes values as text that a client stores and sends back. The checksum detects damage. It is not a
 * signature: anybody can make a token, so a token must never grant a permission.
 */
export function makeToken(purpose: string, values: readonly unknown[]): string {
  return seal(purpose, pack(values));
}

/** The values that were given to `makeToken` with the same purpose. Undefined if the token is damaged. */
export function readToken(purpose: string, token: string): readonly unknown[] | undefined {
  if (token.length > 8_192 || !/^[A-Za-z0-9_-]+$/.test(token)) return undefined;
  const payload = Buffer.from(token.slice(checksumLength), 'base64url');
  // Base64 decoding ignores the unused bits of the last character: accept only the text that `makeToken`
  // returns.
  if (seal(purpose, payload) !== token) return undefined;
  try {
    const values: unknown = decoder.unpack(payload);
    return Array.isArray(values) ? values : undefined;
  } catch {
    return undefined;
  }
}
