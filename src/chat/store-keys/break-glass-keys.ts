import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** Keys of break-glass access, in the service's partition. `source`: the id of a provider or of the directory. */
export const breakGlassKeys = {
  grant: (accountId: string): Key => encodeKey(['s', 'service', 'bg', accountId]),
  grants: (): KeyRange => rangeOf(['s', 'service', 'bg']),
  refusal: (accountId: string, source: string): Key => encodeKey(['s', 'service', 'bgr', accountId, source]),
  refusalsOf: (accountId: string): KeyRange => rangeOf(['s', 'service', 'bgr', accountId]),
  refusals: (): KeyRange => rangeOf(['s', 'service', 'bgr']),
  vote: (nodeId: string): Key => encodeKey(['s', 'service', 'bgv', nodeId]),
  votes: (): KeyRange => rangeOf(['s', 'service', 'bgv']),
};
