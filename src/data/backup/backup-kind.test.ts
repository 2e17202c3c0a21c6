import { expect, it } from 'vitest';
import { partitions } from '../../chat/tables/partitions.js';
import { TableIndex } from '../../chat/tables/table-index.js';
import { allTables } from '../../features/features.js';
import { isWithin } from '../../storage/kv/key-codec.js';
import { backupParts, kindOf } from './backup-kind.js';

const ofTheStore = allTables.filter(({ options }) => options.key.partition === partitions.store);
const others = allTables.filter((table) => !ofTheStore.includes(table));

it('knows every table by its keys, and has it in the part that reads them', () => {
  const index = new TableIndex(allTables);
  for (const table of others) {
    const key = table.key('id');
    const kind = kindOf(key);
    expect([kind?.table.name, index.of(key)?.name]).toEqual([table.name, table.name]);
    if (kind?.part) expect([table.name, isWithin(key, kind.part.range)]).toEqual([table.name, true]);
  }
});

it('leaves out only short-lived rows, such as login tickets, and the blocks whose rows it has one by one', () => {
  const leftOut = others.filter((table) => !kindOf(table.key('id'))?.part).map(({ name }) => name);
  expect(leftOut.sort().join(' ')).toBe(
    'bhbh bme clf cll fm sbgv scml scmp scmr scmu scmvs sdrw sij sijd six smsp ssca ssn swe swep ubq ubqc ubqe ubqk ubrd ued uek uen uev uex uey uie uien uinr uip uipn uit ult wo',
  );
});

it('has what a store notes of itself in no part', () => {
  expect(ofTheStore.map(({ name }) => name)).toContain('zschema');
  for (const table of ofTheStore) {
    const key = table.key();
    const parts = backupParts.filter(({ range }) => isWithin(key, range));
    expect([table.name, kindOf(key), parts]).toEqual([table.name, undefined, []]);
  }
});
