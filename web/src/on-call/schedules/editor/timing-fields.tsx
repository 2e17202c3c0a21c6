import type { Schedule } from '../../../../../src/client/rpc/on-call-client.js';
import { fieldValue } from '../../../../../src/platform/time/device-clock.js';
import { t } from '../../../i18n/translate.js';
import { RadioGroup } from '../../../ui/controls/radio-group.js';
import { TextField } from '../../../ui/controls/text-field.js';
import { zoneNote } from '../shifts/shift-text.js';
import { useMinute } from '../../../ui/time/use-minute.js';
import { effectiveTimeOf, timingOf, type ScheduleDraft } from './schedule-draft.js';

type TimingFieldsProps = {
  readonly draft: ScheduleDraft;
  readonly saved: Schedule;
  readonly onChange: (change: Partial<ScheduleDraft>) => void;
};

const timings = ['handoff', 'now', 'date'] as const;

/** When an edit takes effect. */
export function TimingFields({ draft, saved, onChange }: TimingFieldsProps) {
  const now = useMinute();
  const timing = timingOf(draft, saved);
  const time = effectiveTimeOf(draft, saved) ?? now;
  const isPast = time <= now;
  return (
    <>
      <RadioGroup
        label={t('schedules.editor.timing')}
        value={timing}
        options={timings
          .filter((one) => one !== 'handoff' || saved.nextHandoff !== undefined)
          .map((one) => [one, t(`schedules.editor.timings.${one}`)] as const)}
        hint={saved.planned && t('schedules.editor.replacesPlanned')}
        onValue={(one) => onChange({ timing: one })}
      />
      {timing === 'date' && (
        <TextField
          label={t('schedules.editor.effectiveDate')}
          type="datetime-local"
          required
          max="2099-12-31T23:59"
          ref={(input) => input?.setCustomValidity(isPast ? t('schedules.editor.chooseFuture') : '')}
          value={draft.effectiveDate}
          min={fieldValue(now)}
          onValue={(effectiveDate) => onChange({ effectiveDate })}
          hint={zoneNote([saved])}
          problem={isPast ? t('schedules.editor.chooseFuture') : undefined}
        />
      )}
    </>
  );
}
