import { lineEnd, matchAt } from './source-cursor.js';

/** A backtick for an apostrophe, as in it`s, opens no code. */
const apostrophe = /\b`(?:[dmst]|ll|[rv]e)[ ,.!?]/y;

/** Finds the ends of code between backticks. Ask from left to right. */
export class CodeSpans {
  private readonly text: string;
  /** For each number of backticks, the offset up to which a search has failed. No search is repeated. */
  private readonly searched = new Map<number, number>();
  private endOfLine = -1;

  constructor(text: string) {
    this.text = text;
  }

  /** The end of the code that `size` backticks at `from` open. Single backticks pair only within a line. */
  endOf(from: number, size: number): number | undefined {
    const { text } = this;
    if (from < (this.searched.get(size) ?? 0) || matchAt(apostrophe, text, from)) return undefined;
    if (from > this.endOfLine) this.endOfLine = lineEnd(text, from);
    const limit = size === 1 ? this.endOfLine : text.length;
    const sign = '`'.repeat(size);
    for (let at = text.indexOf(sign, from + size); at >= 0 && at < limit; at = text.indexOf(sign, at)) {
      at += size;
      if (text[at] !== '`')
        return size > 2 && text.slice(from + size, at - size).trim() === '' ? undefined : at;
      while (text[at] === '`') at += 1;
    }
    this.searched.set(size, limit);
    return undefined;
  }
}
