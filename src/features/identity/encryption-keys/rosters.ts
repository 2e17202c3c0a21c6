import type { Core } from '../../../chat/chat-host.js';
import type { GroupCommitBuilder } from '../../../chat/commits/groups/group-commit-builder.js';
import { setRole } from '../../../chat/commits/groups/group-roster.js';
import { adding } from '../../../chat/commits/groups/member-changes.js';
import type { Caller, Conversation } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { titleOfPeople } from '../../../chat/groups/unnamed-groups.js';
import type { CreateGroupRequest } from '../../../chat/groups/groups.js';
import { findMember } from '../../../chat/membership/find-member.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import { memberPages } from '../../../chat/membership/member-pages.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import { assertNotSilenced, requireMember } from '../../../chat/people/restrictions.js';
import { foldUsername } from '../../../chat/people/username.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import {
  encryptedIdOf,
  encryptionLimits,
  isEncrypted,
  isEncryptedDirect,
  maxOpaqueBytes,
} from '../../../model/content/encryption.js';
import type { SetupStore } from '../../workspace/admin/setup-store.js';
import { approvedDevices, hashOf, readAccountKeys, readPersonKeys, type PersonKeys } from './account-keys.js';
import { encryptionReasons } from './reasons.js';
import { encryptionTables, type RosterEntry } from './tables.js';
import { checkOpaque } from './validation.js';

const { rosterEntry } = encryptionTables;

const pageSize = 50;

export type NewConversation = Pick<
  CreateGroupRequest,
  'title' | 'topic' | 'handle' | 'history' | 'posting' | 'adding' | 'usernames'
> & { readonly entry?: RosterEntry | undefined; readonly direct: boolean };

export type Roster = {
  readonly entries: readonly RosterEntry[];
  readonly length: number;
  readonly members: readonly PersonKeys[];
  readonly membersVersion: number;
};

type Dependencies = Pick<
  Core,
  'context' | 'accesses' | 'conversations' | 'groups' | 'handles' | 'members' | 'usernames' | 'writers'
> & { readonly setup: SetupStore };

/** Creates encrypted conversations and adds people, always in one commit with a member's signed statement about it. */
export class Rosters {
  constructor(private readonly core: Dependencies) {}

  async create(caller: Caller, request: NewConversation): Promise<Conversation> {
    const { groups, members, setup } = this.core;
    const { title, topic, handle, history, posting, usernames, direct } = request;
    const entry = checkedEntry(request.entry);
    requireMember(caller);
    const others = await members.findAccounts(caller, usernames);
    const [peerId] = others;
    const [peer = ''] = usernames.map(foldUsername);
    if (direct && (peerId === undefined || usernames.length > 1)) throw new ChatError('ENCRYPTION_INVALID');
    const existing = direct && peerId && (await this.findDirect(caller, { accountId: peerId, folded: peer }));
    if (existing) return existing;
    assertNotSilenced(caller);
    if (!(await setup.allowsEncryption())) throw new ChatError(encryptionReasons.ENCRYPTION_FORBIDDEN);
    await this.requireRoom([], [caller.accountId, ...others]);
    const id = encryptedIdOf(direct ? 'direct' : 'channel', hashOf(entry.statement));
    const settings = direct
      ? { title: titleOfPeople([await this.core.usernames.of(caller.accountId), peer]) }
      : { title, topic, handle, history, posting, adding: request.adding };
    const created = await groups.createAt(
      caller,
      id,
      { ...settings, usernames, clientGroupId: '' },
      (draft) => {
        putEntry(draft, 0, entry);
        const other = direct ? draft.member(peer) : undefined;
        if (other?.state === 'in') setRole(draft, other, 'owner');
      },
    );
    if (!created) throw new ChatError('ENCRYPTION_OUTDATED');
    return created;
  }

  /** The entries and the members are from the same moment, because clients act on any difference between them. */
  async get(caller: Caller, id: string, from: number): Promise<Roster> {
    const { context, accesses } = this.core;
    if (!isEncrypted(id)) throw new ChatError('ENCRYPTION_INVALID');
    const wanted = rosterEntry.between([id, from], [id, from + pageSize]);
    return optimistically(async () => {
      const { access, rows } = await accesses.read(caller, id, [wanted, rosterEntry.range(id).last(1)]);
      if (access.kind !== 'group') throw new ChatError('NOT_A_GROUP');
      const [entries, [last]] = rows;
      const accountIds = await this.memberIds(id);
      const [head] = await read(context.store, [tables.groupHead.at(id)]);
      if (head?.record.changes !== access.head.changes) return undefined;
      return {
        entries: entries.map(({ record }) => record),
        length: last ? last.parts[1] + 1 : 0,
        members: await readPersonKeys(context, caller.accountId, accountIds),
        membersVersion: access.head.changes,
      };
    });
  }

  async append(
    caller: Caller,
    request: {
      readonly conversationId: string;
      readonly entry?: RosterEntry | undefined;
      readonly position: number;
      readonly membersVersion: number;
      readonly usernames: readonly string[];
    },
  ): Promise<void> {
    const { context, accesses, members, usernames, writers } = this.core;
    const { conversationId: id, position } = request;
    const entry = checkedEntry(request.entry);
    if (!isEncrypted(id)) throw new ChatError('ENCRYPTION_INVALID');
    await accesses.requireGroup(caller, id);
    const actor = await usernames.writer(caller);
    const newcomers = await members.enter(await this.newcomersAmong(caller, id, request.usernames), id);
    const addition =
      newcomers.length > 0
        ? adding(context, actor, { newcomers, allHistory: false }, { isSigned: true })
        : undefined;
    let prepared = { length: 0, membersVersion: 0 };
    const gone = await changeGroup(writers.group(id), {
      names: [actor.folded],
      ...addition,
      prepare: async (state) => {
        await addition?.prepare?.(state);
        const [[last]] = await read(context.store, [rosterEntry.range(id).last(1)]);
        prepared = { length: last ? last.parts[1] + 1 : 0, membersVersion: state?.head.changes ?? 0 };
      },
      apply: (draft, unsure) => {
        draft.actor(actor);
        draft.requireMembersVersion(request.membersVersion);
        // Each entry changes the version, so a second entry in this commit can't take the same position.
        if (position !== prepared.length || request.membersVersion !== prepared.membersVersion)
          throw new ChatError('ENCRYPTION_OUTDATED');
        const away = addition?.apply(draft, unsure) ?? [];
        putEntry(draft, position, entry);
        return away;
      },
    });
    await members.noteTurnedAway(gone, id);
  }

  /** Checks the caller's rights first, so that others can't write into people's partitions. */
  private async newcomersAmong(
    caller: Caller,
    id: string,
    names: readonly string[],
  ): Promise<readonly string[]> {
    if (names.length === 0) return [];
    const { accesses, handles, members } = this.core;
    if (isEncryptedDirect(id)) throw new ChatError('ENCRYPTION_EXCLUDES');
    requireMember(caller);
    assertNotSilenced(caller);
    const [{ member }, group] = [await accesses.requireGroup(caller, id), await handles.summary(id)];
    if (group) authorize(member, 'add', group);
    const present = await this.memberIds(id);
    const fresh = (await members.findAccounts(caller, names)).filter((one) => !present.includes(one));
    await this.requireRoom(present, fresh);
    return fresh;
  }

  /** Throws ENCRYPTION_KEYS_MISSING or ENCRYPTION_CONVERSATION_FULL. */
  private async requireRoom(present: readonly string[], fresh: readonly string[]): Promise<void> {
    const all = await readAccountKeys(this.core.context, [...present, ...fresh]);
    const unready = all.find(({ accountId, identity }) => !identity && fresh.includes(accountId));
    if (unready) throw new ChatError(encryptionReasons.ENCRYPTION_KEYS_MISSING, { about: unready.username });
    const { members, devicesInConversation } = encryptionLimits;
    if (all.length > members || all.flatMap(approvedDevices).length > devicesInConversation)
      throw new ChatError(encryptionReasons.ENCRYPTION_CONVERSATION_FULL);
  }

  private async memberIds(id: string): Promise<readonly string[]> {
    const accountIds: string[] = [];
    for await (const page of memberPages(this.core.context.store, id))
      accountIds.push(...page.map(({ accountId }) => accountId));
    return accountIds;
  }

  /** If two people start one at the same moment, there are two. Both then continue in the one with the lower ID. */
  private async findDirect(
    caller: Caller,
    peer: { readonly accountId: string; readonly folded: string },
  ): Promise<Conversation | undefined> {
    const { context, accesses, conversations } = this.core;
    for (const { id } of (await readOwnGroups(context.store, accesses, caller.accountId)).groups) {
      const isShared = isEncryptedDirect(id) && (await findMember(context.store, id, peer))?.state === 'in';
      if (isShared) return conversations.find(caller, id);
    }
    return undefined;
  }
}

function checkedEntry(entry: RosterEntry | undefined): RosterEntry {
  const { statement = '', signature = '' } = entry ?? {};
  checkOpaque(statement, maxOpaqueBytes.document);
  checkOpaque(signature, maxOpaqueBytes.key);
  return { statement, signature };
}

function putEntry(draft: GroupCommitBuilder, position: number, entry: RosterEntry): void {
  const { key, value } = rosterEntry.at(draft.groupId, position).with(entry);
  draft.putRow(key, value);
  draft.changeHead({});
}
