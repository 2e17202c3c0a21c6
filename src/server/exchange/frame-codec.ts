// The frames of calls and their results are coded by hand, because the generated code takes several times as long and
// copies the body. All other frames go through the generated code.
import { create, toBinary } from '@bufbuild/protobuf';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { ExchangeRequestSchema, ExchangeResponseSchema } from '../../api/holdfast/v1/stream_pb.js';
import { parseBinary } from '../rpc/parse-request.js';
import type { Refusal } from '../rpc/refusal.js';
import { maxFrameBytes } from './exchange-limits.js';

export type RequestFrame = {
  id: number;
  method: string;
  body: Uint8Array;
  cancel: boolean;
  timeoutMs: number;
  generation: number | undefined;
  authorization: string;
};

/** A tag is the field's number times 8, plus 2 if a length follows. */
const requestTags = { id: 8, method: 18, body: 26, timeoutMs: 40, generation: 48 } as const;
const responseTags = { id: 8, body: 18, more: 32 } as const;

export const noBytes: Uint8Array = new Uint8Array();

/** The body shares the memory of `bytes`. Throws the errors of `parseBinary`. */
export function decodeRequest(bytes: Buffer): RequestFrame {
  const plain = decodeCall(bytes);
  if (plain) return plain;
  const parsed = parseBinary(ExchangeRequestSchema, bytes, maxFrameBytes);
  const { id, method, body, cancel, timeoutMs, authorization } = parsed;
  const generation = parsed.generation === undefined ? undefined : Number(parsed.generation);
  return { id, method, body, cancel, timeoutMs, generation, authorization };
}

/** Undefined for a frame that is malformed, or has other fields than those of a call. */
function decodeCall(bytes: Buffer): RequestFrame | undefined {
  const frame: RequestFrame = {
    id: 0,
    method: '',
    body: noBytes,
    cancel: false,
    timeoutMs: 0,
    generation: undefined,
    authorization: '',
  };
  for (let at = 0; at < bytes.length;) {
    const tag = bytes[at++];
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = bytes[at++];
      if (byte === undefined || (factor === 128 ** 4 && byte > 15)) return undefined;
      value += (byte & 127) * factor;
      if (byte < 128) break;
    }
    if (tag === requestTags.id) frame.id = value;
    else if (tag === requestTags.timeoutMs) frame.timeoutMs = value;
    else if (tag === requestTags.generation) frame.generation = value;
    else if (at + value > bytes.length) return undefined;
    else if (tag === requestTags.method) frame.method = bytes.toString('latin1', at, (at += value));
    else if (tag === requestTags.body) frame.body = bytes.subarray(at, (at += value));
    else return undefined;
  }
  return frame;
}

export function encodeResult(id: number, body: Uint8Array, more: boolean): Uint8Array {
  const frame = Buffer.allocUnsafe(varintBytes(id) + varintBytes(body.length) + body.length + (more ? 4 : 2));
  const at = writeField(frame, writeField(frame, 0, responseTags.id, id), responseTags.body, body.length);
  frame.set(body, at);
  if (more) writeField(frame, at + body.length, responseTags.more, 1);
  return frame;
}

export function encodeRefusal(id: number, { code, error }: Refusal, closing = false): Uint8Array {
  const { message, reason, metadata = {}, retryDelay } = error;
  const retry = retryDelay !== undefined && {
    retryDelayMs: Math.min(Math.max(0, Math.ceil(retryDelay)), 2 ** 32 - 1),
  };
  return encode({ id, closing, error: { code, message, reason, metadata, ...retry } });
}

export function encodePong(id: number, time: number): Uint8Array {
  return encode({ id, serverTimeMs: BigInt(Math.floor(time)) });
}

function encode(response: MessageInitShape<typeof ExchangeResponseSchema>): Uint8Array {
  // The copy is exact, while the generated code may return a part of a larger buffer.
  return Buffer.from(toBinary(ExchangeResponseSchema, create(ExchangeResponseSchema, response)));
}

function varintBytes(value: number): number {
  return Math.ceil((32 - Math.clz32(value | 1)) / 7);
}

/** Writes a tag and a varint. Returns the offset after them. */
function writeField(target: Buffer, offset: number, tag: number, value: number): number {
  let at = offset;
  let rest = value;
  target[at++] = tag;
  for (; rest > 127; rest >>>= 7) target[at++] = (rest & 127) | 128;
  target[at++] = rest;
  return at;
}
