import { backOffDelay } from '../../../platform/retry/back-off.js';
import { minute, second } from '../../../platform/time/durations.js';
import { delayOf, dueAfter, type Rate } from '../../concurrency/rate-limit.js';
import type { Time } from '../../context/types.js';
import type { LoginsRecord } from '../../tables/session-tables.js';

/** Number of wrong passwords after which an origin has to wait. */
const free = 5;
/**
 * Longest delay between attempts, in milliseconds. It is shorter for origins from which the owner has logged
 * in.
 */
const longest = { stranger: 15 * minute, known: minute };
/** Milliseconds after the last wrong password until an origin's count is forgotten. */
const memory = 24 * 60 * minute;
/** Maximum number of remembered origins per account, for known and unknown ones each. */
const maxOrigins = 16;
/** Limit for wrong passwords from all unknown origins together. */
const strangers: Rate = { burst: 100, perMinute: 1 };

type Origin = {
  /** Hash of the account and the origin. */
  readonly name: string;
  /** Whether the owner has logged in from there. */
  readonly known: boolean;
  /** Number of wrong passwords since the last right one. */
  readonly failures: number;
  /** Time of the last attempt. */
  readonly time: Time;
};

/** The origins of recent logins to an account. */
export type Logins = {
  /** Least recently used first. */
  readonly origins: readonly Origin[];
  /** Time at which the unknown origins have their full allowance again (rate-limit.ts). */
  readonly strangersDue: Time;
};

export const noLogins: Logins = { origins: [], strangersDue: 0 };

/** Milliseconds that an origin has to wait before its next attempt; 0: none. */
export function loginDelay(logins: Logins, name: string, now: Time): number {
  const origin = logins.origins.find((one) => one.name === name);
  const own = origin ? ownDelay(origin, now) : 0;
  return origin?.known ? own : Math.max(own, delayOf(strangers, logins.strangersDue, now));
}

/** Whether the owner has logged in from this origin. */
export function isKnown({ origins }: Logins, name: string): boolean {
  return origins.some((origin) => origin.known && origin.name === name);
}

/**
 * The logins after a wrong password. `known`: the origin belongs to the owner, such as one of its sessions.
 */
export function afterFailure(logins: Logins, name: string, now: Time, known = false): Logins {
  const before = logins.origins.find((one) => one.name === name);
  const failures = (before && remembered(before, now) ? before.failures : 0) + 1;
  const origin = { name, known: before?.known ?? known, failures, time: now };
  const { strangersDue } = logins;
  return {
    origins: withOrigin(logins.origins, origin),
    strangersDue: origin.known ? strangersDue : dueAfter(strangers, strangersDue, now),
  };
}

/** The logins after a right password; undefined if nothing has to be stored. */
export function afterSuccess(logins: Logins, name: string, now: Time): Logins | undefined {
  const before = logins.origins.find((one) => one.name === name);
  if (before?.known && before.failures === 0 && now - before.time < memory) return undefined;
  return { ...logins, origins: withOrigin(logins.origins, { name, known: true, failures: 0, time: now }) };
}

function ownDelay(origin: Origin, now: Time): number {
  const { failures, time, known } = origin;
  const elapsed = now - time;
  // A time in the future comes from a clock that is wrong or was set back. Don't let anybody wait for it.
  if (failures < free || elapsed < 0 || !remembered(origin, now)) return 0;
  const schedule = { first: second, longest: known ? longest.known : longest.stranger };
  return Math.max(0, backOffDelay(failures - free, schedule) - elapsed);
}

function remembered({ time }: Origin, now: Time): boolean {
  return now - time < memory;
}

/** Keeps the newest origins of each kind, so that unknown ones never replace known ones. */
function withOrigin(origins: readonly Origin[], origin: Origin): readonly Origin[] {
  const others = origins.filter(({ name }) => name !== origin.name);
  const all = [...others, origin];
  const surplus = all.filter(({ known }) => known === origin.known).slice(0, -maxOrigins);
  return all.filter((one) => !surplus.includes(one));
}

export function decodeLogins({ names, known, failures, times, strangersDue }: LoginsRecord): Logins {
  const origins = names.map((name, i) => ({
    name,
    known: known[i] ?? false,
    failures: failures[i] ?? 0,
    time: times[i] ?? 0,
  }));
  return { origins, strangersDue };
}

export function encodeLogins({ origins, strangersDue }: Logins): LoginsRecord {
  return {
    names: origins.map(({ name }) => name),
    known: origins.map(({ known }) => known),
    failures: origins.map(({ failures }) => failures),
    times: origins.map(({ time }) => time),
    strangersDue,
  };
}
