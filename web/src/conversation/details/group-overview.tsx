import { useState } from 'react';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation, Group } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { EncryptionDetails } from '../../encryption/conversation/lazy.js';
import { AlertIcon, LogOutIcon, TrashIcon } from '../../ui/icons/icons.js';
import { Button } from '../../ui/controls/button.js';
import { formatRoute } from '../../navigation/route.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/details.module.css';
import { LeaveGroupDialog } from '../../groups/leave-group-dialog.js';
import { EscalationDialog } from '../urgent/escalation-dialog.js';
import { ExplainedButton } from './explained-button.js';
import { MuteButton } from './mute-button.js';
import { MarkUnreadButton } from './mark-unread-button.js';
import { SectionButtons } from './section-buttons.js';
import { TranscriptButton } from './transcript-button.js';
import { GroupFacts } from './group-facts.js';
import { NotificationChoice } from './notification-choice.js';

type GroupOverviewProps = {
  readonly conversation: Conversation;
  readonly group: Group;
  readonly onAddTopic: () => void;
};

/** The About tab of a group: its facts, the user's notifications, and the possible actions. */
export function GroupOverview({ conversation, group, onAddTopic }: GroupOverviewProps) {
  const [ending, setEnding] = useState<'leave' | 'delete'>();
  const [showsEscalation, setShowsEscalation] = useState(false);
  const { id } = conversation;
  const { memberCount, reportCount = 0 } = group;
  const rights = rightsIn(group);
  return (
    <>
      <GroupFacts conversation={conversation} group={group} onAddTopic={onAddTopic} />
      {reportCount > 0 && (
        <p className={styles.reports}>
          <a href={formatRoute({ page: 'conversation', id, part: 'reports' })}>
            {t('details.reports', { count: reportCount })}
          </a>
        </p>
      )}
      {isEncrypted(id) && <EncryptionDetails conversationId={id} />}
      <NotificationChoice conversation={conversation} />
      <div className={styles.last}>
        <MuteButton conversation={conversation} />
        <MarkUnreadButton conversation={conversation} />
        <SectionButtons conversation={conversation} />
        <TranscriptButton conversation={conversation} />
        <ExplainedButton
          note={t('details.escalationNote')}
          aria-haspopup="dialog"
          onClick={() => setShowsEscalation(true)}
        >
          <AlertIcon size={18} />
          {t('urgent.escalation')}
        </ExplainedButton>
        {memberCount > 1 && (
          <Button onClick={() => setEnding('leave')}>
            <LogOutIcon size={18} />
            {t('details.leaveGroup')}
          </Button>
        )}
        {rights.own && (!group.readOnly || memberCount === 1) && (
          <Button className={styles.end} onClick={() => setEnding('delete')}>
            <TrashIcon size={18} />
            {t('details.deleteGroup')}
          </Button>
        )}
      </div>
      {showsEscalation && (
        <EscalationDialog
          groupId={id}
          mayEdit={rights.own && !group.readOnly}
          onClose={() => setShowsEscalation(false)}
        />
      )}
      {ending && (
        <LeaveGroupDialog
          end={ending}
          conversation={conversation}
          group={group}
          onClose={() => setEnding(undefined)}
        />
      )}
    </>
  );
}
