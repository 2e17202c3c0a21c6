import type { Store } from '../../../storage/kv/store.js';
import { idOfCode, newSecretCode, parseSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { newAccountId } from '../../../chat/context/ids.js';
import type { Account, Caller, ServiceInvitation, ServiceRole, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import type { ServiceInvitationRecord } from '../../../chat/tables/service-tables.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import { recentAuditEntries } from '../../../chat/service/recent-audit-entries.js';
import { defaultSettings } from '../../../chat/service/service-settings.js';
import { isStaff, readStaff, type Actor } from '../../../chat/service/staff.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { day } from '../../../platform/time/durations.js';
import type { AccountDecisions } from './account-decisions.js';
import { noOrder, orderFor } from './account-orders.js';
import { adminReasons } from './reasons.js';

const usualDays = 7;
const maxInvitations = 1_000;
const ranks: readonly ServiceRole[] = ['owner', 'administrator', 'member', 'guest'];

type Invitation = RowOf<typeof tables.serviceInvitation>;

type InvitationRequest = {
  /** Default: 1. */
  readonly maxUses: number | undefined;
  /** Default: in 7 days. */
  readonly expireTime: Time | undefined;
  /** Role of the accounts that are created with the invitation. Default: member. */
  readonly role: ServiceRole | undefined;
  /** Groups that the accounts join: ids, or handles with '#'. */
  readonly groups?: readonly string[];
};

/**
 * Manages links for creating accounts. They are needed where registration is not open, and can also give a
 * role.
 */
export class ServiceInvitations {
  constructor(
    private readonly parts: Pick<Core, 'context' | 'service' | 'admissions'> & {
      readonly decisions: AccountDecisions;
    },
  ) {}

  /**
   * Reduces the request to the limits in the service's settings. Throws ADMINISTRATORS_ONLY,
   * SERVICE_OWNERS_ONLY, INVITATION_TIME_INVALID, SERVICE_INVITATIONS_TOO_MANY or an error about a group.
   */
  async create(
    actor: Actor,
    request: InvitationRequest,
  ): Promise<ServiceInvitation & { readonly code: string }> {
    const { random, now } = this.parts.context;
    const { maxUses = 1, expireTime = now() + usualDays * day, role = 'member' } = request;
    if (expireTime <= now()) throw new ChatError('INVITATION_TIME_INVALID');
    const groups = request.groups?.length
      ? await this.parts.admissions.select(actor, request.groups, { forGuests: role === 'guest' })
      : undefined;
    const { code, id } = newSecretCode(random);
    const known = await this.all();
    const made = await this.parts.service.change({
      reads: [tables.settings.at()],
      apply: (tx, [stored]) => {
        if (isStaff(role)) tx.staff.requireOwner(actor);
        else tx.staff.requireAdministrator(actor);
        const working = known.filter(({ record }) => works(record, tx.now));
        if (working.length >= maxInvitations) throw new ChatError(adminReasons.SERVICE_INVITATIONS_TOO_MANY);
        const over = known.filter(({ record }) => record.expireTime <= confirmedTime(this.parts.context));
        for (const old of over.slice(0, 100)) tx.delete(old);
        const settings = stored?.record ?? defaultSettings;
        const most = settings.invitationUses || Number.MAX_SAFE_INTEGER;
        const created: ServiceInvitationRecord = {
          creator: actor.kind === 'operator' ? actor.name : tx.staff.nameOf(actor.accountId),
          createTime: tx.now,
          expireTime: Math.min(expireTime, tx.now + settings.invitationDays * day),
          maxUses: Math.min(Math.max(maxUses, 1), most, 1_000_000),
          uses: 0,
          role,
          first: false,
          groups,
        };
        tx.log(actor, {
          action: 'invitation.create',
          subject: shown(id),
          after: role,
          count: created.maxUses,
        });
        tx.put(tables.serviceInvitation.at(id), created);
        return created;
      },
    });
    return { ...view(id, made), code };
  }

  /** Lists invitations that still work. Throws ADMINISTRATORS_ONLY. */
  async list(actor: Actor): Promise<readonly ServiceInvitation[]> {
    const { store, now } = this.parts.context;
    const working = (await this.all(staffReader(store, actor))).filter(({ record }) => works(record, now()));
    return working
      .map(({ parts: [id], record }) => view(id, record))
      .sort((a, b) => b.createTime - a.createTime);
  }

  /** Does nothing if the invitation has already ended. Throws ADMINISTRATORS_ONLY. */
  async revoke(actor: Actor, id: string): Promise<void> {
    if (!/^[A-Za-z0-9_-]{22}$/.test(id)) throw ended();
    await this.parts.service.change({
      reads: [tables.serviceInvitation.at(id)],
      apply: (tx, [invitation]) => {
        tx.staff.requireAdministrator(actor);
        if (!invitation) return;
        tx.log(actor, { action: 'invitation.revoke', subject: shown(id) });
        tx.delete(invitation);
      },
    });
  }

  /** The invitation behind a link; undefined if it does not exist or has ended. */
  async look(text: string): Promise<ServiceInvitation | undefined> {
    const code = parseSecretCode(text);
    if (code === undefined) return undefined;
    const id = idOfCode(code);
    const found = await readRow(this.parts.context.store, tables.serviceInvitation.at(id));
    return found && (await this.isUsable(id, found.record)) ? view(id, found.record) : undefined;
  }

  /**
   * Creates an account with an invitation. One commit counts the use and stores the order for the account, so
   * two people can't share the last use. Throws SERVICE_INVITATION_ENDED, REGISTRATION_CLOSED or
   * USERNAME_TAKEN.
   */
  async join(
    text: string,
    { username, password, address }: { username: string; password: string; address: string },
  ): Promise<Account> {
    const { store, hasher, random, now } = this.parts.context;
    const id = idOfCode(parseSecretCode(text) ?? '');
    const place = tables.serviceInvitation.at(id);
    // Check before the expensive hash. The commit below decides.
    const [found, holder] = await read(store, [place, tables.account.at(foldUsername(username))]);
    if (!found) throw ended();
    // Check the name first: a repeated call whose first answer was lost should report that the account
    // exists.
    if (holder) throw new ChatError(adminReasons.USERNAME_TAKEN);
    if (!(await this.isUsable(id, found.record))) throw ended();
    const passwordHash = await hasher.hash(password);
    const accountId = newAccountId(random);
    const createTime = now();
    const reads = [place, tables.settings.at()] as const;
    await this.parts.decisions.place(username, { reads, adds: true }, (tx, account, [row, stored]) => {
      const invitation = row?.record;
      if (account && invitation) throw new ChatError(adminReasons.USERNAME_TAKEN);
      if (!invitation || !works(invitation, tx.now)) throw ended();
      const { role, first } = invitation;
      const settings = stored?.record ?? defaultSettings;
      const runs = isStaff(role);
      if (settings.registration === 'closed' && !runs) throw new ChatError(adminReasons.REGISTRATION_CLOSED);
      // The service has got another owner in the meantime.
      if (first && tx.staff.hasOwner) throw ended();
      const used = { ...invitation, uses: invitation.uses + 1 };
      tx.put(place, used);
      tx.log(undefined, {
        action: 'account.join',
        actorId: accountId,
        actor: username,
        address,
        subjectId: accountId,
        subject: username,
        before: `invitation ${shown(id)}`,
        after: role,
      });
      if (runs) tx.setStaff(tx.staff.with(accountId, username, role));
      const order = {
        kind: 'create' as const,
        accountId,
        username,
        createTime,
        passwordHash,
        invitation: id,
        groups: invitation.groups,
      };
      return { ...noOrder, ...order, role: role === 'guest' ? 'guest' : 'member' };
    });
    return { id: accountId, username, createTime };
  }

  async hasOwner(): Promise<boolean> {
    return (await readStaff(this.parts.context.store)).hasOwner;
  }

  /**
   * Creates a link that makes its first user the owner of the service. Earlier such links end. Returns
   * undefined if there is already an owner. For the person who starts a server.
   */
  async offerOwnership(): Promise<string | undefined> {
    const { code, id } = newSecretCode(this.parts.context.random);
    const earlier = (await this.all()).filter(({ record }) => record.first).slice(0, 100);
    return this.parts.service.change({
      apply: (tx) => {
        if (tx.staff.hasOwner) return undefined;
        for (const old of earlier) tx.delete(old);
        const record: ServiceInvitationRecord = {
          creator: '',
          createTime: tx.now,
          expireTime: tx.now + usualDays * day,
          maxUses: 1,
          uses: 0,
          role: 'owner',
          first: true,
        };
        tx.put(tables.serviceInvitation.at(id), record);
        return code;
      },
    });
  }

  /** Gives an existing account the role of an invitation. Throws SERVICE_INVITATION_ENDED. */
  async accept({ accountId }: Caller, text: string, address: string): Promise<ServiceRole> {
    const place = tables.serviceInvitation.at(idOfCode(parseSecretCode(text) ?? ''));
    const { record: profile } = await callerProfile(this.parts.context.store, accountId);
    const { username } = profile;
    if (!(await this.look(text))) throw ended();
    let given: ServiceRole = 'member';
    await this.parts.decisions.place(username, { reads: [place] }, (tx, account, [row]) => {
      const invitation = row?.record;
      const isThere = account?.id === accountId && account.state === 'active';
      if (!isThere || !invitation || !works(invitation, tx.now)) throw ended();
      const { role, first } = invitation;
      if (first && tx.staff.hasOwner) throw ended();
      const before = tx.staff.roleOf(accountId) ?? account.role;
      given = before;
      // An invitation never takes a higher role away.
      if (ranks.indexOf(role) >= ranks.indexOf(before)) return undefined;
      given = role;
      tx.put(place, { ...invitation, uses: invitation.uses + 1 });
      tx.log(undefined, {
        action: 'account.role',
        by: 'account',
        actorId: accountId,
        actor: username,
        address,
        subjectId: accountId,
        subject: username,
        before,
        after: role,
      });
      if (isStaff(role)) tx.setStaff(tx.staff.with(accountId, username, role));
      return orderFor(account, { role: 'member', groups: invitation.groups });
    });
    return given;
  }

  /** An invitation does not work while its creator is suspended. */
  private async isUsable(id: string, invitation: ServiceInvitationRecord): Promise<boolean> {
    const { store, now } = this.parts.context;
    if (!works(invitation, now())) return false;
    const { accountIds, usernames } = (await readStaff(store)).record;
    const creatorId = accountIds[usernames.indexOf(invitation.creator)];
    if (creatorId === undefined || !(await isSuspended(store, creatorId))) return true;
    // An operator can have the same name.
    for await (const { action, subject, by } of recentAuditEntries(store, invitation.createTime))
      if (action === 'invitation.create' && subject === shown(id)) return by === 'operator';
    return false;
  }

  private async all(store: Pick<Store, 'read'> = this.parts.context.store): Promise<readonly Invitation[]> {
    const [invitations] = await read(store, [tables.serviceInvitation.range()]);
    return invitations;
  }
}

function ended(): ChatError {
  return new ChatError(adminReasons.SERVICE_INVITATION_ENDED);
}

function works({ expireTime, maxUses, uses }: ServiceInvitationRecord, now: Time): boolean {
  return expireTime > now && uses < maxUses;
}

function view(
  id: string,
  { creator, createTime, expireTime, maxUses, uses, role, groups }: ServiceInvitationRecord,
): ServiceInvitation {
  return {
    id,
    creator,
    createTime,
    expireTime,
    maxUses,
    uses,
    role,
    ...(groups && { groupIds: groups.map(({ groupId }) => groupId) }),
  };
}

/** The short form of an invitation's id for lists and the log. */
function shown(id: string): string {
  return id.slice(0, 8);
}
