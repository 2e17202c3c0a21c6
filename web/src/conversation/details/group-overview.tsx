import { useState } from 'react';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { retentionText } from '../../../../src/client/display-text/retention-text.js';
import type { Conversation, Group, Message } from '../../../../src/client/types.js';
import { groupPicture } from '../../model/conversations/group-picture.js';
import {
  AlertIcon,
  LinkIcon,
  LogOutIcon,
  PicturesIcon,
  PlusIcon,
  SettingsIcon,
  TrashIcon,
} from '../../ui/icons/icons.js';
import { BotsLink } from '../../bots/bots-link.js';
import { Avatar } from '../../people/avatar.js';
import { Button } from '../../ui/controls/button.js';
import { formatRoute } from '../../navigation/route.js';
import type { Part } from '../../navigation/route.js';
import { shortDate } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from '../../ui/styles/details.module.css';
import { LeaveGroupDialog } from '../../groups/leave-group-dialog.js';
import { EscalationDialog } from '../urgent/escalation-dialog.js';
import { MarkUnreadButton } from './mark-unread-button.js';
import { SectionButtons } from './section-buttons.js';
import { TranscriptButton } from './transcript-button.js';
import { MemberList } from './member-list.js';
import { NotificationChoice } from './notification-choice.js';

type GroupOverviewProps = {
  readonly conversation: Conversation;
  readonly group: Group;
  readonly messages: readonly Message[];
};

/** Information about a group, its members, and the possible actions. */
export function GroupOverview({ conversation, group, messages }: GroupOverviewProps) {
  const [ending, setEnding] = useState<'leave' | 'delete'>();
  const [showsEscalation, setShowsEscalation] = useState(false);
  const { id, title } = conversation;
  const { handle, topic, memberCount, createTime, reportCount = 0 } = group;
  const kept = retentionText(group);
  const rights = rightsIn(group);
  const to = (part: Part) => formatRoute({ page: 'conversation', id, part });
  // Events in the conversation show that members or roles have changed.
  const lastChange = messages.findLast(({ event }) => event !== undefined)?.seq ?? 0;
  return (
    <>
      <div className={styles.top}>
        <Avatar name={title} size="large" group picture={groupPicture({ id, group })} />
        <h3>{title}</h3>
        <p className={styles.note}>
          {handle !== '' && `${isolated(`#${handle}`)} · `}
          {t('details.membersSince', {
            members: t('common.members', { count: memberCount }),
            day: shortDate(createTime),
          })}
        </p>
        {topic !== '' && (
          <p className={styles.note} dir="auto">
            {topic}
          </p>
        )}
        {kept !== '' && <p className={styles.note}>{t('details.deletedAfter', { time: kept })}</p>}
      </div>
      <div className={styles.ways}>
        {rights.add && (
          <>
            <a className={styles.way} href={to('add')}>
              <PlusIcon />
              {t('details.addPeople')}
            </a>
            <a className={styles.way} href={to('invitations')}>
              <LinkIcon />
              {t('details.inviteLink')}
            </a>
          </>
        )}
        <a className={styles.way} href={to('files')}>
          <PicturesIcon />
          {t('details.files')}
        </a>
        {rights.moderate && !group.readOnly && (
          <a className={styles.way} href={to('settings')}>
            <SettingsIcon />
            {t('details.settings')}
          </a>
        )}
      </div>
      {reportCount > 0 && (
        <p className={styles.reports}>
          <a href={to('reports')}>{t('details.reports', { count: reportCount })}</a>
        </p>
      )}
      <NotificationChoice conversation={conversation} />
      <MemberList conversationId={id} group={group} changes={`${lastChange} ${memberCount}`} />
      <BotsLink href={to('bots')} />
      <div className={styles.last}>
        <MarkUnreadButton conversation={conversation} />
        <SectionButtons conversation={conversation} />
        <TranscriptButton conversation={conversation} />
        <Button aria-haspopup="dialog" onClick={() => setShowsEscalation(true)}>
          <AlertIcon size={18} />
          {t('urgent.escalation')}
        </Button>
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
