import type { ActivityItem } from '../../../src/client/rpc/activity-client.js';
import rows from '../conversation/threads/thread-rows.module.css';
import { t } from '../i18n/translate.js';
import { previewOf, writerOf } from '../model/messages/preview.js';
import { UrgentBadge } from '../model/messages/urgent-badge.js';
import { formatRoute } from '../navigation/route.js';
import { usePeople, useSession } from '../session/session-context.js';
import { classes } from '../ui/styles/classes.js';
import badges from '../ui/styles/unread-badge.module.css';
import { briefTime } from '../ui/time/times.js';
import { Timestamp } from '../ui/time/timestamp.js';
import styles from './activity-row.module.css';

/** A link to the item's message. `group`: the title of its group. */
export function ActivityRow({ item, group }: { readonly item: ActivityItem; readonly group: string }) {
  const { accountId } = useSession().saved;
  const { nameOf } = usePeople();
  const { kind, keyword, alerted, message, unread } = item;
  const { conversationId: id, seq, threadSeq, createTime } = message;
  const reasons = {
    mention: t('activity.mention'),
    reply: t('activity.reply'),
    thread: t('activity.thread'),
    keyword: t('activity.keyword', { keyword }),
  };
  return (
    <li>
      <a
        href={formatRoute({ page: 'conversation', id, thread: threadSeq, at: seq })}
        className={classes(rows.row, unread && rows.unread)}
        data-unread={unread || undefined}
      >
        <span className={styles.top}>
          <span className={rows.about}>
            <bdi>{alerted ? t('activity.alerted') : reasons[kind]}</bdi> · <bdi>{group}</bdi>
          </span>{' '}
          {unread && (
            <span className={classes(badges.badge, kind === 'thread' && badges.quiet)}>
              {t('list.unread')}
            </span>
          )}{' '}
          <Timestamp className={styles.time} time={createTime} text={briefTime(createTime, Date.now())} />
        </span>{' '}
        <span className={rows.name}>
          <UrgentBadge message={message} />
          <bdi>{writerOf(message, accountId, true, nameOf)}</bdi>:{' '}
          <bdi>{previewOf(message, accountId, nameOf)}</bdi>
        </span>
      </a>
    </li>
  );
}
