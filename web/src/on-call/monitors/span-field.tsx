import { useId } from 'react';
import { unitSeconds, timeUnits, type TimeUnit } from '../../../../src/platform/time/time-units.js';
import { t } from '../../i18n/translate.js';
import { inLargestUnit } from '../../maintenance/time-text.js';
import fields from '../../ui/controls/text-field.module.css';
import styles from './monitors.module.css';

/** A length of time as it was typed. */
export type Span = { readonly count: string; readonly unit: TimeUnit };

export function spanOf(seconds: number): Span {
  const { count, unit } = inLargestUnit(seconds);
  return { count: String(count), unit };
}

export function secondsOf({ count, unit }: Span): number {
  return Math.round(Number(count) * unitSeconds[unit]);
}

type SpanFieldProps = {
  readonly label: string;
  readonly hint?: string;
  readonly problem: string | undefined;
  readonly value: Span;
  readonly onValue: (value: Span) => void;
};

export function SpanField({ label, hint, problem, value, onValue }: SpanFieldProps) {
  const id = useId();
  return (
    <div className={fields.field}>
      <label htmlFor={id} className={fields.label}>
        {label}
      </label>
      <div className={styles.span}>
        <input
          id={id}
          type="number"
          inputMode="decimal"
          min={1}
          className={fields.input}
          value={value.count}
          onChange={({ target }) => onValue({ ...value, count: target.value })}
          aria-invalid={problem !== undefined}
          aria-describedby={`${id}-note`}
        />
        <select
          aria-label={t('monitors.unitOf', { label })}
          className={fields.input}
          value={value.unit}
          onChange={({ target }) => onValue({ ...value, unit: target.value as TimeUnit })}
        >
          {timeUnits.map((unit) => (
            <option key={unit} value={unit}>
              {t(`monitors.units.${unit}`, { count: Number(value.count) })}
            </option>
          ))}
        </select>
      </div>
      <p id={`${id}-note`} className={problem === undefined ? fields.hint : fields.problem}>
        {problem ?? hint}
      </p>
    </div>
  );
}
