import type { ReactNode } from 'react';
import type { Schedule } from '../../../../src/client/rpc/on-call-client.js';
import { t } from '../../i18n/translate.js';
import { go } from '../../navigation/route.js';
import { Button } from '../../ui/controls/button.js';
import { Section } from '../../ui/layout/section.js';
import { classes } from '../../ui/styles/classes.js';
import { useOpenEditor } from './editor/use-draft.js';
import { OwnSettings } from './own-settings.js';
import { NoSchedules, OnCallRows } from './schedule-rows.js';
import styles from './schedules.module.css';
import { LoadState } from './shifts/load-state.js';
import parts from './shifts/parts.module.css';
import { handoffTime } from './shifts/shift-text.js';
import { useMinute } from '../../ui/time/use-minute.js';
import { useSchedules } from './shifts/use-on-call.js';
import { useShiftChanges } from './shifts/use-shift-changes.js';
import { SavedWeeks, WeekOverview } from './week-overview.js';

type OverviewProps = {
  /** Says how a page would reach the user. */
  readonly reach?: ReactNode;
  /** The open alerts. They are shown even if the schedules can't be loaded. */
  readonly alerts?: ReactNode;
};

/** The user's shift, who is on call, and the coming week. */
export function Overview({ reach, alerts }: OverviewProps) {
  const live = useSchedules();
  const changes = useShiftChanges();
  const edit = useOpenEditor();
  const { value: schedules = [] } = live;
  const isCopy = live.copy !== undefined;
  return (
    <>
      {live.value && <LoadState live={live} />}
      <OwnShift schedules={schedules} isCopy={isCopy}>
        {reach}
      </OwnShift>
      {alerts}
      {!live.value && <LoadState live={live} />}
      {live.value?.length === 0 && <NoSchedules onNew={() => edit()} />}
      {schedules.length > 0 && (
        <>
          <Section title={t('schedules.onCallNow')}>
            <OnCallRows schedules={schedules} changes={changes} />
          </Section>
          {live.copy ? (
            <SavedWeeks copy={live.copy} schedules={schedules} />
          ) : (
            <>
              <WeekOverview schedules={schedules} changes={changes} isOutdated={live.problem !== ''} />
              <OwnSettings />
            </>
          )}
        </>
      )}
      {changes.dialog}
    </>
  );
}

/** The user's current shifts, or else the next one. People are also paged without a schedule, so it is always shown. */
function OwnShift({
  schedules,
  isCopy,
  children,
}: {
  readonly schedules: readonly Schedule[];
  /** The offline copy ends too early to say that there are no more shifts. */
  readonly isCopy: boolean;
  readonly children: ReactNode;
}) {
  const now = useMinute();
  const own = schedules
    .flatMap(({ name, own: shift }) => (shift && shift.end > now ? [{ name, ...shift }] : []))
    .sort((a, b) => a.start - b.start);
  const current = own.filter(({ start }) => start <= now);
  const [next] = own;
  return (
    <div className={classes(styles.own, current.length > 0 && styles.onCall)}>
      <div className={styles.ownText}>
        {current.map(({ name, end }) => (
          <p key={name} className={parts.name}>
            {t('schedules.youAreOnCall', { name, time: handoffTime(end, now) })}
          </p>
        ))}
        {current.length === 0 && schedules.length > 0 && (next !== undefined || !isCopy) && (
          <p className={parts.name}>
            {next
              ? t('schedules.yourNextShift', { name: next.name, time: handoffTime(next.start, now) })
              : t('schedules.noShifts')}
          </p>
        )}
        <div className={parts.note}>{children}</div>
      </div>
      <Button onClick={() => go({ page: 'settings', part: 'contact' })}>
        {t('schedules.contactMethods')}
      </Button>
    </div>
  );
}
