import type { ImportMembers, ImportedAccount, MembersOutcome } from '../../../model/imports.js';
import type { GroupCommitBuilder } from '../../../chat/commits/groups/group-commit-builder.js';
import { admit, introduce, setRole } from '../../../chat/commits/groups/group-roster.js';
import { readGroup, readMembers } from '../../../chat/commits/groups/group-state.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { GroupEntries, noGroupEntry, type Newcomer } from '../../../chat/membership/group-entries.js';
import { plainMessage } from '../../../chat/message-log/message-log.js';
import { foldUsername } from '../../../chat/people/username.js';
import { readIn, type GroupEntryRecord, type MemberRecord } from '../../../chat/tables/group-tables.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import type { ConversationWriters } from '../../../chat/writer/conversation-writers.js';
import { changeEntry, existingProfile, forEach } from './existing-profile.js';

/** People whom one commit introduces. */
const together = 200;
/** Leaves room for the owner, and for those whom the owner appoints. */
const mostModerators = 50;

/** Puts the people of another chat into an imported group, as authors or as members. Their accounts may be disabled. */
export class ImportedMembers {
  private readonly entries: GroupEntries;

  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly writers: ConversationWriters,
  ) {
    this.entries = new GroupEntries(context.store);
  }

  /** Writes the entries by which the deletion of an account finds its name in the group. Throws ACCOUNT_NOT_FOUND. */
  async enter(groupId: string, people: readonly ImportedAccount[]): Promise<readonly Newcomer[]> {
    return forEach(people, async (one) => newcomerOf(one, await this.changeEntry(one, groupId)));
  }

  /** Call this in `prepare`, as `GroupMembers.requireActive`. */
  async requireLiving(people: readonly ImportedAccount[]): Promise<void> {
    await forEach(people, async (one) => existingProfile(this.context.store, one));
  }

  /** Gives numbers to people, without making them members. */
  async introduce(groupId: string, people: readonly ImportedAccount[]): Promise<void> {
    for (let at = 0; at < people.length; at += together) {
      const newcomers = await this.enter(groupId, people.slice(at, at + together));
      await changeGroup(this.writers.group(groupId), {
        names: newcomers.map(({ folded }) => folded),
        weight: 2 + 2 * newcomers.length,
        prepare: async () => this.requireLiving(newcomers),
        apply: (draft) => {
          if (!draft.head || draft.head.closed) throw new ChatError('CONVERSATION_NOT_FOUND');
          requireWritable(draft.group);
          for (const one of newcomers) if (!rowOf(draft, one)) draft.setMember(introduce(draft, one));
        },
      });
    }
  }

  /**
   * Those who have left, or were removed or banned, stay out. So do all newcomers to a private group that the history is
   * `merged` into: they would read its own history too (G11). Throws CONVERSATION_NOT_FOUND or GROUP_FULL.
   */
  async add(groupId: string, request: ImportMembers, merged: boolean): Promise<MembersOutcome> {
    const { store } = this.context;
    const { members, ownSeq, validateOnly } = request;
    const state = await readGroup(store, groupId);
    if (!state?.group) throw new ChatError('CONVERSATION_NOT_FOUND');
    await readMembers(
      store,
      groupId,
      state.members,
      members.map(({ username }) => foldUsername(username)),
    );
    const readSeq = Math.min(request.readSeq, state.head.seq);
    const outcome = { added: 0, there: 0, gone: 0, refused: 0 };
    const isShut = merged && state.group.join !== 'open';
    const withheld = new Set<ImportedAccount>();
    const newcomers = await forEach(members, async (one): Promise<Newcomer[]> => {
      const row = rowOf({ member: (folded) => state.members.get(folded) }, one);
      if (isShut && isStranger(row)) {
        withheld.add(one);
        return [];
      }
      const isFull =
        isStranger(row) && (await this.entries.isFull(one.accountId, foldUsername(one.username)));
      outcome[isFull ? 'refused' : isStranger(row) ? 'added' : row?.state === 'in' ? 'there' : 'gone'] += 1;
      if (validateOnly || isFull) return [];
      if (row?.state === 'in') {
        const hasRead = (entry: GroupEntryRecord) => entry.readSeq < readSeq && readIn(entry, row) >= ownSeq;
        await this.changeEntry(one, groupId, (entry) => (hasRead(entry) ? { ...entry, readSeq } : entry));
      }
      if (!isStranger(row)) return [];
      const joining = (entry: GroupEntryRecord) => ({
        ...entry,
        joined: true,
        readSeq: Math.max(entry.readSeq, readSeq),
        turn: Math.max(entry.turn, row?.turn ?? 0) + 1,
      });
      return [newcomerOf(one, await this.changeEntry(one, groupId, joining))];
    });
    const finishes = request.finish && state.group.owners.length === 0;
    if (!validateOnly && (outcome.added > 0 || finishes))
      await this.admit(groupId, newcomers.flat(), request, merged);
    if (!isShut) return outcome;
    return {
      ...outcome,
      withheld: members.filter((one) => withheld.has(one)).map(({ username }) => username),
    };
  }

  private async admit(
    groupId: string,
    newcomers: readonly Newcomer[],
    request: ImportMembers,
    merged: boolean,
  ): Promise<void> {
    await changeGroup(this.writers.group(groupId), {
      names: request.members.map(({ username }) => foldUsername(username)),
      weight: 6 + 3 * newcomers.length,
      prepare: async () => this.requireLiving(newcomers),
      apply: (draft) => {
        if (merged && draft.group.join !== 'open') throw new ChatError('CONTENDED');
        const isFirst = draft.group.owners.length === 0;
        const fresh = newcomers.filter((one) => isStranger(rowOf(draft, one)));
        const numbers = admit(draft, fresh, []);
        if (isFirst) appoint(draft, fresh, request);
        else if (merged && request.ownSeq === 0) backfill(draft, fresh);
        // A group that is in use sees who comes.
        else for (const number of numbers) announce(draft, number, 'joined', 0);
      },
    });
  }

  private async changeEntry(
    person: ImportedAccount,
    groupId: string,
    change?: (entry: GroupEntryRecord) => GroupEntryRecord,
  ): Promise<GroupEntryRecord> {
    const place = tables.groupEntry.at(person.accountId, groupId);
    return changeEntry(this.context.store, person, place, noGroupEntry, change);
  }
}

/** These members were there all along: no message says that they have joined. */
function backfill(draft: GroupCommitBuilder, fresh: readonly Newcomer[]): void {
  const since = draft.head?.seq ?? 1;
  for (const row of fresh.flatMap((one) => rowOf(draft, one) ?? [])) draft.setMember({ ...row, since });
}

/** For the members of a group's first import. A public group can be read before joining, as in the other chat. */
function appoint(
  draft: GroupCommitBuilder,
  fresh: readonly Newcomer[],
  { members, finish, open, archive }: ImportMembers,
): void {
  backfill(draft, fresh);
  const present = members.flatMap((one) => {
    const row = rowOf(draft, one);
    return row?.state === 'in' ? [{ row, moderator: one.moderator }] : [];
  });
  const owner = finish ? present.pop() : undefined;
  for (const { row, moderator } of present)
    if (moderator && draft.group.moderators.length < mostModerators) setRole(draft, row, 'moderator');
  if (!owner) return;
  setRole(draft, owner.row, 'owner');
  if (open && draft.group.handle !== '') draft.setGroup({ ...draft.group, join: 'open', preview: true });
  if (archive) draft.setGroup({ ...draft.group, readOnly: true, archivePreview: draft.group.preview });
}

/** Adds a message about the group. Its time is not the present, so that more history can follow it. */
export function announce(
  draft: GroupCommitBuilder,
  sender: number,
  event: 'created' | 'joined' | 'left' | 'role',
  time: number,
  { text, subjects }: Pick<MessageRecord, 'text' | 'subjects'> = { text: '', subjects: [] },
): void {
  const about = { sender, text, clientMessageId: '', mentions: [], event, subjects };
  draft.addHistory({ ...plainMessage, ...about, createTime: time });
}

export function rowOf(draft: Pick<GroupCommitBuilder, 'member'>, { accountId, username }: ImportedAccount) {
  const row = draft.member(foldUsername(username));
  return row?.accountId === accountId ? row : undefined;
}

/** Whether the person was never a member, and is not banned. */
function isStranger(row: MemberRecord | undefined): boolean {
  return !row || (row.state === 'left' && row.since === 0);
}

function newcomerOf({ accountId, username }: ImportedAccount, { turn, readSeq }: GroupEntryRecord): Newcomer {
  return { accountId, username, folded: foldUsername(username), turn, readSeq };
}
