import { textOfPattern } from '../../../client/input/wildcard.js';
import type { Member } from '../../../client/types.js';
import { groupTitle } from '../../render/conversation-title.js';
import type { PanelHost } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';
import { isFoundBy } from '../people/people-panel.js';
import type { GroupPanelDependencies } from './group-panel.js';

/** Finds members of a group, or people who are banned from it. */
export class MembersPanel extends SearchPanel<Member> {
  constructor(
    host: PanelHost,
    {
      client,
      people,
      conversation,
      banned = false,
      onChosen,
    }: Pick<GroupPanelDependencies, 'client' | 'people' | 'conversation'> & {
      readonly banned?: boolean;
      readonly onChosen: (member: Member) => void;
    },
  ) {
    const { id: conversationId, title, group } = conversation;
    const name = groupTitle({ handle: group.handle, title });
    super(host, {
      title: banned ? `Banned from ${name}` : `Members of ${name}: ${group.memberCount}`,
      hints: [
        ['↑↓', 'choose'],
        ['Enter', banned ? 'add back' : 'options'],
        ['Esc', 'back'],
      ],
      label: 'Name',
      nothing: banned ? 'No banned people found.' : 'No members found.',
      load: async (request, options) => {
        const query = { ...request, text: textOfPattern(request.pattern), conversationId, banned };
        return people.with(client.groups.listMembers(query, options), ({ accountId }) => [accountId]);
      },
      nameOf: ({ username }) => username,
      matches: ({ accountId, username }, text) =>
        isFoundBy(text, { username, displayName: people.of(accountId)?.displayName }),
      textOf: ({ username, role }) => {
        const name = people.fullName(username);
        return banned || role === undefined || role === 'member' ? name : `${name} · ${role}`;
      },
      choose: (member) => onChosen(member),
    });
  }
}
