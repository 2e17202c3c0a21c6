import { useEffect, useId, useRef, useState } from 'react';
import { NoticeClient, isNoticeKind, type Notice } from '../../../../src/client/rpc/notice-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { t } from '../../i18n/translate.js';
import { previewOf } from '../../model/messages/preview.js';
import { useTeams } from '../../people/use-teams.js';
import { go } from '../../navigation/route.js';
import { noticeList, noticeRequests } from '../../notifications/notice-list.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { AlertIcon, CloseIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { classes } from '../../ui/styles/classes.js';
import textButton from '../../ui/styles/text-button.module.css';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { briefTime, clockTime, shortDate } from '../../ui/time/times.js';
import { useToday } from '../../ui/time/use-today.js';
import styles from './notice-banner.module.css';

const EscalationDialog = lazy(async () => (await import('./escalation-dialog.js')).EscalationDialog);

/** Stands above every view until its notices are dismissed. It shows only the most important one at first. */
export function NoticeBanner() {
  const { client } = useSession().session;
  const { items = [] } = useLiveList(noticeList);
  const [showsAll, setShowsAll] = useState(false);
  // Not in a row, because the row disappears as soon as its step works again.
  const [editedId, setEditedId] = useState<string>();
  const { problem, run } = useAction();
  const banner = useRef<HTMLElement>(null);
  useEffect(
    () =>
      noticeRequests.add(() => {
        setShowsAll(true);
        banner.current?.querySelector('button')?.focus();
      }),
    [],
  );
  const dismiss = (notices: readonly Notice[]) =>
    void run(async () => NoticeClient.of(client).dismiss(notices.map(({ id }) => id)));
  return (
    <>
      {items.length > 0 && (
        <section ref={banner} className={styles.banner} aria-label={t('notices.title')}>
          <ul aria-live="polite">
            {items.slice(0, showsAll ? undefined : 1).map((notice) => (
              <NoticeRow
                key={`${notice.kind} ${notice.conversationId} ${notice.step ?? 0} ${notice.onCall?.schedule ?? ''} ${notice.onCall?.username ?? ''}`}
                notice={notice}
                onEdit={() => setEditedId(notice.conversationId)}
                onDismiss={() => dismiss([notice])}
              />
            ))}
          </ul>
          {items.length > 1 && (
            <p className={styles.footer}>
              <button
                type="button"
                className={textButton.text}
                aria-expanded={showsAll}
                onClick={() => setShowsAll(!showsAll)}
              >
                {showsAll ? t('notices.fewer') : t('notices.more', { count: items.length - 1 })}
              </button>
              {showsAll && (
                <button type="button" className={textButton.text} onClick={() => dismiss(items)}>
                  {t('notices.dismissAll')}
                </button>
              )}
            </p>
          )}
          {problem !== '' && (
            <p role="alert" className={styles.footer}>
              {problem}
            </p>
          )}
        </section>
      )}
      {editedId !== undefined && <StepsDialog groupId={editedId} onClose={() => setEditedId(undefined)} />}
    </>
  );
}

type NoticeRowProps = {
  readonly notice: Notice;
  readonly onEdit: () => void;
  readonly onDismiss: () => void;
};

function NoticeRow({ notice, onEdit, onDismiss }: NoticeRowProps) {
  const { kind, count, urgent, title, step, time, conversationId: id, isMember, message, onCall } = notice;
  const { accountId, username } = useSession().saved;
  const isAboutUser = kind === 'on-call-unreachable' && onCall?.username === username;
  const summary = isNoticeKind(kind) ? t(`notices.${kind}`, { count }) : notice.summary;
  const { nameOf } = usePeople();
  const today = useToday();
  const textId = useId();
  // A page can also name a team or a shared policy.
  const isSchedule = useTeams().some((team) => team.isSchedule && team.name === onCall?.schedule);
  const facts = onCall
    ? [
        isolated(`@${onCall.schedule}`),
        !isAboutUser && onCall.username && isolated(nameOf(onCall.username)),
        t('notices.from', { time: `${shortDate(onCall.startTime)}, ${clockTime(onCall.startTime)}` }),
      ]
    : [title && isolated(title), step && t('urgent.step', { count: step }), briefTime(time, today)];
  const sender = message && (message.senderDeleted ? t('common.deletedAccount') : nameOf(message.sender));
  return (
    <li className={classes(styles.row, urgent && styles.urgent)}>
      <AlertIcon size={22} />
      <div id={textId} className={styles.text}>
        <p className={styles.heading}>
          <strong>{isAboutUser ? t('notices.youUnreachable') : summary}</strong>{' '}
          <span>{facts.filter(Boolean).join(' · ')}</span>
        </p>
        {message && (
          <p className={styles.detail}>
            <bdi>{sender}</bdi>: <bdi>{previewOf(message, accountId, nameOf)}</bdi>
          </p>
        )}
        {!isMember && id !== '' && <p className={styles.detail}>{t('notices.notMember')}</p>}
      </div>
      {onCall && !isAboutUser && (kind !== 'page-unreadable' || isSchedule) && (
        <Button
          className={styles.action}
          aria-describedby={textId}
          onClick={() => go({ page: 'on-call', part: 'schedules', name: onCall.schedule })}
        >
          {t('schedules.view')}
        </Button>
      )}
      {kind === 'alert-refused' && (
        <Button
          className={styles.action}
          aria-describedby={textId}
          onClick={() => go({ page: 'on-call', part: 'integrations' })}
        >
          {t('integrations.view')}
        </Button>
      )}
      {(kind === 'update-overdue' ? isMember : message && kind !== 'alert-refused') && (
        <Button
          className={styles.action}
          aria-describedby={textId}
          onClick={() => go({ page: 'conversation', id, thread: message?.threadSeq, at: message?.seq })}
        >
          {t('notices.view')}
        </Button>
      )}
      {(kind === 'step-emptied' || kind === 'step-incomplete') && isMember && (
        <Button className={styles.action} aria-describedby={textId} onClick={onEdit}>
          {t('notices.review')}
        </Button>
      )}
      {(kind === 'contact-broken' || kind === 'ntfy-moved' || isAboutUser) && (
        <Button
          className={styles.action}
          aria-describedby={textId}
          onClick={() => go({ page: 'settings', part: 'contact' })}
        >
          {t('contact.title')}
        </Button>
      )}
      <IconButton
        className={styles.dismiss}
        label={t('notices.dismiss')}
        aria-describedby={textId}
        onClick={onDismiss}
      >
        <CloseIcon />
      </IconButton>
    </li>
  );
}

function StepsDialog({ groupId, onClose }: { readonly groupId: string; readonly onClose: () => void }) {
  const group = useChat().conversations.find(({ id }) => id === groupId)?.group;
  // A long list is loaded in pages. The server refuses a change by anybody but an owner.
  const mayEdit = !group || (rightsIn(group).own && !group.readOnly);
  return (
    <LazyBoundary>
      <EscalationDialog groupId={groupId} mayEdit={mayEdit} onClose={onClose} />
    </LazyBoundary>
  );
}
