import { useEffect, useState } from 'react';
import { DrillClient } from '../../../../src/client/rpc/drill-client.js';
import { drillPollInterval } from '../../../../src/model/drill.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';

/** Asks for the answer to an open drill. */
export function DrillLine() {
  const { client } = useSession().session;
  const [isPending, setPending] = useState(false);
  const { busy, problem, run } = useAction();
  useEffect(() => {
    const read = () => {
      // Older servers have no drills.
      if (!document.hidden)
        void DrillClient.of(client)
          .isPending()
          .then(setPending, () => undefined);
    };
    read();
    const timer = setInterval(read, drillPollInterval);
    document.addEventListener('visibilitychange', read);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', read);
    };
  }, [client]);
  if (!isPending) return null;
  const answer = async () => {
    await DrillClient.of(client).answer();
    setPending(false);
  };
  return (
    <Notice look="warn">
      {problem || t('drills.ask')}{' '}
      <Button busy={busy} onClick={() => void run(answer)}>
        {t('drills.answer')}
      </Button>
    </Notice>
  );
}
