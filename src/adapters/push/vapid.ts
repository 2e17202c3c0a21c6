import { createPrivateKey, sign, type KeyObject } from 'node:crypto';
import { lruCache } from '../../chat/concurrency/lru-cache.js';
import type { PushKeyPair } from '../../features/messaging/notifications/push/push-service.js';

/** Push services accept at most 24 hours. */
const lifetime = 12 * 3_600;

type Token = { readonly header: string; readonly signTime: number };

/** Identifies the server to push services (RFC 8292). The tokens are reused, because signing takes longest. */
export class Vapid {
  private readonly tokens = lruCache<string, Token>(1_000);
  private signing: { readonly k: string; readonly key: KeyObject } | undefined;

  /** `contact`: `mailto:` or `https:` URL of the server's operator. `now`: milliseconds since 1970. */
  constructor(
    private readonly contact: string,
    private readonly now: () => number,
  ) {}

  /** The header `authorization` for a push service. */
  headerFor(origin: string, keys: PushKeyPair): string {
    const k = base64url(keys.publicKey);
    if (this.signing?.k !== k) {
      this.tokens.clear();
      this.signing = { k, key: privateKeyOf(keys) };
    }
    const known = this.tokens.get(origin);
    // After the clock was set back, a token would be valid for longer than services accept.
    if (known && Math.abs(this.now() - known.signTime) < (lifetime * 1_000) / 2) return known.header;
    const expires = Math.floor(this.now() / 1_000) + lifetime;
    const content = [
      { typ: 'JWT', alg: 'ES256' },
      { aud: origin, exp: expires, sub: this.contact },
    ]
      .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.');
    const signature = sign('sha256', Buffer.from(content), {
      key: this.signing.key,
      dsaEncoding: 'ieee-p1363',
    }).toString('base64url');
    const header = `vapid t=${content}.${signature}, k=${k}`;
    this.tokens.set(origin, { header, signTime: this.now() });
    return header;
  }
}

function privateKeyOf({ publicKey, privateKey }: PushKeyPair): KeyObject {
  const point = { x: base64url(publicKey.subarray(1, 33)), y: base64url(publicKey.subarray(33, 65)) };
  const key = { kty: 'EC', crv: 'P-256', d: base64url(privateKey), ...point };
  return createPrivateKey({ key, format: 'jwk' });
}

function base64url(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64url');
}
