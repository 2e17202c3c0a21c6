import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { readAccounts } from '../../../chat/people/account-lookup.js';
import { requireShortText } from '../../../chat/people/people-search.js';
import { cleanLabel } from '../../../chat/people/profile-text.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRowPages } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  invitationLimits,
  isInvited,
  type AddressList,
  type InviteRequest,
  type InviteResult,
  type Invitee,
  type InviteePage,
  type InviteeQuery,
  type InviteeState,
} from '../../../model/content/invitees.js';
import { maxDisplayName } from '../../../model/limits.js';
import { foldName } from '../../../model/name-match.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { unusedAmong } from '../single-sign-on/identities/unused-accounts.js';
import { readAddressList } from './address-list.js';
import {
  addressHash,
  deleteInvitee,
  givesAccess,
  isSponsored,
  nobody,
  notInvited,
  putInvitee,
  withoutAccess,
  withoutLinks,
  type InviteeRow,
} from './invitee-rows.js';
import { invitationReasons } from './reasons.js';
import { Roster, type PlannedInvitation } from './roster.js';
import { inviteeTables, type InviteeRecord } from './tables.js';

const { invitee } = inviteeTables;

/** People in one commit. Each needs up to 11 checks and writes. */
const batchSize = 40;

type Dependencies = Pick<Core, 'context' | 'service' | 'admissions'> & { readonly mailer: Mailer };

/** What all invitations of a request have in common. */
type Common = Pick<InviteeRecord, 'inviter' | 'language' | 'groups' | 'role'>;

/** What admins do with email invitations. Methods with an actor throw ADMINISTRATORS_ONLY. */
export class EmailInvitations {
  constructor(private readonly parts: Dependencies) {}

  async readList(actor: Actor, content: Uint8Array): Promise<AddressList> {
    await requireAdministrator(this.parts.context.store, actor);
    return readAddressList(Buffer.from(content));
  }

  /** Throws ADDRESS_LIST_TOO_LONG, MAIL_OFF or an error about a group. */
  async invite(actor: Actor, request: InviteRequest): Promise<readonly InviteResult[]> {
    const { context, admissions, mailer, service } = this.parts;
    const { store } = context;
    const { people = [], groups = [], guest = false, addressOnly = false } = request;
    if (people.length > invitationLimits.people) throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
    const roster = await Roster.read(store, actor, context.now());
    const plan = request.allWaiting ? roster.waiting(actor) : await roster.plan(store, actor, request);
    const chosen = plan.filter(isInvited);
    if (request.validateOnly || chosen.length === 0) return plan.map(resultOf);
    if (!addressOnly) await mailer.require();
    const [own] = actor.kind === 'account' ? await readAccounts(store, [actor.accountId]) : [];
    const forGuests = guest || chosen.some((one) => one.guest);
    const common: Common = {
      inviter: own ? own.record.displayName || own.record.username : '',
      language: request.language === 'de' ? 'de' : 'en',
      groups: groups.length > 0 ? await admissions.select(actor, groups, { forGuests }) : [],
      role: guest ? 'guest' : 'member',
    };
    for (let at = 0; at < chosen.length; at += batchSize) {
      const batch = chosen.slice(at, at + batchSize);
      const ids = batch.flatMap(({ id, address }) => [id, addressHash(address)]);
      await service.change({
        reads: [...new Set(ids)].map((id) => invitee.at(id)),
        adds: true,
        apply: (tx, found) => {
          const rows = new Map(found.flatMap((row) => (row ? [[row.parts[0], row] as const] : [])));
          for (const one of batch) queueOne(tx, actor, one, rows, common, request);
        },
      });
    }
    return plan.map(resultOf);
  }

  async list(actor: Actor, query: InviteeQuery): Promise<InviteePage> {
    const { context, mailer } = this.parts;
    const { state, text = '', pageSize = 0, pageToken = '' } = query;
    requireShortText(text);
    const pagination = new Pagination(['invitees', state ?? '', text], { pageSize, pageToken }, [
      'text',
      'text',
    ]);
    const roster = await Roster.read(context.store, actor, context.now());
    const all = roster.invitees();
    const counts: Partial<Record<InviteeState, number>> = {};
    for (const one of all) counts[one.state] = (counts[one.state] ?? 0) + 1;
    const [part, after] = [foldName(text).trim(), pagination.position?.join(' ') ?? ''];
    const rest = all
      .filter((one) => (state ? one.state === state : one.state !== 'accepted'))
      .filter(({ name, username, address }) => foldName(`${name} ${username} ${address}`).includes(part))
      .map((one) => ({ one, key: positionOf(one).join(' ') }))
      .filter(({ key }) => key > after)
      .sort((a, b) => (a.key < b.key ? -1 : 1));
    const items = rest.slice(0, pagination.size).map(({ one }) => one);
    const last = rest.length > items.length ? items.at(-1) : undefined;
    return {
      items,
      nextPageToken: last ? pagination.tokenAt(positionOf(last)) : '',
      counts,
      waiting: roster.waiting(actor).length,
      mailAvailable: await mailer.check(),
      delay: all.find((one) => one.state === 'queued' && one.failure !== '')?.failure ?? '',
    };
  }

  /** Also forgets the address, so that it can't claim the account through single sign-on. Throws SERVICE_OWNERS_ONLY. */
  async revoke(actor: Actor, id: string): Promise<void> {
    const known = /^[\w-]{22}$/.test(id) ? id : nobody;
    await this.parts.service.change({
      reads: [invitee.at(known), tables.profile.at(known)],
      apply: (tx, [row, profile]) => {
        tx.staff.requirePower(actor, id);
        if (!row || row.record.state === 'accepted') return;
        const { address } = row.record;
        const subject = profile ? { subjectId: id, subject: profile.record.username } : { subject: address };
        tx.log(actor, { action: 'invitation.email-revoke', ...subject, before: address });
        deleteInvitee(tx, row);
      },
    });
  }

  /**
   * Stores the addresses that an import has for accounts. The caller checks the right to do so. Skips
   * invalid addresses and accounts that are in use. It never replaces an address.
   */
  async noteAddresses(addresses: ReadonlyMap<string, string>): Promise<void> {
    const { store } = this.parts.context;
    if (addresses.size === 0) return;
    const accounts = (await readAccounts(store, [...addresses.keys()])).map(({ record }) => record);
    const ids = [...(await unusedAmong(store, accounts))];
    for (let at = 0; at < ids.length; at += batchSize) {
      await transact(store, async (tx) => {
        const batch = ids.slice(at, at + batchSize);
        const rows = await tx.read(batch.map((id) => invitee.at(id)));
        for (const [i, id] of batch.entries()) {
          const address = mailAddress(addresses.get(id) ?? '');
          if (address !== undefined && !rows[i]) putInvitee(tx, id, undefined, { ...notInvited, address });
        }
      });
    }
  }

  /**
   * For a rotation of the secrets: a thief who has signed in could have invited any address. Ends all links, and stops
   * trusting the addresses that admins have entered. Returns the number of people.
   */
  async endAll(signal: AbortSignal | undefined): Promise<number> {
    const { store } = this.parts.context;
    let count = 0;
    for await (const page of readRowPages(store, invitee.range(), batchSize)) {
      signal?.throwIfAborted();
      count += await transact(store, async (tx) => {
        const rows = (await tx.read(page)).flatMap((row) => (row && givesAccess(row.record) ? row : []));
        for (const { parts, record } of rows) putInvitee(tx, parts[0], record, withoutAccess(record));
        tx.useReserve();
        return rows.length;
      });
    }
    return count;
  }

  /** For an account that was disabled. Its address stays, so that an admin can invite it again. Idempotent. */
  async endLinksOf(accountId: string): Promise<void> {
    const { store } = this.parts.context;
    const rows = await read(store, [invitee.at(accountId), mailTables.box.at(accountId)]);
    await this.endNewcomers(rows.flatMap((row) => row?.record.address ?? []));
    await transact(store, async (tx) => {
      const record = (await tx.readRow(invitee.at(accountId)))?.record;
      if (!record || record.state === 'known' || record.state === 'accepted') return;
      putInvitee(tx, accountId, record, withoutLinks(record));
      tx.useReserve();
    });
  }

  /** Removes the invitations with which someone who has left could create a new account. Idempotent. */
  async endNewcomers(addresses: readonly string[]): Promise<void> {
    if (addresses.length === 0) return;
    await transact(this.parts.context.store, async (tx) => {
      const rows = await tx.read([...new Set(addresses.map(addressHash))].map((id) => invitee.at(id)));
      for (const row of rows) if (row) deleteInvitee(tx, row);
      tx.useReserve();
    });
  }

  /** Idempotent. */
  async forget(accountId: string): Promise<void> {
    await transact(this.parts.context.store, async (tx) => {
      const row = await tx.readRow(invitee.at(accountId));
      if (row) deleteInvitee(tx, row);
      tx.useReserve();
    });
  }
}

/** `rows`: the stored invitees, by id. */
function queueOne(
  tx: ServiceTransaction,
  actor: Actor,
  { id, account, address, name, username, guest }: PlannedInvitation,
  rows: Map<string, InviteeRow>,
  common: Common,
  { addressOnly = false, allWaiting = false, resend = false, language = '' }: InviteRequest,
): void {
  tx.staff.requirePower(actor, id);
  const before = rows.get(id)?.record;
  const hash = addressHash(address);
  const isSame = before !== undefined && addressHash(before.address) === hash;
  const isSponsorKept = isSame && isSponsored(tx.staff, id, before);
  // Someone else has changed the address since the plan was made.
  if (allWaiting && !isSponsorKept) return;
  // Otherwise the earlier invitation would give the person a second account, without the history.
  const newcomer = account && rows.get(hash);
  if (newcomer && rows.delete(hash)) deleteInvitee(tx, newcomer);
  const kept = resend && isSame && before.state !== 'known' ? before : undefined;
  const ownId = actor.kind === 'account' ? actor.accountId : '';
  putInvitee(tx, id, before, {
    ...notInvited,
    ...common,
    address,
    hasAccount: account !== undefined,
    name: account ? '' : (cleanLabel(name, maxDisplayName) ?? kept?.name ?? ''),
    sponsorId: isSponsorKept ? before.sponsorId : ownId,
    role: account
      ? tx.staff.roleIn(account)
      : guest || common.role === 'guest'
        ? 'guest'
        : (kept?.role ?? 'member'),
    language: language === '' && kept ? kept.language : common.language,
    groups: common.groups.length > 0 ? common.groups : (kept?.groups ?? []),
    ...(!addressOnly && { state: 'queued', updateTime: tx.now, dueTime: tx.now }),
  });
  const subject = account ? { subjectId: id, subject: username } : { subject: address };
  const action = account ? (addressOnly ? 'invitation.address' : 'invitation.claim') : 'invitation.email';
  tx.log(actor, { action, ...subject, after: account ? address : '' });
}

function resultOf({ address, name, username, guest, outcome }: PlannedInvitation): InviteResult {
  return { address, name, username, ...(guest && { guest }), outcome };
}

/** A page token has only the characters of usernames. */
function positionOf({ id, name, username, address }: Invitee): readonly [string, string] {
  const letters = (text: string) => foldName(text).replaceAll(/[^a-z0-9]/g, '');
  return [(letters(name) || letters(username || address)).slice(0, 32), id];
}
