import type { Core } from '../../../chat/chat-host.js';
import { reaches } from '../../../chat/context/reach.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import { namePattern } from '../../../model/limits.js';
import type { SearchNode } from '../../../model/search-query.js';
import { MessageMatcher } from '../../../model/search/message-matcher.js';
import type { Revision } from '../../../storage/kv/store.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { accessIn, previewFor, type Access } from '../../../chat/membership/access.js';
import { readOwnDirects } from '../../../chat/membership/own-directs.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import type { LogHead } from '../../../chat/message-log/log-ends.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { mayBrowse } from '../../../chat/people/restrictions.js';
import { isTeamReservation } from '../../../chat/people/team-reservation.js';
import { foldUsername, validateAnyName } from '../../../chat/people/username.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { normalized } from '../../../platform/text/normalized.js';
import { conditionsOf } from './index-conditions.js';
import type { PreviewableGroup, PreviewableGroups } from './previewable-groups.js';
import type { IndexQuery, SearchedConversation } from './search-index.js';
import type { SearchRequest } from './search-request.js';

/** A search without paging: which conversations, whose messages, which words. */
export type Wanted = {
  /** Finds all wanted messages, and others. The remaining fields tell them apart. */
  readonly query: Omit<IndexQuery, 'after' | 'limit'>;
  readonly matcher: MessageMatcher;
  readonly excludedSenderIds: readonly string[];
  /** Ids of the searched groups that the caller has not joined. */
  readonly unjoinedIds: ReadonlySet<string>;
};

/** Groups that the caller may preview unless banned, by id. Empty if the search is not about them. */
type Previewable = ReadonlyMap<string, PreviewableGroup>;

const noPerson = ['ACCOUNT_NOT_FOUND', 'USERNAME_INVALID'];

/** Finds out which conversations and whose messages a search is about. */
export class SearchScope {
  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'directs' | 'handles'>,
    private readonly previewable: PreviewableGroups,
  ) {}

  /** What the caller may search, from a read that a majority confirms. */
  async of(
    caller: Caller,
    { conversationId = '', since, until, includeUnjoined = false, wordForms }: SearchRequest,
    pieces: readonly SearchNode[],
  ): Promise<Wanted> {
    const matcher = new MessageMatcher(pieces, { since, until, wordForms });
    const isWide = includeUnjoined && conversationId === '' && mayBrowse(caller);
    const previewable: Previewable = isWide ? await this.previewable.all() : new Map();
    const namesIn = (type: 'in' | 'from', isNegated: boolean): readonly string[] =>
      pieces.flatMap((piece) => (piece.type === type && piece.isNegated === isNegated ? [piece.value] : []));
    const idsOf = async (names: readonly string[]): Promise<readonly string[]> =>
      (
        await Promise.all(names.map(async (name) => this.conversationCalled(caller, name, previewable)))
      ).flat();
    const names = namesIn('in', false);
    const named = await idsOf(names);
    const excludedIds = await idsOf(namesIn('in', true));
    const ids = new Set(conversationId === '' ? named : [conversationId]);
    const senders = await this.sendersCalled(caller, namesIn('from', false));
    const excluded = await this.sendersCalled(caller, namesIn('from', true));
    if (ids.size > 0 && [...ids].every(isEncrypted)) throw new ChatError('ENCRYPTION_EXCLUDES');
    const isLimited = names.length > 0 || conversationId !== '';
    const found = isLimited ? await this.only(caller, [...ids]) : await this.all(caller, previewable);
    const searched = found.filter(
      ({ id, last }) => last > 0 && !isEncrypted(id) && !excludedIds.includes(id),
    );
    const numbers = senders && (await this.numbersOf(searched, senders));
    const excludedNumbers = excluded && (await this.numbersOf(searched, excluded));
    return {
      query: {
        ...conditionsOf(matcher),
        conversations: searched
          .map(({ id, last, lastTime, changes, readable }, i) => ({
            id,
            last,
            lastTime,
            changes,
            readable,
            senders: numbers?.[i],
            excludedSenders: excludedNumbers?.[i],
          }))
          .filter((one) => one.senders?.length !== 0),
        since: matcher.since,
        until: matcher.until === Infinity ? undefined : matcher.until,
        revision: found.reduce((latest, { headRevision }) => Math.max(latest, headRevision), 0),
      },
      matcher,
      excludedSenderIds: excluded?.map(({ accountId }) => accountId) ?? [],
      unjoinedIds: new Set(searched.filter(({ isPreview }) => isPreview).map(({ id }) => id)),
    };
  }

  private async all(caller: Caller, previewable: Previewable): Promise<readonly Searched[]> {
    const { context, accesses } = this.core;
    await callerProfile(context.store, caller.accountId);
    const [directs, groups] = await Promise.all([
      readOwnDirects(context.store, caller.accountId),
      readOwnGroups(context.store, accesses, caller.accountId),
    ]);
    const known = new Set([...groups.groups, ...groups.former].map(({ id }) => id));
    // A former member also reads what they could read back then.
    const left = groups.former.map(({ id }) => id).filter((id) => previewable.has(id));
    return [
      ...directs.conversations.map(({ id, state: { head, info }, readable }) =>
        toSearched({ id, head: head.record, headRevision: head.revision, readable }, info.record.memberIds),
      ),
      ...groups.groups.map(({ access }) => toSearched(access)),
      ...(await this.previews(caller, left)).map((access) => toSearched(access)),
      ...[...previewable.values()]
        .filter(({ id, readable }) => !known.has(id) && readable.length > 0)
        .map((group) => toSearched({ ...group, isPreview: true })),
    ].filter(({ id }) => reaches(caller, id));
  }

  /** Leaves out the groups that the caller may not read. */
  private async previews(caller: Caller, ids: readonly string[]): Promise<readonly Access[]> {
    const { context, accesses } = this.core;
    const queries = ids.map(async (id) => accesses.queries(caller.accountId, id, previewFor(caller)));
    const rows = await read(context.store, await Promise.all(queries));
    return rows.flatMap((own, i) => accessIn(caller.accountId, ids[i] ?? '', own) ?? []);
  }

  private async only(caller: Caller, ids: readonly string[]): Promise<readonly Searched[]> {
    const found = await Promise.all(
      ids.map(async (id) => this.core.accesses.require(caller, id, previewFor(caller))),
    );
    return found.map((access) =>
      toSearched(access, access.kind === 'direct' ? access.info.memberIds : undefined),
    );
  }

  /** Ids of conversations; nothing if the caller has never talked to this person. */
  private async conversationCalled(
    caller: Caller,
    name: string,
    previewable: Previewable,
  ): Promise<readonly string[]> {
    // As everywhere, a word that can be a handle is never taken for a title.
    if (name.startsWith('#') && namePattern.test(name.slice(1)))
      return [await this.groupWithHandle(caller, name.slice(1))];
    if (name.startsWith('#')) {
      const title = name.slice(1).replace(/^"(.*)"$/su, '$1');
      const found = await this.groupsCalled(caller, title, ['title'], previewable);
      if (found.length === 0) throw new ChatError('GROUP_NOT_FOUND');
      return found;
    }
    return this.directWith(caller, name).catch(async (error: unknown) => {
      // People leave out the '#'. A search sends nothing, so a guess does no harm.
      const isNobody = error instanceof ChatError && noPerson.includes(error.reason);
      const found = isNobody ? await this.groupsCalled(caller, name, ['handle', 'title'], previewable) : [];
      if (found.length === 0) throw error;
      return found;
    });
  }

  /** A group that the caller may not know of is like one that does not exist. */
  private async groupWithHandle(caller: Caller, handle: string): Promise<string> {
    const { accesses, handles } = this.core;
    const id = await handles.require(handle);
    const { access } = await accesses.find(caller.accountId, id);
    const isOwn = reaches(caller, id) && access !== undefined;
    if (!isOwn && !(await handles.isPublicTo(caller, id))) throw new ChatError('GROUP_NOT_FOUND');
    return id;
  }

  private async directWith(caller: Caller, name: string): Promise<readonly string[]> {
    const { directs, context } = this.core;
    const { conversationId } = await directs.resolve(caller, { username: name }).catch(naming(name));
    return (await readRow(context.store, tables.info.at(conversationId))) ? [conversationId] : [];
  }

  /** The caller's own groups and previews that have the name in one of these fields, or own groups with this id. */
  private async groupsCalled(
    caller: Caller,
    name: string,
    fields: readonly ('handle' | 'title')[],
    previewable: Previewable,
  ): Promise<readonly string[]> {
    const { store } = this.core.context;
    const fold = (text: string) => normalized(text.trim()).toLowerCase();
    const { groups } = await readOwnGroups(store, this.core.accesses, caller.accountId);
    const rows = await read(
      store,
      groups.map(({ id }) => tables.group.at(id)),
    );
    const isCalled = (group: Pick<PreviewableGroup, 'handle' | 'title'> | undefined) =>
      group !== undefined && fields.some((field) => fold(group[field]) === fold(name));
    const own = groups.filter(({ id }, i) => id === name || isCalled(rows[i]?.record));
    const others = [...previewable.values()].filter(isCalled).map(({ id }) => id);
    const found = [...own, ...(await this.previews(caller, others))];
    return found.map(({ id }) => id).filter((id) => reaches(caller, id));
  }

  /** Undefined: everybody. */
  private async sendersCalled(
    caller: Caller,
    names: readonly string[],
  ): Promise<readonly Sender[] | undefined> {
    if (names.length === 0) return undefined;
    const { store } = this.core.context;
    return Promise.all(
      names.map(async (name) => {
        if (name.toLowerCase() === 'me') {
          const { record } = await callerProfile(store, caller.accountId);
          return { accountId: caller.accountId, folded: foldUsername(record.username) };
        }
        validateAnyName(name);
        const folded = foldUsername(name);
        const account = await readRow(store, tables.account.at(folded));
        if (!account || isTeamReservation(account.record))
          throw new ChatError('ACCOUNT_NOT_FOUND', { about: name });
        return { accountId: account.record.id, folded };
      }),
    );
  }

  /** For each conversation, the numbers of those of these people who are or were in it. */
  private async numbersOf(
    conversations: readonly Searched[],
    senders: readonly Sender[],
  ): Promise<readonly (readonly number[])[]> {
    const { store } = this.core.context;
    // There can be thousands of previews. The senders' own entries tell in which groups they ever were.
    const entries = conversations.some(({ isPreview }) => isPreview)
      ? await Promise.all(
          senders.map(async ({ accountId }) => readRows(store, tables.groupEntry.range(accountId))),
        )
      : [];
    const entered = new Set(entries.flat().map(({ parts: [, id] }) => id));
    const groups = conversations.filter(
      ({ id, people, isPreview }) => !people && (!isPreview || entered.has(id)),
    );
    const rows = await read(
      store,
      groups.map(({ id }) => senders.map(({ folded }) => tables.member.at(id, folded))),
    );
    const numbers = new Map(
      groups.map(({ id }, i) => [
        id,
        senders.flatMap(({ accountId }, j) => {
          const member = rows[i]?.[j]?.record;
          return member?.accountId === accountId ? [member.number] : [];
        }),
      ]),
    );
    return conversations.map(({ id, people }) =>
      people
        ? senders.map(({ accountId }) => people.indexOf(accountId)).filter((number) => number >= 0)
        : (numbers.get(id) ?? []),
    );
  }
}

/** Says which of several names the error is about. */
function naming(about: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof ChatError)) throw error;
    const { reason: name, code, message: sentence } = error;
    throw new ChatError({ name, code, sentence }, { about, cause: error });
  };
}

type Sender = { readonly accountId: string; readonly folded: string };

/** `people`: ids of the members of a direct conversation; undefined for a group. */
type Searched = SearchedConversation & {
  readonly people: readonly string[] | undefined;
  readonly headRevision: Revision;
  readonly isPreview: boolean;
};

function toSearched(
  access: Pick<Access, 'id' | 'headRevision' | 'readable'> & {
    readonly head: LogHead;
    readonly isPreview?: boolean;
  },
  people?: readonly string[],
): Searched {
  const { id, head, headRevision, readable, isPreview = false } = access;
  const { seq: last, lastTime, deletions: changes } = head;
  return { id, last, lastTime, changes, readable, people, headRevision, isPreview };
}
