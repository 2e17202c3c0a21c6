import { useEffect, useRef, type ReactNode } from 'react';
import { t } from '../i18n/translate.js';
import { go, type SetupPart, type SetupRoute } from '../navigation/route.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { classes } from '../ui/styles/classes.js';
import styles from './step-card.module.css';
import type { Guide, GuideState } from './use-guide.js';

export type StepProps = { readonly state: GuideState; readonly save: Guide['save'] };

type Destination = SetupPart | SetupRoute;

type StepCardProps = {
  readonly title: string;
  readonly lead: string;
  readonly back?: Destination;
  /** Where Skip leads. Missing: the step has no such button. */
  readonly skip?: Destination;
  /** Skip becomes Continue, and stays in view below long content. */
  readonly isDone?: boolean;
  /** The main button, which Enter in a field also presses. Missing: the content has its own buttons and forms. */
  readonly submit?: {
    readonly label?: string;
    readonly isQuiet?: boolean;
    readonly run: () => Promise<void>;
  };
  readonly children: ReactNode;
};

export function goToStep(to: Destination): void {
  go(typeof to === 'string' ? { page: 'setup', part: to } : to);
}

/** The frame of a step: its heading, its content, and the buttons that lead to other steps. */
export function StepCard({ title, lead, back, skip, isDone = false, submit, children }: StepCardProps) {
  const { busy, problem, run } = useAction();
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that led here is gone. Screen readers read the new heading.
  useEffect(() => heading.current?.focus(), []);
  const content = (
    <>
      <div>
        <h2 ref={heading} tabIndex={-1} className={styles.title}>
          {title}
        </h2>
        <p className={styles.lead}>{lead}</p>
      </div>
      {children}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={classes(styles.buttons, isDone && styles.pinned)}>
        {back && (
          <Button className={styles.back} disabled={busy} onClick={() => goToStep(back)}>
            {t('setup.back')}
          </Button>
        )}
        {skip && (
          <Button {...(isDone && { look: 'main' })} disabled={busy} onClick={() => goToStep(skip)}>
            {t(isDone ? 'setup.continue' : 'settings.skip')}
          </Button>
        )}
        {submit && (
          <Button type="submit" look={submit.isQuiet ? 'quiet' : 'main'} busy={busy}>
            {submit.label ?? t('setup.continue')}
          </Button>
        )}
      </div>
    </>
  );
  if (!submit) return <div className={styles.card}>{content}</div>;
  return (
    <form
      className={styles.card}
      onSubmit={(event) => {
        event.preventDefault();
        void run(submit.run);
      }}
    >
      {content}
    </form>
  );
}
