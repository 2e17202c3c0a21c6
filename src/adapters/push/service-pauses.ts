import { lruCache } from '../../chat/concurrency/lru-cache.js';
import { backOffDelay } from '../../platform/retry/back-off.js';

/** Milliseconds after the first failure in a row, and at most. */
const pauses = { first: 1_000, longest: 300_000 };
/** Number of endpoints that fail, and none that works, before the whole service is left alone. */
const several = 3;
/** Milliseconds after which others ask again while one call tries a service. */
const trialPause = 3_000;
/** Number of endpoints and of services that are remembered. Those forgotten are only tried earlier. */
const most = 10_000;

type Failing = { readonly failures: number; readonly until: number };

type Service = Failing & {
  /** Endpoints that have failed since one has worked. */
  readonly doubts: ReadonlySet<string>;
  /** The endpoint whose call finds out whether the service works again. */
  readonly trial: string | undefined;
};

const working: Service = { failures: 0, until: 0, doubts: new Set(), trial: undefined };

/**
 * When each push service can be tried again. Limits are those of one endpoint at first (UnifiedPush, Apple), so one device
 * delays no other. A service of which several endpoints fail is left alone, and then tried with one call: if it is silent,
 * it holds up nobody else. Each failure in a row doubles the pause.
 */
export class ServicePauses {
  private readonly endpoints = lruCache<string, Failing>(most);
  private readonly retryTimes = lruCache<string, number>(most);
  private readonly services = lruCache<string, Service>(most);

  /** `elapsed`: milliseconds of a monotonic clock. */
  constructor(private readonly elapsed: () => number) {}

  /** Milliseconds; 0: now. */
  of(endpoint: string): number {
    const now = this.elapsed();
    const { until, trial } = this.service(endpoint);
    const own = this.endpoints.get(endpoint)?.until ?? 0;
    return Math.max(0, own - now, until - now, trial === undefined ? 0 : trialPause);
  }

  /** Milliseconds that remain of the pause for which the service itself has asked this endpoint. */
  requested(endpoint: string): number {
    return Math.max(0, (this.retryTimes.get(endpoint) ?? 0) - this.elapsed());
  }

  /** The same as `of`. If that is 0, the call must follow, and `answered` or `failed`. */
  begin(endpoint: string): number {
    const pause = this.of(endpoint);
    const service = this.service(endpoint);
    if (pause === 0 && service.failures > 0)
      this.services.set(originOf(endpoint), { ...service, trial: endpoint });
    return pause;
  }

  /** The service has answered, whatever it thinks of the message. */
  answered(endpoint: string): void {
    this.endpoints.delete(endpoint);
    this.services.delete(originOf(endpoint));
  }

  /** `wanted`: milliseconds for which the service has asked. Returns the pause. */
  failed(endpoint: string, wanted = 0): number {
    if (wanted > 0) this.retryTimes.set(endpoint, this.elapsed() + wanted);
    const before = this.service(endpoint);
    const own = this.after(this.endpoints.get(endpoint), wanted);
    this.endpoints.set(endpoint, own);
    const doubts = new Set([...before.doubts, endpoint].slice(0, several));
    const isTrial = before.trial === endpoint;
    const isDown = isTrial || doubts.size >= several;
    this.services.set(originOf(endpoint), {
      ...(isDown ? this.after(before, wanted) : before),
      doubts,
      trial: isTrial ? undefined : before.trial,
    });
    return this.of(endpoint);
  }

  private after(before: Failing = working, wanted: number): Failing {
    const now = this.elapsed();
    const { failures, until } = before;
    // Calls that were running when the pause began tell nothing new.
    if (until > now) return { failures, until: Math.max(until, now + wanted) };
    const pause = Math.max(wanted, backOffDelay(failures, pauses));
    return { failures: failures + 1, until: now + pause };
  }

  private service(endpoint: string): Service {
    return this.services.get(originOf(endpoint)) ?? working;
  }
}

function originOf(endpoint: string): string {
  return new URL(endpoint).origin;
}
