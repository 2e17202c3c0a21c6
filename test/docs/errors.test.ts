import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { allReasons } from '../../src/features/features.js';

it('docs/api/errors.md lists every reason with its status and sentence, and no other', async () => {
  const page = await readFile(new URL('../../docs/api/errors.md', import.meta.url), 'utf8');
  const rows = [...page.matchAll(/^\| `([A-Z_]+)` +\| `([A-Z_]+)` +\| (.*?) +\|$/gm)];
  const documented = rows.map(([, reason, status, sentence]) => [reason, status, sentence]);
  expect(documented).toEqual(allReasons.map(({ name, code, sentence }) => [name, code, sentence]));
});
