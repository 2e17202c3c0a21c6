import { useCallback, useState } from 'react';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { memberText } from '../../../../src/client/display-text/people-text.js';
import type { Conversation, Message, ReportedMessage } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import { DeleteMessagesDialog } from '../message-actions/delete-messages-dialog.js';
import { MessageText } from '../formatting/message-text.js';
import { FullName } from '../../people/full-name.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { formatRoute } from '../../navigation/route.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { t } from '../../i18n/translate.js';
import { CheckIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import styles from '../../ui/styles/details.module.css';
import reportStyles from './reports.module.css';

/** Maximum number per request. Further ones appear once these are handled. */
const most = 50;

/** Reported messages of a group, with the possible actions for moderators. */
export function Reports({ conversation }: { readonly conversation: Conversation }) {
  const { session } = useSession();
  const { id, group } = conversation;
  const count = group?.reportCount ?? 0;
  const [done, setDone] = useState(0);
  const load = useCallback(
    (signal: AbortSignal) =>
      BlockClient.of(session.client).listReports({ conversationId: id, pageSize: most }, { signal }),
    // Others can report messages or handle reports in the meantime.
    [session, id, count, done],
  );
  const { value, problem } = useLoaded(load);
  const { busy, problem: refusal, run } = useAction();
  const decide = async ({ seq }: Message, isDeleted: boolean) => {
    const request = { conversationId: id, seq };
    const isDone = await run(() =>
      isDeleted
        ? session.client.deleteMessages({ conversationId: id, seqs: [seq], forEveryone: true })
        : BlockClient.of(session.client).dismissReport(request),
    );
    if (isDone) setDone((before) => before + 1);
  };
  return (
    <div className={styles.form}>
      {(problem || refusal) !== '' && <Notice look="bad">{problem || refusal}</Notice>}
      {!value && problem === '' && <PaneLoading />}
      {value?.items.length === 0 && (
        <EmptyState
          icon={<CheckIcon size={24} />}
          title={t('forms.messageNotReported')}
          text={t('empty.reportsText')}
        />
      )}
      {value?.items.map((one) => (
        <Reported
          key={one.message.seq}
          reported={one}
          busy={busy}
          onDecide={(isDeleted) => void decide(one.message, isDeleted)}
        />
      ))}
    </div>
  );
}

type ReportedProps = {
  readonly reported: ReportedMessage;
  readonly busy: boolean;
  readonly onDecide: (isDeleted: boolean) => void;
};

function Reported({ reported: { message, reports }, busy, onDecide }: ReportedProps) {
  const people = usePeople();
  const [asking, setAsking] = useState(false);
  const { conversationId, seq, sender, senderDeleted, text, createTime } = message;
  return (
    <article className={reportStyles.reported} aria-label={t('details.reportedMessage', { seq })}>
      <div>
        <b>{senderDeleted ? t('common.deletedAccount') : <FullName username={sender} />}</b>{' '}
        <p className={styles.note}>
          {dateAndTime(createTime)} ·{' '}
          <a href={formatRoute({ page: 'conversation', id: conversationId, at: seq })}>{t('details.show')}</a>
        </p>
      </div>
      <div className={reportStyles.said}>
        <UrgentBadge message={message} />
        <MessageText text={text} isPlain={!isEncrypted(conversationId)} />
      </div>
      <ul className={reportStyles.reasons}>
        {reports.map(({ reporter, reason }) => (
          <li key={reporter.accountId}>
            <b>{reporter.deleted ? memberText(reporter) : people.nameOf(reporter)}</b>
            {reason === '' ? ` ${t('details.hasReported')}` : ': '}
            <bdi>{reason}</bdi>
          </li>
        ))}
      </ul>
      <div className={reportStyles.actions}>
        <Button disabled={busy} onClick={() => onDecide(false)}>
          {t('details.keepIt')}
        </Button>
        <Button look="danger" disabled={busy} onClick={() => setAsking(true)}>
          {t('common.deleteForEveryone')}
        </Button>
        {asking && (
          <DeleteMessagesDialog
            messages={[message]}
            onDelete={() => onDecide(true)}
            onClose={() => setAsking(false)}
          />
        )}
      </div>
    </article>
  );
}
