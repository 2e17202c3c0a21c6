import { useEffect, useRef } from 'react';
import { countedUnread } from '../../../../src/client/notifications/notification-level.js';
import { unreadText } from '../../../../src/client/display-text/unread-text.js';
import { useChat, useSession } from '../../session/session-context.js';
import { classes } from '../../ui/styles/classes.js';
import { ArchiveIcon, BackIcon } from '../../ui/icons/icons.js';
import { useRoute } from '../../navigation/route.js';
import { useBackToClose } from '../../navigation/history.js';
import { t } from '../../i18n/translate.js';
import styles from './archive-row.module.css';
import badges from '../../ui/styles/unread-badge.module.css';
import { hasUnread } from '../../model/conversations/listed.js';
import { useListed } from '../../model/conversations/use-listed.js';
import { useNow } from '../../model/conversations/use-now.js';

/** Opens the archived conversations, and leads back from them. One button does both, so that it keeps the focus. */
export function ArchiveRow() {
  const { view, showing, archived } = useListed();
  const now = useNow(archived);
  const isOpen = showing === 'archive';
  const button = useRef<HTMLButtonElement>(null);
  useBackToClose(useRoute().page === 'home' && isOpen, () => view.show('all'));
  useEffect(() => {
    if (!isOpen) return;
    const list = button.current?.closest('nav');
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      button.current?.focus();
      view.show('all');
    };
    list?.addEventListener('keydown', onKey);
    return () => list?.removeEventListener('keydown', onKey);
  }, [isOpen, view]);

  // Servers list archived conversations among the others, so any page may have some.
  const { model } = useSession();
  const { hasMore, moreArchived, conversations } = useChat();
  useEffect(() => {
    // The line below the list shows the problem.
    if (isOpen && hasMore && moreArchived) model.loadMore().catch(() => undefined);
  }, [isOpen, hasMore, moreArchived, conversations.length, model]);

  const count = archived.filter(hasUnread).reduce((sum, one) => sum + Math.max(one.unreadCount, 1), 0);
  const isLoud = archived.some(
    (one) =>
      countedUnread(one, now) > 0 &&
      (!one.group || one.group.mentionCount + (one.threadNews?.mentionCount ?? 0) > 0),
  );
  return (
    <button
      ref={button}
      type="button"
      className={classes(styles.row, isOpen && styles.open)}
      aria-label={isOpen ? t('menus.leaveArchive') : undefined}
      data-archive
      onClick={() => view.show(isOpen ? 'all' : 'archive')}
    >
      {isOpen ? <BackIcon size={22} /> : <ArchiveIcon size={22} />}
      <span className={styles.name}>{t('menus.archived')}</span>{' '}
      {!isOpen && count > 0 && (
        <span className={classes(badges.badge, !isLoud && badges.quiet)}>
          {unreadText(count)}
          <span className="hidden-but-read"> {t('list.unread')}</span>
        </span>
      )}
    </button>
  );
}
