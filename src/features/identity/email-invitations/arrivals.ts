import { validateNewPassword } from '../../../chat/auth/passwords/password-validation.js';
import { idOfCode } from '../../../chat/auth/secrets/secret-code.js';
import type { AccountClaim, ClaimOutcome } from '../../../chat/auth/sessions/login-sources.js';
import type { Core } from '../../../chat/chat-host.js';
import { newAccountId } from '../../../chat/context/ids.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { readAccounts } from '../../../chat/people/account-lookup.js';
import { cleanDisplayName } from '../../../chat/people/profile-text.js';
import { validateUsername } from '../../../chat/people/username.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Acceptance, OpenedInvitation } from '../../../model/content/invitees.js';
import type { AccountDecisions } from '../../workspace/admin/account-decisions.js';
import { noOrder, orderFor } from '../../workspace/admin/account-orders.js';
import { readAccount } from '../../workspace/admin/managed-accounts.js';
import { adminReasons } from '../../workspace/admin/reasons.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import type { PasswordRule } from '../single-sign-on/identities/password-rule.js';
import { usernamesFrom } from '../single-sign-on/identities/usernames-from.js';
import { unusedAmong } from '../single-sign-on/identities/unused-accounts.js';
import {
  addressHash,
  deleteInvitee,
  inviteesWith,
  isOpen,
  isTrusted,
  putInvitee,
  readActiveStaff,
  stateOf,
  type InviteeRow,
} from './invitee-rows.js';
import { invitationReasons } from './reasons.js';
import { inviteeTables, type InviteeRecord } from './tables.js';
import { verifyAddress } from './verify-address.js';

const { invitee } = inviteeTables;

/** Milliseconds after which the job verifies the address, if the request that accepted has not. */
const verifyDelay = 10_000;

type Dependencies = Pick<Core, 'context' | 'profiles'> & {
  readonly decisions: AccountDecisions;
  readonly passwordRule: PasswordRule;
};

/** `account`: the unused one to claim; undefined: a new one is created. */
type Expected = { readonly row: InviteeRow; readonly account: AccountRecord | undefined };

/** `username` and `displayName` are for a new account. `ip` is for the audit log. */
type Arrival = {
  readonly username: string;
  readonly displayName: string;
  readonly passwordHash: string;
  readonly claimant: string;
  readonly ip: string;
};

/** Lets expected people in: with the link from their email, or with an address that a provider has verified. */
export class Arrivals {
  constructor(private readonly parts: Dependencies) {}

  /** Changes nothing, so a mail scanner can't use the link up. Throws EMAIL_INVITATION_ENDED. */
  async look(code: string): Promise<OpenedInvitation> {
    const expected = await this.byCode(code);
    const { address, name, inviter } = expected.row.record;
    const { account } = expected;
    return {
      address,
      inviter,
      name: account?.displayName ?? name,
      username: account?.username ?? (await this.freeName([address, name])),
      claims: account !== undefined,
      passwordAllowed: await this.mayHavePassword(expected),
    };
  }

  /**
   * Returns the username. It opens no session, so signing in applies the rules for two-factor authentication. Throws
   * EMAIL_INVITATION_ENDED, PASSWORDS_OFF, USERNAME_TAKEN, or an error about a field.
   */
  async accept({ code, password, username, displayName }: Acceptance, ip: string): Promise<string> {
    const expected = await this.byCode(code);
    if (!(await this.mayHavePassword(expected))) throw new ChatError('PASSWORDS_OFF');
    if (!expected.account) {
      validateUsername(username);
      cleanDisplayName(displayName);
    }
    validateNewPassword(password);
    const passwordHash = await this.parts.context.hasher.hash(password);
    await this.admit(expected, { username, displayName, passwordHash, claimant: '', ip });
    return expected.account?.username ?? username;
  }

  /** Throws EMAIL_INVITATION_ENDED for a code that no longer works. */
  async claim(claim: AccountClaim): Promise<ClaimOutcome> {
    const { invitation, verifiedAddress, claimant, displayName, ip } = claim;
    const expected = await (invitation === ''
      ? this.byAddress(verifiedAddress, claimant)
      : this.byCode(invitation, claimant));
    if (!expected) return undefined;
    const { row, account } = expected;
    if (account && row.record.state === 'accepted') return { accountId: account.id };
    const [suggested = ''] = usernamesFrom([...claim.names, row.record.address]);
    const username = claim.username || suggested;
    if (!account && username === '') return { taken: '' };
    try {
      const arrival = {
        username,
        displayName: displayName || row.record.name,
        passwordHash: '',
        claimant,
        ip,
      };
      return { accountId: await this.admit(expected, arrival) };
    } catch (error) {
      if (isRefusal(error, adminReasons.USERNAME_TAKEN)) return { taken: username };
      throw error;
    }
  }

  private async byCode(text: string, claimant = ''): Promise<Expected> {
    const { store, now } = this.parts.context;
    const [, hash = '-', code = ''] = /([\w-]{22})\.([\w-]{22})[.,;:!?)>'"]*$/.exec(text.trim()) ?? [];
    const row = (await inviteesWith(store, hash)).find(({ record }) =>
      record.secrets.includes(idOfCode(code)),
    );
    const works = row && (row.record.state === 'accepted' || row.record.expireTime > now());
    const expected = works ? await this.expected(row, claimant) : undefined;
    if (!expected) throw ended();
    return expected;
  }

  /** An address that several accounts have claims none of them. */
  private async byAddress(typed: string, claimant: string): Promise<Expected | undefined> {
    const { store, now } = this.parts.context;
    const address = mailAddress(typed);
    if (address === undefined) return undefined;
    const rows = await inviteesWith(store, addressHash(address));
    const [row, other] = rows.filter(({ record }) => record.hasAccount);
    if (row) return other ? undefined : this.expected(row, claimant);
    const [newcomer] = rows;
    if (!newcomer) return undefined;
    const state = stateOf(await readActiveStaff(store), newcomer.parts[0], newcomer.record, now());
    return isOpen(state) ? { row: newcomer, account: undefined } : undefined;
  }

  private async expected(row: InviteeRow, claimant: string): Promise<Expected | undefined> {
    const { store } = this.parts.context;
    const [id] = row.parts;
    const { state, hasAccount } = row.record;
    if (state === 'accepted' && (claimant === '' || claimant !== row.record.claimant)) return undefined;
    if (!isTrusted(await readActiveStaff(store), id, row.record)) return undefined;
    if (!hasAccount) return { row, account: undefined };
    const account = (await readAccounts(store, [id]))[0]?.record;
    return account && (await unusedAmong(store, [account])).has(id) ? { row, account } : undefined;
  }

  /** One commit uses the invitation up and stores the order for the account. Returns the account's id. */
  private async admit({ row, account: claimed }: Expected, arrival: Arrival): Promise<string> {
    const { context, decisions, profiles } = this.parts;
    const { passwordHash, claimant, ip } = arrival;
    const accountId = claimed?.id ?? newAccountId(context.random);
    const username = claimed?.username ?? arrival.username;
    const options = { reads: [invitee.at(...row.parts)], adds: !claimed, arrives: true } as const;
    try {
      await decisions.place(username, options, (tx, account, [current]) => {
        if (!current || !isSameInvitation(current.record, row.record)) throw ended();
        const { record } = current;
        if (!isTrusted(tx.staff, current.parts[0], record)) throw ended();
        if (
          claimed &&
          (account?.id !== accountId || account.state !== 'active' || account.passwordHash !== '')
        )
          throw ended();
        if (!claimed && account) throw new ChatError(adminReasons.USERNAME_TAKEN);
        if (claimed) tx.delete(tables.reset.at(accountId));
        else deleteInvitee(tx, current);
        putInvitee(tx, accountId, claimed && record, {
          ...record,
          hasAccount: true,
          state: 'accepted',
          claimant,
          name: '',
          failure: '',
          updateTime: tx.now,
          dueTime: tx.now + verifyDelay,
        });
        tx.log(undefined, {
          action: claimed ? 'account.claim' : 'account.join',
          actorId: accountId,
          actor: username,
          address: ip,
          subjectId: accountId,
          subject: username,
          before: record.address,
          after: record.role,
        });
        const order = { passwordHash, groups: record.groups };
        if (account) return orderFor(account, order);
        const role = record.role === 'guest' ? 'guest' : 'member';
        return { ...noOrder, ...order, kind: 'create', accountId, username, createTime: tx.now, role };
      });
    } catch (error) {
      if (isRefusal(error, adminReasons.USERNAME_TAKEN)) await this.giveBack(row, accountId);
      throw error;
    }
    // The person is in. Neither of these may hide that: the job repeats the first, and the person can do the second.
    const { displayName } = arrival;
    const results = await Promise.allSettled([
      verifyAddress(context, accountId),
      !claimed && displayName !== '' && profiles.set({ accountId }, { displayName }),
    ]);
    for (const result of results) {
      if (result.status === 'rejected')
        context.logger.warn(
          { err: result.reason as unknown, accountId },
          'could not complete an invited account',
        );
    }
    return accountId;
  }

  /** Someone may have signed up with the username after the invitation was used up. */
  private async giveBack({ parts: [id], record }: InviteeRow, accountId: string): Promise<void> {
    await transact(this.parts.context.store, async (tx) => {
      const [accepted, open] = await tx.read([invitee.at(accountId), invitee.at(id)]);
      if (!accepted || open) return;
      deleteInvitee(tx, accepted);
      putInvitee(tx, id, undefined, record);
    });
  }

  private async mayHavePassword({ row, account }: Expected): Promise<boolean> {
    const { passwordRule } = this.parts;
    return account ? passwordRule.permits(account.id) : passwordRule.permitsNew(row.record.role);
  }

  private async freeName(names: readonly string[]): Promise<string> {
    for (const name of usernamesFrom(names))
      if (!(await readAccount(this.parts.context.store, name))) return name;
    return '';
  }
}

/** The job may have sent the email since. An admin's change replaces the address or drops the secrets. */
function isSameInvitation(current: InviteeRecord, seen: InviteeRecord): boolean {
  const last = seen.secrets.at(-1);
  const hasSecret = last === undefined || current.secrets.includes(last);
  return current.state !== 'accepted' && current.address === seen.address && hasSecret;
}

function ended(): ChatError {
  return new ChatError(invitationReasons.EMAIL_INVITATION_ENDED);
}
