import { useState } from 'react';
import { DrillClient } from '../../../../src/client/rpc/drill-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { sessionList } from '../../session/session-list.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import styles from './new-device-note.module.css';

const usePending = sessionList('drillChanged', async (client) => [await DrillClient.of(client).isPending()]);

/** Asks for the answer to an open drill. */
export function DrillLine() {
  const { client } = useSession().session;
  const { items: pending } = usePending();
  // No event follows the answer to a drill that is over.
  const [answered, setAnswered] = useState<typeof pending>();
  const { busy, problem, run } = useAction();
  if (pending?.[0] !== true || pending === answered) return null;
  const answer = async () => {
    await DrillClient.of(client).answer();
    setAnswered(pending);
  };
  return (
    <div className={styles.place}>
      <Notice look="warn">
        <p className={styles.title}>{t('drills.ask')}</p>
        {problem !== '' && <p>{problem}</p>}
        <div className={styles.actions}>
          <Button busy={busy} onClick={() => void run(answer)}>
            {t('drills.answer')}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
