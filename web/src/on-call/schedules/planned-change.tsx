import type { Schedule, ScheduleSettings } from '../../../../src/client/rpc/on-call-client.js';
import { t } from '../../i18n/translate.js';
import { usePeople } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { attempt } from '../../ui/feedback/attempt.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './schedules.module.css';
import parts from './shifts/parts.module.css';
import { fullTime, namesText, rotationText } from './shifts/shift-text.js';
import { useOnCall } from './shifts/use-on-call.js';

type PlannedChangeProps = { readonly schedule: Schedule; readonly onEdit: () => void };

/** Says what a schedule's planned change does, and lets its owners edit or cancel it. */
export function PlannedChange({ schedule, onEdit }: PlannedChangeProps) {
  const client = useOnCall();
  const { nameOf } = usePeople();
  const { busy, problem, run } = useAction();
  const { planned, teams, mayEdit } = schedule;
  if (!planned) return null;
  const { settings, effectiveTime } = planned;
  const onlyIn = (one: ScheduleSettings, other: ScheduleSettings) =>
    namesText(
      peopleOf(one)
        .filter((name) => !peopleOf(other).includes(name))
        .map((name) => (teams.includes(name) ? isolated(`@${name}`) : nameOf(name))),
    );
  const [added, removed] = [onlyIn(settings, schedule), onlyIn(schedule, settings)];
  const facts = [
    added && t('schedules.planned.adds', { names: added }),
    removed && t('schedules.planned.removes', { names: removed }),
    rotationText(settings) !== rotationText(schedule) && rotationText(settings),
  ].filter(Boolean);
  const cancel = async () => {
    const { version } = (await client.cancelPlanned(schedule)).schedule;
    showToast({
      text: t('schedules.planned.canceled'),
      onUndo: () => void attempt(client.update(settings, version, { effectiveTime }), t('schedules.undone')),
    });
  };
  return (
    <>
      <div role="group" aria-label={t('schedules.planned.title')} className={styles.own}>
        <div className={styles.ownText}>
          <p className={parts.name}>{t('schedules.planned.from', { time: fullTime(effectiveTime) })}</p>
          <p className={parts.note}>{facts.join(' · ') || t('schedules.planned.other')}</p>
        </div>
        {mayEdit && (
          <div className={parts.actions}>
            <Button onClick={onEdit}>{t('schedules.planned.edit')}</Button>
            <Button busy={busy} onClick={() => void run(cancel)}>
              {t('schedules.planned.cancel')}
            </Button>
          </div>
        )}
      </div>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </>
  );
}

function peopleOf({ layers }: ScheduleSettings): readonly string[] {
  return [...new Set(layers.flatMap(({ people }) => people))].filter(Boolean);
}
