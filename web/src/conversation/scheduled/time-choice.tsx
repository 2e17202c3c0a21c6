import { useState, type ReactNode } from 'react';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../src/client/types.js';
import { deviceClock, localDate } from '../../../../src/platform/time/device-clock.js';
import { hour } from '../../../../src/platform/time/durations.js';
import { ownZone, placeOf } from '../../notifications/quiet-hours/use-quiet.js';
import { Button } from '../../ui/controls/button.js';
import choice from '../../ui/styles/choice.module.css';
import { TextField } from '../../ui/controls/text-field.js';
import { clockTime } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import styles from './scheduled.module.css';
import {
  fieldsOf,
  timeOf,
  usualTimes,
  type TimeFields,
  type TimeProblem,
  type UsualTime,
} from './send-times.js';
import { dayText } from './time-text.js';

type TimeChoiceProps = {
  /** What the fields begin with. Default: a full hour soon. */
  readonly time?: Time | undefined;
  readonly busy: boolean;
  /** A further field of the form, which takes the focus. */
  readonly above?: ReactNode;
  /** A further choice, before the usual ones. `delay`: in milliseconds. */
  readonly soon?: { readonly label: string; readonly delay: number };
  readonly confirmLabel?: string;
  readonly onChoose: (time: Time) => void;
  readonly onCancel: () => void;
};

/** The usual times for a message, and fields for any other. */
export function TimeChoice({ time, busy, above, soon, confirmLabel, onChoose, onCancel }: TimeChoiceProps) {
  const now = serverClock.time();
  const [fields, setFields] = useState(() =>
    time !== undefined && time > now
      ? fieldsOf(time)
      : fieldsOf(deviceClock.timeOf(localDate(now + 2 * hour).setUTCMinutes(0))),
  );
  const [problem, setProblem] = useState<TimeProblem>();
  const change = (part: Partial<TimeFields>) => {
    setFields({ ...fields, ...part });
    setProblem(undefined);
  };
  const choose = (chosen: Time | TimeProblem) => {
    if (typeof chosen === 'string') setProblem(chosen);
    else if (!busy) onChoose(chosen);
  };
  const labelOf = ({ kind, time: at }: UsualTime) =>
    kind === 'hour'
      ? t('messages.scheduled.inAnHour')
      : t('messages.scheduled.dayAt', { day: t(`messages.scheduled.${kind}`), time: clockTime(at) });
  return (
    <form
      className={styles.times}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        choose(timeOf(fields, serverClock.time()));
      }}
    >
      {above}
      <div className={styles.usual}>
        {soon && (
          <button type="button" aria-disabled={busy} onClick={() => choose(serverClock.time() + soon.delay)}>
            {soon.label} <span>{clockTime(now + soon.delay)}</span>
          </button>
        )}
        {usualTimes(now).map((one) => (
          <button
            key={one.kind}
            type="button"
            autoFocus={!above && one.kind === 'hour'}
            aria-disabled={busy}
            // The choice may have been open for a while.
            onClick={() => choose(one.kind === 'hour' ? serverClock.time() + hour : one.time)}
          >
            {labelOf(one)} <span>{one.kind === 'hour' ? clockTime(one.time) : dayText(one.time)}</span>
          </button>
        ))}
      </div>
      <div className={styles.fields}>
        <TextField
          label={t('messages.scheduled.date')}
          type="date"
          min={fieldsOf(now).day}
          value={fields.day}
          onValue={(day) => change({ day })}
        />
        <TextField
          label={t('messages.scheduled.time')}
          type="time"
          value={fields.clock}
          onValue={(clock) => change({ clock })}
        />
      </div>
      {problem ? (
        <p className={styles.problem} role="alert">
          {t(`messages.scheduled.timeProblems.${problem}`)}
        </p>
      ) : (
        <p className={styles.hint}>{t('messages.scheduled.zone', { place: placeOf(ownZone()) })}</p>
      )}
      <div className={choice.choice}>
        <Button onClick={onCancel}>{t('common.cancel')}</Button>
        <Button type="submit" look="main" busy={busy}>
          {confirmLabel ?? t('messages.scheduled.confirm')}
        </Button>
      </div>
    </form>
  );
}
