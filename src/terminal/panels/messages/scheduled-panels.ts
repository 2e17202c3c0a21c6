import { randomBytes } from 'node:crypto';
import { unavailableText } from '../../../client-node/encryption-text.js';
import type { ChatModel } from '../../../client/chat-model.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import {
  ScheduledClient,
  type ScheduleRequest,
  type ScheduledMessage,
} from '../../../client/rpc/scheduled-client.js';
import { ConversationTitles } from '../../conversation/conversation-titles.js';
import { askBeforeMentioningAll } from '../../conversation/mention-all-question.js';
import type { OpenConversation } from '../../conversation/open-conversation.js';
import { dateAndTime } from '../../render/dates.js';
import type { Look } from '../../render/row.js';
import { cut } from '../../render/text.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { ScheduledPanel } from './scheduled-panel.js';
import { timeExamples, timeIn } from './time-field.js';

export type ScheduledPanelsDependencies = {
  readonly session: ChatSession;
  readonly model: ChatModel;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** Sends a text later, and shows what can be done with scheduled messages. */
export class ScheduledPanels {
  constructor(
    private readonly host: PanelOpener,
    private readonly parts: ScheduledPanelsDependencies,
  ) {}

  private get calls(): ScheduledClient {
    return ScheduledClient.of(this.parts.session.client);
  }

  /** Asks when to send what is written. Without a text, lists what is scheduled. */
  showSendLater(open: OpenConversation): void {
    const { editor, draft, closedBecause } = open;
    const { say } = this.parts;
    if (editor.text.trim() === '') this.showList();
    else if (open.isEncrypted) say(unavailableText('Scheduled messages'), 'bad');
    else if (draft.purpose && draft.purpose.kind !== 'reply') say("Edits can't be scheduled.", 'bad');
    else if (closedBecause === undefined) askBeforeMentioningAll(this.host, open, () => this.askTime(open));
    else say(`Not scheduled: ${closedBecause}.`, 'bad');
  }

  showList(): void {
    const { model, session } = this.parts;
    const titles = new ConversationTitles(model, session.client);
    // A conversation with a person begins only with its first message.
    const placeOf = ({ conversationId, username }: ScheduledMessage) =>
      titles.of(conversationId) || printable(username) || '(not available to you)';
    const load = async (signal: AbortSignal) => {
      const messages = await this.calls.list({ signal });
      await titles.load(
        messages.map(({ conversationId }) => conversationId),
        signal,
      );
      return messages;
    };
    const choose = (message: ScheduledMessage) => this.showMessage(message, placeOf(message));
    this.host.show(new ScheduledPanel(this.host, { model, load, placeOf, choose }));
  }

  private askTime(open: OpenConversation): void {
    const { editor, draft, thread, alsoToGroup } = open;
    const { text } = editor;
    const replyTo = draft.purpose?.kind === 'reply' ? draft.purpose.message.seq : 0;
    const beginsTopic = open.group?.topics === true && !thread && replyTo === 0;
    const message = { target: open.names, text, replyTo, threadSeq: thread?.threadSeq ?? 0, alsoToGroup };
    /** A request that a server may have stored. It is repeated with its id, so that the text is scheduled once. */
    let request: ScheduleRequest | undefined;
    const submit = async ([typed = '', title = '']: readonly string[]) => {
      const sendTime = timeIn(typed);
      const attempt = request ?? {
        ...message,
        id: randomBytes(6).toString('hex'),
        sendTime,
        title: title.trim(),
      };
      request = attempt;
      const stored = await this.calls.schedule(attempt).catch((error: unknown) => {
        if (error instanceof ClientError && error.final) request = undefined;
        throw error;
      });
      if (attempt.sendTime !== sendTime) await this.calls.update(stored.id, { sendTime });
      // The draft of another device may have taken its place.
      if (editor.text === text) editor.set('');
      draft.purpose = undefined;
      open.alsoToGroup = false;
      draft.edited();
      this.done(`Scheduled for ${dateAndTime(sendTime)}. Press Ctrl-S to view it.`);
    };
    const fields = [{ label: 'When' }, ...(beginsTopic ? [{ label: 'Title' }] : [])];
    const about = `Your message will be sent to ${open.title} even if you're offline. ${timeExamples}`;
    this.host.show(
      new FormPanel(this.host, {
        title: 'Send later',
        text: about,
        fields,
        doing: 'Scheduling…',
        submit,
      }),
    );
  }

  private showMessage(message: ScheduledMessage, place: string): void {
    const { id, sendTime, refusal, text } = message;
    const sendNow = async () => {
      await this.calls.update(id, { sendTime: 'now' });
      this.done(`Sending to ${place} now.`);
    };
    const cancel = async () => {
      if (!(await this.calls.cancel(id))) throw new Error('This message was already sent or canceled.');
      this.done('Scheduled message canceled.');
    };
    const state = refusal ? `Not sent: ${printable(refusal.message)}` : dateAndTime(sendTime);
    this.host.show(
      new ChoicePanel(
        this.host,
        `Scheduled message to ${place}`,
        `${state}\n${cut(printable(text), 1_000)}`,
        [
          // Enter twice must not send it.
          { key: 't', label: 'reschedule', run: () => this.askNewTime(message) },
          { key: 's', label: 'send now', run: sendNow },
          { key: 'x', label: 'cancel message', run: cancel },
        ],
      ),
    );
  }

  private askNewTime({ id }: ScheduledMessage): void {
    const submit = async ([typed = '']: readonly string[]) => {
      const { sendTime } = await this.calls.update(id, { sendTime: timeIn(typed) });
      this.done(`Scheduled for ${dateAndTime(sendTime)}.`);
    };
    const fields = [{ label: 'When' }];
    this.host.show(
      new FormPanel(this.host, {
        title: 'Reschedule message',
        text: timeExamples,
        fields,
        doing: 'Saving…',
        submit,
      }),
    );
  }

  private done(text: string): void {
    this.host.close();
    this.parts.say(text);
  }
}
