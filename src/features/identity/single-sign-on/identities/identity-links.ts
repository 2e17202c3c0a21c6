import type { Core } from '../../../../chat/chat-host.js';
import type { Store } from '../../../../storage/kv/store.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import type { AuditNote } from '../../../../chat/service/service-transaction.js';
import { clearRange } from '../../../../chat/store-access/clear-range.js';
import { tables } from '../../../../chat/tables/tables.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { signOnReasons } from '../reasons.js';
import { signInTables, type LinkRecord, type ProviderSessionRecord } from '../tables.js';
import { externalIdHash } from './external-id-hash.js';

/** A person at a provider. An email address can change hands, so it can only claim an account that nobody has used. */
export type ExternalId = { readonly issuer: string; readonly subject: string };

export type Link = { readonly id: string; readonly accountId: string; readonly record: LinkRecord };

type LinkRow = RowOf<typeof signInTables.link>;

/** Who the people of providers are here. Each link has two rows in one partition, so they always agree. */
export class IdentityLinks {
  constructor(private readonly context: Pick<ChatContext, 'store'>) {}

  async find({ issuer, subject }: ExternalId): Promise<Link | undefined> {
    const { store } = this.context;
    const id = externalIdHash('person', issuer, subject);
    const person = await readRow(store, signInTables.person.at(id));
    const link = person && (await readRow(store, signInTables.link.at(person.record.accountId, id)));
    return link && toLink(link);
  }

  async of(accountId: string): Promise<readonly Link[]> {
    const [links] = await read(this.context.store, [signInTables.link.range(accountId)]);
    return links.map(toLink);
  }

  /** Adds a link, or changes it. Throws LINK_TAKEN if the person has another account here, or ACCOUNT_NOT_FOUND. */
  async put(accountId: string, record: LinkRecord): Promise<void> {
    const { store } = this.context;
    const id = externalIdHash('person', record.issuer, record.subject);
    const places = { person: signInTables.person.at(id), link: signInTables.link.at(accountId, id) };
    await transact(store, async (tx) => {
      const [person, link, profile] = await read(store, [
        places.person,
        places.link,
        tables.profile.at(accountId),
      ]);
      const other = person && person.record.accountId !== accountId ? person.record.accountId : undefined;
      // Two nodes that create an account for the same person at once must not replace each other's.
      const mayReplace = other !== undefined && record.username === '';
      const begun = mayReplace ? await this.begun(other, id) : undefined;
      if (other !== undefined && !begun) throw new ChatError(signOnReasons.LINK_TAKEN);
      if (profile?.record.state === 'deleting') throw new ChatError('ACCOUNT_NOT_FOUND');
      tx.check(places.person, person);
      tx.check(places.link, link);
      tx.put(places.person, { accountId });
      tx.put(places.link, record);
      if (begun) {
        tx.check(begun, begun);
        tx.delete(begun);
      }
      // Changing a link is part of logging in and of shutting somebody out.
      if (person?.record.accountId === accountId) tx.useReserve();
    });
  }

  /** Returns false, and does nothing, if the link was removed. Works on a full store. */
  async setAdmitted({ accountId, id }: Link, admitted: boolean, label?: string): Promise<boolean> {
    return transact(this.context.store, async (tx) => {
      const link = await tx.readRow(signInTables.link.at(accountId, id));
      if (link) tx.put(link, { ...link.record, admitted, label: label ?? link.record.label });
      tx.useReserve();
      return link !== undefined;
    });
  }

  /** `mayGo`: decides about the links that the account has at that moment; throws to keep them. */
  async remove(
    accountId: string,
    id: string,
    mayGo: (link: Link, others: readonly Link[]) => void,
  ): Promise<Link | undefined> {
    return transact(this.context.store, async (tx) => {
      const [rows] = await tx.read([signInTables.link.range(accountId)]);
      const links = rows.map(toLink);
      const link = links.find((one) => one.id === id);
      if (!link) return undefined;
      mayGo(
        link,
        links.filter((one) => one !== link),
      );
      // Every link is checked, so that two that go at once do not each count on the other.
      for (const row of rows) tx.check(row, row);
      tx.delete(signInTables.person.at(id));
      tx.delete(signInTables.link.at(accountId, id));
      tx.useReserve();
      return link;
    });
  }

  /** The link of an account that was to be created, but is not there: its username was taken. */
  private async begun(accountId: string, id: string): Promise<LinkRow | undefined> {
    const [link, profile] = await read(this.context.store, [
      signInTables.link.at(accountId, id),
      tables.profile.at(accountId),
    ]);
    return link && link.record.username !== '' && !profile ? link : undefined;
  }
}

export function toLink({ parts: [accountId, id], record }: LinkRow): Link {
  return { id, accountId, record };
}

/** Writes to the audit log that a person has added or removed a link. */
export async function logLinkChange(
  { context, service }: Pick<Core, 'context' | 'service'>,
  accountId: string,
  note: AuditNote,
): Promise<void> {
  const subject = (await findProfile(context.store, accountId))?.record.username ?? '';
  const who = { actorId: accountId, actor: subject, subjectId: accountId, subject };
  await service.log(undefined, { ...note, by: 'account', ...who });
}

/** Forgets all about an account that is being deleted. Idempotent. */
export async function forgetIdentities(store: Store, accountId: string): Promise<void> {
  await clearRange(store, signInTables.given.range(accountId));
  const [links, sessions] = await read(store, [
    signInTables.link.range(accountId),
    signInTables.session.range(accountId),
  ]);
  await deleteRows(store, [
    ...links.flatMap((link) => [signInTables.person.at(link.parts[1]), link]),
    ...sessions.flatMap((session) => sessionRows(...session.parts, session.record)),
  ]);
}

/** The rows of a session that was opened through a provider. */
export function sessionRows(accountId: string, sessionId: string, { issuer, sid }: ProviderSessionRecord) {
  const own = signInTables.session.at(accountId, sessionId);
  if (sid === '') return [own] as const;
  return [own, signInTables.sid.at(externalIdHash('session', issuer, sid), accountId, sessionId)] as const;
}
