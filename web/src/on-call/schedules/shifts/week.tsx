import type { CSSProperties } from 'react';
import type { ScheduleCalendar } from '../../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../../src/client/types.js';
import { deletedName } from '../../../../../src/model/content/on-call.js';
import { dayAfter, localDate } from '../../../../../src/platform/time/device-clock.js';
import { t } from '../../../i18n/translate.js';
import { initialsOf } from '../../../people/initials.js';
import { usePeople, useSession } from '../../../session/session-context.js';
import { classes } from '../../../ui/styles/classes.js';
import { isolated } from '../../../ui/text/bidi-isolate.js';
import { clockTime, isSameDay, localFormat } from '../../../ui/time/times.js';
import { placeInWeek, weekdays } from './days.js';
import { huesOf } from './hues.js';
import { inLanes, type PlacedSpan } from './lanes.js';
import { ShiftMenu } from './shift-menu.js';
import { dayAndMonth, holderName, namesText, periodText } from './shift-text.js';
import { keyOf, spansOf } from './spans.js';
import { useMinute } from '../../../ui/time/use-minute.js';
import type { ShiftChanges } from './use-shift-changes.js';
import styles from './week.module.css';

const weekday = localFormat({ weekday: 'short' });
const dayOfMonth = localFormat({ day: 'numeric' });

/** Milliseconds. A shorter bar is too narrow to hit, so its shift is changed from the list of shifts. */
const shortestButton = 6 * 3_600_000;

const percent = (share: number) => `${(share * 100).toFixed(3)}%`;

/** The headings of seven days. Screen readers skip them, because each shift has its times. */
export function WeekDays({ first }: { readonly first: Time }) {
  const now = useMinute();
  return (
    <div className={styles.days} aria-hidden="true">
      {weekdays.map((at) => {
        const day = dayAfter(first, at);
        const hasMonth = at === 0 || localDate(day).getUTCDate() === 1;
        return (
          <span key={at} className={classes(styles.day, isSameDay(day, now) && styles.today)}>
            <span>{weekday.format(day)}</span>{' '}
            <span>{(hasMonth ? dayAndMonth : dayOfMonth).format(day)}</span>
          </span>
        );
      })}
    </div>
  );
}

type WeekTrackProps = {
  readonly calendar: ScheduleCalendar;
  /** The beginning of the first day. */
  readonly first: Time;
  /** Without it, the shifts have no menus. */
  readonly changes?: ShiftChanges | undefined;
};

/** Seven days of one schedule as bars, with a line at the current time. Overlapping shifts have lanes. */
export function WeekTrack({ calendar, first, changes }: WeekTrackProps) {
  const now = useMinute();
  const until = dayAfter(first, 7);
  const hues = huesOf(calendar);
  const bars = inLanes(spansOf(calendar, first, until));
  const lanes = Math.max(0, ...bars.map(({ lane }) => lane)) + 1;
  return (
    <div className={styles.track} style={{ '--lanes': lanes } as CSSProperties}>
      <ul>
        {bars.map((bar) => {
          const { span, lane, members } = bar;
          const [from, to] = [placeInWeek(first, span.start), placeInWeek(first, span.end)];
          return (
            <li
              key={keyOf(span)}
              className={styles.place}
              style={
                {
                  insetInlineStart: percent(from),
                  width: percent(to - from),
                  '--lane': lane,
                } as CSSProperties
              }
            >
              <Bar
                calendar={calendar}
                first={first}
                changes={changes}
                bar={bar}
                hue={hues.get((members ? span.team : span.username) ?? '')}
              />
            </li>
          );
        })}
      </ul>
      {now >= first && now < until && (
        <span className={styles.now} style={{ insetInlineStart: percent(placeInWeek(first, now)) }} />
      )}
    </div>
  );
}

function Bar({
  calendar,
  first,
  changes,
  bar: { span, members },
  hue,
}: WeekTrackProps & { readonly bar: PlacedSpan; readonly hue: string | undefined }) {
  const me = useSession().saved.username;
  const { nameOf } = usePeople();
  const now = useMinute();
  const { username, reason, start, end } = span;
  const team = members && span.team;
  const name = team ? isolated(`@${team}`) : holderName(username, nameOf);
  const usernames = (members ?? [span]).flatMap((one) => one.username ?? []);
  const isOverride = span.overrideId !== undefined;
  const from =
    start > first && reason === undefined ? t('schedules.fromTime', { time: clockTime(start) }) : '';
  const note = isOverride ? t('schedules.overrideTag') : from;
  const label = [
    `${name} ${note}`.trim(),
    team && namesText(usernames.map((one) => holderName(one, nameOf))),
    periodText(span),
  ]
    .filter(Boolean)
    .join(', ');
  const className = classes(
    styles.bar,
    username === undefined ? styles.gap : hue,
    reason === 'restricted' && styles.intended,
    reason !== undefined && end <= now && styles.intended,
    isOverride && styles.override,
    usernames.includes(me) && styles.own,
  );
  const content = reason !== 'restricted' && (
    <>
      {username !== undefined && (
        <span
          className={styles.initials}
          data-both={initialsOf(team ?? name, false)}
          data-first={initialsOf(team ?? name, true)}
          aria-hidden="true"
        />
      )}
      <bdi className={styles.name}>{name}</bdi> <span className={styles.time}>{note}</span>
    </>
  );
  const hasActions =
    (username !== undefined && username !== deletedName) || (calendar.schedule.mayOverride && end > now);
  const shown = Math.min(end, dayAfter(first, 7)) - Math.max(start, first);
  // The shifts of a team's members are changed from the list of shifts too.
  if (!changes || !hasActions || team || shown < shortestButton) {
    return (
      <span role="img" aria-label={label} title={label} className={className}>
        {content}
      </span>
    );
  }
  return (
    <ShiftMenu
      calendar={calendar}
      span={span}
      changes={changes}
      label={label}
      className={className}
      title={label}
    >
      {content}
    </ShiftMenu>
  );
}

/** Weeks of one schedule, one below the other. */
export function Weeks({ count, first, ...track }: WeekTrackProps & { readonly count: number }) {
  return (
    <div className={styles.weeks}>
      {Array.from({ length: count }, (_, at) => dayAfter(first, 7 * at)).map((week) => (
        <div key={week}>
          <WeekDays first={week} />
          <WeekTrack {...track} first={week} />
        </div>
      ))}
    </div>
  );
}
