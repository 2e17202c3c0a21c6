import { printable } from '../../../client/display-text/printable.js';
import type { LostMessages } from '../../../client/rewind/lost-messages.js';
import { lostDetails } from '../../../client/rewind/lost-text.js';
import type { Key } from '../../input/key-parser.js';
import { shortcut, type Hint } from '../../input/shortcut.js';
import { row, type Look } from '../../render/row.js';
import { wrap } from '../../render/text.js';
import { sentence } from '../../widgets/form.js';
import type { Panel, PanelHost, View } from '../../widgets/panel.js';

/** The messages that a restore has lost, with their whole texts for copying. */
export class LostPanel implements Panel {
  readonly title = 'Lost messages';
  readonly hints: readonly Hint[] = [
    ['s', 'send again'],
    ['x', 'discard'],
    ['↑↓', 'scroll'],
    ['Esc', 'back'],
  ];
  private top = 0;
  private isBusy = false;
  private status = '';

  constructor(
    private readonly host: PanelHost,
    private readonly lost: LostMessages,
  ) {}

  onKey(key: Key): boolean {
    const name = shortcut(key);
    if (name === 'escape') this.host.back();
    else if (name === 'down' || name === 'up') this.top += name === 'down' ? 1 : -1;
    else if (name === 's') void this.run(() => this.lost.resend());
    else if (name === 'x') void this.run(() => this.lost.discard());
    else return false;
    return true;
  }

  view(columns: number, height: number): View {
    const rowsOf = (text: string, look: Look = {}) =>
      text === ''
        ? []
        : printable(text, true)
            .split('\n')
            .flatMap((line) => wrap(line, columns - 2))
            .map((line) => row(` ${line}`, look));
    const messages = this.lost
      .getSnapshot()
      .flatMap((one) => [
        ...rowsOf(`To ${one.target.group ?? one.target.username ?? 'a conversation'}`, { bold: true }),
        ...rowsOf(one.text),
        ...rowsOf(lostDetails(one), { tone: 'bad' }),
        row(''),
      ]);
    const rows = [...rowsOf(this.status), ...messages];
    this.top = Math.max(0, Math.min(this.top, rows.length - height));
    return { rows: rows.slice(this.top, this.top + height) };
  }

  private async run(action: () => Promise<unknown>): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    this.top = 0;
    this.status = 'One moment…';
    try {
      await action();
      this.status = this.lost.getSnapshot().length > 0 ? "These messages couldn't be sent again:" : 'Done.';
    } catch (error) {
      this.status = sentence(error);
    }
    this.isBusy = false;
    this.host.redraw();
  }
}
