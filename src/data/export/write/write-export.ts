import type { Line, Trailer } from '../../../export-format/export-line.js';
import { Tally } from '../../../export-format/tally.js';

/** Number of characters per chunk. */
const chunk = 65_536;

/** Yields an export as text, including its last line. Keeps one chunk in memory. */
export async function writeExport(
  lines: AsyncIterable<Line>,
  write: (text: string) => Promise<void>,
): Promise<Trailer> {
  const tally = new Tally();
  let waiting: string[] = [];
  let size = 0;
  const flush = async () => {
    await write(waiting.join(''));
    waiting = [];
    size = 0;
  };
  for await (const line of lines) {
    const text = `${JSON.stringify(line)}\n`;
    tally.add(line, text);
    waiting.push(text);
    size += text.length;
    if (size >= chunk) await flush();
  }
  const trailer = tally.trailer();
  waiting.push(`${JSON.stringify(trailer)}\n`);
  await flush();
  return trailer;
}
