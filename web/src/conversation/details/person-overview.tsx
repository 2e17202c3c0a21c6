import { useState } from 'react';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { asDirect } from '../../../../src/client/rules/conversation-names.js';
import type { Conversation } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { EncryptionDetails } from '../../encryption/conversation/lazy.js';
import { MissingKeys } from '../../encryption/conversation/missing-keys.js';
import { useEncryptedStart } from '../../encryption/conversation/use-encrypted-start.js';
import { useEncryptionOverview } from '../../encryption/use-encryption.js';
import { BlockIcon, EncryptedIcon, PeopleIcon } from '../../ui/icons/icons.js';
import { BlockDialog } from '../../people/block-dialog.js';
import { useSession } from '../../session/session-context.js';
import { ProfileFacts } from '../../people/card/profile-facts.js';
import { usePerson } from '../../people/card/use-person.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { formatRoute } from '../../navigation/route.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/details.module.css';
import { MarkUnreadButton } from './mark-unread-button.js';
import { SectionButtons } from './section-buttons.js';
import { TranscriptButton } from './transcript-button.js';
import { NotificationChoice } from './notification-choice.js';

type PersonOverviewProps = {
  readonly conversation: Conversation;
  /** Called after the notifications were changed. */
  readonly onChanged?: () => void;
};

/** Settings of a direct conversation, and a way to create a group with this person. */
export function PersonOverview({ conversation, onChanged }: PersonOverviewProps) {
  const { session, saved } = useSession();
  const { id, title, headSeq, blocked = false } = asDirect(conversation, saved.username);
  const isPlain = !isEncrypted(id);
  const encrypted = useEncryptedStart();
  // People who don't use encryption would see a note about keys beside nearly everyone.
  const isSetUp = useEncryptionOverview()?.isSetUp === true;
  const mayEncrypt =
    encrypted.isAllowed && title !== saved.username && title !== '' && !isBot(title) && !blocked;
  const [blocking, setBlocking] = useState(false);
  const { busy, problem, run } = useAction();
  const person = usePerson(title);
  const { displayName = '' } = person.profile ?? {};
  const name = displayName || title;
  return (
    <>
      <div className={styles.person}>
        <ProfileFacts person={person} showsJoined />
      </div>
      {isPlain ? (
        <div className={styles.ways}>
          <a className={styles.way} href={formatRoute({ page: 'new', username: title })}>
            <PeopleIcon size={18} />
            {t('details.newGroupWith', { name })}
          </a>
          {mayEncrypt && (
            <Button
              className={styles.way}
              busy={encrypted.busy}
              onClick={() => encrypted.start(async (encryption) => encryption.openDirect(title))}
            >
              <EncryptedIcon size={18} />
              {t('encrypted.startDirect')}
            </Button>
          )}
          {mayEncrypt && isSetUp && <MissingKeys chosen={[title]} />}
          {encrypted.notice}
        </div>
      ) : (
        <div className={styles.encryption}>
          <EncryptionDetails conversationId={id} />
        </div>
      )}
      {encrypted.dialog}
      <NotificationChoice conversation={conversation} {...(onChanged && { onChanged })} />
      <div className={styles.last}>
        {headSeq > 0 && <MarkUnreadButton conversation={conversation} />}
        {headSeq > 0 && <SectionButtons conversation={conversation} />}
        {headSeq > 0 && <TranscriptButton conversation={conversation} />}
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        {isPlain &&
          title !== saved.username &&
          (blocked ? (
            <Button busy={busy} onClick={() => void run(() => BlockClient.of(session.client).unblock(title))}>
              <BlockIcon size={18} />
              {t('details.unblockThis', { name })}
            </Button>
          ) : (
            <Button className={styles.end} onClick={() => setBlocking(true)}>
              <BlockIcon size={18} />
              {t('details.blockThis', { name })}
            </Button>
          ))}
      </div>
      {blocking && <BlockDialog username={title} onClose={() => setBlocking(false)} />}
    </>
  );
}
