import { newSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduleLimits, type OnCallSettings } from '../../../model/content/on-call.js';
import { feedPath } from './calendar-feeds.js';
import { onCallReasons } from './reasons.js';
import { requireSchedule } from './schedule-settings.js';
import { onCallTables } from './tables.js';

const { feed, shiftReminder } = onCallTables;

/** A person's shift reminder and calendar feeds. A feed's `schedule` is empty for their own shifts. */
export class PersonalSettings {
  constructor(private readonly context: ChatContext) {}

  async get({ accountId }: Caller): Promise<OnCallSettings> {
    const [reminder, feeds] = await read(this.context.store, [
      shiftReminder.at(accountId),
      feed.range(accountId),
    ]);
    return {
      leadMinutes: reminder?.record.leadMinutes ?? scheduleLimits.defaultLeadMinutes,
      feeds: feeds.map(({ parts: [, schedule], record }) => ({ schedule, createTime: record.createTime })),
    };
  }

  async setReminder({ accountId }: Caller, leadMinutes: number): Promise<void> {
    if (leadMinutes > scheduleLimits.maxLeadMinutes)
      throw new ChatError(onCallReasons.SHIFT_REMINDER_INVALID);
    await transactAs(this.context.store, accountId, (tx) =>
      tx.put(shiftReminder.at(accountId), { leadMinutes }),
    );
  }

  /** Returns the feed's secret path, which replaces an earlier one. */
  async createFeed({ accountId }: Caller, given: string): Promise<string> {
    const { store, random, now } = this.context;
    const schedule = given && (await requireSchedule(store, given)).record.name;
    const { code, id: hash } = newSecretCode(random);
    const orphans = await this.orphanedFeeds(accountId);
    await transactAs(store, accountId, (tx) => {
      for (const row of orphans) if (row.parts[1] !== schedule) tx.delete(row);
      tx.put(feed.at(accountId, schedule), { hash, createTime: now() });
    });
    return feedPath(accountId, code);
  }

  /** Returns whether there was such a feed. */
  async revokeFeed({ accountId }: Caller, schedule: string): Promise<boolean> {
    return transactAs(this.context.store, accountId, async (tx) => {
      const [rows] = await tx.read([feed.range(accountId)]);
      const row = rows.find(({ parts }) => parts[1] === foldUsername(schedule));
      if (row) tx.delete(row);
      tx.useReserve();
      return row !== undefined;
    });
  }

  /** The feeds of deleted schedules. Without them, a person has at most one feed more than there are schedules. */
  private async orphanedFeeds(accountId: string): Promise<readonly RowOf<typeof feed>[]> {
    const { store } = this.context;
    const rows = (await readRows(store, feed.range(accountId))).filter(({ parts }) => parts[1] !== '');
    const schedules = await read(
      store,
      rows.map(({ parts }) => tables.schedule.at(parts[1])),
    );
    return rows.filter((_, i) => !schedules[i]);
  }
}
