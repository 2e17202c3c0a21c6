import { useId } from 'react';
import { scheduleLimits } from '../../../../../src/model/content/on-call.js';
import { t } from '../../../i18n/translate.js';
import { RadioGroup } from '../../../ui/controls/radio-group.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { TextField } from '../../../ui/controls/text-field.js';
import field from '../../../ui/controls/text-field.module.css';
import check from '../../../ui/styles/check.module.css';
import parts from '../shifts/parts.module.css';
import { handoffText } from '../shifts/shift-text.js';
import styles from './editor.module.css';
import { HoursFields } from './hours-fields.js';
import { PeopleList } from './people-list.js';
import { canSkip, layerOf, startDateOf, turnHoursOf, unitHours, type LayerDraft } from './schedule-draft.js';

type LayerProps = { readonly layer: LayerDraft; readonly onChange: (change: Partial<LayerDraft>) => void };

type LayerFieldsProps = LayerProps & {
  readonly timeZone: string;
  /** When the edit takes effect. */
  readonly time: number;
  /** The saved names that belong to teams. */
  readonly teams: readonly string[];
};

const lengths = ['daily', 'weekly', 'custom'] as const;
const units = ['hours', 'days', 'weeks'] as const;

/** Who takes turns, how long a turn is, and in which hours. */
export function LayerFields({ layer, timeZone, time, teams, onChange }: LayerFieldsProps) {
  const complete = layerOf(layer, timeZone, time);
  const [startDate = '', startTime = ''] = complete?.start.split('T') ?? [
    startDateOf(layer, timeZone, time),
    layer.time,
  ];
  const { saved, date } = layer;
  const isMoved = saved !== undefined && date === undefined && !saved.layer.start.startsWith(startDate);
  // The handoffs of other turns have no fixed time of day, so the time is a part of the start.
  const hasOwnTime = !saved || turnHoursOf(layer) % 24 === 0;
  return (
    <>
      <PeopleList
        label={t('schedules.editor.people')}
        people={layer.people}
        onPeople={(people) => onChange({ people })}
        teams={teams}
        isRotation
      />
      <RadioGroup
        label={t('schedules.editor.rotation')}
        value={layer.length}
        options={lengths.map((one) => [one, t(`schedules.editor.lengths.${one}`)] as const)}
        onValue={(length) => onChange({ length })}
      />
      {layer.length === 'custom' && (
        <div className={parts.pair}>
          <TextField
            label={t('schedules.editor.turnLength')}
            type="number"
            required
            min={1}
            max={scheduleLimits.maxTurnHours / unitHours[layer.unit]}
            value={layer.count}
            onValue={(count) => onChange({ count })}
          />
          <SelectField
            label={t('schedules.editor.unit')}
            value={layer.unit}
            options={units.map((one) => [one, t(`schedules.editor.units.${one}`)] as const)}
            onValue={(unit) => onChange({ unit })}
          />
        </div>
      )}
      <div className={field.field}>
        <div className={parts.pair}>
          <TextField
            label={t('schedules.editor.startDate')}
            type="date"
            required
            min="2000-01-01"
            max="2099-12-31"
            value={startDate}
            onValue={(value) => onChange({ date: value, time: startTime })}
          />
          <TextField
            label={t('schedules.editor.handoffTime')}
            type="time"
            required
            value={startTime}
            onValue={(value) => onChange({ time: value, ...(!hasOwnTime && { date: startDate }) })}
          />
        </div>
        <p className={field.hint}>{complete ? handoffText(complete) : '\u00a0'}</p>
        {isMoved && <p className={field.hint}>{t('schedules.editor.startMoved')}</p>}
      </div>
      <HoursFields label={t('schedules.editor.hours')} draft={layer} onChange={onChange} />
      {canSkip(layer) && (
        <Option
          label={t('schedules.editor.skips')}
          hint={t('schedules.editor.skipsHint')}
          isOn={layer.skips ?? true}
          onChange={(skips) => onChange({ skips })}
        />
      )}
    </>
  );
}

/** The times at which a layer begins and ends. */
export function LayerDates({ layer: { begins, ends }, onChange }: LayerProps) {
  const limits = { type: 'datetime-local', min: '2000-01-01T00:00', max: '2099-12-31T23:59' };
  const isReversed = begins !== '' && ends !== '' && ends <= begins;
  return (
    <div className={parts.pair}>
      <TextField
        {...limits}
        label={t('schedules.editor.begins')}
        value={begins}
        onValue={(value) => onChange({ begins: value })}
      />
      <TextField
        {...limits}
        label={t('schedules.editor.ends')}
        value={ends}
        hint={t('schedules.editor.datesHint')}
        problem={isReversed ? t('schedules.editor.endsTooEarly') : undefined}
        onValue={(value) => onChange({ ends: value })}
      />
    </div>
  );
}

type OptionProps = {
  readonly label: string;
  readonly hint: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
};

export function Option({ label, hint, isOn, onChange }: OptionProps) {
  const id = useId();
  return (
    <div>
      <label className={check.check}>
        <input type="checkbox" checked={isOn} aria-describedby={id} onChange={() => onChange(!isOn)} />
        {label}
      </label>
      <p id={id} className={styles.optionHint}>
        {hint}
      </p>
    </div>
  );
}
