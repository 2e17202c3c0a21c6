import { isEncrypted, isEncryptedDirect } from '../../model/content/encryption.js';
import type { Attachments } from '../attachments/attachments.js';
import { Overtaken } from '../commits/groups/group-change.js';
import type { GroupCommitBuilder } from '../commits/groups/group-commit-builder.js';
import type { ChatContext } from '../context/chat-context.js';
import {
  checkConversationId,
  checkGroupId,
  groupIdOf,
  isGroupId,
  newGroupId,
  requireUnencrypted,
} from '../context/ids.js';
import { requireOrdinaryGroup } from '../context/system-ids.js';
import type { Caller, Conversation, GroupSummary, JoinTarget, MemberRole, Page } from '../context/types.js';
import type { ConversationStore } from '../conversations/conversation-store.js';
import type { GroupHandles } from '../conversations/group-handles.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { ignoreUnavailable } from '../errors/ignore-unavailable.js';
import type { Accesses } from '../membership/access.js';
import { authorize, requireWritable } from '../membership/group-permissions.js';
import { readersOf, receiptsOf } from '../membership/read-receipt-settings.js';
import { callerProfile } from '../people/account-lookup.js';
import { requireMember, assertNotSilenced } from '../people/restrictions.js';
import { foldUsername } from '../people/username.js';
import type { Usernames } from '../people/usernames.js';
import { readRow } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { closedAt, openedAt } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { UnfinishedTasks } from '../tasks/unfinished-tasks.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { GroupDeletion } from './group-deletion.js';
import type { GroupInvitations } from './group-invitations.js';
import type { GroupMembers } from './group-members.js';
import {
  changesIn,
  newGroup,
  requireChangeable,
  validateRetention,
  validateTexts,
} from './group-settings.js';
import type {
  AddMembersRequest,
  CreateGroupRequest,
  CreateInvitationRequest,
  ListGroupsRequest,
  ListMembersRequest,
  RemoveMemberRequest,
  RevokeInvitationRequest,
  UpdateGroupRequest,
} from './groups.js';
import type { MemberList } from './member-list.js';
import type { OpenGroupList } from './open-group-list.js';
import { findUnnamedGroup, isPrivateTalk, titleOfPeople } from './unnamed-groups.js';

/** Number of ids to try. An id is abandoned when the creation of its group took too long. */
const attempts = 5;

export type GroupStoreDependencies = {
  readonly context: ChatContext;
  readonly writers: ConversationWriters;
  readonly conversations: ConversationStore;
  readonly accesses: Accesses;
  readonly usernames: Usernames;
  readonly handles: GroupHandles;
  readonly members: GroupMembers;
  readonly memberList: MemberList;
  readonly openGroups: OpenGroupList;
  readonly invitations: GroupInvitations;
  readonly tasks: UnfinishedTasks;
  readonly deletion: GroupDeletion;
  readonly attachments: Attachments;
};

export class GroupStore {
  constructor(private readonly parts: GroupStoreDependencies) {}

  async create(caller: Caller, request: CreateGroupRequest): Promise<Conversation> {
    const { context, members } = this.parts;
    requireMember(caller);
    assertNotSilenced(caller);
    if (!/^[\x21-\x7e]{0,64}$/.test(request.clientGroupId)) throw new ChatError('CLIENT_GROUP_ID_INVALID');
    if (request.unnamed && isPrivateTalk(newGroup({ ...request, title: request.title || '…' }, 1, 0)))
      return this.openUnnamed(caller, request);
    // Validate the settings before writing anything.
    newGroup(request, 1, 0);
    await callerProfile(context.store, caller.accountId);
    const others = await members.findAccounts(caller, request.usernames);
    for (let i = 0; i < attempts; i += 1) {
      const name = i === 0 ? request.clientGroupId : `${request.clientGroupId} ${i}`;
      const id =
        request.clientGroupId === '' ? newGroupId(context.random) : groupIdOf(caller.accountId, name);
      // With enough attempts, somebody could find a `clientGroupId` whose hash looks encrypted.
      if (isEncrypted(id)) continue;
      if (await this.tryToCreate(caller, id, request, others)) return this.show(caller, id);
    }
    throw new ChatError('CONTENDED');
  }

  /** Creates a group with this id, unless it exists. `complete` adds to the first commit. Returns undefined if the id was abandoned. */
  async createAt(
    caller: Caller,
    id: string,
    request: CreateGroupRequest,
    complete: (draft: GroupCommitBuilder) => void,
  ): Promise<Conversation | undefined> {
    requireMember(caller);
    assertNotSilenced(caller);
    newGroup(request, 1, 0);
    const others = await this.parts.members.findAccounts(caller, request.usernames);
    return (await this.tryToCreate(caller, id, request, others, complete))
      ? this.show(caller, id)
      : undefined;
  }

  async update(caller: Caller, request: UpdateGroupRequest): Promise<Conversation> {
    const { writers, usernames, accesses, handles, attachments } = this.parts;
    assertNotSilenced(caller);
    const { conversationId: id, handle } = request;
    checkGroupId(id);
    if (handle || request.join === 'open') requireOrdinaryGroup(id);
    validateTexts(request);
    validateRetention(request.retentionDays);
    const { accountId } = caller;
    const actor = await usernames.writer(caller);
    if (request.picture) {
      const { member: painter } = await accesses.requireGroup(caller, id);
      const about = await handles.summary(id);
      // Check the permission first, because the file counts as sent from then on.
      if (about) authorize(painter, 'moderate', about);
      await attachments.attachPicture(caller, id, request.picture);
    }
    const member = handle === undefined ? undefined : (await accesses.requireGroup(caller, id)).member;
    // Remember the current handle now. It has to be released even if the outcome of the first attempt stays
    // unknown.
    const before = member && (await handles.summary(id));
    // Check the permission first, so that members can't reserve handles that others want.
    if (before && handle?.toLowerCase() !== before.handle.toLowerCase()) authorize(member, 'own', before);
    /** Whether the handle belongs to the group or is reserved for it. */
    let held = false;
    const replaced = await changeGroup(writers.group(id), {
      names: [actor.folded],
      frees: Boolean(request.retentionDays),
      prepare: async (state) => {
        held = !handle || handle.toLowerCase() === state?.group?.handle.toLowerCase();
        const known = state?.group && state.members.get(actor.folded);
        const owns = known?.accountId === accountId && known.state === 'in' && known.role === 'owner';
        if (!handle || held || !owns) return;
        await handles.reserve(handle, id);
        held = true;
      },
      apply: (draft) => {
        const { number } = draft.actor(actor);
        const { group } = draft;
        const changes = changesIn(request, { ...group, readReceipts: receiptsOf(group) });
        const { readReceipts, ...others } = changes;
        const { title, topic, picture, ...settings } = changes;
        draft.actor(actor, Object.keys(settings).length > 0 ? 'own' : 'moderate');
        if (Object.keys(changes).length === 0) return group.handle;
        requireChangeable(id, changes);
        requireWritable(group);
        if (settings.retentionDays !== undefined && group.retentionFixed)
          throw new ChatError('RETENTION_FIXED');
        // The caller became an owner through an earlier change in this commit, so nothing is reserved yet.
        if (settings.handle !== undefined && !held) throw new Overtaken();
        const changed = { ...group, ...others };
        if (changed.join === 'open' && changed.handle === '') throw new ChatError('HANDLE_MISSING');
        if (changed.join !== 'open') {
          if (settings.preview) throw new ChatError('GROUP_NOT_OPEN');
          changed.preview = false;
        }
        const next = (draft.head?.seq ?? 0) + 1;
        const open = changed.history === 'all' ? openedAt : closedAt;
        const newcomers = settings.history === undefined ? group.newcomers : open(group.newcomers, next);
        if (title !== undefined) draft.announce(number, 'title', { text: title });
        if (topic !== undefined) draft.announce(number, 'topic', { text: topic });
        if (picture !== undefined || Object.keys(settings).length > 0) draft.announce(number, 'settings');
        draft.setGroup({ ...changed, newcomers, ...(readReceipts && readersOf(group, readReceipts, next)) });
        return group.handle;
      },
    });
    for (const old of new Set([before?.handle, replaced])) {
      if (handle === undefined || old === undefined || old.toLowerCase() === handle.toLowerCase()) continue;
      // If this fails, the handle can still be taken by another group.
      await ignoreUnavailable(handles.release(old, id));
    }
    return this.show(caller, id);
  }

  async delete(caller: Caller, id: string): Promise<void> {
    const { tasks, accesses, usernames, deletion } = this.parts;
    checkGroupId(id);
    const { member, head } = await accesses.requireGroup(caller, id);
    authorize(member, 'own');
    if (head.memberCount > 1) requireUnequalMembers(id);
    requireOrdinaryGroup(id);
    const by = await usernames.writer(caller);
    const record = { kind: 'deleteGroup' as const, ...by, keepSession: '', passwordHash: '' };
    // Replaces another member's task, because that member may not be allowed to delete the group.
    await tasks.replace(id, record);
    const refused = await tasks.carryOut(id, async () => deletion.close(id, by));
    // If the deletion was refused, this only removes the task.
    await tasks.carryOut(id, async () => tasks.resume(id));
    if (refused) throw refused;
  }

  /**
   * Lists open groups whose handle matches the pattern or, if there is a text, those with words in the handle or title that
   * begin with its words. With `conversationId`, lists only that group, if it is open.
   */
  async list(caller: Caller, request: ListGroupsRequest): Promise<Page<GroupSummary>> {
    const { openGroups } = this.parts;
    const { text = '', conversationId = '' } = request;
    requireMember(caller);
    if (conversationId !== '') return openGroups.withId(caller, conversationId);
    return text === ''
      ? openGroups.matching(caller, request)
      : openGroups.called(caller, { ...request, text });
  }

  async join(caller: Caller, target: JoinTarget | undefined): Promise<Conversation> {
    const { handles, members, invitations } = this.parts;
    if (!target) throw new ChatError('TARGET_MISSING');
    if ('invitation' in target) {
      const invitation = invitations.parse(target.invitation);
      await members.join(caller, invitation.groupId, { invitation: invitation.id });
      return this.show(caller, invitation.groupId);
    }
    requireMember(caller);
    const id = 'handle' in target ? await handles.require(target.handle) : target.conversationId;
    checkGroupId(id);
    await members.join(caller, id);
    return this.show(caller, id);
  }

  /** Returns the username of the new owner if the last owner has left; otherwise undefined. */
  async leave(caller: Caller, id: string): Promise<string | undefined> {
    checkGroupId(id);
    requireOrdinaryGroup(id);
    return this.parts.members.leave(caller, id);
  }

  /** Adds people. For a direct conversation, creates a group of its members and the new people. */
  async addMembers(caller: Caller, request: AddMembersRequest): Promise<Conversation> {
    const { conversationId: id, usernames, clientGroupId = '' } = request;
    const { conversations, members } = this.parts;
    requireMember(caller);
    assertNotSilenced(caller);
    checkConversationId(id);
    if (usernames.length === 0) throw new ChatError('USERNAMES_MISSING');
    if (isGroupId(id)) {
      requireOrdinaryGroup(id);
      requireUnencrypted(id);
      await members.add(caller, request);
      return this.show(caller, id);
    }
    if (caller.scope ?? caller.onCallToken) throw new ChatError('NOT_A_GROUP');
    const direct = await conversations.find(caller, id);
    if (!direct) throw new ChatError('CONVERSATION_NOT_FOUND');
    const everybody = [...direct.members.map(({ username }) => username).filter(Boolean), ...usernames];
    return this.create(caller, {
      title: titleOfPeople(everybody),
      usernames: everybody,
      clientGroupId,
    });
  }

  async removeMember(caller: Caller, request: RemoveMemberRequest): Promise<Conversation> {
    checkGroupId(request.conversationId);
    requireOrdinaryGroup(request.conversationId);
    requireUnequalMembers(request.conversationId);
    await this.parts.members.remove(caller, request);
    return this.show(caller, request.conversationId);
  }

  async setRole(
    caller: Caller,
    request: {
      readonly conversationId: string;
      readonly username: string;
      readonly role: MemberRole | undefined;
    },
  ): Promise<Conversation> {
    const { role, conversationId } = request;
    checkGroupId(conversationId);
    if (!role) throw new ChatError('ROLE_MISSING');
    requireOrdinaryGroup(conversationId);
    requireUnequalMembers(conversationId);
    await this.parts.members.setRole(caller, { ...request, role });
    return this.show(caller, conversationId);
  }

  async listMembers(caller: Caller, request: ListMembersRequest) {
    checkGroupId(request.conversationId);
    return this.parts.memberList.list(caller, request);
  }

  async createInvitation(caller: Caller, request: CreateInvitationRequest) {
    requireMember(caller);
    assertNotSilenced(caller);
    checkGroupId(request.conversationId);
    requireOrdinaryGroup(request.conversationId);
    requireUnencrypted(request.conversationId);
    return this.parts.invitations.create(caller, request);
  }

  /** `invitation`: a code or link, as in `join`. Throws INVITATION_ENDED. */
  async getInvitation(caller: Caller, invitation: string) {
    return this.parts.invitations.get(caller, invitation);
  }

  async listInvitations(caller: Caller, id: string) {
    checkGroupId(id);
    return this.parts.invitations.list(caller, id);
  }

  async revokeInvitation(caller: Caller, request: RevokeInvitationRequest): Promise<void> {
    checkGroupId(request.conversationId);
    await this.parts.invitations.revoke(caller, request);
  }

  private async openUnnamed(caller: Caller, request: CreateGroupRequest): Promise<Conversation> {
    const { context, accesses, members } = this.parts;
    await callerProfile(context.store, caller.accountId);
    const others = await members.findAccounts(caller, request.usernames);
    if (others.length === 0) throw new ChatError('USERNAMES_MISSING');
    const accountIds = [caller.accountId, ...others];
    // `findAccounts` keeps the order of the names.
    const usernames = [
      ...new Set([await this.parts.usernames.of(caller.accountId), ...request.usernames.map(foldUsername)]),
    ];
    const titled = { ...request, title: request.title || titleOfPeople(usernames) };
    for (let i = 0; i < attempts; i += 1) {
      const { id, exists } = await findUnnamedGroup(context.store, accesses, caller.accountId, {
        accountIds,
        usernames,
      });
      if (exists) return this.show(caller, id);
      if (!(await this.tryToCreate(caller, id, titled, others))) continue;
      // If somebody else was faster, the next attempt checks the members of that group.
      const own = await afterCommit(async () =>
        readRow(context.store, tables.member.at(id, usernames[0] ?? '')),
      );
      if (own?.record.number === 1) return this.show(caller, id);
    }
    throw new ChatError('CONTENDED');
  }

  /** Returns false if the id was abandoned because the creation took too long. */
  private async tryToCreate(
    caller: Caller,
    id: string,
    request: CreateGroupRequest,
    others: readonly string[],
    complete?: (draft: GroupCommitBuilder) => void,
  ): Promise<boolean> {
    const { writers, handles, members } = this.parts;
    const { handle = '' } = request;
    const known = await writers.group(id).state();
    if (known) return known.group !== undefined;
    if (handle !== '') await handles.reserve(handle, id);
    const everybody = await members.enter([caller.accountId, ...others], id);
    let unwilling: ReadonlySet<string> = new Set();
    const { created, gone } = await changeGroup(writers.group(id), {
      names: [],
      weight: 4 + 3 * everybody.length,
      prepare: async (state) => {
        if (state) return;
        if (handle !== '') await handles.reserve(handle, id);
        await members.requireActive(everybody);
        unwilling = await members.unwilling(others, caller);
      },
      apply: (draft) => {
        // An earlier attempt may have created the group or abandoned the id.
        if (draft.head) return { created: !draft.head.closed, gone: [] };
        draft.create(newGroup(request, 1, draft.now));
        const numbers = everybody.map(({ accountId, username }) => draft.newNumber(accountId, username));
        const rows = everybody.map(({ accountId, username, turn }, i): MemberRecord => {
          const about = { accountId, username, number: numbers[i] ?? 0, turn, readBefore: [] };
          if (unwilling.has(accountId))
            return { ...about, role: 'member', state: 'left', since: 0, readable: [] };
          return { ...about, role: i === 0 ? 'owner' : 'member', state: 'in', since: 1, readable: [1] };
        });
        for (const row of rows) draft.setMember(row);
        const away = rows.filter(({ state }) => state === 'left');
        draft.changeHead({ memberCount: rows.length - away.length });
        draft.announce(1, 'created', { subjects: numbers.slice(1) });
        // People who block the creator appear to leave at once, and notice nothing.
        for (const { number } of away) draft.announce(number, 'left');
        complete?.(draft);
        return { created: true, gone: away };
      },
    });
    await members.noteTurnedAway(gone, id);
    return created;
  }

  /**
   * The group after a change. Throws OUTCOME_UNKNOWN if it can't be read, because the change itself was made.
   */
  private async show(caller: Caller, id: string): Promise<Conversation> {
    const found = await afterCommit(async () => this.parts.conversations.find(caller, id));
    // The caller was removed, or the group deleted, in the meantime.
    if (!found) throw new ChatError('CONVERSATION_NOT_FOUND');
    return found;
  }
}

/** Throws ENCRYPTION_EXCLUDES for an encrypted direct conversation, where neither member has rights over the other. */
function requireUnequalMembers(groupId: string): void {
  if (isEncryptedDirect(groupId)) throw new ChatError('ENCRYPTION_EXCLUDES');
}
