import { backOffDelay } from '../../platform/retry/back-off.js';
import { ClientError } from '../client-error.js';
import type { Ending } from './exchange-connection.js';

/** Milliseconds until calls try an exchange again. The pause doubles. */
const pauses = { first: 10_000, longest: 300_000 };
/** An exchange that breaks within this many milliseconds may have been cut by a proxy. */
const shortLife = 20_000;
const maxBreaks = 3;

/** What is known about whether exchanges reach one server. */
export class ExchangeSupport {
  /** The last ordinary request got no response. */
  isDown = false;
  private failures = 0;
  private breaks = 0;
  private retryAt = 0;

  /** A subscription keeps its path for long, and often follows an upgrade or a change of network, so it tries sooner. */
  mayOpen(purpose: 'call' | 'subscription'): boolean {
    if (this.isDown) return false;
    return performance.now() >= this.retryAt || (purpose === 'subscription' && this.breaks < maxBreaks);
  }

  /** `age`: milliseconds since the exchange began to open. */
  onExchangeEnd(ending: Ending, age: number): void {
    if (ending === 'orderly' || (ending === 'broken' && age >= shortLife)) this.reset();
    else if (ending === 'unopened' || (this.breaks += 1) >= maxBreaks) {
      this.retryAt = performance.now() + backOffDelay(this.failures, pauses);
      this.failures += 1;
    }
  }

  /** Learns from an ordinary request. What has failed while the server was down says nothing about exchanges. */
  async observe<T>(request: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    try {
      const response = await request;
      this.setDown(false);
      return response;
    } catch (error) {
      if (!signal?.aborted)
        this.setDown(
          ['UNREACHABLE', 'CONNECTION_LOST', 'TLS_FAILED'].includes(ClientError.from(error).reason),
        );
      throw error;
    }
  }

  private setDown(isDown: boolean): void {
    if (this.isDown) this.reset();
    this.isDown = isDown;
  }

  private reset(): void {
    this.failures = 0;
    this.breaks = 0;
    this.retryAt = 0;
  }
}
