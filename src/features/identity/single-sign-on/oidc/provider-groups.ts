import type { Core } from '../../../../chat/chat-host.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import type { LeaverTrouble } from '../identities/leaver-trouble.js';
import type { GroupSync } from '../identities/group-sync.js';
import type { IdentityLinks } from '../identities/identity-links.js';
import { RemovalGuard, type Review } from '../identities/removal-guard.js';
import { admits, type SignInProvider } from '../identities/sign-in-provider.js';
import type { ProviderAccounts } from './provider-accounts.js';
import type { ProviderLeavers } from './provider-leavers.js';
import type { ProviderSession } from './provider-sessions.js';

type Parts = Pick<Core, 'context'> & {
  readonly accounts: ProviderAccounts;
  readonly leavers: ProviderLeavers;
  readonly links: IdentityLinks;
  readonly outsideGroups: GroupSync;
};

/** Applies the groups that one provider reports when tokens are refreshed: admission, roles, channels and teams. */
export class ProviderGroups {
  private readonly guard: RemovalGuard;
  /** Account IDs of last owners who are not admitted. */
  private readonly spared = new Set<string>();

  constructor(
    private readonly parts: Parts,
    private readonly provider: SignInProvider,
  ) {
    this.guard = new RemovalGuard(parts.context, provider);
  }

  get troubles(): readonly LeaverTrouble[] {
    const troubles: LeaverTrouble[] = this.guard.isHolding ? ['held'] : [];
    return this.spared.size > 0 ? [...troubles, 'lastOwner'] : troubles;
  }

  /** Whether `apply` can take something from the person. */
  isLosing(accountId: string): boolean {
    return this.guard.isLosing(accountId);
  }

  async apply(session: ProviderSession, groups: readonly string[]): Promise<void> {
    await this.guard.review(session.parts[0], async (review) => this.judge(session, groups, review));
  }

  /** Forgets everyone else. */
  retain(accountIds: ReadonlySet<string>): void {
    this.guard.retain(accountIds);
    for (const id of this.spared) if (!accountIds.has(id)) this.spared.delete(id);
  }

  private async judge(
    { parts: [accountId], record }: ProviderSession,
    groups: readonly string[],
    review: Review,
  ): Promise<void> {
    const { context, accounts, leavers, links, outsideGroups } = this.parts;
    const { provider } = this;
    const link = await links.find(record);
    if (link?.accountId !== accountId || !(await findProfile(context.store, accountId))) return;
    const person = { accountId, source: record.issuer, sourceName: provider.name };
    if (admits(provider, groups)) {
      review.keeps('access');
      this.spared.delete(accountId);
      // A removal was interrupted, and the person is back.
      if (!link.record.admitted) await links.setAdmitted(link, true);
      await outsideGroups.refresh({ ...person, groups }, provider.rules, { ...review, mayBeStale: true });
      // Nothing else would take back what was granted during a concurrent unlinking.
      if (!(await links.find(record))) await outsideGroups.withdraw(person);
    } else if (review.loses('access')) {
      if (await leavers.isLastOwner(accountId)) this.spared.add(accountId);
      else await accounts.shutOut(provider, link);
    }
  }
}
