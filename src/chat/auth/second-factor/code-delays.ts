import { backOffDelay } from '../../../platform/retry/back-off.js';
import { day, minute } from '../../../platform/time/durations.js';
import type { Time } from '../../context/types.js';
import type { WrongCodes } from '../../tables/factor-tables.js';

/** Wrong codes after which a place has to wait. */
const free = 5;
/** Milliseconds of the wait. */
const pause = 15 * minute;
/** The wait of unknown places doubles each time. */
const strangerPauses = { first: pause, longest: day };
/** Milliseconds after which wrong codes are forgotten. */
const memory = { known: pause, strange: 7 * day };
/** Maximum number of remembered places. */
const maxPlaces = 20;

/** The name of all unknown places together. */
export const strangers = '';

/** Milliseconds that a place has to wait before its next code; 0: none. */
export function codeDelay(all: readonly WrongCodes[], place: string, now: Time): number {
  const wrong = all.find((one) => one.place === place);
  if (!wrong || wrong.count % free !== 0 || !isRemembered(wrong, now)) return 0;
  const wait = place === strangers ? backOffDelay(wrong.count / free - 1, strangerPauses) : pause;
  return Math.max(0, wrong.time + wait - now);
}

export function afterWrongCode(all: readonly WrongCodes[], place: string, now: Time): readonly WrongCodes[] {
  const recent = all.filter((one) => isRemembered(one, now));
  const count = (recent.find((one) => one.place === place)?.count ?? 0) + 1;
  return [...without(recent, place), { place, count, time: now }].slice(-maxPlaces);
}

/** A right code from an unknown place does not give the others there new attempts. */
export function afterRightCode(all: readonly WrongCodes[], place: string): readonly WrongCodes[] {
  return place === strangers ? all : without(all, place);
}

function without(all: readonly WrongCodes[], place: string): readonly WrongCodes[] {
  return all.filter((one) => one.place !== place);
}

/** A time in the future comes from a clock that is wrong or was set back: nobody waits for it. */
function isRemembered({ place, time }: WrongCodes, now: Time): boolean {
  return now >= time && now - time < (place === strangers ? memory.strange : memory.known);
}
