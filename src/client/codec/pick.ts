import type { Timestamp } from '@bufbuild/protobuf/wkt';
import type { Time } from '../types.js';
import { decodeTime } from './decode-time.js';

// For results that take only some fields of a response. `decodePlain` converts a whole message.

type Scalar = string | number | boolean | bigint | Uint8Array | readonly string[];

/** The fields that need no decoder of their own. */
type PlainName<M> = {
  [Name in keyof M]-?: M[Name] extends Scalar ? Name : M[Name] extends Timestamp | undefined ? Name : never;
}[keyof M];

type Plain<V> = V extends bigint ? number : V extends Timestamp | undefined ? Time : V;

/** These fields of an API message, with 64-bit integers as numbers and times in milliseconds. A missing time is 0. */
export function pick<M, Name extends PlainName<M>>(
  message: M,
  ...names: Name[]
): { [N in Name]: Plain<M[N]> } {
  const picked: Partial<Record<Name, unknown>> = {};
  for (const name of names) picked[name] = decodeValue(message[name]);
  return picked as { [N in Name]: Plain<M[N]> };
}

/** Like `pick`, but leaves out fields that are missing, false, 0 or empty. */
export function pickIfSet<M, Name extends PlainName<M>>(message: M, ...names: Name[]) {
  const picked = pick(message, ...names.filter((name) => isSet(message[name])));
  return picked as { [N in Name]?: Exclude<Plain<M[N]>, false> };
}

function isSet(value: unknown): boolean {
  return Array.isArray(value) || value instanceof Uint8Array ? value.length > 0 : Boolean(value);
}

function decodeValue(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  const isTime = value === undefined || (typeof value === 'object' && value !== null && 'seconds' in value);
  return isTime ? decodeTime(value as Timestamp | undefined) : value;
}
