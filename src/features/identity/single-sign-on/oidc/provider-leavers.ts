import { allSessions } from '../../../../chat/auth/sessions/session-opening.js';
import type { Core } from '../../../../chat/chat-host.js';
import type { Suspension } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { findAccount, findProfile } from '../../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { tables } from '../../../../chat/tables/tables.js';
import { noteVerdict } from '../break-glass/break-glass-grants.js';
import { lastOwnerCheck } from '../../../../chat/service/last-owner.js';
import { readStaff } from '../../../../chat/service/staff.js';
import { forgetSuspension, isSuspended, readSuspensions } from '../../../../chat/service/suspension.js';
import { readRow, readRows } from '../../../../chat/store-access/read-rows.js';
import { directoryId } from '../identities/directory.js';
import type { IdentityLinks } from '../identities/identity-links.js';
import type { PasswordRule } from '../identities/password-rule.js';
import type { SignInProvider } from '../identities/sign-in-provider.js';
import { signInTables } from '../tables.js';

type Parts = Pick<Core, 'context' | 'service' | 'sessions'> & {
  readonly links: IdentityLinks;
  readonly passwordRule: PasswordRule;
};

/**
 * Suspends people whom a provider refuses. A refusal does not prove that the person has left, so a suspension deletes
 * nothing, and ends with the next sign-in.
 */
export class ProviderLeavers {
  constructor(private readonly parts: Parts) {}

  /** Only notes the refusal for people who may be here without this provider. Idempotent. */
  async suspend(accountId: string, provider: SignInProvider, cause: Suspension['cause']): Promise<void> {
    const { context, service, sessions } = this.parts;
    const { store, logger } = context;
    await this.noteRefusal(accountId, provider);
    if (!provider.suspends) return;
    const subject = (await findProfile(store, accountId))?.record.username;
    if (subject === undefined || (await this.isIndependent(accountId, subject, provider))) return;
    const place = tables.suspension.at(accountId);
    const lastOf = await lastOwnerCheck(store);
    const isExempt = await service.change({
      reads: [place],
      apply: (tx, [suspension]) => {
        if (suspension) return false;
        if (lastOf(tx.staff, accountId)) return true;
        tx.put(place, { provider: provider.id, cause, createTime: tx.now });
        tx.log(undefined, {
          action: 'account.suspend',
          actor: provider.name,
          subjectId: accountId,
          subject,
          before: provider.id,
          after: cause,
        });
        return false;
      },
    });
    if (isExempt) {
      logger.warn(
        { accountId, provider: provider.id },
        'a provider refuses the last owner of the workspace (or the last owner with a password), who remains an owner. If this person has left, make someone else an owner, then disable the account.',
      );
      return;
    }
    await sessions.endAll(accountId, '');
    // A concurrent deletion of the account may have missed the record.
    if (!(await findProfile(store, accountId))) await forgetSuspension(store, accountId);
  }

  /**
   * Whether this is an owner, and no other owner can sign in. `admit` does not apply to such a person. If two owners are
   * shut out at once, the commits of the suspension and of the role spare one of them, who then counts as the last.
   */
  async isLastOwner(accountId: string): Promise<boolean> {
    const { context, links } = this.parts;
    const staff = await readStaff(context.store);
    if (staff.roleOf(accountId) !== 'owner') return false;
    const suspensions = await readSuspensions(context.store, staff.activeOwners);
    if (suspensions.has(accountId)) return false;
    for (const id of staff.activeOwners) {
      if (id === accountId || suspensions.has(id)) continue;
      const isAdmitted = (await links.of(id)).some(({ record }) => record.admitted);
      if (isAdmitted || (await this.hasPassword(staff.nameOf(id)))) return false;
    }
    return true;
  }

  /** For someone who may only have signed out at the provider: ends what works without a session, but not their shifts. */
  async noteRefusal(accountId: string, provider: SignInProvider): Promise<void> {
    await noteVerdict(this.parts.context.store, accountId, provider.id, 'refused');
    await this.endOnCallTokens(accountId, provider);
  }

  /** A token never signs in again, so nothing else would end it. Spares people who may be here without this provider. */
  private async endOnCallTokens(accountId: string, provider: SignInProvider): Promise<void> {
    const { context, sessions } = this.parts;
    const tokens = (await allSessions(context.store, accountId)).filter(({ onCallToken }) => onCallToken);
    const profile = tokens.length > 0 ? await findProfile(context.store, accountId) : undefined;
    if (!profile || (await this.isIndependent(accountId, profile.record.username, provider))) return;
    for (const { id } of tokens) await sessions.revoke({ accountId, sessionId: '' }, id);
    context.logger.warn(
      { accountId, provider: provider.id },
      'revoked the on-call tokens of an account that its sign-in provider has rejected',
    );
  }

  /** Throws ON_CALL_TOKEN_PAUSED if the person is signed out, and their provider can't be asked whether they have left. */
  async requireTokenOwner(accountId: string, providers: readonly SignInProvider[]): Promise<void> {
    const { context, links } = this.parts;
    const { store, now } = context;
    const own = providers.length > 0 ? await links.of(accountId) : [];
    const provider = providers.find(({ id }) => own.some(({ record }) => record.provider === id));
    if (!provider) return;
    const [sessions, checked, profile] = await Promise.all([
      allSessions(store, accountId),
      readRows(store, signInTables.session.range(accountId)),
      findProfile(store, accountId),
    ]);
    const isKnown =
      checked.some(({ record }) => record.refreshToken.length > 0) ||
      sessions.some(({ onCallToken, expireTime }) => !onCallToken && expireTime > now()) ||
      (await this.isIndependent(accountId, profile?.record.username ?? '', provider));
    if (!isKnown) throw new ChatError('ON_CALL_TOKEN_PAUSED');
  }

  /** The person has signed in through the provider. */
  async resume(accountId: string, provider: SignInProvider): Promise<void> {
    const { context, service } = this.parts;
    await noteVerdict(context.store, accountId, provider.id, 'accepted');
    if (!(await isSuspended(context.store, accountId))) return;
    const subject = (await findProfile(context.store, accountId))?.record.username ?? '';
    await service.change({
      reads: [tables.suspension.at(accountId)],
      apply: (tx, [suspension]) => {
        if (!suspension) return;
        tx.delete(suspension);
        tx.log(undefined, {
          action: 'account.resume',
          actor: provider.name,
          subjectId: accountId,
          subject,
          before: suspension.record.provider,
        });
      },
    });
  }

  private async isIndependent(
    accountId: string,
    username: string,
    provider: SignInProvider,
  ): Promise<boolean> {
    const { context, links, passwordRule } = this.parts;
    const own = (await links.of(accountId)).map(({ record }) => record);
    if (own.some(({ issuer }) => issuer === directoryId)) return true;
    if (provider.isExclusive) return false;
    if (own.some((link) => link.provider !== provider.id && link.admitted)) return true;
    const factors = await readRow(context.store, tables.factors.at(accountId));
    const hasPasskey = factors !== undefined && factors.record.passkeys.length > 0;
    return (hasPasskey || (await this.hasPassword(username))) && passwordRule.permits(accountId);
  }

  private async hasPassword(username: string): Promise<boolean> {
    const account = await findAccount(this.parts.context.store, foldUsername(username));
    return Boolean(account?.record.passwordHash);
  }
}
