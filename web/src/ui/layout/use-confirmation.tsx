import { useState, type ReactNode } from 'react';
import { Button } from '../controls/button.js';
import { t } from '../../i18n/translate.js';
import choice from '../styles/choice.module.css';
import { Dialog } from './dialog.js';

export type Question = {
  readonly title: string;
  /** Explains the consequences, and whether the action can be undone. */
  readonly text: string;
  /** Text of the button that confirms. */
  readonly yes: string;
  /** The action loses no data. */
  readonly harmless?: boolean;
};

type Asked = Question & { readonly onYes: () => void };

/** Asks for confirmation before an action that can't be undone or that affects other people. Render `dialog`. */
export function useConfirmation(): {
  readonly ask: (question: Question, onYes: () => void) => void;
  readonly dialog: ReactNode;
} {
  const [asked, setAsked] = useState<Asked>();
  const close = () => setAsked(undefined);
  const dialog = asked && (
    <Dialog title={asked.title} description={asked.text} onClose={close}>
      <div className={choice.choice}>
        <Button onClick={close}>{t('common.cancel')}</Button>
        <Button
          look={asked.harmless === true ? 'main' : 'danger'}
          onClick={() => {
            close();
            asked.onYes();
          }}
        >
          {asked.yes}
        </Button>
      </div>
    </Dialog>
  );
  return { ask: (question, onYes) => setAsked({ ...question, onYes }), dialog };
}
