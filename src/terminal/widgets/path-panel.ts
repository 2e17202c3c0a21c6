import { printable } from '../../client/display-text/printable.js';
import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { completePath, pathsIn } from '../input/typed-paths.js';
import { row } from '../render/row.js';
import { wrap } from '../render/text.js';
import { FormPanel } from './form-panel.js';
import type { PanelHost, View } from './panel.js';

/** Maximum number of rows for the names that a path can go on with. */
const mostRows = 6;

const enter: Key = { type: 'key', name: 'enter', ctrl: false, alt: false, shift: false };

export type PathPanelOptions = {
  readonly title: string;
  readonly text: string;
  readonly label: string;
  readonly value?: string;
  /** Shown meanwhile. */
  readonly doing: () => string;
  /** What Alt-Enter does, if it has a meaning of its own. */
  readonly other?: string;
  /**
   * Throws an Error whose message is shown. Escape aborts the signal. `isOther`: Alt-Enter was pressed.
   */
  readonly submit: (
    paths: readonly string[],
    options: { readonly signal: AbortSignal; readonly isOther: boolean },
  ) => Promise<void>;
};

/** Asks for paths on this machine, which Tab completes. */
export class PathPanel extends FormPanel {
  override readonly hints: readonly Hint[];
  private isOther = false;
  private names: readonly string[] = [];
  /** Keys that were pressed while a path is being completed; undefined if none is. */
  private held: Key[] | undefined;
  private stop = new AbortController();

  constructor(
    private readonly paths: PanelHost,
    { label, value = '', doing, other, submit, ...texts }: PathPanelOptions,
  ) {
    super(paths, {
      ...texts,
      fields: [{ label, value }],
      get doing() {
        return doing();
      },
      submit: async ([typed = '']) => {
        this.stop = new AbortController();
        await submit(await pathsIn(typed), { signal: this.stop.signal, isOther: this.isOther });
      },
    });
    this.hints = [
      ['Tab', 'complete'],
      ['Enter', 'done'],
      ...(other === undefined ? [] : [['Alt-Enter', other] as const]),
      ['Esc', 'back'],
    ];
  }

  override onKey(key: Key): boolean {
    const name = shortcut(key);
    if (this.held && name !== 'escape') {
      this.held.push(key);
      return true;
    }
    this.names = [];
    if (name === 'tab' && !this.form.busy) {
      void this.complete();
      return true;
    }
    if (name === 'escape' && this.form.busy) this.stop.abort(new Error('Canceled.'));
    this.isOther = name === 'alt+enter';
    return super.onKey(this.isOther ? enter : key);
  }

  override view(columns: number): View {
    const { rows, cursor } = super.view(columns);
    const names = wrap(printable(this.names.join('  ')), columns - 2).slice(0, mostRows);
    return { rows: [...rows, ...names.map((line) => row(` ${line}`, { dim: true }))], cursor };
  }

  close(): void {
    this.stop.abort(new Error('Canceled.'));
  }

  private async complete(): Promise<void> {
    const held: Key[] = [];
    this.held = held;
    const { text, names } = await completePath(this.form.values[0] ?? '');
    this.held = undefined;
    this.form.fill(0, text);
    this.names = names;
    for (const key of held) this.onKey(key);
    this.paths.redraw();
  }
}
