import { useState } from 'react';
import type { ScheduleCalendar } from '../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { usePeople } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Section } from '../../ui/layout/section.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import parts from './shifts/parts.module.css';
import { ShiftMenu } from './shifts/shift-menu.js';
import { holderName, periodText } from './shifts/shift-text.js';
import { SpanPerson } from './shifts/span-person.js';
import { keyOf, spansOf } from './shifts/spans.js';
import { useMinute } from '../../ui/time/use-minute.js';
import type { ShiftChanges } from './shifts/use-shift-changes.js';

type ListProps = { readonly calendar: ScheduleCalendar; readonly changes: ShiftChanges };

/** Rows that are shown at first, and added by each click. */
const step = 20;

/** The calendar as rows. It leaves out the times outside the schedule's hours. */
export function ShiftList({
  calendar,
  changes,
  first,
  until,
}: ListProps & Readonly<Record<'first' | 'until', Time>>) {
  const { nameOf } = usePeople();
  const now = useMinute();
  const [count, setCount] = useState(step);
  const spans = spansOf(calendar, now < until ? Math.max(now, first) : first, until).filter(
    ({ reason }) => reason !== 'restricted',
  );
  return (
    <>
      <ul className={parts.rows}>
        {spans.slice(0, count).map((span) => {
          const { username, start, end, overrideId } = span;
          const name = holderName(username, nameOf);
          return (
            <li key={keyOf(span)} className={parts.row}>
              <SpanPerson
                username={username}
                tags={[
                  start <= now && now < end && t('schedules.nowTag'),
                  span.team !== undefined && isolated(`@${span.team}`),
                  overrideId !== undefined && t('schedules.overrideTag'),
                ]}
              >
                {periodText(span)}
              </SpanPerson>
              {calendar.schedule.mayOverride && end > now && (
                <ShiftMenu
                  calendar={calendar}
                  span={span}
                  changes={changes}
                  label={t('schedules.changeOf', { name, period: periodText(span) })}
                  className={parts.menuButton}
                >
                  {t('schedules.change')}
                </ShiftMenu>
              )}
            </li>
          );
        })}
      </ul>
      {spans.length > count && (
        <Button onClick={() => setCount(count + step)}>{t('schedules.moreShifts')}</Button>
      )}
    </>
  );
}

/** The overrides that haven't ended, including those that a newer one hides. */
export function OverrideList({ calendar: { schedule, overrides }, changes }: ListProps) {
  const { nameOf } = usePeople();
  const now = useMinute();
  const open = overrides.filter(({ end }) => end > now);
  if (open.length === 0) return null;
  return (
    <Section title={t('schedules.overrides')}>
      <ul className={parts.rows}>
        {open.map((one) => (
          <li key={one.id} className={parts.row}>
            <SpanPerson username={one.username}>
              {one.replaces !== undefined &&
                `${t('schedules.insteadOf', { name: holderName(one.replaces, nameOf) })} · `}
              {periodText(one)}
            </SpanPerson>
            {schedule.mayOverride && (
              <Button
                aria-label={t('schedules.removeOf', {
                  name: holderName(one.username, nameOf),
                  period: periodText(one),
                })}
                onClick={() => changes.remove(schedule.name, one.id, overrides)}
              >
                {t('schedules.remove')}
              </Button>
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}
