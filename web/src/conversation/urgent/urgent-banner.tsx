import { useEffect, useEffectEvent, useId, useMemo, useSyncExternalStore } from 'react';
import { pagedCondition } from '../../../../src/client/rules/paged-condition.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { AboveDialogs } from '../../calls/above-dialogs.js';
import { useAlarm } from '../../calls/media/sounds.js';
import { usePublishPaged } from '../../connection/use-paged.js';
import { t } from '../../i18n/translate.js';
import { previewOf } from '../../model/messages/preview.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { formatRoute } from '../../navigation/route.js';
import { withNotifications } from '../../notifications/notifications.js';
import { setTitleAlert } from '../../notifications/use-page-title.js';
import { isAnyTabWatched } from '../../notifications/watched-tabs.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import buttons from '../../ui/controls/button.module.css';
import { announce } from '../../ui/feedback/announcer.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { AlertIcon } from '../../ui/icons/icons.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import { classes } from '../../ui/styles/classes.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { PendingList } from './pending-list.js';
import type { PendingItem } from './pending-list.js';
import { snoozeItems } from './snooze-items.js';
import styles from './urgent-banner.module.css';

/** Further messages move up as these end. */
const maxShown = 20;

/** Stands above every view and dialog, and rings, while urgent messages or a drill wait for the user. */
export function UrgentBanner() {
  const list = PendingList.of(useSession());
  const pending = useSyncExternalStore(list.subscribe, list.getSnapshot);
  useEffect(() => list.watch(), [list]);
  const isSoundBlocked = useAlarm(pending.some(({ ring }) => ring !== undefined));
  const paged = useMemo(
    () => ({
      hasCondition: pending.slice(0, maxShown).some(({ message }) => pagedCondition(message) !== undefined),
      conversationIds: pending.flatMap(({ message }) => message?.conversationId ?? []),
    }),
    [pending],
  );
  usePublishPaged(paged);
  const [first] = pending;
  const label = first ? t(first.message ? 'urgent.label' : 'drills.label') : '';
  useEffect(() => {
    setTitleAlert(label);
    return () => setTitleAlert('');
  }, [label]);
  if (!first) return null;
  return (
    <div className={styles.place}>
      <AboveDialogs isUrgent>
        <section ref={publishHeight} className={styles.banner} aria-label={t('urgent.title')}>
          <ul>
            {pending.slice(0, maxShown).map((one) => (
              <BannerRow key={one.tag} {...one} />
            ))}
          </ul>
          {isSoundBlocked && <p className={styles.note}>{t('urgent.soundBlocked')}</p>}
        </section>
      </AboveDialogs>
    </div>
  );
}

/** Dialogs leave this much room at the top. */
function publishHeight(banner: HTMLElement): () => void {
  const { style } = document.documentElement;
  const publish = () => style.setProperty('--banner-height', `${banner.offsetHeight}px`);
  const observer = new ResizeObserver(publish);
  observer.observe(banner, { box: 'border-box' });
  return () => {
    observer.disconnect();
    style.removeProperty('--banner-height');
  };
}

/** The texts of a row, and the address that it links to. A drill has no message and no link. */
function useWording(message: Message | undefined): { title: string; body: string; hash?: string } {
  const { saved } = useSession();
  const { nameOf } = usePeople();
  const { conversations } = useChat();
  if (!message) return { title: `${t('urgent.label')} · ${t('drills.label')}`, body: t('drills.ask') };
  const { conversationId, seq, threadSeq } = message;
  const group = conversations.find(
    (one) => one.id === conversationId && one.group && !isEncryptedDirect(one.id),
  )?.title;
  const sender = message.senderDeleted ? t('common.deletedAccount') : nameOf(message.sender);
  const isAgain = urgentOf(message)?.openTime !== undefined;
  return {
    title: [
      t(isAgain ? 'urgent.story.again' : 'urgent.label'),
      isolated(sender),
      ...(group ? [isolated(group)] : []),
    ].join(' · '),
    body: previewOf(message, saved.accountId, nameOf),
    hash: formatRoute({ page: 'conversation', id: conversationId, thread: threadSeq, at: seq }),
  };
}

function BannerRow({ tag, message, ring }: PendingItem) {
  const list = PendingList.of(useSession());
  const { busy, problem, run } = useAction();
  const linkId = useId();
  const { title, body, hash } = useWording(message);
  const condition = pagedCondition(message);
  // For browsers without push. A push has the same tag and a higher number, and replaces this notification.
  const notify = useEffectEvent(() => {
    announce(`${title}: ${body}`);
    if (isAnyTabWatched()) return;
    withNotifications(({ show, endRinging }) => {
      // The ordinary notification of the same message.
      if (message) endRinging(message.conversationId, message.seq);
      const text = isEncrypted(message?.conversationId) ? t('encryption.placeholder') : body;
      show({ tag, title, body: text, seq: 0, hash: hash ?? '#/', rings: true, urgentTime: Date.now() });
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
        {condition ? (
          <>
            <strong className={styles.problem}>
              <span className="hidden-but-read">{t('overview.states.critical')}: </span>
              <bdi lang="en">{condition.problem}</bdi>
            </strong>{' '}
            <bdi lang="en">{condition.remedy}</bdi>
          </>
        ) : (
          <>
            <strong>{title}</strong> <bdi>{body}</bdi>
          </>
        )}
      </a>
      {condition && (
        <a className={styles.overview} href={formatRoute({ page: 'admin' })}>
          {t('health.openOverview')}
        </a>
      )}
      {message && urgentOf(message)?.mode === 'any' && (
        <MenuButton
          className={classes(buttons.button, buttons.quiet, styles.snooze)}
          label={t('urgent.snooze')}
          aria-describedby={linkId}
          items={() => snoozeItems((seconds) => void run(async () => list.snooze(message, seconds)))}
        >
          {t('urgent.snooze')}
        </MenuButton>
      )}
      <Button
        look="main"
        busy={busy}
        aria-describedby={linkId}
        onClick={() =>
          void run(async () => (message ? list.acknowledge(message) : list.acknowledgeDrill(tag)))
        }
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
