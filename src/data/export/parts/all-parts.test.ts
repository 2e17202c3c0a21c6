import { expect, it } from 'vitest';
import { partitions } from '../../../chat/tables/partitions.js';
import { allTables } from '../../../features/features.js';
import { allParts, exportLine } from './all-parts.js';

const account = {
  type: 'account',
  id: 'A'.repeat(22),
  username: 'ann',
  create_time: '2026-01-01T00:00:00.000Z',
  deleting: false,
};

it.each([
  ['$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHQ$aGFzaA', true],
  ['$argon2id$v=19$m=4194304,t=2,p=1$c2FsdHNhbHQ$aGFzaA', false],
  ['$argon2id$v=19$m=19456,t=4000000000,p=1$c2FsdHNhbHQ$aGFzaA', false],
  ['$argon2id$v=19$t=2,p=200,m=19456$c2FsdHNhbHQ$aGFzaA', false],
])('takes a hash only when a node can afford to compare with it: %s', (password_hash, taken) => {
  expect(exportLine.safeParse({ ...account, password_hash }).success).toBe(taken);
});

it("exports every table that is backed up from a user's partition, unless the table says why not", () => {
  const listed = allParts.flatMap((part) => ('tables' in part ? part.tables : []));
  const backedUp = allTables.filter(
    ({ options }) => options.key.partition === partitions.user && options.backup !== false,
  );
  const forgotten = backedUp.filter((table) => !listed.includes(table) && table.options.export === undefined);
  expect(forgotten.map(({ name }) => name)).toEqual([]);
});

it('gives each part a position of its own, and each field a name of its own', () => {
  const positions = allParts.map(({ kind, position }) => `${kind} ${position}`);
  const names = allParts.flatMap((part) => ('name' in part ? `${part.kind} ${part.name}` : []));
  for (const all of [positions, names]) expect(all).toEqual([...new Set(all)]);
});
