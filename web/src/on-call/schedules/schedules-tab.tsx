import type { Schedule } from '../../../../src/client/rpc/on-call-client.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { ownZone } from '../../notifications/quiet-hours/use-quiet.js';
import { Avatar } from '../../people/avatar.js';
import { TeamSign } from '../../people/chosen-people.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { NextIcon, WarningIcon } from '../../ui/icons/icons.js';
import { Section } from '../../ui/layout/section.js';
import { newDraft } from './editor/schedule-draft.js';
import { ScheduleEditor } from './editor/schedule-editor.js';
import { useDraft } from './editor/use-draft.js';
import { NoSchedules } from './schedule-rows.js';
import styles from './schedules.module.css';
import { LoadState } from './shifts/load-state.js';
import parts from './shifts/parts.module.css';
import { namesText, rotationText } from './shifts/shift-text.js';
import { useSchedules } from './shifts/use-on-call.js';
import { isIntended } from './shifts/warnings.js';

const mostFaces = 5;

/** All schedules, or the editor for a new one. */
export function SchedulesTab() {
  const me = useSession().saved.username;
  const live = useSchedules();
  const [draft, setDraft] = useDraft('');
  if (draft) return <ScheduleEditor draft={draft} onDraft={setDraft} />;
  const create = () => setDraft(newDraft(me, ownZone()));
  const { value: schedules } = live;
  return (
    <>
      <LoadState live={live} />
      {schedules?.length === 0 && <NoSchedules onNew={create} />}
      {schedules && schedules.length > 0 && (
        <Section
          title={t('onCall.parts.schedules')}
          lead={t('schedules.lead')}
          actions={<Button onClick={create}>{t('schedules.new')}</Button>}
        >
          <ul className={parts.rows}>
            {schedules.map((schedule) => (
              <li key={schedule.name}>
                <ScheduleEntry schedule={schedule} />
              </li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}

function ScheduleEntry({ schedule }: { readonly schedule: Schedule }) {
  const { nameOf } = usePeople();
  const { name, layers, currentShifts, warnings, teams, planned } = schedule;
  const people = [...new Set(layers.flatMap((layer) => layer.people))].filter(Boolean);
  const onCall = [...new Set(currentShifts.map(({ username }) => nameOf(username)))];
  const problems = warnings.filter((one) => !isIntended(one)).length;
  return (
    <a className={styles.entry} href={formatRoute({ page: 'on-call', part: 'schedules', name })}>
      <div className={parts.text}>
        <p>
          <bdi dir="ltr" className={parts.name}>
            @{name}
          </bdi>
          {planned && <span className={parts.tag}>{t('schedules.planned.title')}</span>}
          {problems > 0 && (
            <span className={styles.problems}>
              <WarningIcon size={14} />
              {t('schedules.warningCount', { count: problems })}
            </span>
          )}
        </p>
        <p className={parts.note}>
          {onCall.length > 1
            ? t('schedules.areOnCall', { names: namesText(onCall) })
            : onCall[0] === undefined
              ? t('schedules.nobodyOnCall')
              : t('schedules.isOnCall', { name: onCall[0] })}{' '}
          · {rotationText(schedule)}
        </p>
      </div>
      <span className={styles.faces}>
        {people
          .slice(0, mostFaces)
          .map((one) =>
            teams.includes(one) ? (
              <TeamSign key={one} isSchedule={false} />
            ) : (
              <Avatar key={one} name={nameOf(one)} of={one} size="tiny" />
            ),
          )}
        {people.length > mostFaces && <span className={parts.note}>+{people.length - mostFaces}</span>}
      </span>
      <NextIcon size={18} />
    </a>
  );
}
