import type { Core } from '../../../../chat/chat-host.js';
import { admit, dismiss } from '../../../../chat/commits/groups/group-roster.js';
import type { Caller } from '../../../../chat/context/types.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { changeGroup } from '../../../../chat/writer/change-group.js';
import type { Bot } from '../../../../model/bots.js';

/** Adds bots to their groups and removes them. The members see both, as they do with people. */
export class BotMembers {
  constructor(private readonly core: Pick<Core, 'writers' | 'usernames' | 'members'>) {}

  /** The bot can read the older messages that every newcomer can. */
  async add(owner: Caller, groupId: string, accountId: string): Promise<void> {
    const actor = await this.core.usernames.writer(owner);
    const newcomers = await this.core.members.enter([accountId], groupId);
    await changeGroup(this.core.writers.group(groupId), {
      names: [actor.folded, ...newcomers.map(({ folded }) => folded)],
      prepare: async () => this.core.members.requireActive(newcomers),
      apply: (draft) => {
        const { number } = draft.actor(actor, 'own');
        const subjects = admit(draft, newcomers, []);
        if (subjects.length > 0) draft.announce(number, 'added', { subjects });
      },
    });
  }

  async remove(owner: Caller, groupId: string, { accountId, username }: Bot): Promise<void> {
    const actor = await this.core.usernames.writer(owner);
    const folded = foldUsername(username);
    const gone = await changeGroup(this.core.writers.group(groupId), {
      names: [actor.folded, folded],
      frees: true,
      apply: (draft) => {
        const { number } = draft.actor(actor, 'own');
        const member = draft.member(folded);
        if (member?.accountId !== accountId || member.state !== 'in') return undefined;
        const dismissed = dismiss(draft, member, 'removed');
        draft.announce(number, 'removed', { subjects: [member.number] });
        return dismissed;
      },
    });
    if (gone) await this.core.members.noteLeft(gone, groupId);
  }
}
