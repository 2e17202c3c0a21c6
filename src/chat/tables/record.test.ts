import { expect, it } from 'vitest';
import { pack, unpack } from 'msgpackr';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';

const pet = defineRecord('pet', {
  name: kinds.text,
  age: since(2, kinds.maybe(kinds.number), null),
});

it('decodes what it encodes', () => {
  for (const record of [
    { name: 'Rex', age: 3 },
    { name: '', age: null },
  ]) {
    expect(pet.decode(pet.encode(record))).toEqual(record);
  }
});

it.each([
  ['nothing', new Uint8Array()],
  ['no list', pack('Rex')],
  ['a newer version', pack([3, 'Rex', 3])],
  ['no version', pack([0, 'Rex', 3])],
  ['a field too few', pack([2, 'Rex'])],
  ['a field too many', pack([2, 'Rex', 3, 4])],
  ['a wrong type', pack([2, 'Rex', '3'])],
  ['a cut end', pack([2, 'Rex', 3]).subarray(0, 4)],
])('refuses %s as damaged', (_, bytes) => {
  expect(() => pet.decode(bytes)).toThrow(expect.objectContaining({ code: 'CORRUPT' }));
});

const nextFields = {
  name: kinds.text,
  age: since(2, kinds.maybe(kinds.number), null),
  tricks: since(3, kinds.listOf(kinds.text), []),
  tame: optionalSince(4, kinds.flag, false),
  owner: optionalSince(5, kinds.text),
  chip: optionalSince(6, kinds.number),
};
const nextPet = defineRecord('pet', nextFields);
const compactPet = defineCompactRecord('pet', nextFields);
const rex = { name: 'Rex', age: null, tricks: [] };

it('reads older versions with the defaults', () => {
  expect(nextPet.decode(pack([1, 'Rex']))).toEqual(rex);
  expect(nextPet.decode(pet.encode({ name: 'Rex', age: 3 }))).toEqual({ ...rex, age: 3 });
});

it.each<[Partial<RecordOf<typeof nextPet>>, unknown[], unknown[]]>([
  [{}, [3, 'Rex', null, []], [1, 'Rex']],
  [{ age: 0 }, [3, 'Rex', 0, []], [2, 'Rex', 0]],
  [{ tricks: ['sit'] }, [3, 'Rex', null, ['sit']], [3, 'Rex', null, ['sit']]],
  [{ tame: false }, [3, 'Rex', null, []], [1, 'Rex']],
  [{ owner: '' }, [5, 'Rex', null, [], false, ''], [5, 'Rex', null, [], false, '']],
])(
  'leaves out unused optional fields at the end, and a compact record also defaults: %j',
  (change, ...stored) => {
    expect([nextPet, compactPet].map((type): unknown => unpack(type.encode({ ...rex, ...change })))).toEqual(
      stored,
    );
  },
);

it('does not write a record that it could not read', () => {
  expect(() => nextPet.encode({ ...rex, chip: 7 })).toThrow('version 6 of a pet needs its owner');
});
