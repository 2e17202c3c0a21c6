import type { ReactNode } from 'react';
import { t } from '../i18n/translate.js';
import { FollowUpIcon, TimelineIcon, UpdateIcon } from '../ui/icons/icons.js';
import styles from './mark-labels.module.css';
import type { Marks } from './marks.js';

/** Below a message: what it is to its incident. */
export function MarkLabels({ marks }: { readonly marks: Marks }): ReactNode {
  return (
    <p className={styles.labels}>
      {marks.update && (
        <span>
          <UpdateIcon size={13} />
          {t('incidents.update')}
        </span>
      )}
      {marks.inTimeline && (
        <span>
          <TimelineIcon size={13} />
          {t('incidents.inTimeline')}
        </span>
      )}
      {marks.followUp && (
        <span>
          <FollowUpIcon size={13} />
          {t('incidents.followUp')}
        </span>
      )}
    </p>
  );
}
