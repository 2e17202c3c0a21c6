import { fromJsonString, type DescMessage, type MessageShape } from '@bufbuild/protobuf';
import { ChatError } from '../chat/errors/chat-error.js';
import { decodeBinary } from '../platform/protobuf/binary.js';
import { countJson, maxRequestValues } from '../platform/text/count-json.js';

/** The maximum size of a request. */
export const maxRequestBytes = 1_024 * 1_024;
/** The maximum that is decoded for an unknown caller. A sign-in with the largest passkey response takes a third of it. */
export const maxAnonymousBytes = 64 * 1_024;
/** No valid request has this many, and decoding blocks the node. */
export const maxRequestObjects = 20_000;
/** An unknown field of two bytes would take more than a hundred in memory. */
export const binaryOptions = { readUnknownFields: false };

/** Throws REQUEST_TOO_LARGE, REQUEST_MALFORMED or REQUEST_TEXT_MALFORMED. */
export function parseBinary<D extends DescMessage>(
  input: D,
  bytes: Uint8Array,
  maxBytes = maxRequestBytes,
): MessageShape<D> {
  return parse(bytes, () => decodeBinary(input, bytes, binaryOptions), maxBytes);
}

/** Like `parseBinary`, for ProtoJSON. Ignores unknown fields. */
export function parseJson<D extends DescMessage>(input: D, bytes: Uint8Array): MessageShape<D> {
  return parse(bytes, () => {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    const { values, objects } = countJson(text);
    if (values > maxRequestValues || objects > maxRequestObjects) throw new ChatError('REQUEST_TOO_LARGE');
    return fromJsonString(input, text, { ignoreUnknownFields: true });
  });
}

function parse<T>(bytes: Uint8Array, act: () => T, maxBytes = maxRequestBytes): T {
  if (bytes.length > maxBytes) throw new ChatError('REQUEST_TOO_LARGE');
  try {
    return act();
  } catch (cause) {
    if (cause instanceof ChatError) throw cause;
    throw new ChatError(isUtf8Error(cause) ? 'REQUEST_TEXT_MALFORMED' : 'REQUEST_MALFORMED', { cause });
  }
}

function isUtf8Error(cause: unknown): boolean {
  return (cause as { code?: unknown }).code === 'ERR_ENCODING_INVALID_ENCODED_DATA';
}
