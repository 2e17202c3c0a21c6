/**
 * Picks the wording of a result on standard output. Scripts parse piped output, so `piped` is the released text and must
 * never change. `terminal` is free to change.
 */
export function terminalOr(terminal: string, piped: string): string {
  return process.stdout.isTTY ? terminal : piped;
}
