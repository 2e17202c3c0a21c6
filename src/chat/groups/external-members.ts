import {
  admit,
  dismiss,
  findHeir,
  heirOf,
  isLastPerson,
  promote,
  type Heir,
} from '../commits/groups/group-roster.js';
import type { ChatContext } from '../context/chat-context.js';
import { requireUnencrypted } from '../context/ids.js';
import { isSystemGroup } from '../context/system-ids.js';
import { ChatError } from '../errors/chat-error.js';
import { findMember } from '../membership/find-member.js';
import { findProfile } from '../people/account-lookup.js';
import { foldUsername } from '../people/username.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { GroupMembers } from './group-members.js';

/** Adds and removes members because somebody outside of the service has decided it, such as a directory. */
export class ExternalMembers {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly writers: ConversationWriters,
    private readonly members: Pick<GroupMembers, 'enter' | 'requireActive' | 'noteLeft'>,
  ) {}

  /**
   * Says what a person is in a group: 'no' also for former members, 'banned' also for those who may not come back.
   */
  async stateOf(accountId: string, groupId: string): Promise<'in' | 'no' | 'banned'> {
    const state = (await this.row(accountId, groupId))?.state;
    return state === 'in' || state === 'banned' ? state : 'no';
  }

  /**
   * Does nothing for a member, a banned person or the system channel. Throws GROUP_FULL, GROUPS_TOO_MANY,
   * CONVERSATION_NOT_FOUND or ENCRYPTION_EXCLUDES.
   */
  async add(accountId: string, groupId: string): Promise<void> {
    requireUnencrypted(groupId);
    if (isSystemGroup(groupId) || (await this.stateOf(accountId, groupId)) !== 'no') return;
    const newcomers = await this.members.enter([accountId], groupId);
    await changeGroup(this.writers.group(groupId), {
      names: newcomers.map(({ folded }) => folded),
      prepare: async () => this.members.requireActive(newcomers),
      apply: (draft) => {
        const known = newcomers.map(({ folded }) => draft.member(folded));
        if (known.some((member) => member?.accountId === accountId && member.state === 'banned')) return;
        const [number] = admit(draft, newcomers, []);
        if (number !== undefined) draft.announce(number, 'joined');
      },
    });
  }

  /** Does nothing for people who are not in the group, for its last member, and in the system channel. */
  async remove(accountId: string, groupId: string): Promise<void> {
    const row = await this.row(accountId, groupId);
    if (row?.state !== 'in' || isSystemGroup(groupId)) return;
    const folded = foldUsername(row.username);
    let heir: Heir | undefined;
    const gone = await changeGroup<MemberRecord | undefined>(this.writers.group(groupId), {
      names: [folded],
      frees: true,
      prepare: async (state) => {
        heir = await findHeir(this.context.store, groupId, state, folded);
      },
      apply: (draft) => {
        const member = draft.head && !draft.head.closed ? draft.member(folded) : undefined;
        if (member?.accountId !== accountId || member.state !== 'in') return undefined;
        if (isLastPerson(draft, heir)) return undefined;
        promote(draft, member.number, heirOf(draft, member, heir));
        const dismissed = dismiss(draft, member, 'removed');
        draft.announce(member.number, 'left');
        return dismissed;
      },
    });
    if (gone) await this.members.noteLeft(gone, groupId);
  }

  private async row(accountId: string, groupId: string): Promise<MemberRecord | undefined> {
    const { store } = this.context;
    const profile = await findProfile(store, accountId);
    if (!profile) throw new ChatError('ACCOUNT_NOT_FOUND');
    return findMember(store, groupId, { accountId, folded: foldUsername(profile.record.username) });
  }
}
