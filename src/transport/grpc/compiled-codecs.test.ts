import { readdirSync } from 'node:fs';
import {
  ScalarType,
  create,
  fromBinary,
  toBinary,
  type DescField,
  type DescFile,
  type DescMessage,
} from '@bufbuild/protobuf';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { SendMessageRequestSchema, SubscribeResponseSchema } from '../../api/holdfast/v1/message_pb.js';
import {
  TxnRequestSchema,
  TxnResponseSchema,
  WatchResponseSchema,
} from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import { decoderOf, encoderOf } from '../../platform/protobuf/compile-codec.js';
import { WireReader } from '../../platform/protobuf/wire-reader.js';
import { WireWriter } from '../../platform/protobuf/wire-writer.js';
import { requireValidUtf8 } from '../../rpc/strict-utf8.js';
import { howOften } from '../../../test/testkit/runner/how-often.js';

requireValidUtf8();

const api = new URL('../../api/', import.meta.url);
const files = readdirSync(api, { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('_pb.ts'),
);
const modules = await Promise.all(
  files.map((name) => import(new URL(name, api).href) as Promise<Record<string, DescFile | DescMessage>>),
);
const types = [
  ...modules.flatMap((one) => Object.values(one)).filter((one) => one.kind === 'message'),
  TxnRequestSchema,
  TxnResponseSchema,
  WatchResponseSchema,
];

const text = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.constantFrom('', '\ufeffa', '\ufffd', '\ud800', 'a'.repeat(127), 'ä'.repeat(64)),
);
const scalars: Record<number, fc.Arbitrary<unknown>> = {
  [ScalarType.BOOL]: fc.boolean(),
  [ScalarType.STRING]: text,
  [ScalarType.BYTES]: fc.uint8Array(),
  [ScalarType.DOUBLE]: fc.double({ noNaN: true }),
  [ScalarType.INT32]: fc.integer(),
  [ScalarType.UINT32]: fc.nat(2 ** 32 - 1),
  [ScalarType.INT64]: fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
  [ScalarType.UINT64]: fc.bigInt(0n, 2n ** 64n - 1n),
};

function anyValue(field: DescField, depth: number): fc.Arbitrary<unknown> {
  const one = field.message
    ? anyMessage(field.message, depth + 1)
    : (scalars[field.scalar ?? 0] ?? fc.nat(3));
  if (field.fieldKind === 'map') return fc.dictionary(fc.constant('1'), one, { maxKeys: 1 });
  return field.fieldKind === 'list' ? fc.array(one, { maxLength: 2 }) : one;
}

function anyMessage(type: DescMessage, depth = 0): fc.Arbitrary<Record<string, unknown>> {
  const choice = (field: DescField) =>
    fc.record({ case: fc.constant(field.localName), value: anyValue(field, depth) });
  const members = (depth > 3 ? [] : type.members).map((member): [string, fc.Arbitrary<unknown>] => [
    member.localName,
    member.kind === 'oneof' ? fc.oneof(...member.fields.map(choice)) : anyValue(member, depth),
  ]);
  return fc.record(Object.fromEntries(members), { requiredKeys: [], noNullPrototype: true });
}

function outcome(decode: typeof decodeBinary, type: DescMessage, bytes: Buffer) {
  try {
    return decode(type, bytes);
  } catch (error) {
    return String(error);
  }
}

it('agrees with the library on every message type, also for damaged input', () => {
  expect(types.length).toBeGreaterThan(300);
  for (const type of types) {
    const property = fc.property(anyMessage(type), fc.nat(), fc.nat(255), (message, place, byte) => {
      const bytes = Buffer.from(toBinary(type, create(type, message)));
      expect(encodeBinary(type, message).toString('hex')).toBe(bytes.toString('hex'));
      const changed = Buffer.from(bytes);
      changed[place % bytes.length] = byte;
      for (const input of [
        bytes,
        changed,
        bytes.subarray(0, place % bytes.length),
        Buffer.concat([bytes, bytes]),
      ])
        expect(outcome(decodeBinary, type, input)).toStrictEqual(outcome(fromBinary, type, input));
    });
    fc.assert(property, { numRuns: howOften(3, 10) });
  }
});

it.each([0, 127, 128, 16_383, 16_384, 3_000_000])(
  'handles an event of %i letters without the library',
  (length) => {
    const value = { seq: 2n ** 63n, text: 'x'.repeat(length), createTime: { seconds: -1n } };
    const event = create(SubscribeResponseSchema, { event: { case: 'message', value }, resumeToken: 'é' });
    const writer = new WireWriter();
    encoderOf(SubscribeResponseSchema)(writer, event);
    const bytes = writer.finish();
    expect(bytes.equals(toBinary(SubscribeResponseSchema, event))).toBe(true);
    expect(decoderOf(SubscribeResponseSchema)(new WireReader(bytes), bytes.length, 0)).toEqual(event);
  },
);

it('refuses a value that its field cannot hold, and leaves nothing of it in the next message', () => {
  expect(() => encodeBinary(SendMessageRequestSchema, { text: 'secret', knownSeq: -1n })).toThrow('uint64');
  expect(encodeBinary(SendMessageRequestSchema, {})).toHaveLength(0);
});
