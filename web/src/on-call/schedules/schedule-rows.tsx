import { useCallback, useState, type ReactNode } from 'react';
import type { OnCallClient, Schedule, Shift } from '../../../../src/client/rpc/on-call-client.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { usePeople } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { OnCallIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { useOpenEditor } from './editor/use-draft.js';
import { Remedy } from './remedy.js';
import styles from './schedules.module.css';
import parts from './shifts/parts.module.css';
import { ShiftMenu } from './shifts/shift-menu.js';
import { handoffTime, namesText } from './shifts/shift-text.js';
import { SpanPerson } from './shifts/span-person.js';
import { keyOf } from './shifts/spans.js';
import { canOverlap } from './shifts/stand-ins.js';
import { useMinute } from '../../ui/time/use-minute.js';
import { useLive } from './shifts/use-on-call.js';
import type { ShiftChanges } from './shifts/use-shift-changes.js';
import { Warnings, isIntended } from './shifts/warnings.js';

export function ScheduleLink({ name }: { readonly name: string }) {
  return (
    <a className={styles.link} href={formatRoute({ page: 'on-call', part: 'schedules', name })}>
      <bdi dir="ltr">@{name}</bdi>
    </a>
  );
}

export function NoSchedules({ onNew }: { readonly onNew: () => void }) {
  return (
    <EmptyState icon={<OnCallIcon />} title={t('schedules.empty')} text={t('schedules.emptyText')}>
      <Button look="main" onClick={onNew}>
        {t('schedules.new')}
      </Button>
    </EmptyState>
  );
}

type OnCallRowProps = { readonly schedule: Schedule; readonly changes: ShiftChanges };

/** Who is on call now and next in each schedule, with its problems. */
export function OnCallRows({
  schedules,
  changes,
}: {
  readonly schedules: readonly Schedule[];
  readonly changes: ShiftChanges;
}) {
  const edit = useOpenEditor();
  return (
    <ul className={parts.rows}>
      {schedules.map((schedule) => (
        <li key={schedule.name} className={styles.schedule}>
          <NowAndNext schedule={schedule} changes={changes}>
            <ScheduleLink name={schedule.name} />
          </NowAndNext>
          <Warnings
            schedule={schedule}
            onlyProblems
            remedy={(warning) => (
              <Remedy schedule={schedule} warning={warning} changes={changes} onEdit={() => edit(schedule)} />
            )}
          />
        </li>
      ))}
    </ul>
  );
}

/** People on call who are shown at first. */
const mostPeople = 3;

/** A row for each person on call. `children`: the first column. */
export function NowAndNext({
  schedule,
  changes,
  children,
}: OnCallRowProps & { readonly children: ReactNode }) {
  const { nameOf } = usePeople();
  const now = useMinute();
  const [showsAll, setShowsAll] = useState(false);
  const { name, currentShifts, next, warnings, mayOverride } = schedule;
  const isOffHours = warnings.some((one) => isIntended(one) && 'start' in one && one.start <= now);
  const isLong = currentShifts.length > mostPeople + 1;
  const shown = isLong && !showsAll ? currentShifts.slice(0, mostPeople) : currentShifts;
  const isSeamless = currentShifts.every(({ end }) => end === next?.start);
  const label = t('schedules.overrideOf', { name });
  return (
    <div className={styles.now}>
      <div className={styles.first}>{children}</div>
      <div className={styles.people}>
        {shown.length === 0 && (
          <div className={styles.current}>
            <SpanPerson username={undefined} isIntended={isOffHours}>
              {next && t('schedules.untilTime', { time: handoffTime(next.start, now) })}
            </SpanPerson>
            {mayOverride && (
              <div className={styles.last}>
                <Button aria-label={label} onClick={() => changes.ask(schedule, { end: next?.start })}>
                  {t('schedules.override')}
                </Button>
              </div>
            )}
          </div>
        )}
        {shown.map((shift) => (
          <div key={keyOf(shift)} className={styles.current}>
            <SpanPerson
              username={shift.username}
              tags={[
                shift.team !== undefined && isolated(`@${shift.team}`),
                shift.overrideId !== undefined && t('schedules.overrideTag'),
              ]}
            >
              {t('schedules.untilTime', { time: handoffTime(shift.end, now) })}
            </SpanPerson>
            {mayOverride && (
              <div className={styles.last}>
                <ShiftMenu
                  calendar={{ schedule }}
                  span={shift}
                  changes={changes}
                  label={currentShifts.length > 1 ? `${label}: ${nameOf(shift.username)}` : label}
                  className={parts.menuButton}
                >
                  {t('schedules.override')}
                </ShiftMenu>
              </div>
            )}
          </div>
        ))}
        {isLong && (
          <p className={styles.morePeople}>
            <button
              type="button"
              className={parts.more}
              aria-expanded={showsAll}
              onClick={() => setShowsAll(!showsAll)}
            >
              {showsAll
                ? t('notices.fewer')
                : t('notices.more', { count: currentShifts.length - mostPeople })}
            </button>
          </p>
        )}
      </div>
      <p className={styles.next}>
        {next && (
          <>
            <span className={parts.note}>
              {isSeamless
                ? t('schedules.next')
                : t('schedules.nextFrom', { time: handoffTime(next.start, now) })}
            </span>{' '}
            {canOverlap(schedule) ? <AllNext name={name} next={next} /> : <ShiftNames shifts={[next]} />}
          </>
        )}
      </p>
    </div>
  );
}

/** A schedule names only one of the shifts that begin next, so this asks for the others. */
function AllNext({ name, next }: { readonly name: string; readonly next: Shift }) {
  const { start } = next;
  const load = useCallback(
    async (client: OnCallClient, signal: AbortSignal) => (await client.who(name, start, { signal })).shifts,
    [name, start],
  );
  const others = useLive(load).value?.filter((one) => one.start === start) ?? [];
  return <ShiftNames shifts={[next, ...others]} />;
}

function ShiftNames({ shifts }: { readonly shifts: readonly Shift[] }) {
  const { nameOf } = usePeople();
  const names = shifts.map(({ team, username }) => (team === undefined ? nameOf(username) : `@${team}`));
  return <bdi>{namesText([...new Set(names)])}</bdi>;
}
