import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange, Write } from '../../storage/kv/store.js';

export const urgentKeys = {
  escalation: (id: string, seq: number): Key => encodeKey(['c', id, 'ue', seq]),
  escalations: (id: string): KeyRange => rangeOf(['c', id, 'ue']),
  /** `step`: from 1; 0: the send. */
  recipients: (id: string, seq: number, step: number): Key => encodeKey(['c', id, 'ur', seq, step]),
  allRecipients: (id: string): KeyRange => rangeOf(['c', id, 'ur']),
  recipientsOf: (id: string, seq: number): KeyRange => rangeOf(['c', id, 'ur', seq]),
  /** Of the messages with from <= seq < to. */
  recipientsBetween: (id: string, from: number, to: number): KeyRange => ({
    start: encodeKey(['c', id, 'ur', from]),
    end: encodeKey(['c', id, 'ur', to]),
  }),
  /** `number`: the person's number in the conversation. */
  acknowledgement: (id: string, seq: number, number: number): Key => encodeKey(['c', id, 'ua', seq, number]),
  acknowledgementsOf: (id: string, seq: number): KeyRange => rangeOf(['c', id, 'ua', seq]),
  /** The first parts of the keys of a message's timeline. `timelinePosition` has the rest. */
  timelinePrefix: (id: string, seq: number): readonly KeyPart[] => ['c', id, 'ut', seq],
  timelineEntry: (id: string, seq: number, position: readonly KeyPart[]): Key =>
    encodeKey(['c', id, 'ut', seq, ...position]),
  timeline: (id: string, seq: number): KeyRange => rangeOf(['c', id, 'ut', seq]),
  rate: (accountId: string): Key => encodeKey(['u', accountId, 'ug']),
  pointer: (id: string): Key => encodeKey(['s', 'service', 'ug', id]),
  pointers: (): KeyRange => rangeOf(['s', 'service', 'ug']),
};

/** Deletes a message's recipients, acknowledgements and timeline. */
export function urgentErasures(id: string, seq: number): readonly Write[] {
  return [
    { type: 'deleteRange', ...urgentKeys.recipientsOf(id, seq) },
    { type: 'deleteRange', ...urgentKeys.acknowledgementsOf(id, seq) },
    { type: 'deleteRange', ...urgentKeys.timeline(id, seq) },
  ];
}
