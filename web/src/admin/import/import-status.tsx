import { useId, type ReactNode } from 'react';
import type { ImportJob } from '../../../../src/client/rules/import-job.js';
import { t } from '../../i18n/translate.js';
import { Notice } from '../../ui/feedback/notice.js';
import styles from './import.module.css';

type ImportProgressProps = {
  readonly title: string;
  readonly detail: string;
  /** From 0 to 1. */
  readonly part: number;
  readonly note: string;
  /** The button that stops the work. */
  readonly children: ReactNode;
};

export function ImportProgress({ title, detail, part, note, children }: ImportProgressProps) {
  const id = useId();
  return (
    <div className={styles.card}>
      <div>
        <p id={id} role="status" className={styles.title}>
          {title}
        </p>
        <p className={styles.note}>{detail}</p>
      </div>
      <progress className={styles.bar} value={Number.isFinite(part) ? part : 0} aria-labelledby={id} />
      <div className={styles.split}>
        <p className={styles.note}>{note}</p>
        {children}
      </div>
    </div>
  );
}

export function stepText({ step }: ImportJob): string {
  return t(`import.step.${step || 'reading'}`);
}

export function Failure({ job: { failure, failureDetail, started } }: { readonly job: ImportJob }) {
  return (
    <Notice look="bad">
      <p className={styles.strong}>{t(`import.failure.${failure || 'internal'}`)}</p>
      {failureDetail !== '' && failure !== 'not_an_export' && <p lang="en">{failureDetail}</p>}
      {/\s--[a-z]/.test(` ${failureDetail}`) && <p>{t('import.needsCommand')}</p>}
      {started && <p>{t('import.safeToRepeat')}</p>}
    </Notice>
  );
}
