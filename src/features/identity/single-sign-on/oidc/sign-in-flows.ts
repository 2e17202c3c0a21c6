import { isSameBytes } from '../../../../platform/text/same-bytes.js';
import type { Revision } from '../../../../storage/kv/store.js';
import { idOfCode, newSecretCode } from '../../../../chat/auth/secrets/secret-code.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../../chat/context/confirmed-time.js';
import type { RandomBytes } from '../../../../chat/context/ids.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import type { RowRefs } from '../../../../chat/service/service-store.js';
import { readRow, readRowPages, readRows } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact, type Transaction } from '../../../../chat/store-access/transaction.js';
import type { ProviderRequest } from '../identities/sign-in-provider.js';
import { signOnReasons } from '../reasons.js';
import { signInTables, type FlowRecord } from '../tables.js';

/** Milliseconds that people have to sign in at the provider. */
const life = 10 * 60_000;
const pageSize = 500;
/** Without vowels, so that no words come up, and without signs that look alike. */
const letters = 'BCDFGHJKLMNPQRSTVWXZ';

export type Flow = { readonly id: string; readonly record: FlowRecord; readonly revision: Revision };

export const emptyFlow: Omit<FlowRecord, 'provider' | 'kind' | 'deviceName' | 'address' | 'origin'> = {
  stage: 'begun',
  accountId: '',
  typed: '',
  state: '',
  browser: '',
  code: '',
  nonce: '',
  verifier: '',
  expireTime: 0,
  failure: '',
  issuer: '',
  subject: '',
  label: '',
  displayName: '',
  names: [],
  groups: null,
  sid: '',
  refreshToken: new Uint8Array(),
  refreshExpireTime: 0,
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
    const { code: ticket, id } = newSecretCode(random);
    const expireTime = now() + life;
    const word = typed ? newWord(random) : '';
    const result = await tryTransact(store, (tx) => {
      tx.put(signInTables.flow.at(id), { ...record, typed: word, expireTime });
      if (typed) {
        tx.check(signInTables.typedCode.at(word), undefined);
        tx.put(signInTables.typedCode.at(word), { flowId: id });
      }
      tx.useReserve();
    });
    // Two codes are the same once in 25 thousand million times.
    if (!result.ok) throw new ChatError('CONTENDED');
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
    const code = word.length === 8 && (await readRow(this.context.store, signInTables.typedCode.at(word)));
    try {
      if (code) return await this.require(code.record.flowId);
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
    }
    throw new ChatError(signOnReasons.SIGN_IN_CODE_WRONG);
  }

  /** Makes the next step. Throws SIGN_IN_ENDED if another one was made since. */
  async step(flow: Flow, change: Partial<FlowRecord>): Promise<Flow> {
    const record = { ...flow.record, ...change };
    const revision = await this.write(flow, (tx) => tx.put(signInTables.flow.at(flow.id), record));
    return { ...flow, record, revision };
  }

  /** Ends the sign-in, for whoever is first. Throws SIGN_IN_ENDED for others. */
  async end(flow: Flow): Promise<void> {
    await this.write(flow, (tx) => {
      for (const row of flowRows(flow.id, flow.record)) tx.delete(row);
    });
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
    // Anybody can begin a sign-in, so there can be many.
    for await (const flows of readRowPages(store, signInTables.flow.range(), pageSize)) {
      const ended = flows.filter(({ record }) => record.expireTime <= now);
      await deleteRows(
        store,
        ended.flatMap(({ parts: [id], record }) => flowRows(id, record)),
      );
    }
    const notices = await readRows(store, signInTables.notice.range());
    await deleteRows(
      store,
      notices.filter(({ record }) => record.expireTime <= now),
    );
  }

  /** Throws SIGN_IN_ENDED if the sign-in has changed since it was read. */
  private async write(flow: Flow, work: (tx: Transaction) => void): Promise<Revision> {
    const result = await tryTransact(this.context.store, (tx) => {
      tx.check(signInTables.flow.at(flow.id), flow);
      work(tx);
      tx.useReserve();
    });
    if (!result.ok) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return result.revision;
  }

  private async require(id: string): Promise<Flow> {
    const { store, now } = this.context;
    const found = /^[\w-]{22}$/.test(id) ? await readRow(store, signInTables.flow.at(id)) : undefined;
    if (!found || found.record.expireTime <= now()) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return { id, record: found.record, revision: found.revision };
  }
}

function flowRows(id: string, { typed }: FlowRecord): RowRefs {
  const flow = signInTables.flow.at(id);
  return typed === '' ? [flow] : [flow, signInTables.typedCode.at(typed)];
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
  return one !== '' && isSameBytes(a, b);
}
