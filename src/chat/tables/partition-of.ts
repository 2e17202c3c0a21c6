import { decodeKey } from '../../storage/kv/key-codec.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Change } from '../../storage/kv/store.js';

/** The partition that a change belongs to. `rest`: the parts of the key after the id. */
export type Partition = {
  readonly type: 'user' | 'conversation';
  readonly id: string;
  readonly rest: readonly KeyPart[];
};

export function partitionOf(change: Change): Partition | undefined {
  const [partition, id, ...rest] = decodeKey(change.key);
  if (typeof id !== 'string') return undefined;
  if (partition === 'u') return { type: 'user', id, rest };
  return partition === 'c' ? { type: 'conversation', id, rest } : undefined;
}
