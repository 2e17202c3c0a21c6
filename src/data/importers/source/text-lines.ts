import { strictDecoder } from '../../../platform/text/decode-text.js';
import { at } from './json-values.js';
import { SourceError } from './source-error.js';

/** A message with all its answers is one line. */
const longestLine = 100_000_000;

/** Yields the lines of a text of any length, some at a time, and the number of bytes read. Throws SourceError. */
export async function* textLines(
  chunks: AsyncIterable<Buffer>,
): AsyncGenerator<{ readonly lines: readonly string[]; readonly bytes: number }> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let [rest, count, bytes] = ['', 0, 0];
  const decode = (chunk?: Buffer) => {
    try {
      return decoder?.decode(chunk, { stream: chunk !== undefined }) ?? '';
    } catch (cause) {
      const [before = ''] = (chunk?.toString() ?? '').split('\ufffd', 1);
      const line = count + before.split('\n').length;
      throw new SourceError(`line ${line}: is not encoded as UTF-8 or UTF-16. Save the file as UTF-8.`, {
        cause,
      });
    }
  };
  for await (const chunk of chunks) {
    decoder ??= at('line 1', () => strictDecoder(chunk));
    bytes += chunk.length;
    // JSON has neither of these characters in its texts. A '\r' at the end is white space to it.
    const lines = decode(chunk).split(/\r\n|\n|\r(?!$)/);
    lines[0] = rest + (lines[0] ?? '');
    rest = lines.pop() ?? '';
    count += lines.length;
    if (rest.length > longestLine)
      throw new SourceError(`line ${count + 1}: is longer than ${longestLine / 1e6} MB`);
    yield { lines, bytes };
  }
  yield { lines: [rest + decode()], bytes };
}
