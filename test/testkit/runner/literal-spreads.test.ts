import { expect, it } from 'vitest';
import { spreadErrorsIn } from '../../../scripts/literal-spreads.js';

const spread = '...';

it.each([`const all = { ${spread}{ a, b }, c };`, `<Row {${spread}{ a, b }} />`])('rejects %s', (source) => {
  expect(spreadErrorsIn('a.tsx', `\n${source}`)).toEqual([expect.stringContaining('a.tsx:2 spreads')]);
});

it('allows other spreads', () => {
  expect(spreadErrorsIn('a.ts', 'const all = { ...some, ...(isSet && { a }) };')).toEqual([]);
});
