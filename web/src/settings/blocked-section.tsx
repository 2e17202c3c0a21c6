import { BlockClient } from '../../../src/client/rpc/block-client.js';
import type { BlockedPerson } from '../../../src/client/types.js';
import { FullName } from '../people/full-name.js';
import { useBlocked, usePeople, useSession } from '../session/session-context.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';
import { Avatar } from '../people/avatar.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/settings-row.module.css';

/** Maximum number of people shown. */
const most = 200;

const blockedList: ListSource<BlockedPerson> = {
  load: async (client, signal) => (await BlockClient.of(client).list({ pageSize: most }, { signal })).items,
  changed: 'blocksChanged',
};

/** The people whom the user blocks. Hidden if there are none. */
export function BlockedSection() {
  return useBlocked().size > 0 && <BlockedList />;
}

function BlockedList() {
  const { session } = useSession();
  const people = usePeople();
  const { items, problem } = useLiveList(blockedList);
  const { busy, problem: refusal, run } = useAction();
  return (
    <Section title={t('settings.blocked')} lead={t('settings.blockedLead')}>
      <ul className={styles.list} aria-label={t('settings.blocked')}>
        {items?.map(({ accountId, username }) => (
          <li key={accountId} className={styles.row}>
            <Avatar name={people.nameOf({ accountId, username })} of={username} size="small" />
            <FullName username={username} className={styles.text} />
            <Button
              disabled={busy}
              onClick={() => void run(() => BlockClient.of(session.client).unblock(username))}
            >
              {t('common.unblock')}
            </Button>
          </li>
        ))}
      </ul>
      {(problem || refusal) !== '' && <Notice look="bad">{problem || refusal}</Notice>}
    </Section>
  );
}
