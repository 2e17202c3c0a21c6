import { memo, useState } from 'react';
import { MessageText } from '../conversation/formatting/message-text.js';
import { TimelineDialog } from '../conversation/urgent/timeline-dialog.js';
import { UrgentCard } from '../conversation/urgent/urgent-card.js';
import { AttachmentViewer } from '../files/attachments/attachment-viewer.js';
import { MessageFiles } from '../files/lazy.js';
import { t } from '../i18n/translate.js';
import { previewOf, saidIn, writerOf } from '../model/messages/preview.js';
import type { MessageDialog } from '../model/messages/row-actions.js';
import { UrgentBadge } from '../model/messages/urgent-badge.js';
import { urgentOf } from '../model/messages/use-urgent.js';
import { formatRoute } from '../navigation/route.js';
import { usePeople, useSession } from '../session/session-context.js';
import { LazyBoundary } from '../ui/lazy/lazy-boundary.js';
import { classes } from '../ui/styles/classes.js';
import { exactTime } from '../ui/time/times.js';
import { isMention } from './load-backlog.js';
import type { Backlog, Excerpt } from './load-backlog.js';
import styles from './unread-page.module.css';

/** The unread messages of a conversation, and below them those of each thread. */
export const BacklogMessages = memo(function BacklogMessages({ backlog }: { readonly backlog: Backlog }) {
  const { accountId } = useSession().session.saved;
  const { messages, threads, conversation } = backlog;
  if (messages.length + threads.length === 0) return <p className={styles.note}>{t('unread.noMessages')}</p>;
  return (
    <>
      <Messages excerpt={backlog} inGroup={conversation.group !== undefined} />
      {threads.map((one) => (
        <div key={one.thread.seq}>
          <h3 className={styles.thread}>
            <UrgentBadge message={one.root} />
            {t('unread.thread', { name: previewOf(one.root, accountId) || '…' })}
          </h3>
          <Messages excerpt={one} inGroup />
        </div>
      ))}
    </>
  );
});

function Messages({ excerpt, inGroup }: { readonly excerpt: Excerpt; readonly inGroup: boolean }) {
  const { accountId } = useSession().session.saved;
  const people = usePeople();
  const [dialog, setDialog] = useState<MessageDialog>();
  return (
    <ol className={styles.messages}>
      {excerpt.messages.map((message) => {
        const { conversationId: id, seq, threadSeq: thread, text, mentions, files, title } = message;
        const mentionsUser = isMention(message, accountId);
        return (
          <li key={seq} className={styles.message} data-mention={mentionsUser || undefined}>
            <p className={styles.byline}>
              <strong dir="auto">
                {writerOf(message, accountId, true, (person) => people.nameOf(person))}
              </strong>
              <a
                href={formatRoute({ page: 'conversation', id, thread, at: seq })}
                tabIndex={mentionsUser ? 0 : -1}
              >
                {exactTime(message.createTime)}
              </a>
              {mentionsUser && <span>{t('unread.mentionsYou')}</span>}
            </p>
            <div className={classes(urgentOf(message) && styles.card)}>
              <UrgentCard message={message} onOpen={setDialog}>
                {title && <strong dir="auto">{title}</strong>}
                {message.content?.type === 'call'
                  ? saidIn(message)
                  : !message.withoutText && (
                      <MessageText teams={message.teams} {...{ text, mentions, accountId, inGroup }} />
                    )}
                {files && (
                  <div className={styles.files}>
                    <LazyBoundary>
                      <MessageFiles message={message} actions={{ open: setDialog }} />
                    </LazyBoundary>
                  </div>
                )}
              </UrgentCard>
            </div>
          </li>
        );
      })}
      {dialog?.kind === 'files' && (
        <AttachmentViewer dialog={dialog} messages={excerpt.messages} onClose={() => setDialog(undefined)} />
      )}
      {dialog?.kind === 'timeline' && (
        <TimelineDialog message={dialog.message} onClose={() => setDialog(undefined)} />
      )}
    </ol>
  );
}
