import type { Beginning } from '../../../../src/client/state/chat-snapshot.js';
import { NameText } from '../../people/name-text.js';
import { useLayout } from '../../session/layout.js';
import { usePeople } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { classes } from '../../ui/styles/classes.js';
import { formatRoute, useRoute } from '../../navigation/route.js';
import { t } from '../../i18n/translate.js';
import styles from './conversation-row.module.css';

/** A person with waiting messages and no conversation yet. */
export function PendingConversationRow({
  beginning: { username, pending },
}: {
  readonly beginning: Beginning;
}) {
  const isTeam = useLayout() === 'team';
  const route = useRoute();
  const name = usePeople().nameOf(username);
  const shown = route.page === 'with' && route.username.toLowerCase() === username.toLowerCase();
  return (
    <a
      href={formatRoute({ page: 'with', username })}
      className={classes(styles.row, isTeam && styles.line, shown && styles.shown)}
      aria-current={shown ? 'page' : undefined}
    >
      <Avatar name={name} of={username} size={isTeam ? 'tiny' : 'normal'} />
      <span className={styles.text}>
        <span className={styles.name}>
          <NameText name={name} />
        </span>
        <span className={classes(styles.last, styles.deleted)}>
          <bdi>{t('menus.notSentYet', { count: pending })}</bdi>
        </span>
      </span>
    </a>
  );
}
