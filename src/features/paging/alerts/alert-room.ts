import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import { reserveShares } from '../../../chat/store-access/reserve-shares.js';
import type { AlertRecord } from './alert-record.js';

/** A bot that makes more commits than this on one node floods. */
const calmRate = { burst: 20, perMinute: 1 };

/** Decides how much of a full store's reserve a source's next step may use. It limits nothing while the store has room. */
export class AlertRoom {
  private readonly steps: RateLimit;

  constructor(elapsed: () => number) {
    this.steps = new RateLimit(calmRate, elapsed);
  }

  /** Holdfast's own alerts must be able to report that others are refused. An alert that is only posted waits like chat. */
  shareForStep(botId: string, before: AlertRecord | undefined, after: AlertRecord): number {
    if (botId === systemAccountId) return 1;
    const isWaiting = after.pageTime > 0 || (before?.pageTime ?? 0) > 0;
    return after.urgentAction === 'ring' || after.urgentSeq > 0 || isWaiting ? this.shareOf(botId) : 0;
  }

  shareOf(botId: string): number {
    return this.steps.delay(botId) > 0 ? reserveShares.flood : reserveShares.page;
  }

  /** Call this for each successful commit that had a share. Refused ones don't count, so a flood still gets one through now and then. */
  count(botId: string): void {
    this.steps.take(botId);
  }
}
