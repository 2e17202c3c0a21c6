import type { Core } from '../../chat/chat-host.js';
import { reaches } from '../../chat/context/reach.js';
import { namePattern } from '../../model/limits.js';
import { clausesOf, excludedSpans, searchTimes } from '../../model/search-query.js';
import type { SearchNode, TimeSpan } from '../../model/search-query.js';
import type { Revision } from '../../storage/kv/store.js';
import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { previewFor } from '../../chat/membership/access.js';
import type { Access } from '../../chat/membership/access.js';
import { readOwnDirects } from '../../chat/membership/own-directs.js';
import { readOwnGroups } from '../../chat/membership/own-groups.js';
import type { LogHead } from '../../chat/message-log/log-ends.js';
import { callerProfile } from '../../chat/people/account-lookup.js';
import { isTeamReservation } from '../../chat/people/team-reservation.js';
import { foldUsername, validateAnyName } from '../../chat/people/username.js';
import { read, readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import type { IndexCondition, IndexQuery, SearchedConversation } from './search-index.js';
import type { SearchRequest } from './search-request.js';
import { TextMatcher, textClauses } from './text-matcher.js';

/** A search without paging: which conversations, whose messages, which words. */
export type Wanted = {
  /** Finds all wanted messages, and others. The remaining fields tell them apart. */
  readonly query: Omit<IndexQuery, 'after' | 'limit'>;
  readonly text: TextMatcher;
  /** A message meets one filter of each list. */
  readonly has: readonly (readonly HasPiece[])[];
  readonly excludedSenderIds: readonly string[];
  readonly excludedSpans: readonly TimeSpan[];
};

type HasPiece = Extract<SearchNode, { type: 'has' }>;

const noPerson = ['ACCOUNT_NOT_FOUND', 'USERNAME_INVALID'];

/** Finds out which conversations and whose messages a search is about. */
export class SearchScope {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses' | 'directs' | 'handles'>) {}

  /** What the caller may search, from a read that a majority confirms. */
  async of(
    caller: Caller,
    { conversationId = '', since, until }: SearchRequest,
    pieces: readonly SearchNode[],
  ): Promise<Wanted> {
    const times = searchTimes(pieces, 'utc');
    const namesIn = (type: 'in' | 'from', isNegated: boolean): readonly string[] =>
      pieces.flatMap((piece) => (piece.type === type && piece.isNegated === isNegated ? [piece.value] : []));
    const idsOf = async (names: readonly string[]): Promise<readonly string[]> =>
      (await Promise.all(names.map(async (name) => this.conversationCalled(caller, name)))).flat();
    const names = namesIn('in', false);
    const named = await idsOf(names);
    const excludedIds = await idsOf(namesIn('in', true));
    const ids = new Set(conversationId === '' ? named : [conversationId]);
    const senders = await this.sendersCalled(caller, namesIn('from', false));
    const excluded = await this.sendersCalled(caller, namesIn('from', true));
    const isLimited = names.length > 0 || conversationId !== '';
    const found = isLimited ? await this.only(caller, [...ids]) : await this.all(caller);
    const searched = found.filter((one) => one.last > 0 && !excludedIds.includes(one.id));
    const numbers = senders && (await this.numbersOf(searched, senders));
    const excludedNumbers = excluded && (await this.numbersOf(searched, excluded));
    const last = Math.min(until ?? Infinity, times.until ?? Infinity);
    const has = clausesOf(pieces).filter((clause) => clause.every((piece) => piece.type === 'has'));
    return {
      query: {
        ...conditionsOf(pieces, has),
        conversations: searched
          .map((one, i) => ({ ...one, senders: numbers?.[i], excludedSenders: excludedNumbers?.[i] }))
          .filter((one) => one.senders?.length !== 0),
        since: Math.max(since ?? 0, times.since ?? 0),
        until: last === Infinity ? undefined : last,
        revision: Math.max(0, ...found.map(({ headRevision }) => headRevision)),
      },
      text: new TextMatcher(pieces),
      has,
      excludedSenderIds: excluded?.map(({ accountId }) => accountId) ?? [],
      excludedSpans: excludedSpans(pieces),
    };
  }

  private async all(caller: Caller): Promise<readonly Searched[]> {
    const { context, accesses } = this.core;
    await callerProfile(context.store, caller.accountId);
    const [directs, groups] = await Promise.all([
      readOwnDirects(context.store, caller.accountId),
      readOwnGroups(context.store, accesses, caller.accountId),
    ]);
    return [
      ...directs.conversations.map(({ id, state: { head, info }, readable }) =>
        toSearched({ id, head: head.record, headRevision: head.revision, readable }, info.record.memberIds),
      ),
      ...groups.groups.map(({ access }) => toSearched(access)),
    ].filter(({ id }) => reaches(caller, id));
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
  private async conversationCalled(caller: Caller, name: string): Promise<readonly string[]> {
    // As everywhere, a word that can be a handle is never taken for a title.
    if (name.startsWith('#') && namePattern.test(name.slice(1)))
      return [await this.groupWithHandle(caller, name.slice(1))];
    if (name.startsWith('#')) {
      const found = await this.groupsCalled(caller, name.slice(1).replace(/^"(.*)"$/su, '$1'), ['title']);
      if (found.length === 0) throw new ChatError('GROUP_NOT_FOUND');
      return found;
    }
    return this.directWith(caller, name).catch(async (error: unknown) => {
      // People leave out the '#'. A search sends nothing, so a guess does no harm.
      const isNobody = error instanceof ChatError && noPerson.includes(error.reason);
      const found = isNobody ? await this.groupsCalled(caller, name, ['handle', 'title']) : [];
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

  /** The caller's own groups that have the name in one of these fields, or as their id. */
  private async groupsCalled(
    caller: Caller,
    name: string,
    fields: readonly ('handle' | 'title')[],
  ): Promise<readonly string[]> {
    const { store } = this.core.context;
    const fold = (text: string) => text.trim().normalize('NFC').toLowerCase();
    const { groups } = await readOwnGroups(store, this.core.accesses, caller.accountId);
    const rows = await read(
      store,
      groups.map(({ id }) => tables.group.at(id)),
    );
    const found = groups.filter(({ id }, i) => {
      const row = rows[i];
      return id === name || (row && fields.some((field) => fold(row.record[field]) === fold(name)));
    });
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
    const groups = conversations.filter(({ people }) => !people);
    const rows = await read(
      this.core.context.store,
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

/** What the index can look for. It knows only parts of words, so it cannot tell that a message lacks a word. */
function conditionsOf(
  pieces: readonly SearchNode[],
  filters: Wanted['has'],
): Pick<IndexQuery, 'terms' | 'has' | 'anyOf'> {
  const terms: string[] = [];
  const has: HasPiece['value'][] = [];
  const anyOf: IndexCondition[][] = [];
  for (const clause of textClauses(pieces)) {
    if (clause.length === 1 && clause[0]?.isPrefix === false) terms.push(clause[0].text);
    else anyOf.push(clause.map(({ text, isPrefix }) => ({ text, isPrefix })));
  }
  for (const clause of filters) {
    if (clause.length > 1) anyOf.push(clause.map(({ value }) => ({ has: value })));
    else if (clause[0]?.isNegated === false) has.push(clause[0].value);
  }
  return { terms, has, anyOf };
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
};

function toSearched(
  access: Pick<Access, 'id' | 'headRevision' | 'readable'> & { readonly head: LogHead },
  people?: readonly string[],
): Searched {
  const { id, head, headRevision, readable } = access;
  const { seq: last, lastTime, deletions: changes } = head;
  return { id, last, lastTime, changes, readable, people, headRevision };
}
