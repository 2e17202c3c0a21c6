import { t } from '../../i18n/translate.js';
import { Dialog } from '../../ui/layout/dialog.js';
import type { VerifyDialogProps } from '../verify-dialog.js';
import { StatusProblem } from '../status-problem.js';

export function VerifyScreen({ onClose }: VerifyDialogProps) {
  return (
    <Dialog title={t('keys.title')} onClose={onClose}>
      <StatusProblem />
    </Dialog>
  );
}
