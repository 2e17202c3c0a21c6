import { createHash } from 'node:crypto';
import type { Check, Entry, Key, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../context/chat-context.js';
import { confirmedTime } from '../../context/confirmed-time.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { findProfile, profileCheck } from '../../people/account-lookup.js';
import type { TicketRecord } from '../../tables/factor-tables.js';
import type { AccountRecord } from '../../tables/tables.js';
import { tables } from '../../tables/tables.js';
import { applied, optimistically } from '../../store-access/optimistic.js';
import { firstSchemaWith, hasSchema } from '../../store-access/schema.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import { idOfCode } from '../secrets/secret-code.js';
import type { SharedSecret } from '../secrets/shared-secret.js';

/** Milliseconds for which the second step can follow the first. */
const lifetime = 10 * 60_000;
/** Tickets of one account. */
const maxTickets = 20;

export type LoginTicket = {
  readonly accountId: string;
  readonly folded: string;
  /** Whether the account still has the password that it had at the first step. */
  readonly holds: (account: AccountRecord) => boolean;
};

type TicketOwner = Pick<LoginTicket, 'accountId' | 'folded'> & { readonly origin?: string | undefined };
type StoredTicket = TicketRecord & { readonly key: Key };

/**
 * Tickets that stand for a first proof until the second step, so that nobody keeps or sends a password twice. A ticket has
 * 256 random bits, and the store has only its hash, which the commit that opens the session deletes. So any node accepts
 * it once, and a copy of the store is not enough to make one. It is also sealed, so that it ends with the shared secret.
 * Before schema 7 the seal is all that is checked.
 */
export class LoginTickets {
  constructor(
    private readonly context: ChatContext,
    private readonly guard: Pick<LoginGuard, 'knownPlace'>,
    private readonly secret: SharedSecret,
  ) {}

  /** Call this only after a right first proof. Throws CREDENTIALS_WRONG if the account is no longer active. */
  async create(owner: TicketOwner, account: AccountRecord): Promise<string> {
    const { store, now, random } = this.context;
    const { accountId, folded, origin = '' } = owner;
    const expireTime = now() + lifetime;
    const ticket = await this.secret.seal('login', [
      accountId,
      folded,
      stampOf(account),
      expireTime,
      random(32),
    ]);
    if (!(await hasSchema(store, firstSchemaWith.storedTickets))) return ticket;
    const isKnown = (await this.guard.knownPlace(owner)) !== undefined;
    const value = tables.loginTicket.encode({ expireTime, origin: idOfCode(accountId + origin), isKnown });
    await optimistically(async () => {
      const [profile, { results }] = await Promise.all([
        findProfile(store, accountId),
        store.read([tables.loginTicket.range(accountId)]),
      ]);
      if (!profile) throw new ChatError('CREDENTIALS_WRONG');
      const { live, expired } = this.decode(results[0] ?? []);
      const put = { type: 'put' as const, key: keyOf(accountId, ticket), value };
      const writes = [...deletions([...expired, ...surplus(live)]), put];
      return applied(
        await store.commit({ reserve: true, checks: [profileCheck(accountId, profile)], writes }),
      );
    });
    return ticket;
  }

  /** Says whose ticket it is, but not whether it is still unused: that takes `use`. Throws LOGIN_TOO_OLD. */
  async read(ticket: string): Promise<LoginTicket> {
    const values = await this.secret.open('login', ticket);
    if (!values) throw new ChatError('LOGIN_TOO_OLD');
    const [accountId, folded, stamp, expireTime] = values as [string, string, string, Time];
    if (this.context.now() >= expireTime) throw new ChatError('LOGIN_TOO_OLD');
    return { accountId, folded, holds: (account) => stampOf(account) === stamp };
  }

  /**
   * The part of a session's commit that uses up the ticket, if the login has one, and deletes expired ones. Throws
   * LOGIN_TOO_OLD.
   */
  async use(
    accountId: string,
    ticket: string | undefined,
  ): Promise<{ readonly checks: readonly Check[]; readonly writes: readonly Write[] }> {
    const { store } = this.context;
    if (!(await hasSchema(store, firstSchemaWith.storedTickets))) return { checks: [], writes: [] };
    const [rows = []] = (await store.read([tables.loginTicket.range(accountId)])).results;
    if (ticket === undefined) return { checks: [], writes: deletions(this.decode(rows).expired) };
    const key = keyOf(accountId, ticket);
    const own = rows.find((row) => Buffer.compare(row.key, key) === 0);
    if (!own) throw new ChatError('LOGIN_TOO_OLD');
    const { expired } = this.decode(rows.filter((row) => row !== own));
    return { checks: [{ key, revision: own.revision }], writes: deletions([own, ...expired]) };
  }

  private decode(rows: readonly Entry[]): Record<'live' | 'expired', readonly StoredTicket[]> {
    const now = confirmedTime(this.context);
    const all = rows.map(({ key, value }) => ({ key, ...tables.loginTicket.decode(value) }));
    return {
      live: all.filter(({ expireTime }) => expireTime > now),
      expired: all.filter(({ expireTime }) => expireTime <= now),
    };
  }
}

/**
 * The tickets that make room for a new one: first those from networks that the owner has never used, and of these the oldest
 * from the busiest network. So somebody who has only the password can't displace the owner's ticket from one network, nor
 * from many if the owner uses a known one.
 */
function surplus(live: readonly StoredTicket[]): readonly StoredTicket[] {
  const load = ({ origin }: StoredTicket): number => live.filter((one) => one.origin === origin).length;
  return live
    .toSorted(
      (a, b) => Number(a.isKnown) - Number(b.isKnown) || load(b) - load(a) || a.expireTime - b.expireTime,
    )
    .slice(0, Math.max(0, live.length - maxTickets + 1));
}

function deletions(rows: readonly { readonly key: Key }[]): Write[] {
  return rows.map(({ key }) => ({ type: 'delete', key }));
}

function keyOf(accountId: string, ticket: string): Key {
  return tables.loginTicket.key(accountId, createHash('sha256').update(ticket).digest('base64url'));
}

function stampOf({ passwordHash }: AccountRecord): string {
  return createHash('sha256').update(`stamp\0${passwordHash}`).digest('base64url').slice(0, 16);
}
