import { createHash } from 'node:crypto';
import type { RandomBytes } from '../../../chat/context/ids.js';

/** Only the hash is stored, so the stored data is not enough to make a URL. */
export function newHeartbeatToken(id: string, random: RandomBytes): { token: string; secretHash: string } {
  const secret = Buffer.from(random(32)).toString('base64url');
  return { token: `hb1_${id}${secret}`, secretHash: hashOf(secret) };
}

/** Undefined if the text does not have the form of a token. */
export function parseHeartbeatToken(token: string): { id: string; secretHash: string } | undefined {
  const [, id, secret] = /^hb1_([\w-]{22})([\w-]{43})$/.exec(token) ?? [];
  return id === undefined || secret === undefined ? undefined : { id, secretHash: hashOf(secret) };
}

/** A script that prints its commands has its monitor's URL in its log. */
export function withoutHeartbeatTokens(text: string): string {
  return text.replace(/hb1_[\w-]{65}/g, 'hb1_…');
}

/** Identifies a monitor's current URL without revealing the secret's hash. */
export function urlVersionOf({ secretHash }: { readonly secretHash: string }): string {
  return hashOf(secretHash).slice(0, 16);
}

function hashOf(secret: string): string {
  return createHash('sha256').update(secret).digest('base64url');
}
