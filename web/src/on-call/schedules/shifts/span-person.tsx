import type { ReactNode } from 'react';
import { deletedName } from '../../../../../src/model/content/on-call.js';
import { Avatar } from '../../../people/avatar.js';
import { PersonLink } from '../../../people/person-link.js';
import { usePeople } from '../../../session/session-context.js';
import { MoonIcon, WarningIcon } from '../../../ui/icons/icons.js';
import { classes } from '../../../ui/styles/classes.js';
import styles from './parts.module.css';
import { holderName } from './shift-text.js';

type SpanPersonProps = {
  /** Undefined for a gap. */
  readonly username: string | undefined;
  /** The gap is outside the schedule's hours. */
  readonly isIntended?: boolean;
  readonly tags?: readonly (string | false)[];
  /** The line below the name. */
  readonly children: ReactNode;
};

/** Who has a shift, at the start of a row. */
export function SpanPerson({ username, isIntended = false, tags = [], children }: SpanPersonProps) {
  const name = holderName(username, usePeople().nameOf);
  const isDeleted = username === deletedName;
  return (
    <div className={styles.person}>
      {username === undefined ? (
        <span className={classes(styles.nobody, !isIntended && styles.missing)}>
          {isIntended ? <MoonIcon size={16} /> : <WarningIcon size={16} />}
        </span>
      ) : (
        <Avatar name={isDeleted ? '' : name} of={isDeleted ? '' : username} size="small" />
      )}
      <div className={styles.text}>
        <p>
          {username === undefined || isDeleted ? (
            <span className={styles.name}>{name}</span>
          ) : (
            <PersonLink username={username} className={styles.name}>
              <bdi>{name}</bdi>
            </PersonLink>
          )}
          {tags.map(
            (tag) =>
              tag !== false && (
                <span key={tag} className={styles.tag}>
                  {tag}
                </span>
              ),
          )}
        </p>
        <p className={styles.note}>{children}</p>
      </div>
    </div>
  );
}
