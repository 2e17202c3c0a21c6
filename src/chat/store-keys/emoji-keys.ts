import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** Stands for the service's emoji where a file is said to be used. */
export const emojiUse = 'emoji';

export const emojiKeys = {
  emoji: (name: string): Key => encodeKey(['s', 'service', 'em', name]),
  all: (): KeyRange => rangeOf(['s', 'service', 'em']),
  /** The index by picture, for downloads and the collector. */
  file: (fileId: string, name: string): Key => encodeKey(['s', 'service', 'emf', fileId, name]),
  withFile: (fileId: string): KeyRange => rangeOf(['s', 'service', 'emf', fileId]),
  head: (): Key => encodeKey(['s', 'service', 'emn']),
};
