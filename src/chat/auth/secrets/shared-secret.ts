import { createHmac, timingSafeEqual } from 'node:crypto';
import type { ChatContext } from '../../context/chat-context.js';
import { makeToken, readToken } from '../../pagination/checked-token.js';
import { tables } from '../../tables/tables.js';
import { optimistically } from '../../store-access/optimistic.js';
import { readRow } from '../../store-access/read-rows.js';
import { tryTransact } from '../../store-access/transaction.js';

const signatureBytes = 32;

/**
 * Signs texts that clients keep and send back, with a secret of the whole service: every server accepts them, and nobody else
 * can make one. A restored backup gets another secret, so that they end with the store that made them.
 *
 * The secret is never cached. Deleting it therefore ends all texts at once, also on a node that was cut off meanwhile.
 */
export class SharedSecret {
  private creating: Promise<Uint8Array> | undefined;

  constructor(private readonly context: Pick<ChatContext, 'store' | 'random'>) {}

  /** `purpose`: a text for one purpose is not accepted for another one. */
  async seal(purpose: string, values: readonly unknown[]): Promise<string> {
    const text = makeToken(purpose, values);
    const secret =
      (await this.read()) ??
      (await (this.creating ??= this.create().finally(() => (this.creating = undefined))));
    return `${text}.${sign(secret, text).toString('base64url')}`;
  }

  /** The values that were sealed for the same purpose; undefined if nobody has sealed this text. */
  async open(purpose: string, sealed: string): Promise<readonly unknown[] | undefined> {
    const [text = '', shown = ''] = sealed.split('.');
    const signature = Buffer.from(shown, 'base64url');
    const secret = signature.length === signatureBytes ? await this.read() : undefined;
    return secret && timingSafeEqual(signature, sign(secret, text)) ? readToken(purpose, text) : undefined;
  }

  private async read(): Promise<Uint8Array | undefined> {
    return (await readRow(this.context.store, tables.linkSecret.at()))?.record.secret;
  }

  /** The first server that needs the secret creates it. */
  private async create(): Promise<Uint8Array> {
    const { store, random } = this.context;
    return optimistically(async () => {
      const secret = random(signatureBytes);
      const { ok } = await tryTransact(store, (tx) => {
        tx.check(tables.linkSecret.at(), undefined);
        tx.put(tables.linkSecret.at(), { secret });
        // Logins and downloads need the secret on a full store, too.
        tx.useReserve();
      });
      return ok ? secret : this.read();
    });
  }
}

function sign(secret: Uint8Array, text: string): Buffer {
  return createHmac('sha256', secret).update(text).digest();
}
