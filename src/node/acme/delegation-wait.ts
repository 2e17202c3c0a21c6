import dns from 'node:dns';
import { isWildcard } from '../../adapters/acme/certificate-authority.js';
import type { Time } from '../../chat/context/types.js';
import { formatAddress, type Address } from '../../cluster/etcd-supervisor/peers.js';
import { hour } from '../../platform/time/durations.js';
import type { OrderRecord } from './acme-tables.js';

/** All in milliseconds. */
const lookupInterval = 10_000;
const lookupTimeout = 3_000;
/** Failed attempts after which they are made daily instead of hourly. */
const hourlyAttempts = 24;

export type DelegationWaitOptions = {
  readonly zone: string;
  /** This node's name in the zone, which the nodes list among their NS records. */
  readonly ownName: string;
  /** As `lookUpNameServers`. */
  readonly lookUp: (zone: string, signal: AbortSignal) => Promise<readonly string[]>;
  /** The service's clock, and a monotonic one. */
  readonly now: () => Time;
  readonly elapsed: () => number;
};

/**
 * Puts off the first order for the wildcard until the zone is delegated, because the CA limits failed validations. This
 * machine's resolver may see another DNS than the CA does, so it only makes attempts rare.
 */
export class DelegationWait {
  /** Why the last order was put off, and until when at most. */
  waiting: { readonly reason: string; readonly until: Time } | undefined;
  private found: 'delegated' | 'missing' | 'unknown' = 'unknown';
  private nextLookup = -Infinity;
  private since: Time | undefined;

  constructor(private readonly options: DelegationWaitOptions) {}

  async isOver({ requested, failures, attemptTime }: OrderRecord, signal: AbortSignal): Promise<boolean> {
    const { zone, now } = this.options;
    const isOperator = requested && failures === 0;
    if (!isOperator) await this.look(signal);
    this.since ??= now();
    const last = Math.max(attemptTime, this.found === 'missing' ? this.since : 0);
    const until = Math.round(last + (failures < hourlyAttempts ? hour : 24 * hour));
    const reason =
      this.found === 'missing'
        ? `${zone} is not delegated to the nodes yet, so create its NS records`
        : `the NS records of ${zone} cannot be looked up, so check that port 53 of the nodes is reachable`;
    const isOver = isOperator || this.found === 'delegated' || now() >= until;
    this.waiting = isOver ? undefined : { reason, until };
    return isOver;
  }

  private async look(signal: AbortSignal): Promise<void> {
    const { zone, ownName, lookUp, elapsed } = this.options;
    if (elapsed() < this.nextLookup) return;
    try {
      const names = await lookUp(zone, signal);
      this.found = names.some((name) => name.toLowerCase() === ownName) ? 'delegated' : 'missing';
    } catch {
      this.found = 'unknown';
    }
    this.nextLookup = elapsed() + lookupInterval;
  }
}

/** Whether a missing certificate is the first wildcard, on about the first day of a switch. It alerts nobody yet. */
export function awaitsSwitch(status: { name: string; shared: boolean; failures: number }): boolean {
  return isWildcard(status.name) && !status.shared && status.failures < hourlyAttempts;
}

/** Asks this machine's resolver, unless `server` names another. Throws unless the answer is definite. */
export async function lookUpNameServers(
  zone: string,
  signal: AbortSignal,
  server?: Address,
): Promise<readonly string[]> {
  const resolver = new dns.promises.Resolver({ timeout: lookupTimeout, tries: 1 });
  resolver.setServers(server ? [formatAddress(server)] : dns.getServers());
  const cancel = () => resolver.cancel();
  signal.addEventListener('abort', cancel);
  try {
    return await resolver.resolveNs(zone);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === dns.NOTFOUND || code === dns.NODATA) return [];
    throw error;
  } finally {
    signal.removeEventListener('abort', cancel);
  }
}
