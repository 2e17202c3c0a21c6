import { createHash } from 'node:crypto';
import { resetBarrier } from '../../../storage/kv/read-barrier.js';
import { lruCache } from '../../concurrency/lru-cache.js';
import { Semaphore } from '../../concurrency/semaphore.js';
import type { ChatContext } from '../../context/chat-context.js';
import { ChatError } from '../../errors/chat-error.js';
import { activeProfile } from '../../people/account-lookup.js';
import { readRow } from '../../store-access/read-rows.js';
import { transact, type Transaction } from '../../store-access/transaction.js';
import type { RowOf } from '../../tables/table.js';
import { tables } from '../../tables/tables.js';
import {
  afterFailure,
  afterSuccess,
  decodeLogins,
  encodeLogins,
  isKnown,
  loginDelay,
  noLogins,
  type Logins,
} from './login-delays.js';

/**
 * Maximum number of login attempts for one account that wait on this node: from all unknown origins together,
 * or from one known origin.
 */
const maxWaiting = 20;
/** Maximum number of names without an account for which this node remembers wrong passwords. */
const maxNames = 10_000;

/** Whose password is tried, and from where. */
export type LoginOrigin = {
  /** Undefined if no active account has this name. */
  readonly accountId: string | undefined;
  readonly folded: string;
  /** A network or a session. Wrong passwords are counted for each. */
  readonly origin: string;
  /** The origin belongs to the account's owner, such as one of its sessions. */
  readonly own?: boolean;
};

/**
 * Slows down password guessing. Wrong passwords are counted in the account's partition, so that all nodes
 * know them. docs/development/design/accounts.md#password-guessing explains why strangers can't lock out an owner. Passwords for one
 * account are checked one after the other, so that parallel attempts are all counted.
 */
export class LoginGuard {
  private readonly gates = new Map<string, Semaphore>();
  private readonly strange = lruCache<string, Logins>(maxNames);

  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  /**
   * Runs `compare`, which returns whether a password is right, and counts a wrong one. Throws LOGIN_DELAYED
   * without comparing if the origin has to wait.
   */
  async compare(from: LoginOrigin, compare: () => Promise<boolean>): Promise<boolean> {
    const known = await this.requireNow(from);
    // All unknown origins share one queue. Otherwise many of them could try a password at once before any is
    // counted.
    const name = known ? `${from.folded} ${nameOf(from)}` : from.folded;
    const gate = this.gates.get(name) ?? new Semaphore(1);
    this.gates.set(name, gate);
    if (gate.waiting >= maxWaiting) throw new ChatError('LOGIN_DELAYED', { retryDelay: 1_000 });
    const isQueued = !gate.idle;
    try {
      return await gate.run(async () => {
        // Other nodes may have counted wrong passwords while this attempt has waited.
        if (isQueued) resetBarrier();
        await this.requireNow(from);
        const right = await compare();
        // A comparison can take seconds, and the caller's commit cannot check other partitions, such as a suspension.
        if (right) resetBarrier();
        else await this.note(from);
        return right;
      });
    } finally {
      if (gate.idle) this.gates.delete(name);
    }
  }

  /** A name for the place if the owner has logged in from there; undefined otherwise. */
  async knownPlace({
    accountId,
    origin = '',
  }: {
    readonly accountId: string;
    readonly origin?: string | undefined;
  }): Promise<string | undefined> {
    const name = nameOf({ accountId, folded: '', origin });
    return isKnown(await this.stored(accountId), name) ? name : undefined;
  }

  /** Notes a right password in the transaction that creates the session. */
  async success(tx: Transaction, accountId: string, from: LoginOrigin): Promise<void> {
    const place = tables.logins.at(accountId);
    const row = await readRow(this.context.store, place);
    const after = afterSuccess(loginsIn(row), nameOf(from), this.context.now());
    if (!after) return;
    tx.check(place, row);
    tx.put(place, encodeLogins(after));
  }

  /**
   * Throws LOGIN_DELAYED if the origin has to wait. Returns whether the owner has logged in from there
   * before.
   */
  private async requireNow(from: LoginOrigin): Promise<boolean> {
    const { accountId, folded, own = false } = from;
    const logins = accountId === undefined ? this.strange.get(folded) : await this.stored(accountId);
    const retryDelay = Math.ceil(loginDelay(logins ?? noLogins, nameOf(from), this.context.now()));
    if (retryDelay > 0) throw new ChatError('LOGIN_DELAYED', { retryDelay });
    return own || isKnown(logins ?? noLogins, nameOf(from));
  }

  private async note(from: LoginOrigin): Promise<void> {
    const { accountId, folded, own = false } = from;
    const { store, now } = this.context;
    if (accountId === undefined) {
      // Keep these in memory only, so that strangers can't fill the store with invented names.
      this.strange.set(folded, afterFailure(this.strange.get(folded) ?? noLogins, nameOf(from), now(), own));
      return;
    }
    await transact(store, async (tx) => {
      if (!activeProfile(await tx.readRow(tables.profile.at(accountId)))) return;
      const place = tables.logins.at(accountId);
      const logins = loginsIn(await tx.readRow(place));
      tx.put(place, encodeLogins(afterFailure(logins, nameOf(from), now(), own)));
      tx.useReserve();
    });
  }

  private async stored(accountId: string): Promise<Logins> {
    return loginsIn(await readRow(this.context.store, tables.logins.at(accountId)));
  }
}

function loginsIn(row: RowOf<typeof tables.logins> | undefined): Logins {
  return row ? decodeLogins(row.record) : noLogins;
}

/** The stored name of an origin: a hash that hides the network address and differs between accounts. */
function nameOf({ accountId = '', origin }: LoginOrigin): string {
  return createHash('sha256').update(`${accountId}\0${origin}`).digest('base64url').slice(0, 16);
}
