import { useState } from 'react';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { t } from '../../i18n/translate.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { TextField } from '../../ui/controls/text-field.js';
import { ZoneField } from '../../ui/controls/zone-field.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { daysIn, periods, type Period, type ReportChoices } from './report-choices.js';
import { workingWeekText, workingWeeks } from './report-text.js';
import styles from './report.module.css';

type ReportFieldsProps = {
  readonly choices: ReportChoices;
  readonly schedules: readonly string[];
  /** The zone of the latest report. */
  readonly timeZone: string | undefined;
  readonly onChange: (change: Partial<ReportChoices>) => void;
};

export function ReportFields({ choices, schedules, timeZone, onChange }: ReportFieldsProps) {
  // The zone's field must not flicker while the next report loads.
  const [lastZone, setLastZone] = useState('UTC');
  if (timeZone !== undefined && timeZone !== lastZone) setLastZone(timeZone);
  const choosePeriod = (period: Period) =>
    onChange({ period, ...(period !== 'custom' && daysIn(period, serverClock.time())) });
  const field = (name: 'firstDay' | 'lastDay' | 'from' | 'until', type: string, label: string) => (
    <TextField
      required
      type={type}
      label={label}
      value={choices[name]}
      onValue={(value) => onChange({ [name]: value })}
    />
  );
  return (
    <>
      <div className={styles.fields}>
        <SelectField
          label={t('pagingSetup.onCall.schedule')}
          value={choices.schedule}
          options={[
            ['', t('onCallReport.allSchedules')],
            ...schedules.map((name) => [name, isolated(`@${name}`)] as const),
          ]}
          onValue={(schedule) => onChange({ schedule })}
        />
        <SelectField
          label={t('alerts.period')}
          value={choices.period}
          options={periods.map((one) => [one, t(`onCallReport.periods.${one}`)] as const)}
          onValue={choosePeriod}
        />
        {choices.period === 'custom' && field('firstDay', 'date', t('onCallReport.firstDay'))}
        {choices.period === 'custom' && field('lastDay', 'date', t('onCallReport.lastDay'))}
      </div>
      <details className={styles.details}>
        <summary>{t('onCallReport.settings')}</summary>
        <div className={styles.fields}>
          <ZoneField value={choices.timeZone || lastZone} onValue={(zone) => onChange({ timeZone: zone })} />
          <SelectField
            label={t('onCallReport.workingDays')}
            value={choices.days}
            options={workingWeeks.map((days) => [days, workingWeekText(days)] as const)}
            onValue={(days) => onChange({ days })}
          />
          {field('from', 'time', t('schedules.from'))}
          {field('until', 'time', t('schedules.until'))}
        </div>
      </details>
    </>
  );
}
