import { scheduleLimits } from '../../../../../src/model/content/on-call.js';
import { t } from '../../../i18n/translate.js';
import { RadioGroup } from '../../../ui/controls/radio-group.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { TextField } from '../../../ui/controls/text-field.js';
import field from '../../../ui/controls/text-field.module.css';
import parts from '../shifts/parts.module.css';
import { handoffText } from '../shifts/shift-text.js';
import { useMinute } from '../shifts/use-on-call.js';
import { HoursFields } from './hours-fields.js';
import { PeopleList } from './people-list.js';
import { layerOf, startDateOf, unitHours } from './schedule-draft.js';
import type { LayerDraft } from './schedule-draft.js';

type LayerFieldsProps = {
  readonly layer: LayerDraft;
  readonly timeZone: string;
  readonly onChange: (change: Partial<LayerDraft>) => void;
};

const lengths = ['daily', 'weekly', 'custom'] as const;
const units = ['hours', 'days', 'weeks'] as const;

/** Who takes turns, how long a turn is, and in which hours. */
export function LayerFields({ layer, timeZone, onChange }: LayerFieldsProps) {
  const now = useMinute();
  const complete = layerOf(layer, timeZone, now);
  return (
    <>
      <PeopleList
        label={t('schedules.editor.people')}
        people={layer.people}
        onPeople={(people) => onChange({ people })}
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
            value={startDateOf(layer, timeZone, now)}
            onValue={(date) => onChange({ date })}
          />
          <TextField
            label={t('schedules.editor.handoffTime')}
            type="time"
            required
            value={layer.time}
            onValue={(time) => onChange({ time })}
          />
        </div>
        <p className={field.hint}>{complete ? handoffText(complete) : '\u00a0'}</p>
      </div>
      <HoursFields label={t('schedules.editor.hours')} draft={layer} onChange={onChange} />
    </>
  );
}
