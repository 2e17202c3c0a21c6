import { Section } from '../ui/layout/section.js';
import { localFormat } from '../ui/time/times.js';
import { t } from '../i18n/translate.js';
import { Timestamp } from '../ui/time/timestamp.js';
import styles from './event-log.module.css';
import type { ClusterEvent } from './use-cluster.js';

const seconds = localFormat({ timeStyle: 'medium' });

/** Events since this page was opened. */
export function EventLog({
  happenings,
  canSpareOne,
}: {
  readonly happenings: readonly ClusterEvent[];
  /** All nodes are up, and one of them may fail. */
  readonly canSpareOne: boolean;
}) {
  return (
    <Section title={t('cluster.whatHappens')}>
      {happenings.length === 0 ? (
        <p className={styles.quiet}>{canSpareOne ? t('cluster.stopOne') : t('cluster.quiet')}</p>
      ) : (
        <ol className={styles.list}>
          {happenings.map(({ key, time, text }) => (
            <li key={key} className={styles.one}>
              <Timestamp className={styles.time} time={time} text={seconds.format(time)} />
              {text}
            </li>
          ))}
        </ol>
      )}
    </Section>
  );
}
