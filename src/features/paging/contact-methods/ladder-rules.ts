// When each of a person's methods is due for one page. Methods with the same delay begin together. They begin early if
// one of those before them has failed, or if they are the first and nothing else has reached the person. A rung is the
// stored delivery of its method, and follows the outbox's rules for retries.
import type { Time } from '../../../chat/context/types.js';
import { leadOf } from '../../../chat/tables/urgent-tables.js';
import { contactLimits } from '../../../model/content/contact-methods.js';
import type { DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { afterLoss, retryDelay, ruleOf } from '../../messaging/notifications/outbox/kinds.js';
import type { LadderRecord, Rung, StoredMethod } from './tables.js';

/** Milliseconds after which a send without a result is repeated, because its node has probably died. */
const sendTimeout = 15_000;
/** Milliseconds between the calls for one page. */
const callInterval = 5 * 60_000;
/** Clearing a notification takes a request, and ntfy limits those. */
const maxEarlier = 9;
/** Only a wrong clock has set a time that is further ahead. */
const maxWait = contactLimits.maxDelaySeconds * 1_000 + 60_000;

const hopeful: readonly Rung['state'][] = ['sending', 'queued', 'accepted', 'delivered'];

/** Whether the method has reached the person, as far as is known. */
export function isStanding({ state }: Rung): boolean {
  return hopeful.includes(state);
}

/** Whether the method's next send would be the first that the person gets. An SMS is only sent again if it was lost. */
export function isUnheard({ kind, reference }: Rung): boolean {
  return kind === 'sms' || reference === '';
}

/** Whether the budget has held back the first notification. */
export function isHeld(rung: Rung | undefined): rung is Rung {
  return rung !== undefined && isUnheard(rung) && (rung.state === 'queued' || rung.state === 'limited');
}

export function rungOf({ rungs }: LadderRecord, methodId: string): Rung | undefined {
  return rungs.find((one) => one.methodId === methodId);
}

export function withRung(ladder: LadderRecord, rung: Rung): LadderRecord {
  return { ...ladder, rungs: [...ladder.rungs.filter(({ methodId }) => methodId !== rung.methodId), rung] };
}

/** `methods`: the verified ones, the shortest delay first. Infinity: never, unless the ladder changes. */
export function dueTimeOf(
  ladder: LadderRecord,
  methods: readonly StoredMethod[],
  method: StoredMethod,
  now: Time,
): Time {
  const time = plannedTime(ladder, methods, method);
  const isSetBack = leadOf(rungOf(ladder, method.id)?.time ?? ladder.startTime, now) > 0;
  return time !== Infinity && (isSetBack || time > now + maxWait) ? now : time;
}

function plannedTime(ladder: LadderRecord, methods: readonly StoredMethod[], method: StoredMethod): Time {
  const rung = rungOf(ladder, method.id);
  if (rung) {
    const repeats = rung.kind === 'ntfy' && rung.state === 'accepted' && rung.attempt < ladder.attempt;
    return repeats ? 0 : rung.nextTime || Infinity;
  }
  const previous = methods.findLast(({ delaySeconds }) => delaySeconds < method.delaySeconds);
  const hasFailed = ({ id, delaySeconds }: StoredMethod): boolean => {
    const other = delaySeconds === previous?.delaySeconds ? rungOf(ladder, id) : undefined;
    return other !== undefined && !isStanding(other);
  };
  const isEarly = method.delaySeconds === 0 || (previous ? methods.some(hasFailed) : ladder.isHurried);
  return isEarly ? 0 : ladder.startTime + method.delaySeconds * 1_000;
}

/**
 * Stored before the send, so that a report that overtakes the provider's response finds its rung. `planned`: the send's
 * reference, if it is known, so that the next leader can cancel a send whose result was never stored.
 */
export function sendingRung(
  ladder: LadderRecord,
  { id, kind }: StoredMethod,
  now: Time,
  planned?: string,
): Rung {
  const { send = 0, failures = 0, reference = '', earlier = [] } = rungOf(ladder, id) ?? {};
  return {
    methodId: id,
    kind,
    state: 'sending',
    send: send + 1,
    time: now,
    attempt: ladder.attempt,
    failures,
    nextTime: now + sendTimeout,
    reference,
    earlier: planned === undefined ? earlier : [...earlier.slice(-maxEarlier), planned],
  };
}

/** For a send that has ended. `reference`: if the provider has accepted it. `planned`: as for `sendingRung`. */
export function withReference(rung: Rung, reference: string | undefined, planned?: string): Rung {
  const earlier = rung.earlier.filter((one) => one !== planned);
  if (reference === undefined) return { ...rung, earlier };
  if (rung.kind === 'ntfy' && rung.reference !== '') earlier.push(rung.reference);
  return { ...rung, reference, earlier: earlier.slice(-maxEarlier) };
}

/** `retryAfter`: milliseconds for which the provider or the budget asks to wait. */
export function rungAfter(
  { source }: LadderRecord,
  rung: Rung,
  result: DeliveryResult,
  now: Time,
  retryAfter = 0,
): Rung {
  // Pushover has stopped repeating, so the page is sent again.
  if (rung.kind === 'pushover' && result === 'noAnswer') return { ...rung, state: 'queued', nextTime: now };
  const rule = ruleOf(source === 'drill' ? 'drill' : 'page', rung.kind);
  const waits: Partial<Record<DeliveryResult, number | undefined>> = {
    failed: retryDelay(rule, rung.failures, { retryAfter }),
    limited: retryAfter,
    queued: retryAfter,
    notConfigured: callInterval,
  };
  const wait = waits[result];
  const repeatTime = rung.kind === 'voice' && result !== 'refused' ? rung.time + callInterval : 0;
  return {
    ...rung,
    state: result,
    failures: result === 'failed' ? rung.failures + 1 : 0,
    nextTime: wait === undefined ? repeatTime : now + wait,
  };
}

/** For a send that the provider has accepted and then lost for a passing reason. A call is repeated anyway. */
export function withResend(rung: Rung, now: Time): Rung {
  const delay = rung.kind === 'sms' ? retryDelay(afterLoss, rung.send - 1) : undefined;
  return delay === undefined ? rung : { ...rung, nextTime: now + delay };
}
