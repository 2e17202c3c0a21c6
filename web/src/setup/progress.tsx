import { t } from '../i18n/translate.js';
import { CheckIcon } from '../ui/icons/icons.js';
import styles from './setup-page.module.css';

type ShownStep = {
  readonly label: string;
  readonly href: string;
  readonly isCurrent: boolean;
  readonly isDone: boolean;
};

/** The steps of a guided path, as links. */
export function Progress({ steps }: { readonly steps: readonly ShownStep[] }) {
  return (
    <nav aria-label={t('setup.progress')}>
      <ol className={styles.progress}>
        {steps.map(({ label, href, isCurrent, isDone }, index) => (
          <li key={label}>
            <a
              href={href}
              aria-current={isCurrent ? 'step' : undefined}
              aria-label={isDone ? t('setup.stepDone', { step: label }) : undefined}
              data-done={isDone || undefined}
            >
              <span className={styles.mark} aria-hidden="true">
                {isDone ? <CheckIcon size={16} /> : index + 1}
              </span>
              <span className={styles.label}>{label}</span>
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}
