import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatModel } from '../../../client/chat-model.js';
import { threadName, threadSummary } from '../../../client/display-text/thread-summary.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import type { ThreadQuery } from '../../../client/rpc/thread-client.js';
import { isFoundIn } from '../../../client/rules/name-match.js';
import { threadKey } from '../../../client/rules/thread-key.js';
import type { ListedThread } from '../../../client/types.js';
import type { Row } from '../../render/row.js';
import type { PanelHost } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';

export type ThreadsPanelDependencies = {
  readonly client: ChatClient;
  readonly model: Pick<ChatModel, 'settleReading'>;
  readonly title: string;
  readonly query: ThreadQuery;
  /** Shown if the list is empty. */
  readonly nothing: string;
  /** The name of a group; empty if it is not known. */
  readonly titleOf: (conversationId: string) => string;
  /** Default: all. */
  readonly offers?: (listed: ListedThread) => boolean;
  readonly choose: (listed: ListedThread) => Promise<void> | void;
};

/** Pages that one request of the panel looks through for what was typed. */
const mostPages = 10;

/** Lists threads, the latest activity first. */
export class ThreadsPanel extends SearchPanel<ListedThread> {
  constructor(host: PanelHost, parts: ThreadsPanelDependencies) {
    const { client, model, title, query, nothing, titleOf, offers = () => true, choose } = parts;
    const finds = ({ thread, root }: ListedThread, text: string) =>
      isFoundIn(`${titleOf(thread.conversationId)} ${threadName(root)}`, text);
    const rowsOf = ({ thread, root }: ListedThread): readonly Row[] => {
      const isNew = thread.unreadCount > 0;
      const about = [
        urgencyNote(root).trim(),
        titleOf(thread.conversationId),
        threadSummary(thread),
        thread.lastSenders.join(', '),
      ];
      return [
        [{ text: threadName(root), bold: isNew }],
        [{ text: `  ${about.filter(Boolean).join(' · ')}`, dim: !isNew }],
      ];
    };
    super(host, {
      title,
      nothing,
      rowsOf,
      choose,
      matches: finds,
      hints: [
        ['↑↓ Enter', 'choose'],
        ['Esc', 'back'],
      ],
      label: 'Filter',
      help: 'Filter threads by title or first message.',
      load: async ({ text, pageToken: first = '', pageSize }, options) => {
        // What was just read here is not listed as new.
        await model.settleReading();
        for (let pages = 1, pageToken = first; ; pages += 1) {
          const page = await client.threads.list({ ...query, pageToken, pageSize }, options);
          const items = page.items.filter((one) => offers(one) && finds(one, text));
          pageToken = page.nextPageToken;
          if (items.length > 0 || pageToken === '' || pages === mostPages)
            return { items, nextPageToken: pageToken };
        }
      },
      nameOf: ({ thread }) => threadKey(thread.conversationId, thread.seq),
    });
  }
}
