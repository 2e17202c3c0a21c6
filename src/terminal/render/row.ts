import { columnsOf, cut } from './text.js';

/** The style of a part of a row. Words and marks must suffice without colours. */
export type Look = {
  readonly bold?: boolean | undefined;
  readonly dim?: boolean | undefined;
  readonly inverse?: boolean | undefined;
  readonly underline?: boolean | undefined;
  readonly italic?: boolean | undefined;
  readonly strike?: boolean | undefined;
  /** It matches a search. */
  readonly found?: boolean | undefined;
  /** own: written by the person; bad: a failure; good: as it should be. The others are for code. */
  readonly tone?: 'own' | 'bad' | 'good' | 'keyword' | 'string' | 'value' | undefined;
};

export type Span = Look & {
  /** Only printable characters. */
  readonly text: string;
};

/** One row of the screen, or of a part of it. */
export type Row = readonly Span[];

export function row(text: string, look: Look = {}): Row {
  return [{ text, ...look }];
}

export function columnsOfRow(spans: Row): number {
  return spans.reduce((sum, { text }) => sum + columnsOf(text), 0);
}

/** Cuts a row to so many columns. */
export function cutRow(spans: Row, columns: number): Row {
  const kept: Span[] = [];
  let left = columns;
  for (const span of spans) {
    const text = cut(span.text, left);
    kept.push({ ...span, text });
    left -= columnsOf(text);
    if (text !== span.text) break;
  }
  return kept;
}

/** A horizontal line over the whole width, with a text in it. */
export function rule(text: Row, columns: number): Row {
  const title = cutRow(text, columns - 3);
  const used = columnsOfRow(title);
  if (used === 0) return row('─'.repeat(columns), { dim: true });
  const after = Math.max(0, columns - used - 3);
  return [{ text: '─ ', dim: true }, ...title, { text: ` ${'─'.repeat(after)}`, dim: true }];
}
