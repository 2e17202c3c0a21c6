import { useEffect, useEffectEvent, useId, useSyncExternalStore } from 'react';
import { urgentTag } from '../../../../src/client/rpc/urgent-client.js';
import { useAlarm } from '../../calls/media/sounds.js';
import { t } from '../../i18n/translate.js';
import { previewOf } from '../../model/messages/preview.js';
import { formatRoute } from '../../navigation/route.js';
import { withNotifications } from '../../notifications/notifications.js';
import { isAnyTabWatched } from '../../notifications/watched-tabs.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { announce } from '../../ui/feedback/announcer.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { AlertIcon } from '../../ui/icons/icons.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { PendingList } from './pending-list.js';
import type { PendingItem } from './pending-list.js';
import styles from './urgent-banner.module.css';

/** Further messages move up as these end. */
const maxShown = 20;

/** Stands above every view, and rings, while urgent messages wait for the user. */
export function UrgentBanner() {
  const list = PendingList.of(useSession());
  const pending = useSyncExternalStore(list.subscribe, list.getSnapshot);
  useEffect(() => list.watch(), [list]);
  const isSoundBlocked = useAlarm(pending.some(({ ring }) => ring !== undefined));
  if (pending.length === 0) return null;
  return (
    <section className={styles.banner} aria-label={t('urgent.title')}>
      <ul>
        {pending.slice(0, maxShown).map((one) => (
          <BannerRow key={urgentTag(one.message)} {...one} />
        ))}
      </ul>
      {isSoundBlocked && <p className={styles.note}>{t('urgent.soundBlocked')}</p>}
    </section>
  );
}

function BannerRow({ message, ring }: PendingItem) {
  const open = useSession();
  const { nameOf } = usePeople();
  const { busy, problem, run } = useAction();
  const linkId = useId();
  const { conversationId, seq, threadSeq } = message;
  const group = useChat().conversations.find((one) => one.id === conversationId && one.group)?.title;
  const sender = message.senderDeleted ? t('common.deletedAccount') : nameOf(message.sender);
  const title = [t('urgent.label'), isolated(sender), ...(group ? [isolated(group)] : [])].join(' · ');
  const body = previewOf(message, open.saved.accountId, nameOf);
  const hash = formatRoute({ page: 'conversation', id: conversationId, thread: threadSeq, at: seq });
  const tag = urgentTag(message);
  // For browsers without push. A push has the same tag and a higher number, and replaces this notification.
  const notify = useEffectEvent(() => {
    announce(`${title}: ${body}`);
    if (isAnyTabWatched()) return;
    withNotifications(({ show, endRinging }) => {
      // The ordinary notification of the same message.
      endRinging(conversationId, seq);
      show({ tag, title, body, seq: 0, hash, rings: true, urgentTime: Date.now() });
    });
  });
  useEffect(() => {
    if (ring !== undefined) notify();
  }, [ring]);
  useEffect(() => () => withNotifications(({ withdraw }) => withdraw([tag])), [tag]);
  return (
    <li className={styles.row}>
      <AlertIcon size={22} />
      <a id={linkId} href={hash}>
        <strong>{title}</strong> <bdi>{body}</bdi>
      </a>
      <Button
        look="main"
        busy={busy}
        aria-describedby={linkId}
        onClick={() => void run(async () => PendingList.of(open).acknowledge(message))}
      >
        {t('urgent.acknowledge')}
      </Button>
      {problem !== '' && (
        <p role="alert" className={styles.note}>
          {problem}
        </p>
      )}
    </li>
  );
}
