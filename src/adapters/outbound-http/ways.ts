// A failure on an open connection may be this node's own: its large packets vanish, or the service fails for its address.
// A request that fails or is slow starts a comparison of the ways, with probes that deliver nothing. Only if that shows a
// better way is the request sent again at once. Otherwise the next request tries the next way
// (docs/development/design/notifications.md#detours).
import { lruCache } from '../../chat/concurrency/lru-cache.js';
import { minute, second } from '../../platform/time/durations.js';
import type { AddressRules } from './address-rules.js';
import { dial, headStart, type Destination, type Detour } from './dial.js';
import { findBetter, type Probe } from './probes.js';

/** Milliseconds after a change of way until this node connects by itself again. */
const memory = 5 * minute;
/** Milliseconds between two comparisons for one service. */
const comparisonInterval = 15 * second;
/** Milliseconds after a rate limit in which only silence changes the way, because another node's address has its own quota. */
const limitMemory = minute;
/** Even ways are this node's own, and odd ones lead through each other node in turn. Enough for six other nodes. */
const wayCount = 24;

export type Delivery<Result> = {
  readonly destination: Destination;
  /** Undefined: only this node connects. */
  readonly detour: Detour | undefined;
  /** Needed if the destination has a guard. */
  readonly rules?: AddressRules;
  readonly probe: Probe;
  readonly signal?: AbortSignal;
  /** Runs once or twice, and never throws. `turn`: as in `Destination`. */
  readonly send: (turn: number | undefined, signal: AbortSignal) => Promise<Result>;
  /** Whether another node might have done better. Never true for a rate limit. */
  readonly hasFailed: (result: Result) => boolean;
  readonly isLimited: (result: Result) => boolean;
};

type Timed = { readonly way: number; readonly time: number };

/** By service. */
const ways = lruCache<string, Timed>(1_000);
const limitTimes = lruCache<string, number>(1_000);
const comparisons = lruCache<string, Timed & { readonly better: Promise<number | undefined> }>(1_000);

export function serviceOf(url: string): Destination {
  const { hostname, port, protocol } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, '');
  return { host, port: Number(port) || (protocol === 'https:' ? 443 : 80), protocol };
}

/** Sends a request, and once more if its way turns out to be broken while another one works. */
export async function sendByBestWay<Result>(delivery: Delivery<Result>): Promise<Result> {
  const { destination, detour, signal, isLimited } = delivery;
  const name = `${destination.host} ${destination.port}`;
  const send: Delivery<Result>['send'] = async (turn, ending) => {
    const result = await delivery.send(turn, ending);
    if (isLimited(result)) limitTimes.set(name, performance.now());
    return result;
  };
  const wasLimited = (): boolean => performance.now() - (limitTimes.get(name) ?? -Infinity) < limitMemory;
  const hasFailed = (result: Result): boolean => delivery.hasFailed(result) && !wasLimited();
  let ending = new AbortController();
  // `AbortSignal.any` would leave a reference in the caller's long-lived signal for each request.
  const end = (): void => ending.abort();
  if (signal?.aborted) end();
  signal?.addEventListener('abort', end);
  let timer: NodeJS.Timeout | undefined;
  try {
    if (!detour) return await send(undefined, ending.signal);
    const way = wayTo(name);
    let sending = send(turnOf(way), ending.signal);
    const isFine = sending.then((result) => !hasFailed(result) || signal?.aborted === true);
    const slowness = new Promise<false>((resolve) => (timer = setTimeout(resolve, headStart, false)));
    if (await Promise.race([isFine, slowness])) return await sending;
    const comparison = betterWay(name, way, delivery, detour);
    const better = await Promise.race([isFine.then(async (is) => (is ? undefined : comparison)), comparison]);
    if (better !== undefined && !signal?.aborted) {
      end();
      ending = new AbortController();
      sending = send(turnOf(better), ending.signal);
    }
    const result = await sending;
    // Requests that fail together count once.
    if (hasFailed(result) && wayTo(name) === (better ?? way)) useWay(name, (better ?? way) + 1);
    return result;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', end);
  }
}

/** Requests share a comparison, so a burst costs no more probes than one request. */
async function betterWay(
  name: string,
  way: number,
  { destination, rules, probe }: Pick<Delivery<unknown>, 'destination' | 'rules' | 'probe'>,
  detour: Detour,
): Promise<number | undefined> {
  const [last, time] = [comparisons.get(name), performance.now()];
  if (last && time - last.time < comparisonInterval) return last.way === way ? last.better : undefined;
  const probeBy = (one: number) => async (signal: AbortSignal) =>
    probe(await dial({ ...destination, turn: turnOf(one), isProbe: true }, rules, detour, signal), signal);
  // Two others, because two of five nodes may be faulty.
  const others = [way + 1, way + (turnOf(way) === undefined ? 3 : 2)].map((one) => one % wayCount);
  const better = findBetter(probeBy(way), others.map(probeBy)).then((index) => {
    const found = index === undefined ? undefined : others[index];
    if (found !== undefined) useWay(name, found);
    return found;
  });
  comparisons.set(name, { way, time, better });
  return better;
}

function wayTo(name: string): number {
  const { way = 0, time = -Infinity } = ways.get(name) ?? {};
  return performance.now() - time < memory ? way : 0;
}

function useWay(name: string, way: number): void {
  ways.set(name, { way: way % wayCount, time: performance.now() });
}

function turnOf(way: number): number | undefined {
  return way % 2 === 1 ? (way - 1) / 2 : undefined;
}
