import type { ReactNode } from 'react';
import type { Encryption } from '../../../../src/client/encryption/encryption.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { Dialog } from '../../ui/layout/dialog.js';
import choice from '../../ui/styles/choice.module.css';
import styles from '../keys.module.css';
import { useNewRecoveryKey } from '../new-recovery-key.js';
import { useKeyAction } from './use-key-action.js';

export type NewKeyQuestion = {
  readonly title: string;
  readonly lead: string;
  /** The consequences. */
  readonly points: readonly string[];
  /** Text of the button that confirms. */
  readonly yes: string;
  readonly isHarmless?: boolean;
  /** What to do after a failure. */
  readonly advice?: string;
  readonly create: (encryption: Encryption) => Promise<string>;
};

type NewKeyDialogProps = NewKeyQuestion & {
  readonly onClose: () => void;
  readonly onCreated?: () => void;
  readonly children?: ReactNode;
};

/** Explains an action that creates a recovery key, and runs it. `RecoveryKeyDialog` then takes its place. */
export function NewKeyDialog({ onClose, onCreated, children, ...question }: NewKeyDialogProps) {
  const { busy, problem, create } = useKeyAction();
  const { key, isCreating } = useNewRecoveryKey();
  if (key !== undefined) return null;
  const confirm = async () => {
    if (await create(question.create)) onCreated?.();
  };
  return (
    <Dialog title={question.title} description={question.lead} onClose={onClose}>
      <ul className={styles.points}>
        {question.points.map((point) => (
          <li key={point}>{point}</li>
        ))}
      </ul>
      {children}
      {problem !== '' && (
        <Notice look="bad">
          {problem} {question.advice}
        </Notice>
      )}
      <div className={choice.choice}>
        <Button disabled={busy} onClick={onClose}>
          {t('common.cancel')}
        </Button>
        <Button
          look={question.isHarmless ? 'main' : 'danger'}
          busy={busy || isCreating}
          onClick={() => void confirm()}
        >
          {question.yes}
        </Button>
      </div>
    </Dialog>
  );
}
