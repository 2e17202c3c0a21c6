import {
  ExchangeRequestSchema,
  ExchangeResponseSchema,
  type ExchangeRequest,
} from '../../api/holdfast/v1/stream_pb.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import { parseBinary } from '../../rpc/parse-request.js';
import type { Refusal } from '../../rpc/refusal.js';
import { maxFrameBytes } from './exchange-limits.js';

export const noBytes: Uint8Array = new Uint8Array();

/** The body shares the memory of `bytes`. Throws the errors of `parseBinary`. */
export function decodeRequest(bytes: Buffer): ExchangeRequest {
  return parseBinary(ExchangeRequestSchema, bytes, maxFrameBytes);
}

export function encodeResult(id: number, body: Uint8Array, more: boolean): Buffer {
  return encodeBinary(ExchangeResponseSchema, { id, body, more });
}

/** Overload refuses many calls with the same few errors, so each is encoded once. */
const encodedErrors = new WeakMap<Error, Buffer>();

export function encodeRefusal(id: number, { code, error }: Refusal, closing = false): Buffer {
  const encoded = encodedErrors.get(error) ?? encodeError(code, error);
  encodedErrors.set(error, encoded);
  // Protobuf merges messages that follow each other.
  return Buffer.concat([encodeBinary(ExchangeResponseSchema, { id, closing }), encoded]);
}

function encodeError(code: number, error: Refusal['error']): Buffer {
  const { message, reason, metadata = {}, retryDelay } = error;
  const retry = retryDelay !== undefined && {
    retryDelayMs: Math.min(Math.max(0, Math.ceil(retryDelay)), 2 ** 32 - 1),
  };
  return encodeBinary(ExchangeResponseSchema, { error: { code, message, reason, metadata, ...retry } });
}

export function encodePong(id: number, time: number): Buffer {
  return encodeBinary(ExchangeResponseSchema, { id, serverTimeMs: BigInt(Math.floor(time)) });
}
