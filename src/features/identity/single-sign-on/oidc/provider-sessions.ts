import { allSessions } from '../../../../chat/auth/sessions/session-opening.js';
import type { SessionStore } from '../../../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import { readStaff } from '../../../../chat/service/staff.js';
import { tables } from '../../../../chat/tables/tables.js';
import { findGrant } from '../break-glass/break-glass-grants.js';
import { read, readRows } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact } from '../../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { externalIdHash } from '../identities/external-id-hash.js';
import { sessionRows, type ExternalId } from '../identities/identity-links.js';
import type { LogoutNotice } from '../identities/sign-in-provider.js';
import { signInTables, type ProviderSessionRecord } from '../tables.js';

export type ProviderSession = RowOf<typeof signInTables.session>;

/** Remembers which sessions were opened through a provider, so that they end when the provider says so. */
export class ProviderSessions {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly sessions: Pick<SessionStore, 'revoke'>,
  ) {}

  async note(accountId: string, sessionId: string, record: ProviderSessionRecord): Promise<void> {
    const [place, sid] = sessionRows(accountId, sessionId, record);
    const { store, now } = this.context;
    await tryTransact(store, (tx) => {
      tx.put(place, record);
      if (sid) tx.put(sid, { createTime: now() });
      tx.useReserve();
    });
  }

  async all(): Promise<readonly ProviderSession[]> {
    return readRows(this.context.store, signInTables.session.range());
  }

  /** Stores the refresh token that follows the last one. Does nothing if the session has ended or was changed. */
  async renew(
    session: ProviderSession,
    token: Pick<ProviderSessionRecord, 'refreshToken' | 'refreshExpireTime'>,
  ): Promise<void> {
    const { store } = this.context;
    await tryTransact(store, (tx) => {
      tx.check(session, session);
      tx.put(session, { ...session.record, ...token });
      tx.useReserve();
    });
  }

  /** Ends a session. Repeating it does no harm. */
  async end(session: ProviderSession): Promise<void> {
    const [accountId, sessionId] = session.parts;
    await this.sessions.revoke({ accountId, sessionId: '' }, sessionId);
    await this.forget(session);
  }

  /**
   * Forgets a session that has ended in another way, unless its refresh token is the only way to find out that someone has left
   * who could still get in: with an on-call token, with emergency access, or as an owner. Returns whether it is still needed.
   */
  async retire(session: ProviderSession): Promise<boolean> {
    const { store, now } = this.context;
    const [accountId] = session.parts;
    const live = (await allSessions(store, accountId)).filter(({ expireTime }) => expireTime > now());
    const isChecked = ({ parts: [, sessionId], record }: ProviderSession): boolean =>
      record.refreshToken.length > 0 && live.some(({ id }) => id === sessionId);
    const isNeeded =
      session.record.refreshToken.length > 0 &&
      (live.some(({ onCallToken }) => onCallToken) || (await this.hasOwnWayIn(accountId))) &&
      !(await this.ofPerson(accountId, session.record)).some(isChecked);
    if (!isNeeded) await this.forget(session);
    return isNeeded;
  }

  async forget({ parts, record }: ProviderSession): Promise<void> {
    await deleteRows(this.context.store, sessionRows(...parts, record));
  }

  /** The sessions that a provider means: one of its own, or all of a person. `accountId`: of that person. */
  async meant(
    { issuer, sid }: LogoutNotice,
    accountId: string | undefined,
  ): Promise<readonly ProviderSession[]> {
    const { store } = this.context;
    if (sid === undefined) return accountId === undefined ? [] : this.ofPerson(accountId, { issuer });
    const [pointers] = await read(store, [signInTables.sid.range(externalIdHash('session', issuer, sid))]);
    const sessions = await read(
      store,
      pointers.map(({ parts: [, owner, sessionId] }) => signInTables.session.at(owner, sessionId)),
    );
    return sessions.filter((session) => session !== undefined);
  }

  async ofPerson(
    accountId: string,
    { issuer }: Pick<ExternalId, 'issuer'>,
  ): Promise<readonly ProviderSession[]> {
    const [sessions] = await read(this.context.store, [signInTables.session.range(accountId)]);
    return sessions.filter(({ record }) => record.issuer === issuer);
  }

  /** The one that began last, among those that have not ended. */
  async newest(sessions: readonly ProviderSession[]): Promise<ProviderSession | undefined> {
    if (sessions.length < 2) return sessions[0];
    const rows = await read(
      this.context.store,
      sessions.map(({ parts }) => tables.session.at(...parts)),
    );
    const times = rows.map((row) => row?.record.createTime ?? 0);
    return sessions[times.indexOf(Math.max(...times))];
  }

  private async hasOwnWayIn(accountId: string): Promise<boolean> {
    const { store } = this.context;
    if ((await readStaff(store)).roleOf(accountId) === 'owner') return true;
    return (
      (await findGrant(store, accountId)) !== undefined && (await findProfile(store, accountId)) !== undefined
    );
  }
}
