import type { ChatContext } from '../../../chat/context/chat-context.js';
import { findProfile } from '../../../chat/people/account-lookup.js';
import { readRowPages } from '../../../chat/store-access/read-rows.js';
import { defaultPolicy } from '../../../model/content/urgent.js';
import { drillLimits } from '../../../model/drill.js';
import { retryDelays } from '../../messaging/notifications/pager.js';
import type { DrillChannel, DrillChannels } from './drill-channels.js';
import { forgetResult, readDeliveries } from './drill-rows.js';
import { drillTables } from './tables.js';
import type { DrillRecord, DrillResultRecord } from './tables.js';

const repeatInterval = defaultPolicy.repeatSeconds * 1_000;
const lastAttempt = Math.ceil(drillLimits.ringPeriod / repeatInterval);
const pageSize = 500;

/** The latest attempt by one channel. `retry`: the people for whom it failed. */
type Progress = {
  readonly number: number;
  readonly failures: number;
  readonly retry: ReadonlySet<string>;
  readonly retryTime: number;
};

const notBegun: Progress = { number: 0, failures: 0, retry: new Set(), retryTime: 0 };

/**
 * One drill on the leader. As for an urgent message, the push is repeated, the email is sent once, and each channel has
 * its own retries. The attempt follows from the drill's age, so the next leader needs no stored progress.
 */
export class DrillRun {
  private readonly progress: Record<DrillChannel, Progress> = { push: notBegun, email: notBegun };
  private readonly silenced = new Set<string>();

  constructor(
    private readonly context: ChatContext,
    private readonly channels: DrillChannels,
    private readonly drill: DrillRecord,
  ) {}

  get isOver(): boolean {
    const { push, email } = this.progress;
    const isMailed = !this.drill.email || (email.number > 0 && email.retry.size === 0);
    return !this.isRinging && push.number === lastAttempt && push.retry.size === 0 && isMailed;
  }

  /** Infinity if nothing waits for a retry. */
  get retryTime(): number {
    return Math.min(
      ...Object.values(this.progress).map((one) => (one.retry.size > 0 ? one.retryTime : Infinity)),
    );
  }

  private get isRinging(): boolean {
    return this.context.now() < this.drill.createTime + drillLimits.ringPeriod;
  }

  /** Sends the attempt or the retry that is due, if any. */
  async advance(channel: DrillChannel, isWanted: () => boolean, signal: AbortSignal): Promise<void> {
    const { context, channels, drill } = this;
    const last = this.progress[channel];
    const repeats = channel === 'push' ? Math.floor((context.now() - drill.createTime) / repeatInterval) : 0;
    const number = Math.max(1, last.number, Math.min(1 + repeats, lastAttempt));
    const isNew = number > last.number;
    if (!isNew && (last.retry.size === 0 || context.now() < last.retryTime)) return;
    const failures = isNew ? 0 : last.failures;
    const delay = retryDelays[failures];
    const retry = new Set<string>();
    for await (const rows of this.rows()) {
      if (!isWanted()) return;
      const due = isNew
        ? await this.addressed(channel, rows)
        : rows.filter(({ accountId, answerTime }) => last.retry.has(accountId) && answerTime === null);
      const attempt = { drill, channel, number, isLast: delay === undefined };
      const failed = await channels.send(attempt, await this.withAccounts(due), signal);
      if (delay !== undefined) for (const id of failed) retry.add(id);
    }
    this.progress[channel] = {
      number,
      failures: failures + 1,
      retry,
      retryTime: context.now() + (delay ?? 0),
    };
  }

  async silenceAnswered(): Promise<void> {
    for await (const rows of this.rows()) {
      const ids = rows
        .filter(
          (row) => row.reach === 'pushed' && row.answerTime !== null && !this.silenced.has(row.accountId),
        )
        .map(({ accountId }) => accountId);
      if (ids.length > 0 && (await this.channels.silence(this.drill, ids)))
        for (const id of ids) this.silenced.add(id);
    }
  }

  /** Each method is tried once even after an answer or a long downtime, because the report is about the methods. */
  private async addressed(
    channel: DrillChannel,
    rows: readonly DrillResultRecord[],
  ): Promise<readonly DrillResultRecord[]> {
    if (channel === 'push')
      return rows.filter(
        ({ reach, answerTime }) =>
          reach === 'pending' || (answerTime === null && (this.isRinging || reach === 'unreachable')),
      );
    const deliveries = await readDeliveries(this.context.store, this.drill.id, rows);
    return rows.filter(
      ({ accountId }) =>
        !deliveries.get(accountId)?.some(({ method, result }) => method === 'email' && result !== 'failed'),
    );
  }

  /** An account's deletion may have come before its row was written. */
  private async withAccounts(rows: readonly DrillResultRecord[]): Promise<readonly string[]> {
    const { store } = this.context;
    const ids = await Promise.all(
      rows.map(async ({ accountId }) => {
        if (await findProfile(store, accountId)) return [accountId];
        await forgetResult(store, this.drill.id, accountId);
        return [];
      }),
    );
    return ids.flat();
  }

  private async *rows(): AsyncGenerator<readonly DrillResultRecord[]> {
    const range = drillTables.result.range(this.drill.id);
    for await (const page of readRowPages(this.context.store, range, pageSize))
      yield page.map(({ record }) => record);
  }
}
