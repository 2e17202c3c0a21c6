import { encodeKey } from '../../storage/kv/key-codec.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange, Write } from '../../storage/kv/store.js';
import { tables } from './tables.js';

export const urgentKeys = {
  /** Of the messages with from <= seq < to. */
  recipientsBetween: (id: string, from: number, to: number): KeyRange => ({
    start: encodeKey(['c', id, 'ur', from]),
    end: encodeKey(['c', id, 'ur', to]),
  }),
  /** The first parts of the keys of a message's timeline. `timelinePosition` has the rest. */
  timelinePrefix: (id: string, seq: number): readonly KeyPart[] => ['c', id, 'ut', seq],
  timelineEntry: (id: string, seq: number, position: readonly KeyPart[]): Key =>
    encodeKey(['c', id, 'ut', seq, ...position]),
};

/** Deletes a message's recipients, acknowledgements and timeline. */
export function urgentErasures(id: string, seq: number): readonly Write[] {
  return [
    { type: 'deleteRange', ...tables.urgentRecipients.range(id, seq) },
    { type: 'deleteRange', ...tables.acknowledgement.range(id, seq) },
    { type: 'deleteRange', ...tables.timelineEntry.range(id, seq) },
  ];
}
