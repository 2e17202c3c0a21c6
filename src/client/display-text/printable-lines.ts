import { printable } from './printable.js';

/** A text for a list of texts. A bar starts each line after the first, so that none can pass for the program's own. */
export function printableLines(text: string): string {
  return printable(text, true).replaceAll('\n', '\n     | ');
}
