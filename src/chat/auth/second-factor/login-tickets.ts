import { createHash } from 'node:crypto';
import type { ChatContext } from '../../context/chat-context.js';
import { confirmedTime } from '../../context/confirmed-time.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { activeProfile } from '../../people/account-lookup.js';
import { readRows } from '../../store-access/read-rows.js';
import type { TicketRecord } from '../../tables/factor-tables.js';
import { tables } from '../../tables/tables.js';
import { transact, type Transaction } from '../../store-access/transaction.js';
import type { AccountRecord } from '../../tables/account-tables.js';
import type { RowOf } from '../../tables/table.js';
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
type TicketRow = RowOf<typeof tables.loginTicket>;

/**
 * Tickets that stand for a first proof until the second step, so that nobody keeps or sends a password twice. A ticket has
 * 256 random bits, and the store has only its hash, which the commit that opens the session deletes. So any node accepts
 * it once, and a copy of the store is not enough to make one. It is also sealed, so that it ends with the shared secret.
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
    const isKnown = (await this.guard.knownPlace(owner)) !== undefined;
    await transact(store, async (tx) => {
      const [profile, rows] = await Promise.all([
        tx.readRow(tables.profile.at(accountId)),
        readRows(store, tables.loginTicket.range(accountId)),
      ]);
      if (!activeProfile(profile)) throw new ChatError('CREDENTIALS_WRONG');
      const expired = this.expired(rows);
      const live = rows.filter((row) => !expired.includes(row));
      for (const row of [...expired, ...surplus(live)]) tx.delete(row);
      const record = { expireTime, origin: idOfCode(accountId + origin), isKnown };
      tx.put(tables.loginTicket.at(accountId, hashOf(ticket)), record);
      tx.useReserve();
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

  /** Uses up the ticket, if the login has one, and deletes expired ones. Throws LOGIN_TOO_OLD. */
  async use(tx: Transaction, accountId: string, ticket: string | undefined): Promise<void> {
    const { store } = this.context;
    const rows = await readRows(store, tables.loginTicket.range(accountId));
    const hash = ticket === undefined ? undefined : hashOf(ticket);
    const own = rows.find(({ parts }) => parts[1] === hash);
    if (ticket !== undefined && !own) throw new ChatError('LOGIN_TOO_OLD');
    if (own) {
      tx.check(own, own);
      tx.delete(own);
    }
    for (const row of this.expired(rows.filter((one) => one !== own))) tx.delete(row);
  }

  private expired(rows: readonly TicketRow[]): readonly TicketRow[] {
    const now = confirmedTime(this.context);
    return rows.filter(({ record }) => record.expireTime <= now);
  }
}

/**
 * The tickets that make room for a new one: first those from networks that the owner has never used, and of these the oldest
 * from the busiest network. So somebody who has only the password can't displace the owner's ticket from one network, nor
 * from many if the owner uses a known one.
 */
function surplus(live: readonly TicketRow[]): readonly TicketRow[] {
  const load = ({ origin }: TicketRecord): number =>
    live.filter(({ record }) => record.origin === origin).length;
  const compare = (a: TicketRecord, b: TicketRecord): number =>
    Number(a.isKnown) - Number(b.isKnown) || load(b) - load(a) || a.expireTime - b.expireTime;
  return live
    .toSorted((a, b) => compare(a.record, b.record))
    .slice(0, Math.max(0, live.length - maxTickets + 1));
}

function hashOf(ticket: string): string {
  return createHash('sha256').update(ticket).digest('base64url');
}

function stampOf({ passwordHash }: AccountRecord): string {
  return createHash('sha256').update(`stamp\0${passwordHash}`).digest('base64url').slice(0, 16);
}
