import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { Urgent } from '../../../../src/client/rpc/urgent-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { comingTime } from '../../ui/time/long-times.js';
import { fewNames } from './few-names.js';
import { PendingList } from './pending-list.js';
import styles from './urgent-card.module.css';
import { useDetails } from './use-details.js';

type UrgentControlsProps = { readonly message: Message; readonly urgent: Urgent };

/** Below the text of an open urgent message: whom it waits for, and what the reader can do. */
export function UrgentControls({ message, urgent }: UrgentControlsProps) {
  const open = useSession();
  const { nameOf } = usePeople();
  const { busy, problem, run } = useAction();
  const details = useDetails(message, urgent.version);
  const { recipients = [], nextStepTime } = details.value ?? {};
  const group = useChat().conversations.find(({ id }) => id === message.conversationId)?.group;
  const isOwn = message.senderId === open.saved.accountId;
  const waiting = recipients.filter(({ acknowledgeTime }) => acknowledgeTime === undefined);
  const mayAcknowledge =
    !isOwn && (urgent.mode === 'any' || waiting.some(({ accountId }) => accountId === open.saved.accountId));
  const mayCancel = isOwn || (group !== undefined && rightsIn(group).moderate);
  const unreached = waiting.filter(({ reach }) => reach === 'noDevice' || reach === 'quietHours');
  return (
    <div className={styles.controls}>
      {urgent.reachedNobody && (
        <p role="status" className={styles.problem}>
          {t('urgent.nobodyNote')}
        </p>
      )}
      {details.problem !== '' && (
        <p role="status" className={styles.problem}>
          {t('urgent.detailsFailed')} {details.problem}
        </p>
      )}
      {group && waiting.length > unreached.length && (
        <p>{t('urgent.waitingFor', { names: fewNames(waiting, nameOf) })}</p>
      )}
      {unreached.length > 0 && (
        <p role="status" className={styles.problem}>
          {t('urgent.unreached', { names: fewNames(unreached, nameOf) })}
        </p>
      )}
      {nextStepTime !== undefined && (
        <p>{t('urgent.nextStep', { time: comingTime(nextStepTime, serverClock.time()) })}</p>
      )}
      {(mayAcknowledge || mayCancel) && (
        <div className={styles.actions}>
          {mayAcknowledge && (
            <Button
              look="main"
              disabled={busy}
              onClick={() => void run(async () => PendingList.of(open).acknowledge(message))}
            >
              {t('urgent.acknowledge')}
            </Button>
          )}
          {mayCancel && (
            <Button
              disabled={busy}
              onClick={() => void run(async () => UrgentClient.of(open.session.client).cancel(message))}
            >
              {t('urgent.stop')}
            </Button>
          )}
        </div>
      )}
      {problem !== '' && (
        <p role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
    </div>
  );
}
