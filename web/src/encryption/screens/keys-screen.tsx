import { t } from '../../i18n/translate.js';
import { Dialog } from '../../ui/layout/dialog.js';
import type { KeysDialogProps } from '../keys-dialog.js';
import { StatusProblem } from '../status-problem.js';

export function KeysScreen({ onClose }: KeysDialogProps) {
  return (
    <Dialog title={t('keys.title')} onClose={onClose}>
      <StatusProblem />
    </Dialog>
  );
}
