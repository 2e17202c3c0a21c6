import { stripVTControlCharacters } from 'node:util';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import { withoutHeartbeatTokens } from './heartbeat-token.js';

/** Of the end of a log that is looked at. Color codes can take most of it. */
const maxInput = 32_768;
/** Control characters except line feeds and tabs, marks that reorder text, and the placeholders of `literal`. */
const unwanted = /[^\P{Cc}\n\t]|[\p{Bidi_Control}\p{Noncharacter_Code_Point}\u2028\u2029\ufeff]/gu;

/** The last lines of a log, as a terminal would leave them, for a code block. */
export function logExcerpt(log: string): string {
  const { maxLogLines, maxLogLength } = heartbeatLimits;
  const lines = stripVTControlCharacters(log.trimEnd().slice(-maxInput))
    .split('\n')
    // A progress bar rewrites its line after a carriage return.
    .map((line) => (line.trimEnd().split('\r').at(-1) ?? '').replace(unwanted, ''));
  // A code block's fence must be longer than any run of backticks in it, and its length is limited.
  const text = withoutHeartbeatTokens(lines.join('\n'))
    .replace(/`{10,}/g, '`'.repeat(10))
    .trimEnd();
  const end = text.split('\n').slice(-maxLogLines).join('\n');
  const shown = end.length > maxLogLength ? `…${end.slice(1 - maxLogLength)}` : end;
  // The copy is well-formed. A slice would also keep the whole log on the heap.
  return Buffer.from(shown.replace(/^\n+/, '')).toString();
}
