import { createHash } from 'node:crypto';
import { ICalCalendar, ICalEventTransparency } from 'ical-generator';
import { idOfCode } from '../../chat/auth/secrets/secret-code.js';
import { yieldToEventLoop } from '../../chat/concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { readAccounts } from '../../chat/people/account-lookup.js';
import { readAllSchedules, readAvailable, readRotas } from '../../chat/people/schedule-lookup.js';
import { readRows } from '../../chat/store-access/read-rows.js';
import { day } from '../../model/content/durations.js';
import { Coverage } from './coverage.js';
import { onCallTables } from './tables.js';

export const calendarPath = '/calendar/';
const pathForm = /^\/calendar\/([\w-]{22})([\w-]{22})\.ics$/;

/** Days before and after now that a feed covers. */
const [daysBack, daysAhead] = [14, 180];

/** `schedule`: empty for the person's own shifts. */
export type Feed = { readonly accountId: string; readonly schedule: string };

export function feedPath(accountId: string, code: string): string {
  return `${calendarPath}${accountId}${code}.ics`;
}

/** Shifts in the iCalendar format (RFC 5545), for calendar apps, which can't sign in. */
export class CalendarFeeds {
  constructor(private readonly context: ChatContext) {}

  /** Undefined unless the path is a current secret of somebody who may read schedules now. */
  async find(path: string): Promise<Feed | undefined> {
    const { store } = this.context;
    const [, accountId, code = ''] = pathForm.exec(path) ?? [];
    if (accountId === undefined) return undefined;
    const rows = await readRows(store, onCallTables.feed.range(accountId));
    const row = rows.find(({ record }) => record.hash === idOfCode(code));
    if (!row || !(await readAvailable(store, [accountId])).has(accountId)) return undefined;
    const [account] = await readAccounts(store, [accountId]);
    return account && account.record.role !== 'guest' ? { accountId, schedule: row.parts[1] } : undefined;
  }

  /** A deleted schedule has an empty calendar, because apps keep showing the old events after an error. */
  async render({ accountId, schedule }: Feed): Promise<string> {
    const { store } = this.context;
    const now = this.context.now();
    const from = now - daysBack * day;
    const calendar = new ICalCalendar({
      name: schedule ? `On call: @${schedule}` : 'My on-call shifts',
      prodId: { company: 'Holdfast', product: 'On-call', language: 'EN' },
      ttl: 3_600,
    });
    const records = (await readAllSchedules(store)).filter(
      ({ name }) => schedule === '' || name === schedule,
    );
    for (const rota of await readRotas(store, records, 0)) {
      if (schedule === '' && !rota.participants(from).includes(accountId)) continue;
      const coverage = await Coverage.of(store, rota);
      const { name } = rota.schedule;
      for (const shift of coverage.shifts(from, now + daysAhead * day)) {
        if (schedule === '' && shift.accountId !== accountId) continue;
        const identity = [accountId, schedule, name, shift.accountId, shift.start].join();
        calendar.createEvent({
          id: `${createHash('sha256').update(identity).digest('hex').slice(0, 32)}@holdfast`,
          start: new Date(shift.start),
          end: new Date(shift.end),
          stamp: new Date(now),
          summary: schedule ? `${coverage.nameOf(shift.accountId)} on call: @${name}` : `On call: @${name}`,
          // A week on call must not block every meeting.
          transparency: ICalEventTransparency.TRANSPARENT,
        });
      }
      await yieldToEventLoop();
    }
    return `${calendar.toString()}\r\n`;
  }
}
