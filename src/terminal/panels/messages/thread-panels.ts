import type { ChatModel } from '../../../client/chat-model.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { threadName, threadSummary } from '../../../client/display-text/thread-summary.js';
import { rightsIn } from '../../../client/rules/group-rights.js';
import type { ListedThread, Message } from '../../../client/types.js';
import type { OpenConversation } from '../../conversation/open-conversation.js';
import type { Navigation } from '../../navigation/navigation.js';
import { titleOf } from '../../render/conversation-title.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import { ThreadsPanel, type ThreadsPanelDependencies } from './threads-panel.js';

export type ThreadPanelsDependencies = {
  readonly session: ChatSession;
  readonly model: ChatModel;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** The lists of threads, and what can be done with one. */
export class ThreadPanels {
  constructor(
    private readonly navigation: Navigation,
    private readonly parts: ThreadPanelsDependencies,
  ) {}

  showFollowed(): void {
    const nothing = 'No threads found. To start one, choose a message and press t.';
    this.showList({ title: 'Threads you follow', query: {}, nothing });
  }

  showOfGroup(conversationId: string): void {
    const nothing = 'No threads found. To start one, choose a message and press t.';
    this.showList({ title: 'Threads in this channel', query: { conversationId }, nothing });
  }

  /** `showGroup`: shows what can be done with the thread's group. */
  showOpen(open: OpenConversation, showGroup: () => void): void {
    const { navigation } = this;
    const { model, say } = this.parts;
    const { thread: name } = open;
    if (!name) return;
    const { root } = open.timeline.getSnapshot();
    const thread = model.threads.get(name.conversationId, name.threadSeq);
    const leave = thread?.following === true;
    const follow = async () => {
      await model.threads.follow(name, { leave });
      navigation.closePanel();
      say(leave ? 'You unfollowed this thread.' : "You're following this thread.");
    };
    const outside = open.group ? 'channel' : 'conversation';
    const choices: readonly Choice[] = [
      ...(open.group ? [{ key: 'f', label: leave ? 'unfollow thread' : 'follow thread', run: follow }] : []),
      ...(root && this.mayChange(open, root)
        ? [{ key: 't', label: 'rename thread', run: () => this.askTitle(root) }]
        : []),
      { key: 'b', label: `back to ${outside}`, run: () => navigation.leaveThread() },
      { key: 'g', label: `${outside} details`, run: showGroup },
    ];
    const text = [threadName(root), ...(thread ? [threadSummary(thread)] : [])].join('\n');
    navigation.showPanel(new ChoicePanel(navigation.panelOpener, 'Thread', text, choices));
  }

  /** Moves a message into a thread, or out of one. */
  showMove(open: OpenConversation, message: Message): void {
    const { navigation } = this;
    const { session, say } = this.parts;
    const { conversationId, seq } = message;
    if (!this.mayChange(open, message)) {
      say('Only the author or a moderator can move this message.');
      return;
    }
    const move = async (threadSeq: number) => {
      await session.client.threads.move({ conversationId, seq, threadSeq });
      navigation.closePanel();
      say(threadSeq === 0 ? 'Moved to the main conversation.' : 'Moved to the thread.');
    };
    const toListed = () =>
      this.showList({
        title: 'Move to a thread',
        query: { conversationId },
        nothing: 'No threads older than this message were found.',
        offers: ({ thread }) => thread.seq < seq && thread.seq !== message.threadSeq,
        choose: async ({ thread }) => move(thread.seq),
      });
    const above = open.timeline
      .getSnapshot()
      .messages.findLast((one) => one.seq < seq && !one.event && !one.deleted);
    const choices: readonly Choice[] = [
      ...(above && !open.thread
        ? [
            {
              key: 'a',
              label: `to the thread of the message above: ${threadName(above)}`,
              run: () => move(above.seq),
            },
          ]
        : []),
      { key: 't', label: 'to a thread from the list', run: toListed },
      ...(message.threadSeq ? [{ key: 'c', label: 'to the main conversation', run: () => move(0) }] : []),
    ];
    navigation.showPanel(
      new ChoicePanel(navigation.panelOpener, 'Move this message', threadName(message), choices),
    );
  }

  private mayChange({ group }: OpenConversation, { senderId, deleted }: Message): boolean {
    if (!group || deleted) return false;
    return senderId === this.parts.session.saved.accountId || rightsIn(group).moderate;
  }

  private askTitle({ conversationId, seq: threadSeq, title: value = '' }: Message): void {
    const { navigation } = this;
    navigation.showPanel(
      new FormPanel(navigation.panelOpener, {
        title: 'Rename thread',
        text: '',
        doing: 'Saving…',
        fields: [{ label: 'Title', value }],
        submit: async ([title = '']) => {
          await this.parts.session.client.threads.setTitle({ conversationId, threadSeq, title });
          navigation.closePanel();
        },
      }),
    );
  }

  private showList(
    list: Pick<ThreadsPanelDependencies, 'title' | 'query' | 'nothing'> & Partial<ThreadsPanelDependencies>,
  ) {
    const { navigation } = this;
    const { model, session } = this.parts;
    const groupOf = (id: string) => {
      const conversation = model.getSnapshot().conversations.find((one) => one.id === id);
      return conversation && list.query.conversationId === undefined ? titleOf(conversation) : '';
    };
    const choose = ({ thread }: ListedThread) =>
      navigation.openThread({ conversationId: thread.conversationId, threadSeq: thread.seq });
    const parts = { client: session.client, model, titleOf: groupOf, choose, ...list };
    navigation.showPanel(new ThreadsPanel(navigation.panelOpener, parts));
  }
}
