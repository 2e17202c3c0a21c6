import { expect, it } from 'vitest';
import { lastVersionOf, versionOfValue } from './export-part.js';

it('needs version 8 only for a value that uses its extension', () => {
  const part = { position: 1, version: 7, laterVersions: { 8: (value: string) => value === 'new' } } as const;
  expect([versionOfValue(part, 'old'), versionOfValue(part, 'new'), lastVersionOf(part)]).toEqual([7, 8, 8]);
});
