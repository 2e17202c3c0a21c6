import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { PersonalChangedSchema } from '../api/holdfast/v1/message_pb.js';
import { allTables, features } from './features.js';

it('has a registered feature for each folder', () => {
  const folders = readdirSync(import.meta.dirname, { recursive: true, withFileTypes: true }).filter(
    (one) => one.isDirectory() && dirname(one.parentPath) === import.meta.dirname,
  );
  expect(features).toHaveLength(folders.length);
});

it('announces exactly the lists that the API has a flag for', () => {
  // A conversation's members get an event of its own instead of a flag.
  const personal = allTables.filter(({ changeEvent }) => !changeEvent?.members);
  const lists = new Set(personal.flatMap(({ changeEvent }) => changeEvent?.list ?? []));
  const flags = PersonalChangedSchema.fields.filter(({ fieldKind }) => fieldKind === 'scalar');
  expect([...lists].sort()).toEqual(['blocks', ...flags.map(({ localName }) => localName)].sort());
});
