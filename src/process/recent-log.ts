/** The limits of the buffer. Its content has to fit into one response. */
const maxLines = 2_000;
const maxCharacters = 512 * 1_024;

/** The last lines of this process's log, for `holdfast support-bundle`. */
export class RecentLog {
  /** Oldest first. */
  readonly lines: string[] = [];
  private characters = 0;

  /** `line`: as pino writes it. */
  add(line: string): void {
    // The debug level logs every request, which would push out everything else.
    if (/^\{"level":[12]0,/.test(line) || line.length > maxCharacters / 8) return;
    this.lines.push(line);
    this.characters += line.length;
    while (this.lines.length > maxLines || this.characters > maxCharacters)
      this.characters -= this.lines.shift()?.length ?? 0;
  }
}
