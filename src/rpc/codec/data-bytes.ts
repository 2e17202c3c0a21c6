import { allocateMessage } from './message-pool.js';

const lengthDelimited = 2;

/**
 * The binary form of a message whose only field is `bytes data = 1`. Copies the data once, which the generated code
 * does three times. The result may be written to a call only once.
 */
export function dataBytes(data: Uint8Array): Buffer {
  return bytesField(1, data);
}

/** The same for a field with another number, up to 15. */
export function bytesField(number: number, data: Uint8Array): Buffer {
  const head = [number * 8 + lengthDelimited];
  let { length } = data;
  for (; length > 127; length = Math.floor(length / 128)) head.push((length % 128) + 128);
  head.push(length);
  const message = allocateMessage(head.length + data.length);
  message.set(head);
  message.set(data, head.length);
  return message;
}
