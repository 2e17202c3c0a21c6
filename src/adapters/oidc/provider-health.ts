/** What the log and the metrics tell about a provider. */
export type ProviderLogger = {
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
};

export type Outcome = 'ok' | 'down' | 'denied' | 'failed';

/** Counts what comes of calls to a provider. Logs the first failure of several, and that it is over. */
export class ProviderHealth {
  readonly counts: Record<Outcome, number> = { ok: 0, down: 0, denied: 0, failed: 0 };
  private isDown = false;

  constructor(
    private readonly provider: string,
    private readonly logger: ProviderLogger,
  ) {}

  /** Whether the last call got no valid answer. */
  get down(): boolean {
    return this.isDown;
  }

  note(outcome: Outcome, error?: unknown): void {
    const { provider, logger } = this;
    this.counts[outcome] += 1;
    if (outcome === 'down') {
      if (!this.isDown) logger.warn({ err: error, provider }, 'a provider of sign-ins does not answer');
      this.isDown = true;
      return;
    }
    if (outcome === 'failed')
      logger.warn(
        { err: error, provider },
        "a sign-in failed because the identity provider's response is invalid",
      );
    if (outcome === 'ok' && this.isDown) {
      logger.info({ provider }, 'the identity provider is responding again');
      this.isDown = false;
    }
  }
}
