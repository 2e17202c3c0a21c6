import { useEffect, useEffectEvent, useId, useMemo, useState, useSyncExternalStore } from 'react';
import { pagedCondition } from '../../../../src/client/rules/paged-condition.js';
import { AboveDialogs } from '../../calls/above-dialogs.js';
import { useAlarm } from '../../calls/media/sounds.js';
import { usePublishPaged } from '../../connection/use-paged.js';
import { t } from '../../i18n/translate.js';
import { setTitleAlert } from '../../notifications/use-page-title.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { showToast } from '../../ui/feedback/toast.js';
import { AlertIcon, CheckIcon, MutedIcon, NextIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { PageNotification } from './page-notification.js';
import { countText, usePageWording } from './page-wording.js';
import { PendingList, type PendingItem } from './pending-list.js';
import styles from './urgent-banner.module.css';
import { useAnswers, type Answer } from './use-answers.js';
import { settling, useSettled } from './use-settled.js';

const PagedScreen = lazy(async () => (await import('./paged-screen.js')).PagedScreen);

/** Further pages get a notification as these end. */
const maxNotified = 20;

/** One row above every view and dialog, which rings while pages wait for the user. It shows the oldest, and counts the rest. */
export function UrgentBanner() {
  const list = PendingList.of(useSession());
  const pending = useSyncExternalStore(list.subscribe, list.getSnapshot);
  useEffect(() => list.watch(), [list]);
  const isSoundBlocked = useAlarm(pending.some(({ ring }) => ring !== undefined));
  const [isOpen, setOpen] = useState(false);
  const { page, answer, acknowledge } = useShownPage(pending);
  const hasCondition = pagedCondition(page?.message) !== undefined;
  usePublishPaged(
    useMemo(
      () => ({
        hasCondition,
        conversationIds: pending.flatMap(({ message }) => message?.conversationId ?? []),
      }),
      [hasCondition, pending],
    ),
  );
  const [first] = pending;
  const label = first ? t(first.message ? 'urgent.label' : 'drills.label') : '';
  useEffect(() => {
    setTitleAlert(label);
    return () => setTitleAlert('');
  }, [label]);
  const close = () => setOpen(false);
  return (
    <>
      {pending.slice(0, maxNotified).map((one) => (
        <PageNotification key={one.tag} page={one} />
      ))}
      {page && (
        <div className={styles.place} data-paged>
          <AboveDialogs isUrgent={!isOpen}>
            <Banner
              page={page}
              pending={pending}
              answer={answer}
              isSoundBlocked={isSoundBlocked}
              isOpen={isOpen}
              onOpen={() => setOpen(true)}
              onAcknowledge={acknowledge}
            />
          </AboveDialogs>
        </div>
      )}
      {/* Also while it is closed, so that its code arrives before a server can fail. */}
      {(page !== undefined || isOpen) && (
        <LazyBoundary failed={() => isOpen && <MessageInstead page={page} onDone={close} />}>
          <PagedScreen isOpen={isOpen} onClose={close} />
        </LazyBoundary>
      )}
    </>
  );
}

/** An acknowledged page stays for a moment, so that a second tap hits neither the next page nor what is below the banner. */
function useShownPage(pending: readonly PendingItem[]) {
  const { answers, acknowledge, forget } = useAnswers();
  const [pressed, setPressed] = useState<PendingItem>();
  const page = pressed ?? pending[0];
  const answer = page && answers.get(page.id);
  const release = useEffectEvent(() => {
    // A failure stays on the banner. After a restore, an acknowledged page can wait again.
    if (pressed && answer?.state !== 'failed') forget(pressed);
    setPressed(undefined);
  });
  const hasEnded = pressed !== undefined && answer?.state !== 'sending';
  useEffect(() => {
    const timer = hasEnded ? setTimeout(release, settling) : undefined;
    return () => clearTimeout(timer);
  }, [hasEnded]);
  return {
    page,
    answer,
    acknowledge: () => {
      setPressed(page);
      if (page) void acknowledge(page);
    },
  };
}

type BannerProps = {
  readonly page: PendingItem;
  readonly pending: readonly PendingItem[];
  readonly answer: Answer | undefined;
  readonly isSoundBlocked: boolean;
  readonly isOpen: boolean;
  readonly onOpen: () => void;
  readonly onAcknowledge: () => void;
};

function Banner({ page, pending, answer, isSoundBlocked, isOpen, onOpen, onAcknowledge }: BannerProps) {
  const { origin, source, title } = usePageWording(page.message);
  // The screen's close button lies over Acknowledge.
  const isSettled = useSettled(`${page.id} ${isOpen}`);
  const titleId = useId();
  const isDone = answer?.state === 'acknowledged';
  const isOneOfMany = pending.length > 1;
  const Icon = isDone ? CheckIcon : isSoundBlocked ? MutedIcon : AlertIcon;
  return (
    <section
      ref={publishHeight}
      className={styles.banner}
      aria-label={t('urgent.title')}
      data-done={isDone ? '' : undefined}
    >
      <button type="button" className={styles.open} aria-haspopup="dialog" onClick={onOpen}>
        <Icon size={22} />
        <span className={styles.text}>
          <span className={styles.source}>
            {isOneOfMany && !isDone && <strong>{countText(pending)}</strong>}{' '}
            {isDone ? (
              <strong role="status">{t('urgent.state.acknowledged')}</strong>
            ) : answer?.state === 'failed' ? (
              <strong role="alert" title={answer.problem}>
                {t('urgent.state.open')}: {answer.problem}
              </strong>
            ) : (
              <span>{answer ? t('conversation.sending') : isOneOfMany ? origin : source}</span>
            )}
          </span>{' '}
          <bdi id={titleId} className={styles.title}>
            {title}
          </bdi>
        </span>
        {isSoundBlocked && <span className={styles.sound}>{t('urgent.soundBlocked')}</span>}
        <span className={styles.more}>{t('app.details')}</span>
        <NextIcon size={18} />
      </button>
      <Button
        className={styles.acknowledge}
        disabled={!isSettled || (answer !== undefined && answer.state !== 'failed')}
        aria-describedby={titleId}
        onClick={onAcknowledge}
      >
        {t('urgent.acknowledge')}
      </Button>
    </section>
  );
}

/** Without the screen's code, the message is the next best thing. */
function MessageInstead({
  page,
  onDone,
}: {
  readonly page: PendingItem | undefined;
  readonly onDone: () => void;
}) {
  const { hash } = usePageWording(page?.message);
  const leave = useEffectEvent(() => {
    if (hash === undefined) showToast({ text: t('drills.ask') });
    else location.hash = hash;
    onDone();
  });
  useEffect(() => leave(), []);
  return null;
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
