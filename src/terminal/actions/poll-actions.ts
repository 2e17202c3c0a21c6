import { unavailableText } from '../../client-node/encryption-text.js';
import type { ChatSession } from '../../client/chat-session.js';
import { printable } from '../../client/display-text/printable.js';
import type { OutboxEntry } from '../../client/outbox/outbox-entry.js';
import { rightsIn } from '../../client/rules/group-rights.js';
import type { Message } from '../../client/types.js';
import type { Poll, PollInput } from '../../model/content/content.js';
import { fallbackText } from '../../model/content/fallback.js';
import { askBeforeMentioningAll } from '../conversation/mention-all-question.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import { PollForm } from '../panels/messages/poll-form.js';
import type { Look } from '../render/row.js';
import { voteBox } from '../timeline/poll-rows.js';
import { ChoicePanel, type Choice } from '../widgets/choice-panel.js';
import { sentence } from '../widgets/form.js';
import type { PanelOpener } from '../widgets/panel.js';

const closedText = 'This poll is closed.';

/** Creates, edits and closes polls, and votes in them. */
export class PollActions {
  constructor(
    private readonly host: PanelOpener,
    private readonly parts: {
      readonly session: ChatSession;
      readonly say: (text: string, tone?: Look['tone']) => void;
    },
  ) {}

  /** `refused`: an unsent poll that the new one replaces. */
  create(open: OpenConversation, refused?: OutboxEntry): void {
    const { session, say } = this.parts;
    if (open.isEncrypted) {
      say(unavailableText('Polls'), 'bad');
      return;
    }
    if (open.closedBecause !== undefined) {
      say(`Can't create a poll: ${open.closedBecause}.`, 'bad');
      return;
    }
    const send = async (content: PollInput) => {
      const { alsoToGroup } = open;
      this.host.close();
      try {
        await open.timeline.send(fallbackText(content), { content, alsoToGroup });
        open.alsoToGroup = false;
        if (refused) await session.outbox.drop(refused.key);
      } catch (error) {
        this.host.show(form);
        say(sentence(error), 'bad');
      }
      await open.toEnd();
    };
    const before = refused?.content?.type === 'poll' ? refused.content : undefined;
    const form: PollForm = new PollForm(this.host, before, (poll) =>
      askBeforeMentioningAll(this.host, open, () => void send(poll), fallbackText(poll)),
    );
    this.host.show(form);
  }

  edit(message: Message, poll: Poll): void {
    const { conversationId, seq } = message;
    const { outbox } = this.parts.session;
    const base = outbox.baseOf(message);
    const save = async (content: PollInput) => {
      await outbox.change({ kind: 'edit', conversationId, seq, text: fallbackText(content), content, base });
      this.host.close();
    };
    if (poll.closed) this.parts.say(closedText);
    else this.host.show(new PollForm(this.host, poll, save));
  }

  vote(open: OpenConversation, { seq }: Message, { question, closed }: Poll): void {
    const text = `${printable(question)}\nTo remove your vote, choose the same option again.`;
    if (closed) this.parts.say(closedText);
    else this.host.show(new ChoicePanel(this.host, 'Vote', text, () => this.choices(open, seq)));
  }

  private choices(open: OpenConversation, seq: number): readonly Choice[] {
    const { outbox, saved } = this.parts.session;
    const message = open.timeline.getSnapshot().messages.find((one) => one.seq === seq);
    const poll = message?.content;
    if (!message || poll?.type !== 'poll' || poll.closed)
      return [{ key: 'b', label: 'back (the poll has ended)', run: () => this.host.back() }];
    const { conversationId, senderId } = message;
    const options = poll.options.map((option, at): Choice => ({
      key: String((at + 1) % 10),
      label: `${voteBox(poll, option)} ${printable(option.text)} (${option.votes})`,
      run: async () => {
        if (option.id === 0) throw new Error("This option hasn't been saved yet.");
        await outbox.change({ kind: 'vote', conversationId, seq, optionId: option.id, remove: option.own });
        if (poll.single) this.host.close();
      },
    }));
    const mayClose = senderId === saved.accountId || (open.group && rightsIn(open.group).moderate);
    return mayClose
      ? [...options, { key: 'c', label: 'close poll', run: () => this.askClose(message) }]
      : options;
  }

  private askClose({ conversationId, seq }: Message): void {
    const close = async () => {
      await this.parts.session.client.changes.closePoll({ conversationId, seq });
      this.host.close();
    };
    this.host.show(
      new ChoicePanel(this.host, 'Close this poll?', "No one will be able to vote. This can't be undone.", [
        { key: 'n', label: 'keep it open', run: () => this.host.back() },
        { key: 'y', label: 'close poll', run: close },
      ]),
    );
  }
}
