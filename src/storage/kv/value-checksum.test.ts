import { expect, it } from 'vitest';
import { DamagedValue } from './damaged-value.js';
import { fromStored, hasChecksum, schemaRowKey, toStored } from './value-checksum.js';

const key = Buffer.from('key');
const record = Buffer.of(0x92, 1, 0xa3, 0x61, 0x62, 0x63);

function* flips(bytes: Uint8Array): Generator<Uint8Array> {
  for (let bit = 0; bit < 8 * bytes.length; bit += 1)
    yield bytes.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));
}

it('keeps its stored form', () => {
  expect(Buffer.from(toStored(key, record, true)).toString('hex')).toBe('c19201a36162635dfd79fd');
});

it.each([record, Buffer.of(0xc1), Buffer.of()])(
  'finds every flipped bit in the key and stored form of %j',
  (value) => {
    const stored = toStored(key, value, true);
    expect(fromStored(key, stored)).toEqual(value);
    for (const changed of flips(stored)) expect(() => fromStored(key, changed)).toThrow(DamagedValue);
    for (const changed of flips(key)) expect(() => fromStored(changed, stored)).toThrow(DamagedValue);
  },
);

it('takes no older record or tombstone for a value with a checksum', () => {
  const arrayHeaders = [...Array.from({ length: 16 }, (_, i) => 0x90 + i), 0xdc, 0xdd];
  expect(arrayHeaders.filter((first) => hasChecksum(Buffer.alloc(20, first)))).toEqual([]);
  expect(hasChecksum(Buffer.of(0xc1))).toBe(false);
});

it('returns any bytes unchanged while the schema has no checksums', () => {
  for (let first = 0; first < 256; first += 1) {
    const value = Buffer.alloc(20, first);
    expect(fromStored(key, toStored(key, value, false))).toEqual(value);
  }
});

it('leaves the schema readable for older versions', () => {
  expect(toStored(schemaRowKey, record, true)).toEqual(record);
});
