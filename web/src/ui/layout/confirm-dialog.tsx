import { t } from '../../i18n/translate.js';
import { Button } from '../controls/button.js';
import { Notice } from '../feedback/notice.js';
import { useAction } from '../feedback/use-action.js';
import { Dialog } from './dialog.js';
import form from '../styles/form.module.css';

type ConfirmDialogProps = {
  readonly title: string;
  readonly text: string;
  /** The label of the button. */
  readonly confirm: string;
  readonly look?: 'main' | 'danger';
  readonly change: () => Promise<unknown>;
  readonly onClose: () => void;
};

/** Asks before a change with consequences. It stays open if the change fails. */
export function ConfirmDialog({
  title,
  text,
  confirm,
  look = 'danger',
  change,
  onClose,
}: ConfirmDialogProps) {
  const { busy, problem, run } = useAction();
  return (
    <Dialog title={title} description={text} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={form.actions}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button look={look} busy={busy} onClick={() => void run(async () => change().then(onClose))}>
          {confirm}
        </Button>
      </div>
    </Dialog>
  );
}
