import { breakGlassLimits, type BreakGlassPerson } from '../../../../model/break-glass.js';
import type { BreakGlassAttempt } from '../../../../chat/auth/sessions/login-sources.js';
import { allSessions, type OpenedSession } from '../../../../chat/auth/sessions/session-opening.js';
import { parseSessionToken } from '../../../../chat/auth/sessions/session-token.js';
import type { Core } from '../../../../chat/chat-host.js';
import { confirmedTime } from '../../../../chat/context/confirmed-time.js';
import type { Caller } from '../../../../chat/context/types.js';
import { afterCommit } from '../../../../chat/errors/after-commit.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import { validateUsername } from '../../../../chat/people/username.js';
import type { PasskeyRecord } from '../../../../chat/tables/factor-tables.js';
import { tables } from '../../../../chat/tables/tables.js';
import { staffReader } from '../../../../chat/service/staff-reader.js';
import { findGrant, forgetBreakGlass, readGrants } from './break-glass-grants.js';
import type { Actor } from '../../../../chat/service/staff.js';
import { isSuspended } from '../../../../chat/service/suspension.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { readAccount } from '../../../workspace/admin/managed-accounts.js';
import type { IdentityLinks } from '../identities/identity-links.js';
import type { PasswordRule } from '../identities/password-rule.js';
import { signOnReasons } from '../reasons.js';
import { breakGlassTables, type BreakGlassGrant } from './break-glass-tables.js';
import type { OutageVotes } from './outage-votes.js';

type Parts = Pick<Core, 'context' | 'service' | 'sessions'> & {
  readonly links: IdentityLinks;
  readonly passwordRule: PasswordRule;
  readonly votes: OutageVotes;
};

/** Lets people whom an owner has named log in with a passkey while their provider is down. */
export class BreakGlass {
  constructor(private readonly parts: Parts) {}

  get hasProvider(): boolean {
    return this.parts.votes.sources.size > 0;
  }

  /** Sorted by username. Throws ADMINISTRATORS_ONLY. */
  async list(actor: Actor): Promise<BreakGlassPerson[]> {
    const grants = await readGrants(staffReader(this.parts.context.store, actor));
    const named = [...grants].filter(([, grant]) => !grant.withdrawn);
    const people = await Promise.all(named.map(async ([id, grant]) => this.describe(id, grant)));
    return people.sort((a, b) => (a.username < b.username ? -1 : 1));
  }

  /** Names a person, or withdraws the name and ends its sessions. For owners. Idempotent. */
  async set(
    actor: Actor,
    { username, named }: { readonly username: string; readonly named: boolean },
  ): Promise<void> {
    const { context, service } = this.parts;
    const { store } = context;
    const grants = await readGrants(staffReader(store, actor));
    validateUsername(username);
    const account = await readAccount(store, username);
    if (account?.state !== 'active' && account?.state !== 'disabled')
      throw new ChatError('ACCOUNT_NOT_FOUND');
    const place = breakGlassTables.grant.at(account.id);
    await service.change({
      reads: [place],
      apply: (tx, [row]) => {
        tx.staff.requireOwner(actor);
        const { withdrawn = true, sessionIds = [] } = row?.record ?? {};
        if (named !== withdrawn) return;
        if (named && grants.size >= breakGlassLimits.people)
          throw new ChatError(signOnReasons.BREAK_GLASS_TOO_MANY);
        tx.put(place, { withdrawn: !named, testedPasskey: '', sessionIds });
        const action = named ? 'break-glass.grant' : 'break-glass.withdraw';
        tx.log(actor, { action, subjectId: account.id, subject: account.username });
      },
    });
    await afterCommit(async () => this.reconcile(account.id));
  }

  /** Whether the caller is named, and has yet to add or test a passkey. */
  async needsTest({ accountId }: Caller): Promise<boolean> {
    const grant = await findGrant(this.parts.context.store, accountId);
    return grant !== undefined && !(await this.describe(accountId, grant)).passkeyTested;
  }

  /** Checks a passkey as a login would. Throws BREAK_GLASS_REFUSED or PASSKEY_REFUSED. */
  async testPasskey(caller: Caller, answer: string): Promise<void> {
    const { accountId } = caller;
    const { id } = await this.verify(accountId, answer);
    const place = breakGlassTables.grant.at(accountId);
    await this.parts.service.change({
      reads: [place],
      apply: (tx, [row]) => {
        const grant = row?.record;
        if (!grant || grant.withdrawn) throw new ChatError(signOnReasons.BREAK_GLASS_REFUSED);
        tx.put(place, { ...grant, testedPasskey: id });
      },
    });
    // Uses up the answer, which could otherwise log in, and tells the person's devices.
    await this.parts.sessions.secondFactor.provePasskeyAlone(caller, answer);
  }

  /** Undefined if no provider is down. Throws PASSKEY_REFUSED, BREAK_GLASS_REFUSED or the errors of `open`. */
  async login({ accountId, passkey, address, open }: BreakGlassAttempt): Promise<OpenedSession | undefined> {
    const { service, sessions, votes } = this.parts;
    if ((await votes.outages()).length === 0) return undefined;
    // The passkey comes first, so that no stranger learns who is named.
    await this.verify(accountId, passkey);
    if (!(await this.admits(accountId))) throw new ChatError(signOnReasons.BREAK_GLASS_REFUSED);
    const opened = await open();
    const { username } = opened.account;
    const sessionId = parseSessionToken(opened.token)?.sessionId ?? '';
    const place = breakGlassTables.grant.at(accountId);
    try {
      // No token leaves without an audit entry. A concurrent withdrawal either fails this commit or finds the session.
      await service.change({
        reads: [place],
        apply: (tx, [row]) => {
          const grant = row?.record;
          if (!grant || grant.withdrawn) throw new ChatError(signOnReasons.BREAK_GLASS_REFUSED);
          const sessionIds = [...grant.sessionIds, sessionId];
          tx.put(place, { ...grant, sessionIds });
          tx.log(
            { kind: 'account', accountId, address },
            { action: 'break-glass.login', actor: username, subjectId: accountId, subject: username },
          );
        },
      });
    } catch (error) {
      await sessions.logout({ accountId, sessionId });
      throw error;
    }
    return opened;
  }

  /** Ends the account's break-glass sessions that have lost their reason, and completes a withdrawal. Idempotent. */
  async reconcile(accountId: string): Promise<void> {
    const { context, sessions } = this.parts;
    const { store } = context;
    // Read before the sessions, so that a session that it lists and that is missing has ended.
    const grant = (await readRow(store, breakGlassTables.grant.at(accountId)))?.record;
    const open = (await allSessions(store, accountId)).filter(({ breakGlass }) => breakGlass);
    const isAdmitted = open.length > 0 && (await this.admits(accountId));
    const ended = new Set(grant?.sessionIds);
    for (const { id: sessionId, expireTime } of open) {
      if (isAdmitted && expireTime > confirmedTime(context)) ended.delete(sessionId);
      else await sessions.logout({ accountId, sessionId });
    }
    const profile = await readRow(store, tables.profile.at(accountId));
    // A concurrent deletion of the account may have missed the grant.
    if (!profile) await forgetBreakGlass(store, accountId);
    else if (ended.size > 0 || grant?.withdrawn)
      await this.auditEnds(accountId, profile.record.username, ended);
  }

  /** Logs each end once, whatever has caused it. A withdrawn grant goes with its last session. */
  private async auditEnds(accountId: string, username: string, ended: ReadonlySet<string>): Promise<void> {
    const place = breakGlassTables.grant.at(accountId);
    const who = { actorId: accountId, actor: username, subjectId: accountId, subject: username };
    await this.parts.service.change({
      reads: [place],
      apply: (tx, [row]) => {
        const grant = row?.record;
        if (!grant) return;
        const sessionIds = grant.sessionIds.filter((id) => !ended.has(id));
        const count = grant.sessionIds.length - sessionIds.length;
        if (count > 0) tx.log(undefined, { action: 'break-glass.end', ...who, count });
        if (grant.withdrawn && sessionIds.length === 0) tx.delete(place);
        else if (count > 0) tx.put(place, { ...grant, sessionIds });
      },
    });
  }

  private async admits(accountId: string): Promise<boolean> {
    const { context, votes } = this.parts;
    if (!(await findGrant(context.store, accountId))) return false;
    const [sources, outages] = await Promise.all([this.sourcesOf(accountId), votes.outages()]);
    return sources.length > 0 && sources.every((id) => outages.includes(id));
  }

  /** The providers through which the person signs in. None for a known leaver. */
  private async sourcesOf(accountId: string): Promise<readonly string[]> {
    const { context, passwordRule, votes } = this.parts;
    const { store } = context;
    if (!(await findProfile(store, accountId)) || (await isSuspended(store, accountId))) return [];
    const [refusals] = await read(store, [breakGlassTables.refusal.range(accountId)]);
    const refusing = refusals.map(({ record }) => record.source);
    const links = (await this.parts.links.of(accountId)).filter(({ record }) =>
      votes.sources.has(record.provider),
    );
    const admitting = links.flatMap(({ record }) => (record.admitted ? [record.provider] : []));
    // A refusal from before schema 6 shows only in the link.
    if (
      links.some(({ record: { provider } }) => refusing.includes(provider) || !admitting.includes(provider))
    )
      return [];
    const binding = links.filter((link) => passwordRule.binds(link));
    return (binding.length > 0 ? binding : links).map(({ record }) => record.provider);
  }

  private async verify(accountId: string, answer: string): Promise<PasskeyRecord> {
    const { passkeys } = this.parts.sessions.secondFactor;
    if (passkeys.ownerIn(answer) !== accountId) throw new ChatError('PASSKEY_REFUSED');
    return (await passkeys.verify({ use: 'sign in', accountId }, answer, await this.passkeysOf(accountId)))
      .passkey;
  }

  private async passkeysOf(accountId: string): Promise<readonly PasskeyRecord[]> {
    const factors = await readRow(this.parts.context.store, tables.factors.at(accountId));
    return factors?.record.passkeys ?? [];
  }

  private async describe(accountId: string, grant: BreakGlassGrant): Promise<BreakGlassPerson> {
    const profile = await readRow(this.parts.context.store, tables.profile.at(accountId));
    const passkeys = await this.passkeysOf(accountId);
    return {
      username: profile?.record.username ?? '',
      hasPasskey: passkeys.length > 0,
      passkeyTested: passkeys.some(({ id }) => id === grant.testedPasskey),
      eligible: (await this.sourcesOf(accountId)).length > 0,
    };
  }
}
