import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Check, Store, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { tables } from '../../../chat/tables/tables.js';
import type { LinkRecord } from '../tables.js';
import { applied, optimistically, readRecord, storedRecord } from '../../../chat/store-access/optimistic.js';
import { signOnReasons } from '../reasons.js';
import { signInTables } from '../tables.js';
import { externalIdHash } from './external-id-hash.js';

/** A person at a provider. An e-mail address never identifies anybody, because it can change hands. */
export type ExternalId = { readonly issuer: string; readonly subject: string };

export type Link = { readonly id: string; readonly accountId: string; readonly record: LinkRecord };

/** Who the people of providers are here. Each link has two rows in one partition, so they always agree. */
export class IdentityLinks {
  constructor(private readonly context: Pick<ChatContext, 'store'>) {}

  async find({ issuer, subject }: ExternalId): Promise<Link | undefined> {
    const { store } = this.context;
    const id = externalIdHash('person', issuer, subject);
    const [people] = (await store.read([{ key: signInTables.person.key(id) }])).results;
    const person = storedRecord(people?.[0], signInTables.person);
    if (!person) return undefined;
    const { accountId } = person.record;
    const [links] = (await store.read([{ key: signInTables.link.key(accountId, id) }])).results;
    const link = storedRecord(links?.[0], signInTables.link);
    return link && { id, accountId, record: link.record };
  }

  async of(accountId: string): Promise<readonly Link[]> {
    const [entries = []] = (await this.context.store.read([signInTables.link.range(accountId)])).results;
    return entries.map(({ key, value }) => ({
      id: String(decodeKey(key).at(-1)),
      accountId,
      record: signInTables.link.decode(value),
    }));
  }

  /** Adds a link, or changes it. Throws LINK_TAKEN if the person has another account here, or ACCOUNT_NOT_FOUND. */
  async put(accountId: string, record: LinkRecord): Promise<void> {
    const { store } = this.context;
    const id = externalIdHash('person', record.issuer, record.subject);
    const [key, linkKey] = [signInTables.person.key(id), signInTables.link.key(accountId, id)];
    await optimistically(async () => {
      const { results } = await store.read([
        { key },
        { key: linkKey },
        { key: tables.profile.key(accountId) },
      ]);
      const person = storedRecord(results[0]?.[0], signInTables.person);
      const other = person && person.record.accountId !== accountId ? person.record.accountId : undefined;
      // Two nodes that create an account for the same person at once must not replace each other's.
      const mayReplace = other !== undefined && record.username === '';
      const begun = mayReplace ? await this.begun(other, id) : undefined;
      if (other !== undefined && !begun) throw new ChatError(signOnReasons.LINK_TAKEN);
      const profile = storedRecord(results[2]?.[0], tables.profile);
      if (profile?.record.state === 'deleting') throw new ChatError('ACCOUNT_NOT_FOUND');
      const writes: Write[] = [
        { type: 'put', key, value: signInTables.person.encode({ accountId }) },
        { type: 'put', key: linkKey, value: signInTables.link.encode(record) },
      ];
      const checks: Check[] = [
        { key, revision: person?.revision ?? null },
        { key: linkKey, revision: results[1]?.[0]?.revision ?? null },
      ];
      if (begun) {
        checks.push(begun);
        writes.push({ type: 'delete', key: begun.key });
      }
      // Changing a link is part of logging in and of shutting somebody out.
      const reserve = person?.record.accountId === accountId;
      return applied(await store.commit({ reserve, checks, writes }));
    });
  }

  /** Does nothing if the link was removed. Works on a full store. */
  async setAdmitted({ accountId, id }: Link, admitted: boolean): Promise<void> {
    const { store } = this.context;
    const key = signInTables.link.key(accountId, id);
    await optimistically(async () => {
      const link = await readRecord(store, key, signInTables.link);
      if (!link) return true;
      const writes: Write[] = [
        { type: 'put', key, value: signInTables.link.encode({ ...link.record, admitted }) },
      ];
      return applied(
        await store.commit({ reserve: true, checks: [{ key, revision: link.revision }], writes }),
      );
    });
  }

  /** The link of an account that was to be created, but is not there: its username was taken. */
  private async begun(accountId: string, id: string): Promise<Check | undefined> {
    const key = signInTables.link.key(accountId, id);
    const { results } = await this.context.store.read([{ key }, { key: tables.profile.key(accountId) }]);
    const link = storedRecord(results[0]?.[0], signInTables.link);
    return link && link.record.username !== '' && !results[1]?.[0]
      ? { key, revision: link.revision }
      : undefined;
  }

  /** `mayGo`: decides about the links that the account has at that moment; throws to keep them. */
  async remove(
    accountId: string,
    id: string,
    mayGo: (link: Link, others: readonly Link[]) => void,
  ): Promise<Link | undefined> {
    const { store } = this.context;
    const removed = await optimistically(async () => {
      const range = signInTables.link.range(accountId);
      const [entries = []] = (await store.read([range])).results;
      const links = entries.map(({ key, value }) => ({
        id: String(decodeKey(key).at(-1)),
        accountId,
        record: signInTables.link.decode(value),
      }));
      const link = links.find((one) => one.id === id);
      if (!link) return { link };
      mayGo(
        link,
        links.filter((one) => one !== link),
      );
      // Every link is checked, so that two that go at once do not each count on the other.
      const checks = entries.map(({ key, revision }) => ({ key, revision }));
      const writes = [signInTables.person.key(id), signInTables.link.key(accountId, id)].map((key) => ({
        type: 'delete' as const,
        key,
      }));
      return (await store.commit({ reserve: true, checks, writes })).ok ? { link } : undefined;
    });
    return removed.link;
  }
}

/** Forgets all about an account that is being deleted. Idempotent. */
export async function forgetIdentities(store: Store, accountId: string): Promise<void> {
  const [links, sessions] = (
    await store.read([signInTables.link.range(accountId), signInTables.session.range(accountId)])
  ).results;
  const found = (links ?? []).flatMap(({ key }) => [
    signInTables.person.key(String(decodeKey(key).at(-1))),
    key,
  ]);
  const ended = (sessions ?? []).flatMap(({ key, value }) =>
    keysOfSession(accountId, String(decodeKey(key).at(-1)), signInTables.session.decode(value)),
  );
  const writes = [...found, ...ended].map((key) => ({ type: 'delete' as const, key }));
  if (writes.length > 0) await store.commit({ reserve: true, checks: [], writes });
}

/** The rows of a session that was opened through a provider. */
export function keysOfSession(
  accountId: string,
  sessionId: string,
  { issuer, sid }: { readonly issuer: string; readonly sid: string },
): readonly Uint8Array[] {
  const own = signInTables.session.key(accountId, sessionId);
  if (sid === '') return [own];
  return [own, signInTables.sid.key(externalIdHash('session', issuer, sid), accountId, sessionId)];
}
