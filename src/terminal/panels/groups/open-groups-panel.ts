import type { ChatClient } from '../../../client/chat-client.js';
import { textOfPattern } from '../../../client/input/wildcard.js';
import type { Conversation, GroupSummary } from '../../../client/types.js';
import type { Key } from '../../input/key-parser.js';
import type { PanelHost } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';
import { isFoundBy } from '../people/people-panel.js';

/** Handles are shorter than the code of an invitation, and have no slashes like its link. */
function isInvitation(text: string): boolean {
  return text.includes('/') || text.length > 33;
}

function textOf({ handle, title, memberCount, joined, readReceipts }: GroupSummary): string {
  const seen = readReceipts === 'required' ? ' · read receipts required' : '';
  return `#${handle} · ${memberCount}${joined ? ' · joined' : ''}${seen} · ${title}`;
}

/** Finds open groups by words of their handles and titles, and joins them. Also joins with the link or the code of an invitation. */
export class OpenGroupsPanel extends SearchPanel<GroupSummary> {
  constructor(
    host: PanelHost,
    {
      client,
      onJoined,
    }: {
      readonly client: ChatClient;
      /** `keys`: typed after the choice, for the conversation. */
      readonly onJoined: (group: Conversation, keys: readonly Key[]) => void;
    },
  ) {
    super(host, {
      title: 'Browse channels (handle · members · title)',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'join'],
        ['Esc', 'back'],
      ],
      label: 'Name or invite link',
      nothing: 'No public channels found.',
      load: (request, options) =>
        client.groups.list({ ...request, text: textOfPattern(request.pattern) }, options),
      nameOf: ({ handle }) => handle,
      matches: ({ handle, title }, text) =>
        isFoundBy(text.replace(/^#/, ''), { username: handle, displayName: title }),
      textOf,
      choose: async (group, later) => {
        const { id: conversationId, joined } = group;
        const asked = joined
          ? client.getConversation({ conversationId })
          : client.groups.join({ conversationId });
        onJoined(await asked, later());
      },
      whole: {
        is: isInvitation,
        says: 'Press Enter to join with this invite link.',
        choose: async (invitation, later) => {
          const group = await client.groups.join({ invitation });
          onJoined(group, later());
        },
      },
    });
  }
}
