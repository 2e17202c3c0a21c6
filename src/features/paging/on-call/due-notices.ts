import type { Time } from '../../../chat/context/types.js';
import type { RotaShift } from '../../../chat/people/rota.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import type { NoticeKind } from '../../../model/notice.js';
import { minute } from '../../../platform/time/durations.js';
import type { Coverage } from './coverage.js';
import type { FoundWarning } from './schedule-warnings.js';

/** After a shorter break, the same duty goes on. It is less than a day, so that a 23-hour day counts as a break. */
const shortestBreak = 20 * 60 * minute;
/** How long a reminder outlasts the start of its shift, so that a failover at that moment doesn't swallow it. */
const grace = 15 * minute;

/** A notice that a person should have now. Another `eventId` notifies them again. `personId`: whom it is about. */
export type DueNotice = {
  readonly kind: NoticeKind;
  readonly accountId: string;
  readonly personId: string;
  readonly eventId: string;
  readonly startTime: Time;
};

/** The reminders of shifts, and when they next change. `leadOf`: minutes before a shift; 0: the person wants none. */
export function dueReminders(
  coverage: Coverage,
  leadOf: (accountId: string) => number,
  now: Time,
): { readonly notices: readonly DueNotice[]; readonly nextChange: Time } {
  const horizon = now + scheduleLimits.maxLeadMinutes * minute + shortestBreak;
  const shifts = coverage.shifts(now - grace - shortestBreak, horizon);
  const notices = new Map<string, DueNotice>();
  const latest = new Map<string, RotaShift>();
  let nextChange = Infinity;
  // The latest start before the current shift's.
  let earlierStart = -Infinity;
  for (const [i, shift] of shifts.entries()) {
    const { accountId, start } = shift;
    const previous = shifts[i - 1];
    if (previous && previous.start < start) earlierStart = previous.start;
    const own = latest.get(accountId);
    latest.set(accountId, shift);
    const isSameTurn =
      own?.layer === shift.layer && own?.turn === shift.turn && own?.override === shift.override;
    const goesOn = own && start - own.end < shortestBreak && (isSameTurn || earlierStart < own.end);
    const [from, until] = [start - leadOf(accountId) * minute, start + grace];
    if (goesOn || from === start || until <= now || notices.has(accountId)) continue;
    nextChange = Math.min(nextChange, from > now ? from : until);
    if (from <= now)
      notices.set(accountId, {
        kind: 'shift-soon',
        accountId,
        personId: '',
        eventId: `${start}`,
        startTime: start,
      });
  }
  return { notices: [...notices.values()], nextChange };
}

/** The time outside all restrictions is deliberate, so it causes no notice. */
export function dueWarnings(
  coverage: Coverage,
  warnings: readonly FoundWarning[],
  ownerIds: readonly string[],
  now: Time,
): readonly DueNotice[] {
  const gap = warnings.find((one) => one.type === 'gap' && one.reason !== 'restricted');
  // Not the gap's time, which moves with the clock. Each further missing person is news, though.
  const missing = coverage.rota.participants(now).filter((id) => !coverage.available.has(id));
  return warnings.flatMap((warning): DueNotice[] => {
    if (warning.type === 'gap' && warning === gap) {
      const about = { personId: '', eventId: [warning.reason, ...missing].join(), startTime: warning.start };
      return ownerIds.map((accountId) => ({ kind: 'schedule-gap', accountId, ...about }));
    }
    if (warning.type !== 'unreachable') return [];
    const about = { personId: warning.accountId ?? '', eventId: 'unreachable', startTime: warning.start };
    // The person sees it when they next open the app.
    const told = new Set([...ownerIds, about.personId]);
    return [...told].map((accountId) => ({ kind: 'on-call-unreachable', accountId, ...about }));
  });
}
