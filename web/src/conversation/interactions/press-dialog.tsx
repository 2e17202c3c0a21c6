import type { ReactNode } from 'react';
import type { Button as BotButton } from '../../../../src/client/rpc/interaction-client.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { Dialog } from '../../ui/layout/dialog.js';
import form from '../../ui/styles/form.module.css';

type PressDialogProps = {
  readonly button: BotButton;
  /** The control that presses the button. */
  readonly children: ReactNode;
  readonly onClose: () => void;
};

/** Asks the question that a bot has attached to a button. */
export function PressDialog({ button: { label, confirm }, children, onClose }: PressDialogProps) {
  const { title = '', text = '' } = confirm ?? {};
  return (
    <Dialog title={title || label} onClose={onClose}>
      {text !== '' && <p dir="auto">{text}</p>}
      <div className={form.actions}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        {children}
      </div>
    </Dialog>
  );
}
