import type { Line } from '../../../export-format/export-line.js';
import type { AccountLines, Section } from '../../../export-format/export-part.js';

/** Checks how the lines of one part follow each other. */
export class PartLines<P extends AccountLines | Section> {
  private first: Line | undefined;
  last: Line | undefined;

  constructor(readonly part: P) {}

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  accept(line: Line): string | undefined {
    const problem = this.part.problem(line, this.last, this.first);
    this.first ??= line;
    this.last = line;
    return problem;
  }
}
