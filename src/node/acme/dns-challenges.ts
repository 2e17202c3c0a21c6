import { ttls } from '../dns/answer.js';
import type { AcmeStore } from './acme-store.js';

/** Milliseconds for which one read of the store, or its failure, serves all queries. They count from its start. */
const maxAge = 500;
/** Milliseconds after storing a challenge, by when no node or resolver has earlier values. Resolvers round TTLs up. */
export const challengeDelay = maxAge + (ttls.challenge + 1) * 1_000;

/** The TXT values for DNS-01, which the ordering node has written to the wildcard's order. */
export class DnsChallenges {
  private last: { readonly began: number; readonly values: Promise<readonly string[]> } | undefined;

  constructor(
    private readonly store: Pick<AcmeStore, 'readOrder'>,
    private readonly wildcard: string,
    private readonly elapsed: () => number,
  ) {}

  /** Throws while the store is unavailable. */
  async values(): Promise<readonly string[]> {
    const now = this.elapsed();
    if (!this.last || now - this.last.began >= maxAge) this.last = { began: now, values: this.read() };
    return this.last.values;
  }

  private async read(): Promise<readonly string[]> {
    const { keyAuthorization } = await this.store.readOrder(this.wildcard);
    return keyAuthorization.split(' ').filter(Boolean);
  }
}
