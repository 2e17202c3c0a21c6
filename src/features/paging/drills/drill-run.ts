import type { ChatContext } from '../../../chat/context/chat-context.js';
import { findProfile } from '../../../chat/people/account-lookup.js';
import { readRowPages } from '../../../chat/store-access/read-rows.js';
import { defaultPolicy } from '../../../model/content/urgent.js';
import { drillLimits } from '../../../model/drill.js';
import { hashOf } from '../../messaging/notifications/outbox/deliveries.js';
import type { Dispatch } from '../../messaging/notifications/outbox/dispatch.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import type { DrillChannel, DrillChannels } from './drill-channels.js';
import { forgetResult, readDeliveries } from './drill-rows.js';
import { drillTables, type DrillRecord, type DrillResultRecord } from './tables.js';

const repeatInterval = defaultPolicy.repeatSeconds * 1_000;
const lastAttempt = Math.ceil(drillLimits.ringPeriod / repeatInterval);
const pageSize = 500;

type Dependencies = {
  readonly context: ChatContext;
  readonly channels: DrillChannels;
  readonly outbox: Outbox;
};

/**
 * One drill on the leader. As for an urgent message, the push is repeated and the email is sent once. The attempt follows
 * from the drill's age, so the next leader needs no stored progress.
 */
export class DrillRun {
  /** The numbers of the latest attempts that were added to the outbox, and that have ended there. */
  private readonly begun: Record<DrillChannel, number> = { push: 0, email: 0 };
  private readonly ended: Record<DrillChannel, number> = { push: 0, email: 0 };
  private readonly silenced = new Set<string>();

  constructor(
    private readonly dependencies: Dependencies,
    private readonly drill: DrillRecord,
  ) {}

  get isOver(): boolean {
    return !this.isRinging && this.ended.push === lastAttempt && (!this.drill.email || this.ended.email > 0);
  }

  private get isRinging(): boolean {
    return this.dependencies.context.now() < this.drill.createTime + drillLimits.ringPeriod;
  }

  /** Adds the attempt that is due to the outbox, if any. It replaces the retries of the one before. */
  advance(channel: DrillChannel): void {
    const { context, channels, outbox } = this.dependencies;
    const { drill, begun, ended } = this;
    const repeats = channel === 'push' ? Math.floor((context.now() - drill.createTime) / repeatInterval) : 0;
    const number = Math.max(1, Math.min(1 + repeats, lastAttempt));
    if (number <= begun[channel]) return;
    begun[channel] = number;
    const attempt = { drill, channel, number, contacted: new Set<string>() };
    let isRetry = false;
    const send = async (dispatch: Dispatch): Promise<void> => {
      if (isRetry && number < begun[channel]) return;
      for await (const rows of this.rows()) {
        if (dispatch.stopsEarly()) return;
        const open = rows.filter(
          ({ accountId, answerTime }) =>
            dispatch.isOpen(accountId, channel) && (!isRetry || answerTime === null),
        );
        await channels.send(dispatch, attempt, await this.withAccounts(await this.addressed(channel, open)));
      }
      isRetry = true;
    };
    const id = `drill ${drill.id} ${drill.createTime} ${channel} ${number}`;
    void outbox.add({ kind: 'drill', id, send }).then((hasEnded) => {
      if (hasEnded) ended[channel] = Math.max(ended[channel], number);
      else if (begun[channel] === number) begun[channel] -= 1;
    });
  }

  async silenceAnswered(): Promise<void> {
    const { channels, outbox } = this.dependencies;
    const { drill, silenced } = this;
    for await (const rows of this.rows()) {
      const ids = rows
        .filter((row) => row.reach === 'pushed' && row.answerTime !== null && !silenced.has(row.accountId))
        .map(({ accountId }) => accountId);
      if (ids.length === 0) continue;
      for (const id of ids) silenced.add(id);
      const id = `end of drill ${drill.id} ${drill.createTime} ${hashOf(ids.join())}`;
      const send = async (dispatch: Dispatch): Promise<void> => channels.silence(dispatch, drill, ids);
      void outbox.add({ kind: 'withdrawal', id, send }).then((hasEnded) => {
        if (!hasEnded) for (const one of ids) silenced.delete(one);
      });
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
    const deliveries = await readDeliveries(this.dependencies.context.store, this.drill.id, rows);
    return rows.filter(
      ({ accountId }) =>
        !deliveries.get(accountId)?.some(({ method, result }) => method === 'email' && result !== 'failed'),
    );
  }

  /** An account's deletion may have come before its row was written. */
  private async withAccounts(rows: readonly DrillResultRecord[]): Promise<readonly string[]> {
    const { store } = this.dependencies.context;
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
    for await (const page of readRowPages(this.dependencies.context.store, range, pageSize))
      yield page.map(({ record }) => record);
  }
}
