import { create, toJson } from '@bufbuild/protobuf';
import { TimestampSchema, timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { decodeTime } from './decode.js';

it('reads every time so that it can be stored and returned', () => {
  const returned = (seconds: bigint) => {
    const time = decodeTime(create(TimestampSchema, { seconds })) ?? 0;
    expect(Number.isSafeInteger(time)).toBe(true);
    return toJson(TimestampSchema, timestampFromMs(time));
  };
  expect(returned(1_800_000_000n)).toBe('2027-01-15T08:00:00Z');
  for (const late of [253_402_300_800n, 2n ** 63n - 1n]) expect(returned(late)).toBe('9999-12-31T23:59:59Z');
  expect(returned(-(2n ** 63n))).toBe('0001-01-01T00:00:00Z');
});
