import { useEffect, useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { Urgent, UrgentDetails, UrgentRecipient } from '../../../../src/client/rpc/urgent-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { readingProblem } from '../../ui/feedback/error-text.js';
import { useAction } from '../../ui/feedback/use-action.js';
import type { Loaded } from '../../ui/feedback/use-loaded.js';
import { AlertIcon, CheckIcon } from '../../ui/icons/icons.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { comingTime } from '../../ui/time/long-times.js';
import { briefTime } from '../../ui/time/times.js';
import { PendingList } from './pending-list.js';
import styles from './urgent-status.module.css';

type UrgentStatusProps = { readonly message: Message; readonly urgent: Urgent };

/** The list of recipients has the other unreachable people. */
const maxNamed = 5;

/** The head of an urgent message: its state, its recipients, and what the reader can do. */
export function UrgentStatus({ message, urgent }: UrgentStatusProps) {
  const open = useSession();
  const { nameOf } = usePeople();
  const [isExpanded, setExpanded] = useState(false);
  const { busy, problem, run } = useAction();
  const { state, mode, endedBy } = urgent;
  const isOpen = state === 'open';
  const details = useDetails(message, urgent.version, isOpen || isExpanded);
  const recipients = details.value?.recipients ?? [];
  const nextStepTime = details.value?.nextStepTime;
  const group = useChat().conversations.find(({ id }) => id === message.conversationId)?.group;
  const isOwn = message.senderId === open.saved.accountId;
  const waiting = recipients.filter(({ acknowledgeTime }) => acknowledgeTime === undefined);
  const mayAcknowledge =
    !isOwn && (mode === 'any' || waiting.some(({ accountId }) => accountId === open.saved.accountId));
  const mayCancel = isOwn || (group !== undefined && rightsIn(group).moderate);
  const unreached = waiting.filter(({ reach }) => reach === 'noDevice' || reach === 'quietHours');
  const names = unreached.slice(0, maxNamed).map(({ username }) => isolated(nameOf(username)));
  if (unreached.length > maxNamed) names.push(`+${unreached.length - maxNamed}`);
  const namesEnder = endedBy !== undefined && (mode === 'any' || state === 'cancelled');
  return (
    <div className={styles.status} role="group" aria-label={t('urgent.label')} data-open={isOpen}>
      <p className={styles.head}>
        {state === 'acknowledged' || state === 'resolved' ? <CheckIcon size={16} /> : <AlertIcon size={16} />}
        <span>
          <strong>{t('urgent.label')}</strong>
          {state === 'open' ? group && ` · ${t(`urgent.mode.${mode}`)}` : ` · ${t(`urgent.state.${state}`)}`}
          {namesEnder && ` · ${isolated(nameOf(endedBy))}`}
        </span>
      </p>
      {isOpen && names.length > 0 && (
        <p role="status">
          <strong>{t('urgent.unreached', { names: names.join(', ') })}</strong>
        </p>
      )}
      {isOpen && nextStepTime !== undefined && (
        <p>{t('urgent.nextStep', { time: comingTime(nextStepTime, serverClock.time()) })}</p>
      )}
      <details onToggle={({ currentTarget }) => setExpanded(currentTarget.open)}>
        <summary>
          {t('urgent.progress', { count: urgent.acknowledgedCount, total: String(urgent.addressedCount) })}
        </summary>
        {isExpanded && (
          <ul>
            {recipients.map((one) => (
              <li key={one.accountId}>
                <bdi>{one.username === '' ? t('common.deletedAccount') : nameOf(one.username)}</bdi>:{' '}
                {recipientText(one, isOpen)}
              </li>
            ))}
          </ul>
        )}
        {details.problem}
      </details>
      {isOpen && (mayAcknowledge || mayCancel) && (
        <div className={styles.actions}>
          {mayAcknowledge && (
            <button
              type="button"
              className={styles.main}
              disabled={busy}
              onClick={() => void run(async () => PendingList.of(open).acknowledge(message))}
            >
              {t('urgent.acknowledge')}
            </button>
          )}
          {mayCancel && (
            <button
              type="button"
              disabled={busy}
              onClick={() => void run(async () => UrgentClient.of(open.session.client).cancel(message))}
            >
              {t('urgent.stop')}
            </button>
          )}
        </div>
      )}
      {isOpen && problem !== '' && <p role="alert">{problem}</p>}
    </div>
  );
}

/** The head of an urgent message that no server has yet. */
export function UrgentMark() {
  return (
    <div className={styles.status}>
      <strong className={styles.head}>
        <AlertIcon size={16} />
        {t('urgent.label')}
      </strong>
    </div>
  );
}

function recipientText({ acknowledgeTime, reach, step }: UrgentRecipient, isOpen: boolean): string {
  if (acknowledgeTime !== undefined)
    return `${t('urgent.state.acknowledged')} · ${briefTime(acknowledgeTime, serverClock.time())}`;
  const parts = [t('urgent.noAnswer')];
  if (step > 0) parts.push(t('urgent.step', { count: step }));
  if (isOpen && reach && reach !== 'push') parts.push(t(`urgent.reach.${reach}`));
  return parts.join(' · ');
}

/** Loads again for each version and connection. The last value stays meanwhile, so that no button jumps. */
function useDetails(
  { conversationId, seq }: Message,
  version: number,
  isWanted: boolean,
): Loaded<UrgentDetails> {
  const { client } = useSession().session;
  const isConnected = useChat().connection.state === 'connected';
  const [loaded, setLoaded] = useState<Loaded<UrgentDetails>>({ value: undefined, problem: '' });
  const isStale = (loaded.value?.urgent.version ?? -1) < version;
  useEffect(() => {
    if (!isWanted || !isConnected || !isStale) return undefined;
    const stop = new AbortController();
    UrgentClient.of(client)
      .get({ conversationId, seq }, { signal: stop.signal })
      .then(
        (value) => setLoaded({ value, problem: '' }),
        (error: unknown) => {
          if (stop.signal.aborted) return;
          if (!(error instanceof ClientError)) throw error;
          setLoaded(({ value }) => ({ value, problem: readingProblem(error) }));
        },
      );
    return () => stop.abort();
  }, [client, conversationId, seq, version, isWanted, isConnected, isStale]);
  return isConnected ? loaded : { ...loaded, problem: t('app.noServer') };
}
