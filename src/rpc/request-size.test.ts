import { expect, it } from 'vitest';
import { ImportMessagesRequestSchema } from '../api/holdfast/v1/import_pb.js';
import { GetMessagesRequestSchema, SubscribeRequestSchema } from '../api/holdfast/v1/message_pb.js';
import { encodeBinary } from '../platform/protobuf/binary.js';
import { binarySize, textSize } from './request-size.js';

const nested = '{"34":'.repeat(1_000) + '1' + '}'.repeat(1_000);

it.each([
  ['JSON', Buffer.from(nested)],
  ['UTF-16', Buffer.from(nested, 'utf16le')],
  ['a form', Buffer.from(`payload=${encodeURIComponent(nested)}`)],
  ['a string', Buffer.from(JSON.stringify(nested).replaceAll('{', String.raw`\u007b`))],
])('charges the 344 bytes that the costliest object takes, in %s', (_, body) => {
  expect(textSize(body).cost).toBeGreaterThan(344_000);
});

it('counts empty messages in a list, and refuses too many before they are decoded', () => {
  const sizeOf = (count: number) => {
    const empty = Buffer.of(ImportMessagesRequestSchema.field.messages.number * 8 + 2, 0);
    return binarySize(ImportMessagesRequestSchema, Buffer.alloc(2 * count, empty));
  };
  expect(sizeOf(20_000).cost).toBeGreaterThan(20_000 * 408);
  expect(() => sizeOf(20_001)).toThrow(expect.objectContaining({ reason: 'REQUEST_TOO_LARGE' }));
});

it('counts packed lists and maps, but not unknown fields', () => {
  const ids = Array.from({ length: 1_000 }, (_, i) => BigInt(i));
  const list = encodeBinary(GetMessagesRequestSchema, { seqs: ids });
  const map = encodeBinary(SubscribeRequestSchema, {
    cursors: Object.fromEntries(ids.map((id) => [String(id), id] as const)),
  });
  expect(binarySize(GetMessagesRequestSchema, list).cost).toBeGreaterThan(100_000);
  expect(binarySize(SubscribeRequestSchema, map).cost).toBeGreaterThan(100_000);
  expect(binarySize(GetMessagesRequestSchema, Buffer.alloc(2_000, '\x78\x00')).cost).toBeLessThan(20_000);
});

it.each([
  ['a wrong wire type', [0x08, 0]],
  ['a list whose last item overruns it', [0x12, 1, 0x80, 1]],
  ['a truncated field', [0x0a, 5, 0]],
])('refuses %s, which could hide fields from the count', (_, bytes) => {
  expect(() => binarySize(GetMessagesRequestSchema, Buffer.from(bytes))).toThrow(
    expect.objectContaining({ reason: 'REQUEST_MALFORMED' }),
  );
});
