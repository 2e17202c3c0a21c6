import type { ChatClient } from '../../../client/chat-client.js';
import { titledExcerpt } from '../../../client/display-text/files-text.js';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { printableExcerpt } from '../../../client/display-text/printable-excerpt.js';
import { printable } from '../../../client/display-text/printable.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { clausesOf, parseSearch } from '../../../client/input/search-query.js';
import { peopleInMessage, type People } from '../../../client/people.js';
import { isFoundIn } from '../../../client/rules/name-match.js';
import type { SearchHit } from '../../../client/types.js';
import type { ConversationTitles } from '../../conversation/conversation-titles.js';
import { searchMessages } from '../../conversation/search-messages.js';
import { dateAndTime } from '../../render/dates.js';
import { cutRow, type Row } from '../../render/row.js';
import { columnsOf } from '../../render/text.js';
import type { PanelHost } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';

export type MessageSearchDependencies = {
  readonly client: ChatClient;
  readonly people: People;
  readonly titles: ConversationTitles;
  /** The open conversation, if it is encrypted. Only it is searched, because the words are probably about it. */
  readonly encryptedId?: string | undefined;
  /** Opens the conversation at this message. `query`: what was searched for. */
  readonly goTo: (hit: SearchHit, query: string) => void;
};

/** Finds messages in all conversations. */
export class MessageSearchPanel extends SearchPanel<SearchHit> {
  constructor(host: PanelHost, { client, people, titles, encryptedId, goTo }: MessageSearchDependencies) {
    let query = '';
    let remark = '';
    super(host, {
      title: encryptedId === undefined ? 'Search messages' : 'Search this encrypted conversation only',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'go to message'],
        ['Esc', 'back'],
      ],
      label: 'Search',
      help: '"exact words"  -not  begin*  a OR b  from:ben  in:#ops  after:2026-11  has:file',
      nothing: () => remark || (query === '' ? 'Search for words or parts of words.' : 'No messages found.'),
      remark: () => remark,
      load: async ({ text, pageSize, pageToken }, options) => {
        const asked = searchMessages(
          client,
          { query: text, conversationId: encryptedId, pageSize, pageToken, includeUnjoined: true },
          options,
        );
        const found = await people.with(asked, ({ message }) => peopleInMessage(message));
        await titles.load(
          found.items.flatMap(({ message, unjoinedGroup }) =>
            unjoinedGroup ? [] : [message.conversationId],
          ),
          options.signal,
        );
        if (!options.signal?.aborted) {
          query = text;
          ({ remark } = await asked);
        }
        return found;
      },
      nameOf: ({ message }) => `${message.conversationId} ${message.seq}`,
      matches: (hit, text) => filtersIn(text) === filtersIn(query) && hasWords(hit, text),
      rowsOf: ({ message, excerpt, unjoinedGroup }, columns) => {
        const { sender: username, senderId: accountId, senderDeleted } = message;
        const who = senderDeleted ? '(deleted account)' : people.nameOf({ accountId, username });
        const urgency = urgencyNote(message) + messageStateNote(message);
        const place = unjoinedGroup
          ? `#${unjoinedGroup.handle} (not joined)`
          : titles.of(message.conversationId);
        const time = dateAndTime(message.createTime);
        const parts = printableExcerpt(titledExcerpt({ message, excerpt }));
        const text = parts.map((part) => ({ text: part.text, found: part.found }));
        return [
          cutRow(
            [
              { text: `${time}  `, dim: true },
              { text: printable(place), bold: true },
            ],
            columns,
          ),
          cutRow(
            [
              { text: `  ${printable(who)}${urgency}: ` },
              ...withoutStart(text, columns - 20 - urgency.length),
            ],
            columns,
          ),
        ];
      },
      choose: (hit) => goTo(hit, query),
    });
  }
}

function filtersIn(text: string): string {
  return parseSearch(text)
    .map((piece) => ('value' in piece ? text.slice(piece.start, piece.end) : ''))
    .join(' ')
    .trim();
}

function hasWords({ message }: SearchHit, text: string): boolean {
  const texts = [message.text, ...(message.files ?? []).map(({ name }) => name)];
  return clausesOf(parseSearch(text)).every((clause) =>
    clause.some(
      (piece) => piece.type !== 'text' || texts.some((one) => isFoundIn(one, piece.text)) !== piece.isNegated,
    ),
  );
}

/** In narrow windows, leaves out what precedes the first match if that would be cut off. */
function withoutStart(text: Row, columns: number): Row {
  const first = text.findIndex(({ found }) => found);
  const before = text.slice(0, first).reduce((sum, span) => sum + columnsOf(span.text), 0);
  const width = columnsOf(text[first]?.text ?? '');
  return first > 0 && before + width > columns ? [{ text: '…' }, ...text.slice(first)] : text;
}
