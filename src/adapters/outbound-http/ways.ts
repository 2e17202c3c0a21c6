// A failure on an open connection may also be this node's own: its large packets vanish, or the service refuses its address.
// So after such a failure, the next connection to that service takes another way.
import { lruCache } from '../../chat/concurrency/lru-cache.js';
import { minute } from '../../platform/time/durations.js';

/** Milliseconds without a failure after which this node connects by itself again. */
const memory = 5 * minute;

type Service = { readonly host: string; readonly port: number };

/** For each service, the failures in a row and the time of the last one. */
const failures = lruCache<string, { readonly count: number; readonly time: number }>(1_000);

export function serviceOf(url: string): Service {
  const { hostname, port, protocol } = new URL(url);
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) || (protocol === 'https:' ? 443 : 80) };
}

/** `beginTime`: of the request, by `performance.now`. Requests that fail together count once. */
export function noteFailure(service: Service, beginTime: number): void {
  const name = `${service.host} ${service.port}`;
  if (beginTime >= (failures.get(name)?.time ?? 0))
    failures.set(name, { count: failureCount(service) + 1, time: performance.now() });
}

/** Which of the other nodes goes first, from 0. Undefined: this one, which has every second turn. */
export function relayTurn(service: Service): number | undefined {
  const count = failureCount(service);
  return count % 2 === 1 ? (count - 1) / 2 : undefined;
}

function failureCount({ host, port }: Service): number {
  const { count = 0, time = -Infinity } = failures.get(`${host} ${port}`) ?? {};
  return performance.now() - time < memory ? count : 0;
}
