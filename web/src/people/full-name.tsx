import type { ReactNode } from 'react';
import { usePeople } from '../session/session-context.js';
import { classes } from '../ui/styles/classes.js';
import styles from './full-name.module.css';
import { NameText } from './name-text.js';

type FullNameProps = {
  readonly username: string;
  readonly className?: string | undefined;
  readonly children?: ReactNode;
};

/** Longer usernames may be truncated, to leave space for the display name. */
const long = 16;

/** A person's display name with the username beside it. Usernames of normal length are never truncated. */
export function FullName({ username, className, children }: FullNameProps) {
  const displayName = usePeople().called(username)?.displayName ?? '';
  return (
    <span className={classes(styles.full, className)}>
      <bdi className={styles.name}>
        <NameText name={displayName || username} />
      </bdi>
      {displayName !== '' && (
        <span className={classes(styles.username, username.length > long && styles.long)}>
          {' '}
          <bdi>@{username}</bdi>
        </span>
      )}
      {children}
    </span>
  );
}
