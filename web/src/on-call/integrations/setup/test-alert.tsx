import { useState } from 'react';
import type { Integration } from '../../../../../src/client/integrations/integration-client.js';
import { UrgentClient, type Urgent } from '../../../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../../../src/client/types.js';
import { Timeline } from '../../../conversation/urgent/timeline-dialog.js';
import { t } from '../../../i18n/translate.js';
import { urgentOf, useUrgent } from '../../../model/messages/use-urgent.js';
import { useSession } from '../../../session/session-context.js';
import { Button } from '../../../ui/controls/button.js';
import { Notice } from '../../../ui/feedback/notice.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import styles from '../shared/integrations.module.css';
import { useIntegrationClient } from '../shared/use-integration-client.js';

type TestAlertProps = { readonly integration: Integration; readonly onSent?: () => void };

/** Fires a test alert, and follows it to its acknowledgment. */
export function TestAlert({ integration, onSent }: TestAlertProps) {
  const { client } = useSession().session;
  const integrations = useIntegrationClient();
  const [message, setMessage] = useState<Message>();
  const { busy, problem, run } = useAction();
  const urgent = urgentOf(message);
  const send = async () => {
    // Two tests would ring in turn.
    if (message && urgent) await UrgentClient.of(client).resolve(message);
    const seq = await integrations.test(integration);
    const [sent] = await client.changes.get({ conversationId: integration.conversationId, seqs: [seq] });
    setMessage(sent);
    onSent?.();
  };
  return (
    <div className={styles.head}>
      {message && !urgent && <Notice look="warn">{t('integrations.test.notPaged')}</Notice>}
      {message && urgent && <Outcome key={message.seq} message={message} loaded={urgent} />}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div>
        <Button look={message ? 'quiet' : 'main'} busy={busy} onClick={() => void run(send)}>
          {t(message ? 'integrations.test.again' : 'integrations.test.send')}
        </Button>
      </div>
    </div>
  );
}

function Outcome({ message, loaded }: { readonly message: Message; readonly loaded: Urgent }) {
  const { state, acknowledgedCount, reachedNobody } = useUrgent(message, loaded);
  return (
    <>
      {acknowledgedCount > 0 && <Notice look="good">{t('integrations.test.acknowledged')}</Notice>}
      {state === 'open' && (
        <Notice look={reachedNobody ? 'bad' : 'plain'}>
          {t(reachedNobody ? 'integrations.test.reachedNobody' : 'integrations.test.waiting')}
        </Notice>
      )}
      <Timeline message={message} loaded={loaded} />
    </>
  );
}
