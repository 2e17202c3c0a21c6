import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import type { Time } from '../../../chat/context/types.js';
import type { Access } from '../../../chat/membership/access.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { alertLimits } from '../../../model/content/alert-limits.js';
import type { ReportLimits } from '../../../model/content/on-call-report.js';
import { day } from '../../../platform/time/durations.js';
import type { RetentionOptions } from '../../workspace/retention/retention.js';
import { readHistory, type PastAlert } from '../escalation/alert-history.js';

const alertsPerRead = 50;

/** An alert has paged a person, for the first time. */
export type PastPage = { readonly accountId: string; readonly time: Time };

export type PageLimits = Pick<ReportLimits, 'channelCount' | 'retention' | 'pagesStartTime'>;

/** The pages of the alerts that a person can read in their channels. */
export class PastPages {
  constructor(
    private readonly parts: Pick<Core, 'context' | 'accesses'>,
    private readonly retention: RetentionOptions,
  ) {}

  /** Calls `take` for each page of the alerts that began in a period. An alert can page hundreds, so none are collected. */
  async read(
    readerId: string,
    { since, until }: { readonly since: Time; readonly until: Time },
    take: (page: PastPage) => void,
    signal?: AbortSignal,
  ): Promise<PageLimits> {
    const { context, accesses } = this.parts;
    const channels = (await readOwnGroups(context.store, accesses, readerId)).groups.map((one) => one.access);
    const period = { since, until, position: undefined };
    const found = await readHistory(context.store, channels, period, alertLimits.maxCounted + 1);
    const counted = found.slice(0, alertLimits.maxCounted);
    const byChannel = new Map(channels.map(({ id }) => [id, [] as PastAlert[]]));
    for (const alert of counted) byChannel.get(alert.conversationId)?.push(alert);
    for (const channel of channels) {
      const alerts = byChannel.get(channel.id) ?? [];
      for (let at = 0; at < alerts.length; at += alertsPerRead) {
        for (const page of await this.pagesOf(channel, alerts.slice(at, at + alertsPerRead))) take(page);
        await yieldToEventLoop();
        signal?.throwIfAborted();
      }
    }
    return {
      channelCount: channels.length,
      retention: await this.mayHaveDeleted(channels, since),
      ...(found.length > counted.length && { pagesStartTime: counted.at(-1)?.createTime ?? until }),
    };
  }

  private async pagesOf(channel: Access, alerts: readonly PastAlert[]): Promise<readonly PastPage[]> {
    const { context, accesses } = this.parts;
    const lists = await read(
      context.store,
      alerts.map(({ seq }) => tables.urgentRecipients.range(channel.id, seq)),
    );
    // Only the timeline says when an alert reached the people who were added later.
    const timelines = await read(
      context.store,
      alerts.map(({ seq }, i) =>
        lists[i]?.some(({ parts: [, , step] }) => step > 0)
          ? tables.timelineEntry.range(channel.id, seq)
          : undefined,
      ),
    );
    const pages = alerts.flatMap(({ createTime }, i) => {
      const deliveries = timelines[i]?.map(({ record }) => record).filter(({ method }) => method) ?? [];
      const firstTimes = new Map(deliveries.reverse().map(({ recipient, time }) => [recipient, time]));
      const numbers = new Set(lists[i]?.flatMap(({ record }) => record.numbers));
      return [...numbers].map((number) => ({ number, time: firstTimes.get(number) ?? createTime }));
    });
    const people = await accesses.membersIn(channel, [], [...new Set(pages.map(({ number }) => number))]);
    return pages.flatMap(({ number, time }) => {
      const { accountId, deleted } = people(number);
      return deleted || accountId === '' ? [] : { accountId, time };
    });
  }

  private async mayHaveDeleted(channels: readonly Access[], since: Time): Promise<boolean> {
    const { store, now } = this.parts.context;
    const { maxAge = Infinity, maxMessages = Infinity } = this.retention;
    const groups = await read(
      store,
      channels.map(({ id }) => tables.group.at(id)),
    );
    return channels.some(({ head }, i) => {
      const { retentionDays = 0, createTime = 0 } = groups[i]?.record ?? {};
      const oldest = now() - Math.min(maxAge, retentionDays > 0 ? retentionDays * day : Infinity);
      return Math.max(since, createTime) < oldest || head.seq > maxMessages;
    });
  }
}
