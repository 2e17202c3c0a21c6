import { isBot } from '../../model/bots.js';
import { reserveShares } from '../store-access/reserve-shares.js';
import type { ReadOptions } from '../../storage/kv/store.js';
import { lruCache } from '../concurrency/lru-cache.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, directConversationId, directMembers } from '../context/ids.js';
import { requireReach } from '../context/reach.js';
import type { Caller, Target } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { activeProfile, callerProfile } from '../people/account-lookup.js';
import { requireMember } from '../people/restrictions.js';
import { foldUsername, validateAnyName, validateUsername } from '../people/username.js';
import { tables, type InfoRecord } from '../tables/tables.js';
import { optimistically } from '../store-access/optimistic.js';
import { readRow } from '../store-access/read-rows.js';
import type { RowOf } from '../tables/table.js';
import { requireBotContact } from './bot-contact.js';
import { noEntry } from './conversation-entries.js';

/** Reads this node's replica as it is, without a quorum. */
const local: ReadOptions = { atLeast: 0 };

/** An active account, and whether its partition lists the conversation. */
type Member = {
  readonly id: string;
  readonly profile: RowOf<typeof tables.profile>;
  readonly hasEntry: boolean;
};

/** Finds the direct conversation for a username or id, and creates it if needed. */
export class DirectConversations {
  /**
   * Conversations by caller and folded username, for sending only. An outdated entry does no harm: it leads
   * to the conversation of a deleted account, which accepts no messages.
   */
  private readonly known = lruCache<string, { conversationId: string; peerId: string }>(50_000);
  /** Conversations that `openIfNew` has seen, so that later messages need no read. */
  private readonly seen = lruCache<string, 1>(50_000);

  constructor(private readonly context: ChatContext) {}

  /**
   * Finds a conversation to send a message to. It need not exist yet, but the account must. The result may
   * come from the cache or an outdated replica, and then belong to an earlier account of that name.
   */
  async resolveForSending(caller: Caller, target: Target | undefined) {
    if (!target || !('username' in target) || caller.scope || isBot(target.username))
      return this.resolve(caller, target);
    // Validate first: folding could turn an invalid name into a known one.
    validateUsername(target.username);
    const name = nameOf(caller, target.username);
    const known = this.known.get(name);
    if (known) return known;
    const key = tables.account.key(foldUsername(target.username));
    const { results } = await this.context.store.read([{ key }], local);
    const account = results[0]?.[0] && tables.account.decode(results[0][0].value);
    // A refusal needs the current state.
    if (account?.state !== 'active') return this.resolve(caller, target);
    const found = { conversationId: directConversationId(caller.accountId, account.id), peerId: account.id };
    this.known.set(name, found);
    return found;
  }

  /**
   * Finds a conversation without the cache. Somebody whose account is disabled is found only by those who have a
   * conversation with them, as what was said stays.
   */
  async resolve(caller: Caller, target: Target | undefined) {
    if (!target) throw new ChatError('TARGET_MISSING');
    if ('conversationId' in target) {
      checkConversationId(target.conversationId);
      requireReach(caller, target.conversationId);
      return { conversationId: target.conversationId, peerId: undefined };
    }
    if (caller.scope && caller.reach !== 'all') throw new ChatError('BOT_SCOPE_DENIED');
    validateAnyName(target.username);
    const folded = foldUsername(target.username);
    const { store } = this.context;
    const account = await readRow(store, tables.account.at(folded));
    if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
    const { id: peerId, state } = account.record;
    const found = { conversationId: directConversationId(caller.accountId, peerId), peerId };
    const hasTalked = async () => readRow(store, tables.entry.at(caller.accountId, found.conversationId));
    if (state !== 'active' && !(state === 'disabled' && (await hasTalked())))
      throw new ChatError('ACCOUNT_NOT_FOUND');
    this.known.set(nameOf(caller, folded), found);
    return found;
  }

  /** Removes a username from the cache. */
  forget(caller: Caller, username: string): void {
    this.known.delete(nameOf(caller, username));
  }

  /**
   * Adds the conversation to both users' partitions, so that the deletion of either account finds it. Returns
   * the info record for the first message to write. The conversation stays invisible until then.
   */
  async open(caller: Caller, peerId: string): Promise<InfoRecord> {
    requireMember(caller);
    const { accountId } = caller;
    const conversationId = directConversationId(accountId, peerId);
    const memberIds = directMembers(accountId, peerId);
    const members = await this.enterAll(memberIds, conversationId, accountId);
    if (!members.some(({ id }) => id === peerId)) throw new ChatError('ACCOUNT_NOT_FOUND');
    if (members.length < memberIds.length) throw new ChatError('SESSION_ENDED');
    return infoOf(members);
  }

  /**
   * Like `open` for a conversation that neither user has, without a quorum read: the commits check all that was
   * read. Undefined in every other case, including those that `open` refuses.
   */
  async openIfNew(caller: Caller, peerId: string, conversationId: string): Promise<InfoRecord | undefined> {
    if (caller.guest || caller.scope || this.seen.get(conversationId)) return undefined;
    const memberIds = directMembers(caller.accountId, peerId);
    const members = await this.readMembers(memberIds, conversationId, local);
    this.seen.set(conversationId, 1);
    if (members.length < memberIds.length || members.some(({ hasEntry }) => hasEntry)) return undefined;
    if (members.some(({ profile }) => isBot(profile.record.username))) return undefined;
    return (await this.addEntries(members, conversationId)) ? infoOf(members) : undefined;
  }

  /**
   * Adds the conversation to a member's partition. Returns the member's username, or undefined when the
   * account is gone.
   */
  async enter(accountId: string, conversationId: string): Promise<string | undefined> {
    const [member] = await this.enterAll([accountId], conversationId);
    return member?.profile.record.username;
  }

  /** Throws SESSION_ENDED when the caller's account is gone. */
  async requireCaller(caller: Caller): Promise<void> {
    await callerProfile(this.context.store, caller.accountId);
  }

  /** Returns the active accounts. Writes nothing unless all are active. */
  private async enterAll(
    accountIds: readonly string[],
    conversationId: string,
    openerId?: string,
  ): Promise<readonly Member[]> {
    return optimistically(async () => {
      const members = await this.readMembers(accountIds, conversationId);
      if (members.length < accountIds.length) return members;
      const parties = members.map(({ id, profile }) => ({ id, username: profile.record.username }));
      if (openerId !== undefined) await requireBotContact(this.context.store, openerId, parties);
      return (await this.addEntries(members, conversationId)) ? members : undefined;
    });
  }

  private async readMembers(
    accountIds: readonly string[],
    conversationId: string,
    options?: ReadOptions,
  ): Promise<readonly Member[]> {
    const requests = accountIds.flatMap((id) => [
      { key: tables.profile.key(id) },
      { key: tables.entry.key(id, conversationId) },
    ]);
    const { results } = await this.context.store.read(requests, options);
    return accountIds.flatMap((id, i) => {
      const stored = results[2 * i]?.[0];
      const profile = stored && activeProfile(tables.profile.row(stored));
      return profile ? [{ id, profile, hasEntry: results[2 * i + 1]?.[0] !== undefined }] : [];
    });
  }

  /**
   * One commit for each partition. They begin in the same turn of the event loop, so that a cluster sends them in
   * one batch. Like `readMembers`, it uses the store directly, because a first message waits for it. False if a check has failed.
   */
  private async addEntries(members: readonly Member[], conversationId: string): Promise<boolean> {
    const value = tables.entry.encode(noEntry);
    const commits = members
      .filter(({ hasEntry }) => !hasEntry)
      .map(async ({ id, profile }) => {
        const key = tables.entry.key(id, conversationId);
        return this.context.store.commit({
          checks: [
            { key: profile.key, revision: profile.revision },
            { key, revision: null },
          ],
          writes: [{ type: 'put', key, value }],
          // The first message may be urgent.
          reserve: reserveShares.page,
        });
      });
    return (await Promise.all(commits)).every(({ ok }) => ok);
  }
}

function infoOf(members: readonly Member[]): InfoRecord {
  return {
    memberIds: members.map(({ id }) => id),
    memberNames: members.map(({ profile }) => profile.record.username),
    memberDeleted: members.map(() => false),
  };
}

function nameOf(caller: Caller, username: string): string {
  return `${caller.accountId} ${foldUsername(username)}`;
}
