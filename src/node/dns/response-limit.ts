import { RateLimit, type Rate } from '../../chat/concurrency/rate-limit.js';
import { sourceNetwork } from '../../rpc/limits/client-address.js';

/** Resolvers cache, so even a large one stays far below `network`. */
export const responseRates = {
  network: { burst: 400, perMinute: 100 * 60 },
  /** Also holds when a flood has more sources than can be remembered. */
  total: { burst: 4_000, perMinute: 2_000 * 60 },
  malformed: { burst: 50, perMinute: 5 * 60 },
} satisfies Record<string, Rate>;
const maxNetworks = 10_000;

/**
 * Limits responses over UDP, where the sender's address can be forged. A valid query over the limit is never dropped,
 * or forging a resolver's address would lock its users out. It gets a truncated response, which is no longer than the
 * query, and a real resolver then asks over TCP.
 */
export class ResponseLimit {
  private readonly networks: RateLimit;
  private readonly total: RateLimit;
  private readonly malformed: RateLimit;

  constructor(now: () => number) {
    this.networks = new RateLimit(responseRates.network, now, maxNetworks);
    this.total = new RateLimit(responseRates.total, now, 1);
    this.malformed = new RateLimit(responseRates.malformed, now, maxNetworks);
  }

  /** Whether a valid query gets its records. */
  allowsAnswer(address: string): boolean {
    return take(this.networks, sourceNetwork(address)) && take(this.total, '');
  }

  /** Whether an invalid query gets its error. Silence ends a loop with a service that responds to everything. */
  allowsError(address: string): boolean {
    return take(this.malformed, sourceNetwork(address));
  }
}

function take(limit: RateLimit, name: string): boolean {
  if (limit.delay(name) > 0) return false;
  limit.take(name);
  return true;
}
