import { rangeOf, type KeyPart } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/**
 * The first two parts of a key are its partition, and every commit writes to one partition
 * (docs/development/data-model.md). The first part is the letter of its kind.
 */
export class PartitionKind {
  /** Several readers of the feed ask for the ID of each change, and the changes of a commit have the same. */
  private lastId = '';

  constructor(readonly letter: string) {}

  all(): KeyRange {
    return rangeOf([this.letter]);
  }

  /** The rows of the partition with this id. */
  of(id: string): KeyRange {
    return rangeOf([this.letter, id]);
  }

  /** Undefined for a key of another kind. Decodes nothing else, because the feed asks this for every change. */
  idOf(key: Key): string | undefined {
    // A key begins with 02, the letter, 00, 02, the id, 00.
    if (key[1] !== this.letter.charCodeAt(0) || key[2] !== 0x00 || key[3] !== 0x02) return undefined;
    if (!hasAsciiAt(key, 4, this.lastId))
      this.lastId = (Buffer.isBuffer(key) ? key : Buffer.from(key)).toString('utf8', 4, key.indexOf(0, 4));
    return this.lastId;
  }
}

/** Whether a text part of the key, which ends with 00, is this text. */
function hasAsciiAt(key: Key, at: number, text: string): boolean {
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    if (code > 0x7f || key[at + i] !== code) return false;
  }
  return key[at + text.length] === 0;
}

/** A part of the stored format, in the order of a backup. */
export const partitions = {
  account: new PartitionKind('a'),
  user: new PartitionKind('u'),
  conversation: new PartitionKind('c'),
  file: new PartitionKind('f'),
  handle: new PartitionKind('n'),
  task: new PartitionKind('t'),
  service: new PartitionKind('s'),
  push: new PartitionKind('w'),
  signIn: new PartitionKind('i'),
  bots: new PartitionKind('b'),
  /** Describes the store itself. No backup has it, because a restored store has its own. */
  store: new PartitionKind('z'),
};

/** The form of a table's keys. `K`: the parts that vary. */
export type KeyLayout<K extends KeyPart[]> = {
  readonly partition: PartitionKind;
  /** The constant parts after the letter. */
  readonly constant: readonly string[];
  /** Whether the partition's id, which is the first of `K`, comes before the constant parts. */
  readonly hasId: boolean;
  /** Never set: it only carries the type. */
  readonly parts?: K;
};

function withId<Id extends [string]>(partition: PartitionKind): LayoutMaker<Id> {
  return (kind) => ({ partition, constant: [kind], hasId: true });
}

function single(partition: PartitionKind, ...name: string[]): LayoutMaker<[]> {
  return (kind) => ({ partition, constant: [...name, kind], hasId: false });
}

/** `kind`: a few letters that no other table of the partition has. `Rest`: the parts that follow it. */
type LayoutMaker<Id extends string[]> = <Rest extends KeyPart[] = []>(
  kind: string,
) => KeyLayout<[...Id, ...Rest]>;

/** `keyIn.user<[seq: number]>('xy')` stands for the keys `['u', accountId, 'xy', seq]`. */
export const keyIn = {
  user: withId<[accountId: string]>(partitions.user),
  conversation: withId<[conversationId: string]>(partitions.conversation),
  file: withId<[fileId: string]>(partitions.file),
  service: single(partitions.service, 'service'),
  push: single(partitions.push, 'push'),
  signIn: single(partitions.signIn, 'sign-in'),
  bots: single(partitions.bots, 'bots'),
  store: single(partitions.store),
  acme: single(partitions.store, 'acme'),
};

/** For a table whose rows are each a partition of their own. */
export function keyAs<Id extends [string]>(partition: PartitionKind): KeyLayout<Id> {
  return { partition, constant: [], hasId: false };
}
