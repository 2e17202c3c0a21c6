import { scheduleLimits } from '../../../../../src/model/content/on-call.js';
import { t } from '../../../i18n/translate.js';
import { Button } from '../../../ui/controls/button.js';
import { IconButton } from '../../../ui/controls/icon-button.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { TextField } from '../../../ui/controls/text-field.js';
import field from '../../../ui/controls/text-field.module.css';
import { CloseIcon } from '../../../ui/icons/icons.js';
import { weekdays } from '../shifts/days.js';
import parts from '../shifts/parts.module.css';
import { localText, weekdayName } from '../shifts/shift-text.js';
import styles from './editor.module.css';
import { hoursOf, restrictionsOf, type HoursDraft, type WeekTime } from './schedule-draft.js';

type HoursProps = {
  readonly draft: HoursDraft;
  readonly onChange: (change: Partial<HoursDraft>) => void;
};

type HoursFieldsProps = HoursProps & {
  readonly label: string;
  /** Default: all. */
  readonly choices?: readonly HoursDraft['hours'][];
};

const allChoices = [
  'always',
  'officeHours',
  'weeknights',
  'weekends',
  'afterHours',
  'daily',
  'custom',
] as const;

/** Weekly hours: a preset, the same hours on some days, or any periods of the week. */
export function HoursFields({ label, choices = allChoices, draft, onChange }: HoursFieldsProps) {
  const { hours } = draft;
  const [nine = '', five = ''] = ['09', '17'].map((hour) =>
    localText(`2024-01-01T${hour}:00`, { timeStyle: 'short' }),
  );
  const isPreset = hours !== 'always' && hours !== 'daily' && hours !== 'custom';
  const choose = (next: HoursDraft['hours']) => {
    const before = restrictionsOf(draft);
    // Your own hours start from those that were chosen before.
    onChange({ ...(!before.flat().some(Number.isNaN) && hoursOf(before)), hours: next });
  };
  return (
    <>
      <SelectField
        label={label}
        value={hours}
        options={[...new Set([...choices, hours])].map(
          (one) => [one, t(`schedules.editor.hourChoices.${one}`)] as const,
        )}
        hint={isPreset ? t(`schedules.editor.presetHours.${hours}`, { nine, five }) : undefined}
        onValue={choose}
      />
      {hours === 'daily' && <DailyHours draft={draft} onChange={onChange} />}
      {hours === 'custom' && <Windows draft={draft} onChange={onChange} />}
    </>
  );
}

function DailyHours({ draft: { days, from, until }, onChange }: HoursProps) {
  return (
    <>
      <div className={styles.days} role="group" aria-label={t('schedules.editor.units.days')}>
        {weekdays.map((day) => (
          <label key={day} className={styles.day}>
            <input
              type="checkbox"
              required={days.length === 0}
              checked={days.includes(day)}
              onChange={({ target }) =>
                onChange({ days: target.checked ? [...days, day] : days.filter((one) => one !== day) })
              }
            />
            {weekdayName(day, 'short')}
          </label>
        ))}
      </div>
      <div className={parts.pair}>
        <TextField
          label={t('schedules.from')}
          type="time"
          required
          value={from}
          onValue={(time) => onChange({ from: time })}
        />
        <TextField
          label={t('schedules.until')}
          type="time"
          required
          value={until}
          hint={until !== '' && until <= from ? t('schedules.editor.nextDay') : undefined}
          onValue={(time) => onChange({ until: time })}
        />
      </div>
    </>
  );
}

function Windows({ draft: { windows }, onChange }: HoursProps) {
  const add = () => {
    const next = (at: 0 | 1): WeekTime => {
      const { day = 0, time = '' } = windows.at(-1)?.[at] ?? {};
      return { day: (day + 1) % 7, time };
    };
    onChange({ windows: [...windows, [next(0), next(1)]] });
  };
  return (
    <div className={styles.windows}>
      {windows.map(([from, until], at) => {
        const name = t('schedules.editor.period', { count: at + 1 });
        return (
          <div key={at} className={styles.window} role="group" aria-label={name}>
            <WeekTimeFields
              label={t('schedules.from')}
              value={from}
              onValue={(one) => onChange({ windows: windows.with(at, [one, until]) })}
            />
            <WeekTimeFields
              label={t('schedules.until')}
              value={until}
              onValue={(one) => onChange({ windows: windows.with(at, [from, one]) })}
            />
            <IconButton
              label={t('schedules.editor.remove', { name })}
              disabled={windows.length === 1}
              onClick={() => onChange({ windows: windows.toSpliced(at, 1) })}
            >
              <CloseIcon size={16} />
            </IconButton>
          </div>
        );
      })}
      <div>
        <Button disabled={windows.length >= scheduleLimits.maxWindows} onClick={add}>
          {t('schedules.editor.addPeriod')}
        </Button>
      </div>
    </div>
  );
}

type WeekTimeFieldsProps = {
  readonly label: string;
  readonly value: WeekTime;
  readonly onValue: (value: WeekTime) => void;
};

function WeekTimeFields({ label, value, onValue }: WeekTimeFieldsProps) {
  return (
    <div className={styles.weekTime}>
      <span className={field.hint} aria-hidden="true">
        {label}
      </span>
      <SelectField
        label={label}
        isBare
        value={String(value.day)}
        options={weekdays.map((day) => [String(day), weekdayName(day, 'short')] as const)}
        onValue={(day) => onValue({ ...value, day: Number(day) })}
      />
      <input
        type="time"
        required
        className={field.input}
        aria-label={label}
        value={value.time}
        onChange={({ target }) => onValue({ ...value, time: target.value })}
      />
    </div>
  );
}
