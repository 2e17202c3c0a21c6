import type { OpenedSession } from '../../../../chat/auth/sessions/session-opening.js';
import { parseSessionToken } from '../../../../chat/auth/sessions/session-token.js';
import type { Core } from '../../../../chat/chat-host.js';
import type { Caller } from '../../../../chat/context/types.js';
import { afterCommit } from '../../../../chat/errors/after-commit.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../../chat/store-access/transaction.js';
import type { AccountProvisioner } from '../identities/account-provisioner.js';
import { directoryId } from '../identities/directory.js';
import { externalIdHash } from '../identities/external-id-hash.js';
import type { GroupSync } from '../identities/group-sync.js';
import {
  logLinkChange,
  type ExternalId,
  type IdentityLinks,
  type Link,
} from '../identities/identity-links.js';
import type { PasswordRule } from '../identities/password-rule.js';
import { immediately, onlyRole } from '../identities/removal-guard.js';
import type { LogoutNotice, SignInProvider, SignInRules } from '../identities/sign-in-provider.js';
import { signOnReasons } from '../reasons.js';
import { signInTables, type FlowRecord, type LinkRecord } from '../tables.js';
import type { ProviderLeavers } from './provider-leavers.js';
import type { ProviderSessions } from './provider-sessions.js';
import type { FinishRequest, Finished } from './sign-in-types.js';

type Parts = Pick<Core, 'context' | 'service' | 'sessions'> & {
  readonly rules: SignInRules;
  readonly links: IdentityLinks;
  readonly leavers: ProviderLeavers;
  readonly newcomers: AccountProvisioner;
  readonly outsideGroups: GroupSync;
  readonly outsideSessions: ProviderSessions;
  readonly passwordRule: PasswordRule;
};

type OwnSession = Pick<Caller, 'accountId' | 'sessionId'>;

/** Applies what a provider has said about a person to the account: its links, sessions, roles and groups. */
export class ProviderAccounts {
  constructor(private readonly parts: Parts) {}

  /** Throws LAST_WAY_IN or LINK_REQUIRED. */
  async unlink(accountId: string, id: string, canUsePassword: boolean): Promise<void> {
    const { rules, links, outsideGroups, outsideSessions, passwordRule } = this.parts;
    const isUsable = (provider: string) =>
      provider === directoryId || rules.providers.some((one) => one.id === provider);
    const isOwner = await passwordRule.isOwner(accountId);
    const mayGo = (link: Link, others: readonly Link[]): void => {
      const isIn = canUsePassword || others.some(({ record }) => isUsable(record.provider));
      if (!isIn) throw new ChatError('LAST_WAY_IN');
      // Otherwise a leaver could stay by removing the link in time.
      const isLast = !others.some(
        ({ record }) => record.provider === link.record.provider && record.admitted,
      );
      if (passwordRule.binds(link) && isLast && !isOwner) throw new ChatError(signOnReasons.LINK_REQUIRED);
    };
    const all = await links.of(accountId);
    const found = all.find((link) => link.id === id);
    if (!found) return;
    mayGo(
      found,
      all.filter((link) => link !== found),
    );
    const { issuer, provider } = found.record;
    const sourceName = rules.providers.find((one) => one.id === provider)?.name ?? provider;
    const person = { accountId, source: issuer, sourceName };
    // First, because a retry that finds no link withdraws nothing.
    await outsideGroups.withdraw(person);
    const gone = await links.remove(accountId, id, mayGo);
    if (!gone) return;
    await afterCommit(async () => {
      // A concurrent sign-in may have granted roles and groups again.
      await outsideGroups.withdraw(person);
      // The sessions stay, but the provider no longer decides about them.
      for (const session of await outsideSessions.ofPerson(accountId, gone.record))
        await outsideSessions.forget(session);
      await logLinkChange(this.parts, accountId, { action: 'account.unlink', before: sourceName });
    });
  }

  /** Ends the sessions that a notice means. Throws SIGN_IN_FAILED if it was carried out before. */
  async signOut(provider: SignInProvider, notice: LogoutNotice): Promise<void> {
    const { context, links, outsideSessions } = this.parts;
    const { issuer, subject, sid, id, expireTime } = notice;
    const place = signInTables.notice.at(externalIdHash('notice', issuer, id));
    if (await readRow(context.store, place)) throw new ChatError(signOnReasons.SIGN_IN_FAILED);
    const person =
      sid === undefined && subject !== undefined ? await links.find({ issuer, subject }) : undefined;
    for (const session of await outsideSessions.meant(notice, person?.accountId)) {
      if (subject === undefined || session.record.subject === subject) await outsideSessions.end(session);
    }
    // A notice about one session is an ordinary sign-out.
    if (person) await this.parts.leavers.suspend(person.accountId, provider, 'logout');
    // Last, so that the provider's retry counts after an interruption.
    await tryTransact(context.store, (tx) => {
      tx.put(place, { expireTime });
      tx.useReserve();
    });
  }

  /** Somebody who is no longer admitted loses what the provider has given, and the sessions that it has opened. */
  async shutOut(provider: SignInProvider, link: Link): Promise<void> {
    const { links, leavers, outsideGroups, outsideSessions, passwordRule, sessions } = this.parts;
    const { accountId, record } = link;
    await links.setAdmitted(link, false);
    await outsideGroups.withdraw({ accountId, source: record.issuer, sourceName: provider.name });
    await leavers.suspend(accountId, provider, 'not_admitted');
    if (!(await passwordRule.permits(accountId))) await sessions.endAll(accountId, '');
    // The tokens go last, so that a later check repeats what has failed.
    for (const session of await outsideSessions.ofPerson(accountId, record))
      await outsideSessions.end(session);
  }

  /** The person's link. One to an account that is gone is removed. */
  async knownLink(person: ExternalId): Promise<Link | undefined> {
    const { links, newcomers } = this.parts;
    const link = await links.find(person);
    if (link?.record.username !== '' || (await newcomers.isThere(link.accountId))) return link;
    await links.remove(link.accountId, link.id, () => undefined);
    return undefined;
  }

  newLink({ provider, issuer, subject, label }: FlowRecord): LinkRecord {
    const createTime = this.parts.context.now();
    return { provider, issuer, subject, label, createTime, username: '', admitted: true };
  }

  /** Links a person to an account that it has proven to be its own, in the session with that proof. */
  async add(provider: SignInProvider, flow: FlowRecord, session: OwnSession): Promise<void> {
    const { links, passwordRule, sessions } = this.parts;
    const { accountId, sessionId } = session;
    await passwordRule.requireProvider(accountId, provider.id);
    await links.put(accountId, this.newLink(flow));
    await afterCommit(async () => {
      await this.noteSession(flow, session);
      await this.parts.leavers.resume(accountId, provider);
      await logLinkChange(this.parts, accountId, { action: 'account.link', after: provider.name });
      await this.refreshGroups(provider, flow, accountId);
      // The provider does not know the other sessions, so they would outlast the person's time there.
      if (!(await passwordRule.permits(accountId))) await sessions.endAll(accountId, sessionId);
    });
  }

  /** Links a person to an account that nobody has used, and that the person has just claimed. */
  async linkClaimed(provider: SignInProvider, flow: FlowRecord, accountId: string): Promise<void> {
    await this.parts.links.put(accountId, this.newLink(flow));
    await logLinkChange(this.parts, accountId, { action: 'account.link', after: provider.name });
  }

  async open(
    provider: SignInProvider,
    flow: FlowRecord,
    accountId: string,
    { device }: Pick<FinishRequest, 'device'>,
  ): Promise<Finished> {
    const { context, sessions } = this.parts;
    const profile = await findProfile(context.store, accountId);
    if (!profile) throw new ChatError('ACCOUNT_DISABLED');
    await this.refreshGroups(provider, flow, accountId);
    const session = await sessions.opening.open({
      accountId,
      folded: foldUsername(profile.record.username),
      deviceName: flow.deviceName,
      address: flow.address,
      device,
      holds: () => true,
      isWhole: true,
    });
    await this.noteSession(flow, { accountId, sessionId: sessionIdOf(session) });
    // Last, so that a concurrent suspension either ends here or ends the new session.
    await this.parts.leavers.resume(accountId, provider);
    return { state: 'done', ...session };
  }

  /** From now on, the session ends when the provider says so. */
  private async noteSession(flow: FlowRecord, { accountId, sessionId }: OwnSession): Promise<void> {
    const { provider, issuer, subject, sid, refreshToken, refreshExpireTime } = flow;
    const record = { provider, issuer, subject, sid, refreshToken, refreshExpireTime };
    await this.parts.outsideSessions.note(accountId, sessionId, record);
  }

  private async refreshGroups(provider: SignInProvider, flow: FlowRecord, accountId: string): Promise<void> {
    const person = { accountId, source: flow.issuer, sourceName: provider.name };
    const { outsideGroups, rules } = this.parts;
    const review = rules.areRemovalsHeld?.() ? onlyRole : immediately;
    await outsideGroups.refresh({ ...person, groups: flow.groups ?? undefined }, provider.rules, review);
  }
}

export function sessionIdOf({ token }: OpenedSession): string {
  return parseSessionToken(token)?.sessionId ?? '';
}
