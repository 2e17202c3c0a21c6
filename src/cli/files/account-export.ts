import { amount } from '../../platform/text/amount.js';
import type { CliSession } from '../session/session.js';
import { writeParts } from './write-parts.js';

/** Writes the file of an account, which gets its name only once it is complete. `parts`: its texts, until the signal aborts. */
export async function writeAccountFile(
  session: CliSession,
  path: string,
  username: string,
  parts: (signal: AbortSignal) => AsyncIterable<string>,
): Promise<void> {
  const lines = await writeParts(path, parts);
  // Standard output is used for the data.
  if (path === '-') return;
  const line = `Exported ${username} to ${path}: ${amount(lines, 'line')}.`;
  session.output.print(line, { exported: path, username, lines });
}
