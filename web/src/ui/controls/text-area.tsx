import { useId, type ComponentProps } from 'react';
import styles from './text-area.module.css';
import fieldStyles from './text-field.module.css';

type TextAreaProps = Omit<ComponentProps<'textarea'>, 'onChange' | 'value'> & {
  readonly label: string;
  readonly value: string;
  readonly onValue: (value: string) => void;
  /** An explanation below the field. */
  readonly hint: string;
};

/** A `TextField` for several lines. */
export function TextArea({ label, onValue, hint, ...rest }: TextAreaProps) {
  const id = useId();
  return (
    <div className={fieldStyles.field}>
      <label htmlFor={id} className={fieldStyles.label}>
        {label}
      </label>
      <textarea
        rows={3}
        dir="auto"
        {...rest}
        id={id}
        onChange={(event) => onValue(event.target.value)}
        aria-describedby={`${id}-note`}
        className={`${fieldStyles.input} ${styles.area}`}
      />
      <p id={`${id}-note`} className={fieldStyles.hint}>
        {hint}
      </p>
    </div>
  );
}
