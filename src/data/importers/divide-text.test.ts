import { expect, it } from 'vitest';
import { shownText } from '../../model/markup/markup-node.js';
import { parseMarkup } from '../../model/markup/parse-markup.js';
import { divideText } from './divide-text.js';

it.each([1, 400])('keeps %i lines of code as code, wherever the text is cut', (lines) => {
  const code = Array.from({ length: lines }, (_, i) => `x = *ü* ${i}`).join('\n');
  for (let before = 1_900; before < 1_950; before += 1) {
    const texts = divideText(`${'a'.repeat(before)}\n\`\`\`js\n${code}\n\`\`\`\n${'b'.repeat(100)}`, 2_000);
    const blocks = texts.flatMap((text) => parseMarkup(text)).filter(({ kind }) => kind === 'block');
    expect(blocks.map((block) => shownText([block])).join('\n')).toBe(code);
    expect(Math.max(...texts.map((text) => Buffer.byteLength(text)))).toBeLessThanOrEqual(2_000);
  }
});
