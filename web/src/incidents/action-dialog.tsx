import { useEffect, type ReactNode } from 'react';
import { askBeforeLeaving } from '../browser/ask-before-leaving.js';
import type { Admission } from '../encryption/conversation/use-admission.js';
import { Dialog } from '../ui/layout/dialog.js';
import { DialogForm } from '../ui/layout/form-dialog.js';
import { closeIncidentDialog } from './open-dialog.js';

type ActionDialogProps = {
  readonly title: string;
  readonly description?: string;
  /** The label of the button. */
  readonly confirm: string;
  readonly isReady?: boolean;
  readonly action: Admission;
  readonly onSubmit: () => void;
  /** The user has pressed Cancel while no request was running. */
  readonly onCancel?: () => void;
  readonly children?: ReactNode;
};

/** The frame of an incident's forms. After an error it stays open, with everything that was typed. */
export function ActionDialog(props: ActionDialogProps): ReactNode {
  const { title, description, action, onCancel, children, ...rest } = props;
  // These actions take several requests.
  useEffect(() => (action.busy ? askBeforeLeaving() : undefined), [action.busy]);
  const cancel = (): void => {
    if (!action.busy) onCancel?.();
    closeIncidentDialog();
  };
  return (
    <Dialog title={title} description={description} onClose={closeIncidentDialog}>
      <DialogForm {...rest} busy={action.busy} onCancel={cancel}>
        {children}
        {action.notice}
      </DialogForm>
      {action.dialog}
    </Dialog>
  );
}
