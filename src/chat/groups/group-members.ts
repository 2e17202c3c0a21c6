import { addedAtOnce } from '../../model/limits.js';
import {
  dismiss,
  findHeir,
  heirOf,
  isLastPerson,
  promote,
  type Heir,
} from '../commits/groups/group-roster.js';
import type { Join } from '../commits/groups/member-changes.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller, MemberRole } from '../context/types.js';
import type { GroupHandles } from '../conversations/group-handles.js';
import { ChatError } from '../errors/chat-error.js';
import { ignoreUnavailable } from '../errors/ignore-unavailable.js';
import type { Accesses } from '../membership/access.js';
import { findMember } from '../membership/find-member.js';
import { GroupEntries, type MemberRows, type Newcomer } from '../membership/group-entries.js';
import { authorize, requireWritable } from '../membership/group-permissions.js';
import { callerProfile, findAccount } from '../people/account-lookup.js';
import { foldUsername, validateAnyName, validateUsername } from '../people/username.js';
import type { Usernames } from '../people/usernames.js';
import { readRow, readSnapshot } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { AddMembersRequest, RemoveMemberRequest } from './groups.js';

/** Number of users whose entries are written at the same time. */
const width = 16;

/** Changes who is in a group: joining, leaving, adding, removing, roles. */
export class GroupMembers {
  private readonly entries: GroupEntries;

  constructor(
    private readonly context: ChatContext,
    private readonly writers: ConversationWriters,
    private readonly accesses: Accesses,
    private readonly usernames: Usernames,
    private readonly handles: GroupHandles,
    private readonly memberRows: MemberRows,
  ) {
    this.entries = new GroupEntries(context.store);
  }

  /**
   * Account ids for usernames, without duplicates and without the caller. Throws ACCOUNT_NOT_FOUND,
   * USERNAMES_TOO_MANY, or an error about a username.
   */
  async findAccounts({ accountId }: Caller, usernames: readonly string[]): Promise<readonly string[]> {
    if (usernames.length > addedAtOnce) throw new ChatError('USERNAMES_TOO_MANY');
    for (const name of usernames) validateUsername(name, usernames.length > 1);
    const { rows } = await readSnapshot(
      this.context.store,
      usernames.map((name) => tables.account.at(foldUsername(name))),
    );
    const ids = rows.map((row, i) => {
      const account = row?.record;
      if (account?.state !== 'active') {
        throw new ChatError('ACCOUNT_NOT_FOUND', { about: usernames[i] ?? '' });
      }
      return account.id;
    });
    return [...new Set(ids)].filter((id) => id !== accountId);
  }

  /** Writes the group into the partitions of people who are about to be added. Throws ACCOUNT_NOT_FOUND. */
  async enter(
    accountIds: readonly string[],
    groupId: string,
    usesReserve = false,
  ): Promise<readonly Newcomer[]> {
    const newcomers: Newcomer[] = [];
    for (let at = 0; at < accountIds.length; at += width) {
      const part = accountIds.slice(at, at + width);
      const entered = await Promise.all(part.map(async (id) => this.entries.enter(id, groupId, usesReserve)));
      for (const newcomer of entered) {
        if (!newcomer) throw new ChatError('ACCOUNT_NOT_FOUND');
        newcomers.push(newcomer);
      }
    }
    return newcomers;
  }

  /**
   * Call this in `prepare`, after the group was read: the deletion of an account later on changes the group's
   * head, and the commit fails. Throws ACCOUNT_NOT_FOUND.
   */
  async requireActive(newcomers: readonly Newcomer[]): Promise<void> {
    await this.entries.requireActive(newcomers);
  }

  async join(
    caller: Caller,
    groupId: string,
    options: Partial<Pick<Join, 'invitation' | 'usesReserve'>> = {},
  ): Promise<void> {
    const { invitation, usesReserve = false } = options;
    const { accountId } = caller;
    const { store } = this.context;
    await callerProfile(store, accountId);
    const folded = await this.usernames.of(accountId);
    const group = await this.handles.summary(groupId);
    const known = await findMember(store, groupId, { accountId, folded });
    if (group && known?.state === 'in') return;
    // Check what is certain to be refused before writing anything.
    if (!group) throw new ChatError(invitation === undefined ? 'GROUP_NOT_FOUND' : 'INVITATION_ENDED');
    if (group.join !== 'open' && invitation === undefined) throw new ChatError('GROUP_NOT_FOUND');
    if (known?.state === 'banned') throw new ChatError('BANNED');
    if (invitation === undefined) requireWritable(group);
    const newcomers = await this.enter([accountId], groupId, usesReserve);
    await this.writers
      .group(groupId)
      .request({ accountId, folded }, { type: 'join', newcomers, invitation, usesReserve });
  }

  async add(caller: Caller, request: AddMembersRequest): Promise<void> {
    const { conversationId: groupId, allHistory } = request;
    const actor = await this.usernames.writer(caller);
    // Check the permission first, so that others can't write into people's partitions.
    const { member } = await this.accesses.requireGroup(caller, groupId);
    const group = await this.handles.summary(groupId);
    if (group) authorize(member, 'add', group);
    const ids = await this.findAccounts(caller, request.usernames);
    if (caller.onCallToken && (group?.join !== 'open' || allHistory || !(await this.couldJoin(request))))
      throw new ChatError('ON_CALL_TOKEN_RESTRICTED');
    const newcomers = await this.enter(ids, groupId);
    const gone = await this.writers.group(groupId).request(actor, { type: 'add', newcomers, allHistory });
    await this.noteTurnedAway(gone, groupId);
  }

  /** Whether all could join a public channel by themselves, so that adding them reveals no message. */
  private async couldJoin({ conversationId, usernames }: AddMembersRequest): Promise<boolean> {
    const { store } = this.context;
    const allowed = await Promise.all(
      usernames.map(foldUsername).map(async (folded) => {
        const account = (await readRow(store, tables.account.at(folded)))?.record;
        if (!account || account.role === 'guest') return false;
        const known = await findMember(store, conversationId, { accountId: account.id, folded });
        return known?.state !== 'banned';
      }),
    );
    return allowed.every(Boolean);
  }

  /** Those of these people who block the caller. */
  async unwilling(accountIds: readonly string[], { accountId }: Caller): Promise<ReadonlySet<string>> {
    return this.entries.blocking(accountIds, accountId);
  }

  async noteTurnedAway(members: readonly MemberRecord[], groupId: string): Promise<void> {
    for (const member of members) await this.noteLeft(member, groupId);
  }

  async leave(caller: Caller, groupId: string): Promise<string | undefined> {
    const actor = await this.usernames.writer(caller);
    const { gone, owner } = await this.writers.group(groupId).request(actor, { type: 'leave' });
    await this.noteLeft(gone, groupId);
    return owner;
  }

  async remove(caller: Caller, request: RemoveMemberRequest): Promise<void> {
    const { conversationId: groupId, username, ban } = request;
    validateUsername(username);
    const folded = foldUsername(username);
    const actor = await this.usernames.writer(caller);
    const { member: self } = await this.accesses.requireGroup(caller, groupId);
    authorize(self, 'moderate');
    const stranger = ban ? await this.findStranger(username, groupId) : undefined;
    const gone = await this.writers.group(groupId).request(actor, { type: 'remove', folded, ban, stranger });
    await this.noteLeft(gone, groupId);
  }

  async setRole(
    caller: Caller,
    request: { readonly conversationId: string; readonly username: string; readonly role: MemberRole },
  ): Promise<void> {
    const { conversationId: groupId, username, role } = request;
    // A bot can moderate, but not own a group.
    if (role === 'owner') validateUsername(username);
    else validateAnyName(username);
    const folded = foldUsername(username);
    const actor = await this.usernames.writer(caller);
    await this.writers.group(groupId).request(actor, { type: 'role', folded, role });
  }

  /**
   * Removes a person whose account is being deleted. Returns whether the group is empty now and has to be
   * deleted.
   */
  async erase(accountId: string, folded: string, groupId: string): Promise<boolean> {
    let heir: Heir | undefined;
    return changeGroup(this.writers.group(groupId), {
      names: [folded],
      frees: true,
      prepare: async (state) => {
        heir = await findHeir(this.context.store, groupId, state, folded);
      },
      apply: (draft) => {
        // Write a closed head, so that a concurrent join or creation fails.
        if (!draft.head) {
          draft.changeHead({ closed: true });
          return false;
        }
        // An earlier, interrupted deletion has closed the group.
        if (draft.head.closed) return true;
        const member = draft.member(folded);
        if (member?.accountId !== accountId) {
          draft.changeHead({});
          return false;
        }
        if (member.state !== 'in') {
          draft.eraseMember(member);
          return false;
        }
        if (isLastPerson(draft, heir)) {
          draft.changeHead({ closed: true });
          return true;
        }
        promote(draft, member.number, heirOf(draft, member, heir));
        dismiss(draft, member, 'left');
        draft.announce(member.number, 'left');
        draft.eraseMember(member);
        return false;
      },
    });
  }

  /**
   * Prepares a ban for a person who was never in the group; returns undefined for others. Writes an entry, so
   * that the deletion of the account finds the name in the group. Throws ACCOUNT_NOT_FOUND.
   */
  private async findStranger(username: string, groupId: string): Promise<Newcomer | undefined> {
    const { store } = this.context;
    const folded = foldUsername(username);
    const account = await findAccount(store, folded);
    if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
    const { id } = account.record;
    if (await findMember(store, groupId, { accountId: id, folded })) return undefined;
    return (await this.enter([id], groupId))[0];
  }

  /**
   * Marks the group as left in the member's own partition. This only saves later reads: the group's partition
   * decides, so a failure does no harm.
   */
  async noteLeft({ accountId, turn }: MemberRecord, groupId: string): Promise<void> {
    await ignoreUnavailable(this.entries.markLeft(accountId, groupId, turn, this.memberRows));
  }
}
