import type { PersonalChanged } from '../../api/holdfast/v1/message_pb.js';
import type { PersonalChange } from '../types.js';

/** The event for the flag that is set. Undefined for flags that only newer servers know. */
export function decodePersonalChange(changed: PersonalChanged): PersonalChange | undefined {
  const [flag] = Object.entries(changed).find(([, value]) => value === true) ?? [];
  if (flag === undefined) return undefined;
  return { type: flag === 'quietHours' ? 'quietChanged' : `${flag}Changed` } as PersonalChange;
}
