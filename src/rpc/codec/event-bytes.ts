import { SubscribeResponseSchema } from '../../api/holdfast/v1/message_pb.js';
import type { Event, EventBody } from '../../chat/context/types.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import { encodeEvent } from './encode.js';

/** The tag of `resume_token`: field number and wire type. */
const tokenTag = SubscribeResponseSchema.field.resumeToken.number * 8 + 2;

/** Events that all subscribers of a group get as the same object. */
const shared: ReadonlySet<EventBody['type']> = new Set([
  'message',
  'messageChanged',
  'messageMarked',
  'threadChanged',
  'typing',
]);

/** Encoded events without their resume tokens. */
const encoded = new WeakMap<EventBody, Uint8Array>();

/**
 * Encodes an event as a message of the API. Protobuf allows fields in any order, so the part that all subscribers share is
 * encoded once, and each subscriber's resume token is appended.
 */
export function eventBytes({ body, resumeToken }: Event): Buffer {
  let bytes = encoded.get(body);
  if (!bytes) {
    bytes = encodeBinary(SubscribeResponseSchema, encodeEvent({ body, resumeToken: '' }));
    if (shared.has(body.type)) encoded.set(body, bytes);
  }
  // A resume token is ASCII, so its length is its size in bytes.
  const { length } = resumeToken;
  if (length === 0) return Buffer.from(bytes);
  const wide = length > 0x7f;
  const whole = Buffer.allocUnsafe(bytes.length + (wide ? 3 : 2) + length);
  whole.set(bytes);
  let at = bytes.length;
  whole[at++] = tokenTag;
  // The length as a varint, seven bits to a byte. A token is shorter than 16 KiB.
  if (wide) whole[at++] = (length & 0x7f) | 0x80;
  whole[at++] = wide ? length >> 7 : length;
  whole.write(resumeToken, at, 'latin1');
  return whole;
}
