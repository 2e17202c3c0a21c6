import { timingSafeEqual } from 'node:crypto';
import type { Write } from '../../../storage/kv/store.js';
import { idOfCode, newSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { RandomBytes } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { FlowRecord } from '../tables.js';
import { readRecord } from '../../../chat/store-access/optimistic.js';
import type { Stored } from '../../../chat/store-access/optimistic.js';
import { requireSchema } from '../../../chat/store-access/schema.js';
import type { ProviderRequest } from '../identities/sign-in-provider.js';
import { signOnReasons } from '../reasons.js';
import { signInTables } from '../tables.js';
import { tokenVersion } from './token-version.js';

/** Milliseconds that people have to sign in at the provider. */
const life = 10 * 60_000;
/** Without vowels, so that no words come up, and without signs that look alike. */
const letters = 'BCDFGHJKLMNPQRSTVWXZ';

export type Flow = Stored<FlowRecord> & { readonly id: string };

export const emptyFlow: Omit<FlowRecord, 'provider' | 'kind' | 'deviceName' | 'address' | 'origin'> = {
  ...{ stage: 'begun', accountId: '', typed: '', state: '', browser: '', code: '', nonce: '', verifier: '' },
  ...{ expireTime: 0, failure: '', issuer: '', subject: '', label: '', displayName: '', names: [] },
  ...{ groups: null, sid: '', refreshToken: new Uint8Array(), refreshExpireTime: 0 },
};

/**
 * Sign-ins that are going on. They are in the store, so that any node can take the next step. Each step checks that no
 * other has been made since, so that none can be repeated.
 */
export class SignInFlows {
  constructor(private readonly context: Pick<ChatContext, 'store' | 'now' | 'confirmedNow' | 'random'>) {}

  /** `typed`: also makes a code that a person can type. */
  async create(
    record: FlowRecord,
    typed: boolean,
  ): Promise<{ readonly ticket: string; readonly typed: string; readonly expireTime: number }> {
    const { store, now, random } = this.context;
    await requireSchema(store, 3);
    const { code: ticket, id } = newSecretCode(random);
    const expireTime = now() + life;
    const word = typed ? newWord(random) : '';
    const value = signInTables.flow.encode(
      { ...record, typed: word, expireTime },
      await tokenVersion(store, record),
    );
    const writes: Write[] = [{ type: 'put', key: signInTables.flow.key(id), value }];
    if (typed) {
      const code = signInTables.typedCode.encode({ flowId: id });
      writes.push({ type: 'put', key: signInTables.typedCode.key(word), value: code });
    }
    const checks = typed ? [{ key: signInTables.typedCode.key(word), revision: null }] : [];
    // Two codes are the same once in 25 thousand million times.
    if (!(await store.commit({ reserve: true, checks, writes })).ok) throw new ChatError('CONTENDED');
    return { ticket, typed: word, expireTime };
  }

  /** Throws SIGN_IN_ENDED. */
  async byTicket(ticket: string): Promise<Flow> {
    return this.require(idOfCode(ticket));
  }

  /** The sign-in that a provider's answer belongs to. Throws SIGN_IN_ENDED. */
  async byState(state: string): Promise<Flow> {
    const [id = '', secret = ''] = state.split('.', 2);
    const flow = await this.require(id);
    if (!isSame(flow.record.state, idOfCode(secret))) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return flow;
  }

  /** Throws SIGN_IN_CODE_WRONG. */
  async byTyped(typed: string): Promise<Flow> {
    const word = typed.toUpperCase().replace(/[^A-Z]/g, '');
    const key = signInTables.typedCode.key(word);
    const code = word.length === 8 && (await readRecord(this.context.store, key, signInTables.typedCode));
    try {
      if (code) return await this.require(code.record.flowId);
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
    }
    throw new ChatError(signOnReasons.SIGN_IN_CODE_WRONG);
  }

  /** Makes the next step. Throws SIGN_IN_ENDED if another one was made since. */
  async step(flow: Flow, change: Partial<FlowRecord>): Promise<Flow> {
    const key = signInTables.flow.key(flow.id);
    const record = { ...flow.record, ...change };
    const value = signInTables.flow.encode(record, await tokenVersion(this.context.store, record));
    const writes = [{ type: 'put' as const, key, value }];
    const result = await this.context.store.commit({
      reserve: true,
      checks: [{ key, revision: flow.revision }],
      writes,
    });
    if (!result.ok) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return { ...flow, record, revision: result.revision };
  }

  /** Ends the sign-in, for whoever is first. Throws SIGN_IN_ENDED for others. */
  async end({ id, revision, record }: Flow): Promise<void> {
    const key = signInTables.flow.key(id);
    const all = record.typed === '' ? [key] : [key, signInTables.typedCode.key(record.typed)];
    const writes = all.map((one) => ({ type: 'delete' as const, key: one }));
    const result = await this.context.store.commit({ reserve: true, checks: [{ key, revision }], writes });
    if (!result.ok) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
  }

  /** New secrets for a request to the provider, and what is stored of them. */
  secrets(id: string): Omit<ProviderRequest, 'redirect'> & { readonly stored: Partial<FlowRecord> } {
    const { random } = this.context;
    const [secret, nonce, verifier] = [16, 16, 32].map((count) =>
      Buffer.from(random(count)).toString('base64url'),
    ) as [string, string, string];
    const stored = { stage: 'away' as const, state: idOfCode(secret), nonce, verifier };
    return { state: `${id}.${secret}`, nonce, verifier, stored };
  }

  /** Deletes those that nobody has finished, and other rows that are out of date. */
  async sweep(): Promise<void> {
    const { store } = this.context;
    const now = confirmedTime(this.context);
    const { results } = await store.read([signInTables.flow.range(), signInTables.notice.range()]);
    const [flows = [], notices = []] = results;
    const gone = [
      ...flows.flatMap(({ key, value }) => {
        const { expireTime, typed } = signInTables.flow.decode(value);
        if (expireTime > now) return [];
        return typed === '' ? [key] : [key, signInTables.typedCode.key(typed)];
      }),
      ...notices.flatMap(({ key, value }) =>
        signInTables.notice.decode(value).expireTime > now ? [] : [key],
      ),
    ];
    for (let at = 0; at < gone.length; at += 200) {
      const writes = gone.slice(at, at + 200).map((key) => ({ type: 'delete' as const, key }));
      await store.commit({ reserve: true, checks: [], writes });
    }
  }

  private async require(id: string): Promise<Flow> {
    const { store, now } = this.context;
    const found = /^[\w-]{22}$/.test(id)
      ? await readRecord(store, signInTables.flow.key(id), signInTables.flow)
      : undefined;
    if (!found || found.record.expireTime <= now()) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return { id, ...found };
  }
}

/** Eight letters of 48 random bits. */
function newWord(random: RandomBytes): string {
  let rest = Buffer.from(random(6)).readUIntBE(0, 6);
  let word = '';
  while (word.length < 8) {
    word += letters.charAt(rest % letters.length);
    rest = Math.floor(rest / letters.length);
  }
  return word;
}

/** Compares secrets, or their hashes, without telling by the time how much of them is right. */
export function isSame(one: string, other: string): boolean {
  const [a, b] = [Buffer.from(one), Buffer.from(other)];
  return one !== '' && a.length === b.length && timingSafeEqual(a, b);
}
