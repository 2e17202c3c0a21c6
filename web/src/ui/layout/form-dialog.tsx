import type { ReactNode } from 'react';
import { t } from '../../i18n/translate.js';
import { Button } from '../controls/button.js';
import { Notice } from '../feedback/notice.js';
import form from '../styles/form.module.css';
import { Dialog } from './dialog.js';
import styles from './dialog.module.css';

type DialogFormProps = {
  /** The label of the submit button. */
  readonly confirm: string;
  /** False disables the submit button. */
  readonly isReady?: boolean;
  readonly busy?: boolean;
  /** An error to show above the buttons. Empty if there is none. */
  readonly problem?: string;
  /** Turns off the browser's own validation of the fields. */
  readonly noValidate?: boolean;
  /** Undefined for a read-only form, which has no buttons. */
  readonly onSubmit: (() => void) | undefined;
  readonly onCancel: () => void;
  readonly children: ReactNode;
};

type FormDialogProps = Omit<DialogFormProps, 'onCancel'> & {
  readonly title: string;
  readonly description?: string | undefined;
  readonly onClose: () => void;
};

/** A dialog with fields, an error line, Cancel and a submit button. Submitting doesn't close it: the caller does. */
export function FormDialog({ title, description, onClose, ...rest }: FormDialogProps): ReactNode {
  return (
    <Dialog title={title} description={description} onClose={onClose}>
      <DialogForm {...rest} onCancel={onClose} />
    </Dialog>
  );
}

/** The form of a `FormDialog`, for a dialog that has other content too. */
export function DialogForm(props: DialogFormProps): ReactNode {
  const {
    confirm,
    isReady = true,
    busy = false,
    problem = '',
    noValidate,
    onSubmit,
    onCancel,
    children,
  } = props;
  return (
    <form
      className={styles.content}
      noValidate={noValidate}
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady && !busy) onSubmit?.();
      }}
    >
      {children}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {onSubmit && (
        <div className={form.actions}>
          <Button onClick={onCancel}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={!isReady}>
            {confirm}
          </Button>
        </div>
      )}
    </form>
  );
}
