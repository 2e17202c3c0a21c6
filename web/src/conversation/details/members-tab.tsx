import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Group, Message } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { AddPersonIcon, LinkIcon } from '../../ui/icons/icons.js';
import styles from '../../ui/styles/details.module.css';
import { MemberList } from './member-list.js';

type MembersTabProps = {
  readonly id: string;
  readonly group: Group;
  readonly messages: readonly Message[];
};

/** The members of a group, and the ways to add more. */
export function MembersTab({ id, group, messages }: MembersTabProps) {
  // Events in the conversation show that members or roles have changed.
  const lastChange = messages.findLast(({ event }) => event !== undefined)?.seq ?? 0;
  return (
    <>
      {rightsIn(group).add && (
        <div className={styles.ways}>
          <a className={styles.way} href={formatRoute({ page: 'conversation', id, part: 'add' })}>
            <AddPersonIcon size={18} />
            {t('details.addPeople')}
          </a>
          {!isEncrypted(id) && (
            <a className={styles.way} href={formatRoute({ page: 'conversation', id, part: 'invitations' })}>
              <LinkIcon size={18} />
              {t('details.inviteLink')}
            </a>
          )}
        </div>
      )}
      <MemberList conversationId={id} group={group} changes={`${lastChange} ${group.memberCount}`} />
    </>
  );
}
