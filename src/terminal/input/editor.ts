import { cellsOf, clustersOf, columnsOf, wrapCells, type Cell, type WrappedRow } from '../render/text.js';

type Looked = {
  readonly text: string;
  readonly columns: number;
  readonly cells: readonly Cell[];
  readonly wrapped: readonly WrappedRow[];
};

export type EditorView = {
  readonly rows: readonly string[];
  /** The position of the cursor in rows and columns. */
  readonly row: number;
  readonly column: number;
};

/** A text field with its cursor, which moves by characters including their accents. */
export class Editor {
  text = '';
  /** In UTF-16 units, never inside a character. */
  cursor = 0;
  /** The last cut text. */
  private cutOut = '';
  private goal: number | undefined;
  /** Cached, because each frame needs the rows several times and the text can be long. */
  private looked: Looked | undefined;

  constructor(private readonly options: { readonly multiline: boolean } = { multiline: true }) {}

  get isAtLineEnd(): boolean {
    return this.cursor === this.lineEnd();
  }

  /** Replaces the text and puts the cursor at its end. */
  set(text: string): void {
    this.text = this.clean(text);
    this.cursor = this.text.length;
    this.goal = undefined;
  }

  insert(text: string): void {
    this.replace(this.cursor, this.cursor, this.clean(text));
  }

  /** Replaces a part of the text. The cursor keeps its place in what follows, or else goes to the end of the new part. */
  exchange(from: number, to: number, text: string): void {
    const further = Math.max(0, this.cursor - to);
    this.replace(from, to, text);
    if (further > 0) this.moveTo(from + text.length + further);
  }

  deleteBack(): void {
    this.replace(this.before(), this.cursor, '');
  }

  deleteForward(): void {
    this.replace(this.cursor, this.after(), '');
  }

  deleteWordBack(): void {
    this.cut(this.wordBefore(), this.cursor);
  }

  deleteWordForward(): void {
    this.cut(this.cursor, this.wordAfter());
  }

  deleteToLineStart(): void {
    this.cut(this.lineStart(), this.cursor);
  }

  /** At the end of a line, deletes the line end. */
  deleteToLineEnd(): void {
    const end = this.lineEnd();
    this.cut(this.cursor, end === this.cursor ? this.after() : end);
  }

  /** Inserts the last cut text. */
  putBack(): void {
    this.insert(this.cutOut);
  }

  left(): void {
    this.moveTo(this.before());
  }

  right(): void {
    this.moveTo(this.after());
  }

  wordLeft(): void {
    this.moveTo(this.wordBefore());
  }

  wordRight(): void {
    this.moveTo(this.wordAfter());
  }

  home(): void {
    this.moveTo(this.lineStart());
  }

  end(): void {
    this.moveTo(this.lineEnd());
  }

  /** Moves the cursor to the row above, in a text of so many columns. Returns false if there is none. */
  up(columns: number): boolean {
    return this.moveRow(-1, columns);
  }

  down(columns: number): boolean {
    return this.moveRow(1, columns);
  }

  view(columns: number): EditorView {
    const { cells, wrapped } = this.look(columns);
    const at = this.cellAt(cells);
    // Between two rows, the cursor belongs to the later one.
    const row = Math.max(
      0,
      wrapped.findLastIndex(({ from }) => from <= at),
    );
    // Spaces may exceed the end of a row.
    const rows = wrapped.map(({ from, to }) => within(shown(cells.slice(from, to)), columns));
    const before = cells.slice(wrapped[row]?.from ?? 0, at);
    const column = before.reduce((sum, cell) => sum + cell.columns, 0);
    // After a full row, the cursor is at the start of the next one.
    if (column >= columns && at === cells.length) return { rows: [...rows, ''], row: row + 1, column: 0 };
    return { rows, row, column: Math.min(column, columns - 1) };
  }

  private moveRow(by: number, columns: number): boolean {
    const { cells, wrapped: rows } = this.look(columns);
    const { row, column } = this.view(columns);
    const target = rows[row + by];
    if (!target) return false;
    const goal = this.goal ?? column;
    let at = target.from;
    for (let used = 0; at < target.to; at += 1) {
      used += cells[at]?.columns ?? 0;
      if (used > goal) break;
    }
    // The position after the last cell of a wrapped row is the start of the next row.
    const last = rows.length - 1 === row + by || cells[target.to]?.shown === '\n';
    if (at === target.to && !last && at > target.from) at -= 1;
    this.cursor = cells[at]?.at ?? this.text.length;
    this.goal = goal;
    return true;
  }

  private look(columns: number): Looked {
    const { text } = this;
    if (this.looked?.text === text && this.looked.columns === columns) return this.looked;
    const cells = cellsOf(text);
    this.looked = { text, columns, cells, wrapped: wrapCells(cells, columns) };
    return this.looked;
  }

  private cellAt(cells: readonly Cell[]): number {
    const found = cells.findIndex(({ at }) => at >= this.cursor);
    return found < 0 ? cells.length : found;
  }

  private clean(text: string): string {
    const lines = text.replace(/\r\n?/g, '\n');
    return this.options.multiline ? lines : lines.replace(/\n/g, ' ');
  }

  private cut(from: number, to: number): void {
    if (from === to) return;
    this.cutOut = this.text.slice(from, to);
    this.replace(from, to, '');
  }

  private replace(from: number, to: number, text: string): void {
    this.text = this.text.slice(0, from) + text + this.text.slice(to);
    this.moveTo(from + text.length);
  }

  private moveTo(cursor: number): void {
    this.cursor = cursor;
    this.goal = undefined;
  }

  private before(): number {
    // Characters are short, so it is enough to search the end of the preceding text, after its last line end.
    const from = Math.max(0, this.cursor - 200);
    const last = clustersOf(this.text.slice(from, this.cursor)).at(-1) ?? '';
    return this.cursor - last.length;
  }

  private after(): number {
    const [first = ''] = clustersOf(this.text.slice(this.cursor, this.cursor + 200));
    return this.cursor + first.length;
  }

  private wordBefore(): number {
    const found = /[^\s\p{P}]*[\s\p{P}]*$/u.exec(this.text.slice(0, this.cursor));
    return found ? found.index : 0;
  }

  private wordAfter(): number {
    const [found = ''] = /^[\s\p{P}]*[^\s\p{P}]*/u.exec(this.text.slice(this.cursor)) ?? [];
    return this.cursor + found.length;
  }

  private lineStart(): number {
    return this.text.lastIndexOf('\n', this.cursor - 1) + 1;
  }

  private lineEnd(): number {
    const at = this.text.indexOf('\n', this.cursor);
    return at < 0 ? this.text.length : at;
  }
}

function within(row: string, columns: number): string {
  return columnsOf(row) > columns ? row.trimEnd() : row;
}

function shown(cells: readonly { readonly shown: string }[]): string {
  return cells.map(({ shown: text }) => text).join('');
}
