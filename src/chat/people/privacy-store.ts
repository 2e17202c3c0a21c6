import { LoadingCache } from '../concurrency/loading-cache.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller, Privacy } from '../context/types.js';
import { optimistically } from '../store-access/optimistic.js';
import { tryTransact } from '../store-access/transaction.js';
import type { AccountRecord } from '../tables/account-tables.js';
import { callerAccount, readAccounts } from './account-lookup.js';

/** `revision`: of the account's record. */
type Known = { readonly privacy: Privacy; readonly revision: number };

const nothingHidden: Privacy = { hidePresence: false, hideTyping: false, hideReading: false };

/**
 * Reads and changes what people hide from others. Caches it, because every client asks for it every few seconds. The feed
 * tells what has changed, within milliseconds on a node that is connected to the others.
 */
export class PrivacyStore {
  private readonly known = new LoadingCache<Known>(50_000, async (ids) => this.read(ids));

  constructor(private readonly context: Pick<ChatContext, 'store'>) {}

  async get({ accountId }: Caller): Promise<Privacy> {
    const { account } = await callerAccount(this.context.store, accountId);
    return this.note(account.record, account.revision);
  }

  async set(
    { accountId }: Caller,
    { hidePresence, hideTyping, hideReading }: { readonly [K in keyof Privacy]?: Privacy[K] | undefined },
  ): Promise<Privacy> {
    const { store } = this.context;
    return optimistically(async () => {
      const { account } = await callerAccount(store, accountId);
      const before = account.record;
      const record = {
        ...before,
        hidesPresence: hidePresence ?? before.hidesPresence,
        hidesTyping: hideTyping ?? before.hidesTyping,
        hidesReading: hideReading ?? before.hidesReading,
      };
      const result = await tryTransact(store, (tx) => tx.replace(account, record, { erase: true }));
      return result.ok ? this.note(record, result.revision) : undefined;
    });
  }

  async of(accountIds: readonly string[]): Promise<ReadonlyMap<string, Privacy>> {
    const found = await this.known.all(accountIds);
    return new Map(accountIds.map((id) => [id, found.get(id)?.privacy ?? nothingHidden]));
  }

  /** Takes over an account that was changed, on any node. */
  follow(account: AccountRecord, revision: number): void {
    if (this.known.has(account.id)) this.note(account, revision);
  }

  clear(): void {
    this.known.clear();
  }

  private async read(ids: readonly string[]): Promise<ReadonlyMap<string, Known>> {
    const accounts = await readAccounts(this.context.store, ids);
    return new Map(
      accounts.map(({ record, revision }) => [record.id, { privacy: privacyOf(record), revision }]),
    );
  }

  private note(account: AccountRecord, revision: number): Privacy {
    const privacy = privacyOf(account);
    // The feed may report older changes later.
    if ((this.known.peek(account.id)?.revision ?? 0) <= revision)
      this.known.set(account.id, { privacy, revision });
    return privacy;
  }
}

function privacyOf({ hidesPresence, hidesTyping, hidesReading }: AccountRecord): Privacy {
  return { hidePresence: hidesPresence, hideTyping: hidesTyping, hideReading: hidesReading };
}
