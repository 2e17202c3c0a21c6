import { createCipheriv, createDecipheriv } from 'node:crypto';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { transact } from '../../../../chat/store-access/transaction.js';
import { signInTables } from '../tables.js';

const nonceBytes = 12;
const tagBytes = 16;

/**
 * Encrypts secrets of others, such as refresh tokens, with a key that all nodes share. The key is in the store but in no
 * backup, so a stolen backup does not give them away.
 */
export class TokenCipher {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'random'>,
    /** Default: the store's, which is read for each use because it can be replaced. */
    private readonly key?: Uint8Array,
  ) {}

  /** Empty for an empty text. */
  async close(text: string): Promise<Uint8Array> {
    if (text === '') return new Uint8Array();
    const nonce = this.context.random(nonceBytes);
    const cipher = createCipheriv('aes-256-gcm', await this.secret(), nonce);
    const body = Buffer.concat([cipher.update(text, 'utf8'), cipher.final()]);
    return Buffer.concat([nonce, cipher.getAuthTag(), body]);
  }

  /** Undefined if another cluster has sealed it, for example before a restore. */
  async open(sealed: Uint8Array): Promise<string | undefined> {
    const bytes = Buffer.from(sealed);
    const decipher = createDecipheriv('aes-256-gcm', await this.secret(), bytes.subarray(0, nonceBytes));
    try {
      decipher.setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
      const body = decipher.update(bytes.subarray(nonceBytes + tagBytes));
      return Buffer.concat([body, decipher.final()]).toString();
    } catch {
      return undefined;
    }
  }

  private async secret(): Promise<Uint8Array> {
    if (this.key) return this.key;
    const { store, random } = this.context;
    return transact(store, async (tx) => {
      const stored = await tx.readRow(signInTables.sealSecret.at());
      if (stored) return stored.record.secret;
      const secret = random(32);
      tx.put(signInTables.sealSecret.at(), { secret });
      tx.useReserve();
      return secret;
    });
  }
}
