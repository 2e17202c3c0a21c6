import { useId, type ComponentProps } from 'react';
import { Button } from '../../ui/controls/button.js';
import styles from './explained-button.module.css';

type ExplainedButtonProps = ComponentProps<typeof Button> & { readonly note: string | undefined };

/** An action with an icon, and below its label a note, which is not part of its name. */
export function ExplainedButton({ note, ...rest }: ExplainedButtonProps) {
  const id = useId();
  return (
    <>
      <Button {...rest} aria-describedby={note === undefined ? undefined : id} />
      {note !== undefined && (
        <p id={id} className={styles.note}>
          {note}
        </p>
      )}
    </>
  );
}
