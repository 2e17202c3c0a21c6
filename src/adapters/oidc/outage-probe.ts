import { StatusError, outageIn } from './bounded-fetch.js';
import type { ProviderHealth } from './provider-health.js';

/** Milliseconds between probes of a working token endpoint. Providers log each of them as a failed refresh. */
export const tokenProbeInterval = 60_000;

type OutageProbeDependencies = {
  readonly fetchDiscovery: () => Promise<unknown>;
  readonly refresh: (token: string) => Promise<unknown>;
  readonly health: Pick<ProviderHealth, 'note'>;
  readonly now: () => number;
};

/** Finds out whether a provider is down. A cache can serve its discovery document long after sign-ins have stopped. */
export class OutageProbe {
  private isDown = false;
  private tokenProbeTime = -Infinity;
  /** The token endpoint has properly refused the made-up token before. */
  private hasRefused = false;

  constructor(private readonly parts: OutageProbeDependencies) {}

  /** Whether the provider is down. Never throws. */
  async run(): Promise<boolean> {
    const { fetchDiscovery, health } = this.parts;
    const wasDown = this.isDown;
    try {
      await fetchDiscovery();
      await this.probeTokenEndpoint();
      this.isDown = false;
    } catch (error) {
      this.isDown = outageIn(error) !== undefined && !hasStatus(error, 429);
      if (this.isDown) health.note('down', error);
    }
    // A probe that succeeds must not hide the failures of other calls.
    if (wasDown && !this.isDown) health.note('ok');
    return this.isDown;
  }

  private async probeTokenEndpoint(): Promise<void> {
    const { refresh, now } = this.parts;
    if (!this.isDown && Math.abs(now() - this.tokenProbeTime) < tokenProbeInterval) return;
    this.tokenProbeTime = now();
    try {
      await refresh('holdfast-outage-probe');
      this.hasRefused = true;
    } catch (error) {
      // A provider that always fails at a malformed token would otherwise count as down for ever.
      if (this.hasRefused || !hasStatus(error, 500)) throw error;
    }
  }
}

function hasStatus(error: unknown, status: number): boolean {
  const outage = outageIn(error);
  return outage instanceof StatusError && outage.status === status;
}
