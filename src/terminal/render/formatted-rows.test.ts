import { expect, it } from 'vitest';
import { parseMarkup } from '../../client/markup/parse-markup.js';
import { CodeColors } from './code-colors.js';
import { formattedRows } from './formatted-rows.js';
import { columnsOfRow } from './row.js';

const rowsOf = (text: string, columns = 80) => formattedRows(parseMarkup(text), columns, {});
const shown = (text: string, columns?: number) =>
  rowsOf(text, columns).map((row) => row.map((span) => span.text).join(''));

it('colours code and diffs once the first block has loaded the grammars', async () => {
  const tones = (code: string) =>
    rowsOf(code)
      .flat()
      .flatMap(({ text, tone }) => (tone ? `${tone} ${text}` : []));
  const colors = new CodeColors();
  const loaded = new Promise<void>((resolve) => void colors.subscribe(resolve));
  expect(colors.spans('return 1', 'py', {})).toEqual([{ text: 'return 1' }]);
  await loaded;
  await expect.poll(() => tones('```py\nreturn 1\n```')).toEqual(['keyword return', 'value 1']);
  expect(tones('--- a/x\n+++ b/x\n@@ -1 +1 @@\n-old\n+new')).toEqual(['bad -old', 'good +new']);
  expect(shown('```constructor\nx\n```')).toEqual(['```constructor', 'x', '```']);
});

it('shows headings, rules, tasks and blocks within blocks', () => {
  const text =
    '## Q &amp; A\n\n---\n1. one\n   - [x] done\n   - [ ] open\n1. two\n   ```\n   if a:\n     b\n   ```\n\n> - c\n> - d';
  expect(shown(text, 20).filter(Boolean).join('\n')).toBe(
    `Q & A\n${'─'.repeat(20)}\n1. one\n   [x] done\n   [ ] open\n2. two\n   \`\`\`\n   if a:\n     b\n   \`\`\`\n│ • c\n│ • d`,
  );
});

it.each([
  ['[docs](https://a.example/d)', 'docs (https://a.example/d)'],
  ['![](https://a.example/p.png)', 'https://a.example/p.png'],
  [
    '[https://bank.example](https://a.example/)',
    'https://bank.example (warning: leads to https://a.example/)',
  ],
])('shows where %s leads', (text, line) => {
  expect(shown(text)).toEqual([line]);
});

it.each([
  '&#27;[2J &#x9b;2J &#7; &#x202e; &#13; &rlm;',
  '[a&#27;](https://a.example/&#27;[2J%1b\u009b)',
  '```\u001b[2J\u009b\n\u001b[2J\n```',
  '| &#27; | b |\n| - | - |\n| &#10; | \u0007 |',
  `\`\`\`${'x'.repeat(30)}\na\n\`\`\``,
  `${'> 1. '.repeat(30)}deep`,
])('keeps %j printable and within the width', (text) => {
  expect(shown(text, 20).join('')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  for (const row of rowsOf(text, 20)) expect(columnsOfRow(row)).toBeLessThanOrEqual(20);
});
