import type { ReactNode } from 'react';
import type { TimelineSnapshot } from '../../../../src/client/timeline.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { useTrouble } from '../../connection/connection-line.js';
import { InviteLinks } from './lazy.js';
import { NoServerNote } from '../../ui/feedback/no-server-note.js';
import { Avatar } from '../../people/avatar.js';
import { Button } from '../../ui/controls/button.js';
import { PeopleIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { readingProblem } from '../../ui/feedback/error-text.js';
import { t } from '../../i18n/translate.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './list-edge.module.css';
import { isGroupChat } from '../../model/conversations/group-chat.js';
import type { Partner } from '../../model/conversations/partner.js';

type ListEdgeProps = {
  readonly side: 'older' | 'newer';
  readonly partner: Partner;
  readonly snapshot: TimelineSnapshot;
  /** There are no messages yet. */
  readonly empty: boolean;
  /** The messages are from the offline copy. */
  readonly isCopy?: boolean | undefined;
  /** Stands before the first message of all. Default: the name of the conversation. */
  readonly beginning?: ReactNode;
  readonly onRetry: () => void;
};

/** Shown above and below the loaded messages: loading, a problem, or the end of the conversation. */
export function ListEdge({ side, partner, snapshot, empty, isCopy, beginning, onRetry }: ListEdgeProps) {
  const { problem, loading, hasOlder, hasNewer, conversation } = snapshot;
  const more = side === 'older' ? hasOlder : hasNewer;
  const isCutOff = useTrouble() !== undefined && (isCopy === true || snapshot.messages.length === 0);
  if (problem && problem.reason !== 'ACCOUNT_NOT_FOUND' && more) {
    return (
      <div className={styles.edge} role="status">
        <p>{t('conversation.notLoaded', { why: readingProblem(problem) })}</p>
        <Button onClick={onRetry}>{t('common.tryAgain')}</Button>
      </div>
    );
  }
  if (more && isCutOff && side === 'older') {
    return (
      <div className={styles.edge}>
        <NoServerNote of="messages" />
      </div>
    );
  }
  if (more && !problem && (loading || !empty)) {
    return (
      <div className={styles.edge} aria-hidden="true">
        <span className={styles.spinner} />
      </div>
    );
  }
  if (side === 'newer') return null;
  if (beginning) return beginning;
  if (conversation && isGroupChat(conversation)) {
    return (
      <div className={styles.beginning}>
        <PeopleIcon size={32} />
        <p className={styles.title}>
          <bdi>{partner.name}</bdi>
        </p>
        <p>{t('conversation.begins', { name: isolated(partner.name) })}</p>
      </div>
    );
  }
  return (
    <div className={styles.beginning}>
      <Avatar
        name={partner.name}
        of={partner.username}
        group={partner.kind === 'group'}
        picture={partner.picture}
      />
      {partner.name !== '' && (
        <p className={styles.title}>
          {partner.kind === 'group' ? (
            t('conversation.welcome', { name: isolated(partner.name) })
          ) : (
            <bdi>{partner.name}</bdi>
          )}
        </p>
      )}
      <p>{beginningOf(partner, empty, snapshot.messages[0]?.seq === 1)}</p>
      {conversation?.group && !isEncryptedDirect(conversation.id) && (
        <div className={styles.ways}>
          <LazyBoundary>
            <InviteLinks conversation={conversation} group={conversation.group} />
          </LazyBoundary>
        </div>
      )}
    </div>
  );
}

/** `isWhole`: the user sees the first message of all. */
function beginningOf(partner: Partner, empty: boolean, isWhole: boolean): string {
  const { name, kind, blocked = false } = partner;
  if (kind === 'self') return empty ? t('conversation.firstNote') : t('conversation.notesBegin');
  if (kind === 'group')
    return isWhole ? t('conversation.channelBegins') : t('conversation.groupBeginsForYou', { name });
  if (empty && kind === 'person' && !blocked) return t('conversation.sayHello', { name });
  return name === '' ? t('conversation.beginsWithDeleted') : t('conversation.begins', { name });
}
