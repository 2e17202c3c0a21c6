import { useEffect, useRef, type ReactNode } from 'react';
import { t } from '../i18n/translate.js';
import styles from './group-form.module.css';

type MoreOptionsProps = {
  /** A field may need attention. This unfolds the fields, and only the user folds them again. */
  readonly isNeeded: boolean;
  readonly children: ReactNode;
};

/** The fields of a form that most people leave as they are. */
export function MoreOptions({ isNeeded, children }: MoreOptionsProps) {
  const details = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (isNeeded) details.current?.toggleAttribute('open', true);
  }, [isNeeded]);
  return (
    <details ref={details} className={styles.more}>
      <summary>{t('groups.moreOptions')}</summary>
      <div className={styles.options}>{children}</div>
    </details>
  );
}
