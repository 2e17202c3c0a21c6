import { isBot } from '../../../../src/client/display-text/people-text.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { Avatar } from '../../people/avatar.js';
import { classes } from '../../ui/styles/classes.js';
import { clockTime } from '../../ui/time/times.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import styles from './team-row.module.css';

type BylineProps = {
  /** Empty for a deleted account. */
  readonly name: string;
  readonly username: string;
  readonly href?: string | undefined;
  readonly time: Time;
  /** The first of several messages by one sender. The others have only their time. */
  readonly first: boolean;
};

/** The sender and time of a message in the team layout. */
export function Byline({ name, username, href, time, first }: BylineProps) {
  return (
    <div className={classes(styles.byline, !first && styles.continued)}>
      {first && (
        <a href={href} className={styles.sender} tabIndex={-1} title={name}>
          <Avatar name={name} of={username} size="tiny" />
          <bdi className={classes(!isBot(username) && styles.cut)}>{name || t('common.deletedAccount')}</bdi>
        </a>
      )}{' '}
      <Timestamp time={time} text={clockTime(time)} />{' '}
    </div>
  );
}
