import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fenced } from '../../../model/markup/markup-writer.js';
import { mentionedIn } from '../../../model/markup/mentions.js';
import { parseMarkup } from '../../../model/markup/parse-markup.js';
import { logExcerpt } from './log-excerpt.js';

it.each([
  ['\u001b[1;31mError\u001b[0m: disk full\r\n\r\n', 'Error: disk full'],
  ['copying\n10%\r50%\r99%\nfailed', 'copying\n99%\nfailed'],
  ['a\0b\u0007\u202e\ufdd0\tc\ud800', 'ab\tc\ufffd'],
  [
    `+ curl https://chat.example/hooks/heartbeat/hb1_${'a'.repeat(65)}/1`,
    '+ curl https://chat.example/hooks/heartbeat/hb1_…/1',
  ],
  [`${'old\n'.repeat(50_000)}last`, `${'old\n'.repeat(19)}last`],
  [`${'x'.repeat(50_000)}end`, `…${'x'.repeat(1_996)}end`],
])('keeps the readable end of log %#', (log, excerpt) => expect(logExcerpt(log)).toBe(excerpt));

it('no log leaves its code block or mentions anybody', () => {
  const pieces = fc.constantFrom(
    '`',
    '```',
    '`'.repeat(25),
    '\n',
    '\r',
    '\0',
    ' @all ',
    '*a*',
    '~~~',
    '> ',
    '\ufdd4',
    '\\',
  );
  fc.assert(
    fc.property(fc.array(pieces, { maxLength: 30 }), (parts) => {
      const text = fenced(logExcerpt(`${parts.join('')} @all`));
      expect([mentionedIn(text), parseMarkup(text).map(({ kind }) => kind)]).toEqual([[], ['block']]);
    }),
    { numRuns: 300 },
  );
});
