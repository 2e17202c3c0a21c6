import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { row, type Row } from '../render/row.js';
import { wrap } from '../render/text.js';
import { sentence } from './form.js';
import { around, type Panel, type PanelHost, type View } from './panel.js';

export type Choice = {
  /** The letter that chooses it. */
  readonly key: string;
  readonly label: string;
  readonly run: () => Promise<void> | void;
};

/** A question with a few answers. Each has a key; Enter takes the marked one, Escape none. */
export class ChoicePanel implements Panel {
  readonly hints: readonly Hint[];
  /** The rows of the text that are shown. */
  private page = { top: 0, height: 0, isCut: false };
  private at = 0;
  private busy = false;
  private problem: string | undefined;

  constructor(
    private readonly host: PanelHost,
    readonly title: string,
    private readonly text: string,
    /** A function if they change while they are shown. */
    private readonly options: readonly Choice[] | (() => readonly Choice[]),
  ) {
    this.hints = [
      ['↑↓ Enter', 'choose'],
      ['Esc', 'back'],
    ];
  }

  private get choices(): readonly Choice[] {
    return typeof this.options === 'function' ? this.options() : this.options;
  }

  onKey(key: Key): boolean {
    const name = shortcut(key);
    if (name === 'escape') {
      this.host.back();
      return true;
    }
    if (this.page.isCut && (name === 'pagedown' || name === 'pageup')) {
      this.page.top += name === 'pagedown' ? this.page.height : -this.page.height;
      return true;
    }
    if (this.busy) return false;
    const count = this.choices.length;
    if (count === 0) return false;
    if (name === 'down' || name === 'tab' || name === 'j') this.at = (this.at + 1) % count;
    else if (name === 'up' || name === 'shift+tab' || name === 'k') this.at = (this.at + count - 1) % count;
    else {
      const chosen = name === 'enter' ? this.choices[this.at] : this.choices.find((one) => one.key === name);
      if (!chosen) return false;
      void this.take(chosen);
    }
    return true;
  }

  /** If there are too few rows, a page of the text and the choices around the marked one are shown. */
  view(columns: number, height: number): View {
    const said = this.busy
      ? ['One moment…']
      : this.problem === undefined
        ? []
        : wrap(this.problem, columns - 2);
    const { choices } = this;
    const below = said.length === 0 ? 0 : said.length + 1;
    const room = Math.max(0, height - below - Math.min(4, choices.length) - 1);
    const lines = this.text === '' ? [] : wrap(this.text, columns - 2);
    const top = Math.max(0, Math.min(this.page.top, lines.length - room));
    this.page = { top, height: room, isCut: lines.length > room };
    const text = lines.slice(top, top + room);
    const rows: Row[] = text.map((line) => row(` ${line}`));
    if (text.length > 0) rows.push(row(this.page.isCut ? ' PgUp PgDn: scroll for more' : '', { dim: true }));
    const { part, from } = around(choices, this.at, Math.max(1, height - below - rows.length));
    part.forEach(({ key, label }, i) => {
      const isHere = from + i === this.at;
      rows.push([
        { text: isHere ? '▌' : ' ', bold: true },
        { text: key, bold: true },
        { text: '  ' },
        { text: label, inverse: isHere },
      ]);
    });
    if (said.length > 0) rows.push(row(''));
    rows.push(...said.map((line) => row(` ${line}`, this.busy ? {} : { tone: 'bad' })));
    return { rows };
  }

  private async take(choice: Choice): Promise<void> {
    this.busy = true;
    this.problem = undefined;
    this.host.redraw();
    try {
      await choice.run();
    } catch (error) {
      this.problem = sentence(error);
    }
    this.busy = false;
    this.host.redraw();
  }
}
