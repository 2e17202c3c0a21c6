import { useId, type ReactNode } from 'react';
import styles from './radio-group.module.css';

type RadioGroupProps<T extends string> = {
  readonly label: string;
  readonly value: T;
  readonly options: readonly (readonly [T, string])[];
  readonly onValue: (value: T) => void;
  readonly disabled?: boolean;
  readonly hint?: string | undefined;
  /** A drawing above an option's text. */
  readonly preview?: (value: T) => ReactNode;
};

/** A choice among a few options, all of which are visible. */
export function RadioGroup<T extends string>(props: RadioGroupProps<T>) {
  const { label, value, options, onValue, disabled, hint, preview } = props;
  const name = useId();
  return (
    <fieldset className={styles.choice} disabled={disabled}>
      <legend className={styles.label}>{label}</legend>
      <div className={styles.options}>
        {options.map(([one, text]) => (
          <label key={one} className={styles.option}>
            <input
              type="radio"
              name={name}
              className="hidden-but-read"
              checked={one === value}
              onChange={() => onValue(one)}
            />
            {preview?.(one)}
            {text}
          </label>
        ))}
      </div>
      {hint !== undefined && <p className={styles.hint}>{hint}</p>}
    </fieldset>
  );
}
