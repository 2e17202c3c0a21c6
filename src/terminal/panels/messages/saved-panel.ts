import type { ChatClient } from '../../../client/chat-client.js';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { textOfPattern } from '../../../client/input/wildcard.js';
import { peopleInMessage, type People } from '../../../client/people.js';
import { allPages } from '../../../client/rpc/all-pages.js';
import { PersonalClient } from '../../../client/rpc/personal-client.js';
import { isFoundIn } from '../../../client/rules/name-match.js';
import type { SavedMessage } from '../../../client/types.js';
import { dateAndTime } from '../../render/dates.js';
import type { Look } from '../../render/row.js';
import { cut } from '../../render/text.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';

export type SavedPanelDependencies = {
  readonly client: ChatClient;
  readonly people: People;
  /** The name of a conversation; empty if it is not known. */
  readonly titleOf: (conversationId: string) => string;
  readonly goTo: (saved: SavedMessage) => void;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** Lists the messages that the person has saved, and leads to where they were said. */
export class SavedPanel extends SearchPanel<SavedMessage> {
  constructor(host: PanelOpener, { client, people, titleOf, goTo, say }: SavedPanelDependencies) {
    const calls = PersonalClient.of(client);
    const textOf = ({ conversationId, message }: SavedMessage) => {
      const place = titleOf(conversationId);
      if (!message) return `${place}  (not available to you)`;
      const { sender: username, senderId: accountId, senderDeleted, deleted, text } = message;
      const who = senderDeleted ? '(deleted account)' : people.nameOf({ accountId, username });
      const said = deleted ? '(deleted)' : text.replace(/\s+/g, ' ');
      return printable(`${place}  ${who}${urgencyNote(message)}${messageStateNote(message)}: ${said}`);
    };
    const finds = (saved: SavedMessage, text: string) => isFoundIn(textOf(saved), text);
    const choose = (saved: SavedMessage) => {
      const { conversationId, seq, message } = saved;
      const remove = async () => {
        await calls.saveMessage({ conversationId, seq, remove: true });
        host.close();
        say('Removed from saved messages.');
      };
      const time = message ? `${dateAndTime(message.createTime)}  ` : '';
      host.show(
        new ChoicePanel(host, 'Saved message', cut(`${time}${textOf(saved)}`, 400), [
          ...(message ? [{ key: 'g', label: 'go to message', run: () => goTo(saved) }] : []),
          { key: 'x', label: 'remove from saved messages', run: remove },
          { key: 'n', label: 'back', run: () => host.back() },
        ]),
      );
    };
    super(host, {
      title: 'Saved messages',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'options'],
        ['Esc', 'back'],
      ],
      label: 'Filter',
      nothing: 'No saved messages found. To save one, choose a message and press s.',
      load: async ({ pattern }, options) => {
        // There are 1,000 at most.
        const all = await allPages((page) =>
          people.with(calls.listSaved(page, options), ({ message }) =>
            message ? peopleInMessage(message) : [],
          ),
        );
        const text = textOfPattern(pattern) || pattern.replace('*', '');
        return { items: all.filter((saved) => finds(saved, text)), nextPageToken: '' };
      },
      nameOf: ({ conversationId, seq }) => `${conversationId} ${seq}`,
      matches: finds,
      textOf,
      choose,
    });
  }
}
