import type { ChatClient } from '../../../client/chat-client.js';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { peopleInMessage, type People } from '../../../client/people.js';
import { ActivityClient, type ActivityItem } from '../../../client/rpc/activity-client.js';
import { isFoundIn } from '../../../client/rules/name-match.js';
import type { Message } from '../../../client/types.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';

export type ActivityPanelDependencies = {
  readonly client: ChatClient;
  readonly people: People;
  /** The name of a conversation; empty if it is not known. */
  readonly titleOf: (conversationId: string) => string;
  readonly goTo: (message: Message) => void;
};

/** Lists mentions, replies and keyword hits, and leads to their messages. */
export class ActivityPanel extends SearchPanel<ActivityItem> {
  constructor(host: PanelOpener, { client, people, titleOf, goTo }: ActivityPanelDependencies) {
    const calls = ActivityClient.of(client);
    let incomplete = false;
    const textOf = ({ kind, alerted, unread, message }: ActivityItem): string => {
      const { conversationId, sender: username, senderId: accountId, senderDeleted, text } = message;
      const who = senderDeleted ? '(deleted account)' : people.nameOf({ accountId, username });
      return printable(
        `${unread ? 'new' : '   '} ${(alerted ? 'alert' : kind).padEnd(7)}  ${titleOf(conversationId)}  ${who}${urgencyNote(message)}${messageStateNote(message)}: ${text.replace(/\s+/g, ' ')}`,
      );
    };
    const matches = (item: ActivityItem, text: string): boolean => isFoundIn(textOf(item), text);
    super(host, {
      title: 'Activity',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'go to message'],
        ['Esc', 'back'],
      ],
      label: 'Filter',
      help: 'Urgent messages, mentions, replies and keyword matches in your channels.',
      nothing: 'No activity found.',
      remark: () =>
        incomplete ? "Some keyword matches may be missing because search isn't fully available." : '',
      load: async ({ text, ...request }, options) => {
        for (let pageToken = request.pageToken ?? ''; ;) {
          const page = await calls.list({ ...request, pageToken }, options);
          await people.with(Promise.resolve(page), ({ message }: ActivityItem) => peopleInMessage(message));
          incomplete = page.incomplete;
          pageToken = page.nextPageToken;
          const items = page.items.filter((item) => matches(item, text));
          if (items.length > 0 || pageToken === '') return { items, nextPageToken: pageToken };
        }
      },
      nameOf: ({ message }) => `${message.conversationId} ${message.seq}`,
      matches,
      textOf,
      choose: ({ message }) => goTo(message),
    });
  }
}
