import { parseAst } from 'rolldown/parseAst';
import { expect, test } from 'vitest';
import { fastSpreads } from '../../../scripts/fast-spreads.js';

// `@` marks where the prototype belongs.
test.each([
  'f("Grüße, 世界 😀", { @...a, b });',
  'f({ @...({ @...a, b }), c: [, {\n@...d, ...e }] });',
  'f({ ...a }, { b, ...a }, [...a, b], "{ ...a, b }");',
  'const { ...a } = b; ({ c, ...d } = b); ({ ...e } = { @...a, b }) => e;',
])('%j', (marked) => {
  const plugin = { ...fastSpreads().transform, parse: parseAst };
  const { code } = plugin.handler(marked.replaceAll('@', ''));
  expect(code).toBe(marked.replaceAll('@', '__proto__: Object.prototype, '));
});
