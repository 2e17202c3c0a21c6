import type { ChatModel } from '../../../client/chat-model.js';
import { printable } from '../../../client/display-text/printable.js';
import type { ScheduledMessage } from '../../../client/rpc/scheduled-client.js';
import type { Key } from '../../input/key-parser.js';
import { shortcut, type Hint } from '../../input/shortcut.js';
import { dateAndTime } from '../../render/dates.js';
import { row } from '../../render/row.js';
import { wrap } from '../../render/text.js';
import { LoadedList } from '../../widgets/loaded-list.js';
import type { Panel, PanelHost, View } from '../../widgets/panel.js';

export type ScheduledPanelDependencies = {
  readonly model: ChatModel;
  readonly load: (signal: AbortSignal) => Promise<readonly ScheduledMessage[]>;
  /** The name of its conversation. */
  readonly placeOf: (message: ScheduledMessage) => string;
  readonly choose: (message: ScheduledMessage) => void;
};

/** Lists the messages that the servers send later, and those that they could not send. */
export class ScheduledPanel implements Panel {
  readonly title = 'Scheduled messages';
  readonly hints: readonly Hint[] = [
    ['↑↓', 'choose'],
    ['Enter', 'send now, reschedule or cancel'],
    ['Esc', 'back'],
  ];
  private readonly list: LoadedList<ScheduledMessage>;

  constructor(
    private readonly host: PanelHost,
    private readonly parts: ScheduledPanelDependencies,
  ) {
    this.list = new LoadedList(host.redraw, parts.load);
    this.list.follow(parts.model, 'scheduledChanged');
    // Without a connection, the failure of this request is shown.
    void this.list.load();
  }

  onKey(key: Key): boolean {
    const name = shortcut(key);
    const { chosen } = this.list;
    if (name === 'escape') this.host.back();
    else if (name === 'enter' && chosen) this.parts.choose(chosen);
    else return this.list.onKey(name);
    return true;
  }

  view(columns: number, height: number): View {
    const { items, problem } = this.list;
    const lines = (text: string) => wrap(text, columns - 2).map((line) => ` ${line}`);
    if (problem !== undefined) return { rows: lines(problem).map((line) => row(line, { tone: 'bad' })) };
    if (!items) return { rows: [row(' Loading…', { dim: true })] };
    if (items.length === 0)
      return {
        rows: lines('No scheduled messages. To schedule one, type a message and press Ctrl-S.').map((line) =>
          row(line),
        ),
      };
    return { rows: this.list.rows(columns, height, (message) => this.textOf(message)) };
  }

  close(): void {
    this.list.close();
  }

  private textOf(message: ScheduledMessage): string {
    const { refusal, sending, sendTime, text } = message;
    const when = refusal ? 'Not sent' : sending ? 'Sending…' : dateAndTime(sendTime);
    return `${when}  ${this.parts.placeOf(message)}: ${printable(text.replace(/\s+/g, ' '))}`;
  }
}
