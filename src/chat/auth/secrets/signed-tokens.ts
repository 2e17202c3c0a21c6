import { createPrivateKey, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import { day } from '../../../platform/time/durations.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import { lruCache } from '../../concurrency/lru-cache.js';
import type { ChatContext } from '../../context/chat-context.js';
import { confirmedTime } from '../../context/confirmed-time.js';
import { read, readRow } from '../../store-access/read-rows.js';
import { tables } from '../../tables/tables.js';
import { tryTransact } from '../../store-access/transaction.js';
import { SharedSecret } from './shared-secret.js';

/** Milliseconds for which a public key is stored. It signs for a day, and no token lasts more than 14 days. */
const keyLifetime = 16 * day;
/** An Ed25519 private key in PKCS #8 is this prefix and 32 random bytes (RFC 8410). */
const privateKeyPrefix = Buffer.from('302e020100300506032b657004220420', 'hex');
/** What `SharedSecret` has sealed, the id of the key, and its signature. */
const form = /^([\w-]+\.[\w-]+)\.([\w-]{12})([\w-]{86})$/;

type SigningKey = { readonly id: string; readonly privateKey: KeyObject };

/**
 * Tokens that grant access by themselves, such as file links. The shared secret is not enough to make one, because it is on
 * every disk. A token is also signed with a key that exists only in the memory of one server. The store has the public
 * key, so every server accepts the token, also after the signer has stopped. Replacing the shared secret ends all tokens.
 */
export class SignedTokens {
  private readonly secret: SharedSecret;
  private readonly publicKeys = lruCache<string, KeyObject>(1_000);
  private current: { readonly day: number; readonly key: Promise<SigningKey> } | undefined;

  constructor(private readonly context: ChatContext) {
    this.secret = new SharedSecret(context);
  }

  /** `purpose`: a token for one purpose is not accepted for another one. The holder can read `values`. */
  async seal(purpose: string, values: readonly unknown[]): Promise<string> {
    const sealed = await this.secret.seal(purpose, values);
    const { id, privateKey } = await this.signingKey();
    return `${sealed}.${id}${sign(null, Buffer.from(sealed), privateKey).toString('base64url')}`;
  }

  /** The values that a server has sealed for the same purpose; undefined for any other text. */
  async open(purpose: string, token: string): Promise<readonly unknown[] | undefined> {
    const [, sealed = token, id, signature = ''] = form.exec(token) ?? [];
    // First, because it is much cheaper than the signature.
    const values = await this.secret.open(purpose, sealed);
    if (!values) return undefined;
    if (id === undefined) return undefined;
    const publicKey = await this.publicKey(id);
    const isSigned =
      publicKey && verify(null, Buffer.from(sealed), publicKey, Buffer.from(signature, 'base64url'));
    return isSigned ? values : undefined;
  }

  private async signingKey(): Promise<SigningKey> {
    const today = Math.floor(this.context.now() / day);
    if (this.current?.day !== today)
      this.current = { day: today, key: outsideRequest(async () => this.createKey()) };
    const { current } = this;
    return current.key.catch((error: unknown) => {
      if (this.current === current) this.current = undefined;
      throw error;
    });
  }

  /** Stores the public half of a new key, and deletes expired ones. */
  private async createKey(): Promise<SigningKey> {
    const { store, now, random } = this.context;
    const id = Buffer.from(random(9)).toString('base64url');
    const privateKey = createPrivateKey({
      key: Buffer.concat([privateKeyPrefix, random(32)]),
      format: 'der',
      type: 'pkcs8',
    });
    const publicKey = createPublicKey(privateKey).export({ format: 'der', type: 'spki' });
    const expireTime = now() + keyLifetime;
    // An expired key never becomes valid again, so this node's replica is recent enough.
    const [stored] = await read(store, [tables.signingKey.range()], { atLeast: 0 });
    const confirmed = confirmedTime(this.context);
    const expired = stored.filter(({ record }) => record.expireTime <= confirmed);
    await tryTransact(store, (tx) => {
      for (const row of expired.slice(0, 500)) tx.delete(row);
      tx.put(tables.signingKey.at(id), { publicKey, expireTime });
      // Downloads and urgent messages need a key on a full store, too.
      tx.useReserve();
    });
    return { id, privateKey };
  }

  private async publicKey(id: string): Promise<KeyObject | undefined> {
    const cached = this.publicKeys.get(id);
    if (cached) return cached;
    const stored = await readRow(this.context.store, tables.signingKey.at(id));
    if (!stored) return undefined;
    const key = createPublicKey({ key: Buffer.from(stored.record.publicKey), format: 'der', type: 'spki' });
    this.publicKeys.set(id, key);
    return key;
  }
}
