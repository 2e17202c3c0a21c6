import type { Key } from '../input/key-parser.js';
import type { Hint } from '../input/shortcut.js';
import { cutRow, type Row } from '../render/row.js';
import type { CursorPosition } from '../render/screen.js';
import { cut } from '../render/text.js';

/** The contents of a part of the screen. */
export type View = { readonly rows: readonly Row[]; readonly cursor?: CursorPosition | undefined };

/** Covers the conversations, and receives all keys. Escape goes back to where it was opened. */
export interface Panel {
  readonly title: string;
  readonly hints: readonly Hint[];
  /** Returns false if the key has no meaning here. */
  onKey(key: Key): boolean;
  view(columns: number, rows: number): View;
  /** Ends running work. */
  close?(): void;
}

/** What a panel needs of the workspace. */
export type PanelHost = {
  readonly redraw: () => void;
  /** Closes all panels: what the person wanted is done. */
  readonly close: () => void;
  /** Returns to the panel from which the shown one was opened, or to an earlier one; closes the only one. */
  readonly back: (to?: Panel) => void;
};

/**
 * For panels that open others. One panel is shown at a time; those from which it was opened are kept. `again` opens a
 * panel anew when the person returns to it, for what may have changed meanwhile.
 */
export type PanelOpener = PanelHost & { readonly show: (panel: Panel, again?: () => void) => void };

/** The part of a long list that keeps one row visible. */
export function around<T>(
  all: readonly T[],
  at: number,
  height: number,
): { part: readonly T[]; from: number } {
  const from = Math.max(0, Math.min(at - Math.floor(height / 2), all.length - height));
  return { part: all.slice(from, from + height), from };
}

/** The visible rows of a list, one for each item. The one at `at` is marked. */
export function itemRows<T>(
  all: readonly T[],
  at: number,
  { columns, height }: { readonly columns: number; readonly height: number },
  textOf: (item: T) => string,
): readonly Row[] {
  const { part, from } = around(all, at, height);
  return part.map((item, i) => {
    const isHere = from + i === at;
    return [
      { text: isHere ? '▌' : ' ', bold: true },
      { text: cut(textOf(item), columns - 1), inverse: isHere },
    ];
  });
}

/** The same for items that take several rows each. */
export function tallItemRows<T>(
  all: readonly T[],
  at: number,
  { columns, height }: { readonly columns: number; readonly height: number },
  rowsOf: (item: T) => readonly Row[],
): readonly Row[] {
  const [first] = all;
  if (first === undefined) return [];
  const { part, from } = around(all, at, Math.max(1, Math.floor(height / rowsOf(first).length)));
  return part.flatMap((item, i) => {
    const isHere = from + i === at;
    const mark = { text: isHere ? '▌' : ' ', bold: true };
    return rowsOf(item).map((spans, j) => {
      const shown = isHere && j === 0 ? spans.map((span) => ({ ...span, inverse: true, dim: false })) : spans;
      return cutRow([mark, ...shown], columns);
    });
  });
}
