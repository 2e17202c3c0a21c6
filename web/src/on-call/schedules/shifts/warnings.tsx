import { useState, type ReactNode } from 'react';
import type { Schedule, ScheduleWarning } from '../../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../../src/client/types.js';
import { t } from '../../../i18n/translate.js';
import { usePeople, useSession } from '../../../session/session-context.js';
import { classes } from '../../../ui/styles/classes.js';
import styles from './parts.module.css';
import { handoffTime } from './shift-text.js';
import { useMinute } from '../../../ui/time/use-minute.js';

type WarningsProps = {
  readonly schedule: Schedule;
  /** Leaves out the gaps outside the schedule's hours. */
  readonly onlyProblems?: boolean;
  /** The others are behind a button. */
  readonly most?: number;
  /** Returns the buttons that solve a problem. */
  readonly remedy?: (warning: ScheduleWarning) => ReactNode;
};

export function isIntended(warning: ScheduleWarning): boolean {
  return warning.type === 'gap' && warning.reason === 'restricted';
}

function isSerious(warning: ScheduleWarning, now: Time): boolean {
  return !isIntended(warning) && 'start' in warning && warning.start <= now;
}

/** Current problems, then those that make every time wrong, then the user's own. */
export function worstFirst(
  warnings: readonly ScheduleWarning[],
  me: string,
  now: Time,
): readonly ScheduleWarning[] {
  const rank = (one: ScheduleWarning) => {
    if (isSerious(one, now)) return 0;
    if (one.type === 'unknownZone') return 1;
    return 'username' in one && one.username === me ? 2 : 3;
  };
  return warnings.toSorted((a, b) => rank(a) - rank(b));
}

/** A schedule's problems in the next two weeks. */
export function Warnings({ schedule, onlyProblems = false, most = 1, remedy }: WarningsProps) {
  const me = useSession().saved.username;
  const { nameOf } = usePeople();
  const now = useMinute();
  const [showsAll, setShowsAll] = useState(false);
  const all = worstFirst(schedule.warnings, me, now).filter((one) => !onlyProblems || !isIntended(one));
  if (all.length === 0) return null;
  const shown = showsAll ? all : all.slice(0, most);
  return (
    <ul className={styles.warnings} aria-label={t('schedules.warningsOf', { name: schedule.name })}>
      {shown.map((warning) => {
        const text = textOf(warning, schedule, { me, now, nameOf });
        return (
          <li
            key={text}
            className={classes(
              styles.warning,
              isIntended(warning) ? styles.intended : isSerious(warning, now) && styles.serious,
            )}
          >
            <p>{text}</p>
            {remedy?.(warning)}
          </li>
        );
      })}
      {all.length > most && (
        <li>
          <button
            type="button"
            className={styles.more}
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {showsAll
              ? t('schedules.fewerWarnings')
              : t('schedules.moreWarnings', { count: all.length - most })}
          </button>
        </li>
      )}
    </ul>
  );
}

type Reader = { readonly me: string; readonly now: Time; readonly nameOf: (username: string) => string };

function textOf(warning: ScheduleWarning, { timeZone }: Schedule, { me, now, nameOf }: Reader): string {
  if (warning.type === 'unknownZone') return t('schedules.warnings.unknownZone', { zone: timeZone });
  if (warning.type === 'inactive')
    return t('schedules.warnings.inactive', { name: nameOf(warning.username) });
  if (warning.type === 'emptyTeam') return t('schedules.warnings.emptyTeam', { team: warning.team });
  const [isNow, time] = [warning.start <= now, handoffTime(warning.start, now)];
  if (warning.type === 'unreachable') {
    return warning.username === me
      ? t('schedules.warnings.youUnreachable', { isNow, time })
      : t('schedules.warnings.unreachable', { isNow, time, name: nameOf(warning.username) });
  }
  if (warning.reason === 'restricted') return t('schedules.warnings.restricted');
  return t('schedules.warnings.gap', { isNow, time, reason: t(`schedules.gaps.${warning.reason}`) });
}
