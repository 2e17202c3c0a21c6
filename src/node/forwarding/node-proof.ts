import { createHmac } from 'node:crypto';
import { isSameBytes } from '../../platform/text/same-bytes.js';

/** `giver`: the node that opens a stream and forwards commits. `taker`: the node that executes them. */
export type Side = 'giver' | 'taker';

/** Bytes of a nonce. */
export const nonceBytes = 32;

/**
 * Proves that one side of a stream knows the secret, without sending it. `giver` and `taker` are the nonces
 * that the two sides have chosen for this stream, so a proof is useless for any other stream.
 */
export function proofOf(secret: string, side: Side, giver: Uint8Array, taker: Uint8Array): Buffer {
  return createHmac('sha256', secret).update(`holdfast ${side}\n`).update(giver).update(taker).digest();
}

export function isProof(shown: Uint8Array, expected: Buffer): boolean {
  return isSameBytes(shown, expected);
}
