import { useState } from 'react';
import type { GroupSummary } from '../../../../src/client/types.js';
import { PageHeader } from '../../connection/page-header.js';
import { t } from '../../i18n/translate.js';
import { IncidentBar } from '../../incidents/lazy.js';
import { PreviewContext } from '../../model/messages/preview-context.js';
import { formatRoute, readdress, useRoute } from '../../navigation/route.js';
import { FindBar } from '../../search/lazy.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { IconLink } from '../../ui/controls/icon-link.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { CloseIcon, HashIcon, SearchIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import pane from '../../ui/styles/split-pane.module.css';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { PreviewList } from './preview-list.js';
import styles from './preview.module.css';

type PreviewPaneProps = { readonly group: GroupSummary; readonly join: () => Promise<void> };

/** An open group before joining: its messages or one thread, and a Join bar in place of the field. */
export function PreviewPane({ group, join }: PreviewPaneProps) {
  const { id, title, topic, memberCount, readReceipts, readOnly } = group;
  const { client } = useSession().session;
  const route = useRoute();
  const { thread, at } = route.page === 'conversation' ? route : { thread: undefined, at: undefined };
  const [isFinding, setIsFinding] = useState(false);
  const { busy, problem, run } = useAction();
  const show = async (seq: number) => {
    const { hash } = location;
    const [message] = await client.changes.get({ conversationId: id, seqs: [seq] }).catch(() => []);
    if (location.hash !== hash) return;
    if (message) readdress({ page: 'conversation', id, thread: message.threadSeq, at: seq });
    else showToast({ text: t('conversation.notAvailable') });
  };
  const onShow = (seq: number) => void show(seq);
  const head = (
    <PageHeader
      title={thread ? t('threads.threadIn', { group: isolated(title) }) : <bdi>{title}</bdi>}
      before={
        <span className={styles.sign}>
          <HashIcon size={18} />
        </span>
      }
      note={[t('common.members', { count: memberCount }), topic && isolated(topic)]
        .filter(Boolean)
        .join(' · ')}
    >
      <IconButton label={t('conversation.find')} onClick={() => setIsFinding(true)}>
        <SearchIcon />
      </IconButton>
      {thread !== undefined && (
        <IconLink
          label={t('directory.closeThread')}
          href={formatRoute({ page: 'conversation', id, at: thread })}
        >
          <CloseIcon />
        </IconLink>
      )}
    </PageHeader>
  );
  return (
    <div className={pane.conversation} data-pane>
      {isFinding ? (
        <LazyBoundary waiting={head} failed={() => head}>
          <FindBar conversationId={id} onShow={onShow} onClose={() => setIsFinding(false)} />
        </LazyBoundary>
      ) : (
        head
      )}
      <LazyBoundary>
        <IncidentBar conversationId={id} />
      </LazyBoundary>
      <PreviewContext value>
        <PreviewList
          key={`${thread} ${at}`}
          conversationId={id}
          threadSeq={thread}
          at={at}
          label={t('conversation.messagesIn', { name: title })}
          onShow={onShow}
        />
      </PreviewContext>
      <div className={styles.bar}>
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <p className={styles.about}>
          {t(readOnly ? 'conversation.readOnly' : 'directory.notJoined')}{' '}
          {!readOnly && readReceipts === 'required' && t('groups.showsReaders')}
        </p>
        {!readOnly && (
          <Button look="main" busy={busy} onClick={() => void run(join)}>
            {t('groups.joinGroup')}
          </Button>
        )}
      </div>
    </div>
  );
}
