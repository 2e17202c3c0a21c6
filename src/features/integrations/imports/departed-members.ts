import { isBot } from '../../../model/bots.js';
import {
  dismiss,
  findHeir,
  heirOf,
  isLastPerson,
  setRole,
  type Heir,
} from '../../../chat/commits/groups/group-roster.js';
import { readGroup } from '../../../chat/commits/groups/group-state.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { GroupMembers } from '../../../chat/groups/group-members.js';
import { memberPages } from '../../../chat/membership/member-pages.js';
import { readMessages } from '../../../chat/message-log/message-log.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { MemberRecord } from '../../../chat/tables/group-tables.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import type { ConversationWriters } from '../../../chat/writer/conversation-writers.js';
import { announce, rowOf } from './imported-members.js';

/** Ends the memberships that an import has given to people who have since left a private channel of the other chat (G11). */
export class DepartedMembers {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly writers: ConversationWriters,
    private readonly members: Pick<GroupMembers, 'noteLeft'>,
  ) {}

  /** `only`: account ids of the channel's members. Returns usernames. Throws CONVERSATION_NOT_FOUND or LAST_MEMBER. */
  async remove(
    groupId: string,
    only: ReadonlySet<string>,
    validateOnly: boolean,
  ): Promise<readonly string[]> {
    const { store } = this.context;
    const group = (await readGroup(store, groupId))?.group;
    if (!group) throw new ChatError('CONVERSATION_NOT_FOUND');
    const departed: MemberRecord[] = [];
    const imported = new Map<number, boolean>();
    let staying = 0;
    for await (const members of memberPages(store, groupId)) {
      for (const member of members.filter(({ username }) => !isBot(username))) {
        const { accountId, since } = member;
        const isOut = !only.has(accountId);
        if (isOut && !imported.has(since)) imported.set(since, await this.isByImport(groupId, since));
        if (isOut && imported.get(since)) departed.push(member);
        else staying += 1;
      }
    }
    if (staying === 0 && group.owners.length > 0) throw new ChatError('LAST_MEMBER');
    // Owners go last, so that their heir is somebody who stays.
    const inOrder = departed.toSorted((a, b) => Number(a.role === 'owner') - Number(b.role === 'owner'));
    if (!validateOnly) for (const member of inOrder) await this.dismiss(groupId, member);
    return departed.map(({ username }) => username);
  }

  /**
   * Whether the membership that began at this message is an import's. Who was added or has joined here has a message
   * with a time of its own. An import writes none, or one with the time of the message before.
   */
  private async isByImport(id: string, since: number): Promise<boolean> {
    const stretch = { id, from: Math.max(1, since - 1), to: since + 1 };
    const [found = []] = (await readMessages(this.context.store, [stretch])).messages;
    const [before, own] = [since - 1, since].map((seq) => found.find((one) => one.seq === seq)?.record);
    if (own?.event === 'added') return false;
    return own?.event !== 'joined' || !before || before.createTime === own.createTime;
  }

  private async dismiss(groupId: string, departed: MemberRecord): Promise<void> {
    const { store } = this.context;
    const folded = foldUsername(departed.username);
    let found: Heir | undefined;
    const gone = await changeGroup(this.writers.group(groupId), {
      names: [folded],
      frees: true,
      prepare: async (state) => {
        found = await findHeir(store, groupId, state, folded);
      },
      apply: (draft) => {
        const { owners } = draft.group;
        const member = rowOf(draft, departed);
        if (member?.state !== 'in' || member.turn !== departed.turn) return undefined;
        if (owners.length > 0 && isLastPerson(draft, found)) throw new ChatError('LAST_MEMBER');
        const heir = heirOf(draft, member, found);
        if (heir) {
          setRole(draft, heir, 'owner');
          announce(draft, member.number, 'role', 0, { subjects: [heir.number], text: 'owner' });
        }
        const dismissed = dismiss(draft, member, 'removed');
        announce(draft, member.number, 'left', 0);
        return dismissed;
      },
    });
    if (gone) await this.members.noteLeft(gone, groupId);
  }
}
