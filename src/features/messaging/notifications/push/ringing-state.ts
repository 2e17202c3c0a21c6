import { isGroupId } from '../../../../chat/context/ids.js';
import type { Message, Time } from '../../../../chat/context/types.js';
import { ringingEnd, ringingTime } from '../../../../model/content/ringing.js';

/** Milliseconds that a caller has to record the outcome after the ringing. */
const grace = 10_000;

export type RingingState = {
  /** Milliseconds for which the message still rings; 0: it does not. */
  readonly ringsFor: number;
  /** Milliseconds after which to look again, because a caller can vanish without recording an outcome; 0: never. */
  readonly recheck: number;
  /** When the message last changed for a device. The end of the ringing counts as an edit. */
  readonly editTime: Time;
};

export function ringingState(message: Message, now: Time): RingingState {
  const { conversationId, editTime = 0 } = message;
  const end = isGroupId(conversationId) ? 0 : ringingEnd(message);
  if (end <= now) return { ringsFor: 0, recheck: 0, editTime: Math.max(editTime, end) };
  const ringsFor = Math.min(end - now, ringingTime);
  return { ringsFor, recheck: ringsFor + grace, editTime };
}
