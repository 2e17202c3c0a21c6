import { roleTexts } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { memberActions, type MemberAction } from '../../../client/rules/member-actions.js';
import type { Member } from '../../../client/types.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelHost } from '../../widgets/panel.js';
import type { GroupPanelDependencies } from './group-panel.js';

const choices: Readonly<Record<MemberAction, { readonly key: string; readonly label: string }>> = {
  write: { key: 'w', label: 'send a direct message' },
  owner: { key: 'o', label: 'make owner (full control of the channel)' },
  moderator: { key: 'm', label: 'make moderator' },
  member: { key: 'p', label: 'make regular member' },
  remove: { key: 'x', label: 'remove from channel' },
  ban: { key: 'b', label: 'remove and ban (only a moderator can add them back)' },
};

/** What the person may do with one member of a group. */
export class MemberPanel extends ChoicePanel {
  constructor(
    host: PanelHost,
    {
      client,
      people,
      conversation,
      say,
      member,
      me,
      write,
      block,
    }: GroupPanelDependencies & {
      readonly member: Member;
      /** The person's account id. */
      readonly me: string;
      readonly write: (username: string) => void;
      readonly block: (username: string) => void;
    },
  ) {
    const { id: conversationId, group } = conversation;
    const { username, accountId, role = 'member' } = member;
    const name = printable(people.fullName(username));
    const run = async (action: MemberAction) => {
      if (action === 'write') {
        write(username);
        return;
      }
      if (action === 'remove' || action === 'ban') {
        await client.groups.removeMember({ conversationId, username, ban: action === 'ban' });
        say(`${name} was ${action === 'ban' ? 'banned' : 'removed'}.`);
      } else {
        await client.groups.setRole({ conversationId, username, role: action });
        say(`${name} is now ${roleTexts[action]}.`);
      }
      host.close();
    };
    const allowed = memberActions(group.role, member, accountId === me);
    const what = allowed.length === 0 ? "You don't have permission to manage this member." : '';
    super(host, `${name} · ${role}`, what, [
      ...allowed.map((action) => ({ ...choices[action], run: () => run(action) })),
      ...(accountId === me ? [] : [{ key: 'i', label: 'block this person', run: () => block(username) }]),
    ]);
  }
}
