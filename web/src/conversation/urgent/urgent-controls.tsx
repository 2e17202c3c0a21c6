import { useState } from 'react';
import type { Urgent, UrgentAction } from '../../../../src/client/rpc/urgent-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { comingTime } from '../../ui/time/long-times.js';
import { AlertButtons } from './alert-buttons.js';
import { fewNames } from './few-names.js';
import { awaitedIn } from './story.js';
import styles from './urgent-card.module.css';
import { useDetails } from './use-details.js';

type UrgentControlsProps = {
  readonly message: Message;
  readonly urgent: Urgent;
  readonly onHandOver: () => void;
};
type ControlsProps = UrgentControlsProps & { readonly isReplacement: boolean };

/** Below the text of an unresolved urgent message: what happens next, and what the reader can do. */
export function UrgentControls(props: UrgentControlsProps) {
  const { state, version } = props.urgent;
  const [firstVersion] = useState(version);
  const Controls = state === 'open' ? OpenControls : state === 'cancelled' ? StoppedControls : EndedControls;
  return <Controls {...props} isReplacement={version !== firstVersion} />;
}

function OpenControls(props: ControlsProps) {
  const { message, urgent } = props;
  const { accountId: self } = useSession().saved;
  const { nameOf } = usePeople();
  const details = useDetails(message, urgent.version);
  const { nextStepTime, actions = [] } = details.value ?? {};
  const { group, isOwn, mayCancel } = useReader(message);
  const waiting = details.value ? awaitedIn(details.value) : [];
  const mayAcknowledge =
    !isOwn && (urgent.mode === 'any' || waiting.some(({ accountId }) => accountId === self));
  const unreached = waiting.filter(({ reach }) => reach === 'noDevice' || reach === 'quietHours');
  return (
    <div className={styles.controls}>
      <div className={styles.notes} data-channel={group && ''}>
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
      </div>
      {/* These two are offered without the details too. */}
      <Buttons
        {...props}
        isLoading={!details.value && details.problem === ''}
        actions={[...actions, ...allowed({ acknowledge: mayAcknowledge, cancel: mayCancel })]}
      />
    </div>
  );
}

/** A channel can show many of these, so they ask no server. It gives its reason if it refuses an action. */
function EndedControls(props: ControlsProps) {
  const { mode, reopenTime } = props.urgent;
  const { group, mayCancel } = useReader(props.message);
  if (group?.readOnly) return null;
  const isAny = mode === 'any';
  const actions = allowed({
    resolve: isAny || mayCancel,
    snooze: isAny,
    escalate: isAny && group !== undefined,
    handOver: isAny && group !== undefined,
    cancel: mayCancel && reopenTime !== undefined,
  });
  return (
    <div className={styles.controls} data-ended>
      {reopenTime !== undefined && (
        <p>{t('urgent.pagesAgain', { time: comingTime(reopenTime, serverClock.time()) })}</p>
      )}
      <Buttons {...props} actions={actions} />
    </div>
  );
}

/** Only the server knows whether the tool of a stopped alert still reports it. If so, the alert can be resolved. */
function StoppedControls(props: ControlsProps) {
  const { actions = [] } = useDetails(props.message, props.urgent.version).value ?? {};
  if (!actions.includes('resolve')) return null;
  return (
    <div className={styles.controls} data-ended>
      <p>{t('urgent.stillFiring')}</p>
      <Buttons {...props} actions={actions} />
    </div>
  );
}

type ButtonsProps = ControlsProps & {
  readonly actions: readonly UrgentAction[];
  /** More actions may follow, so their space is kept free. */
  readonly isLoading?: boolean;
};

function Buttons({ urgent, isLoading = false, ...rest }: ButtonsProps) {
  const action = useAction();
  // An acknowledgment names the opening that the card shows, which can be newer than the loaded message's.
  const message = { ...rest.message, content: urgent };
  return (
    <>
      {(isLoading || rest.actions.length > 0) && (
        <div className={styles.actions} data-loading={isLoading ? '' : undefined}>
          <AlertButtons {...rest} message={message} isOpen={urgent.state === 'open'} action={action} />
        </div>
      )}
      {action.problem !== '' && (
        <p role="alert" className={styles.problem}>
          {action.problem}
        </p>
      )}
    </>
  );
}

function useReader({ conversationId, senderId }: Message) {
  const group = useChat().conversations.find(({ id }) => id === conversationId)?.group;
  const isOwn = senderId === useSession().saved.accountId;
  return { group, isOwn, mayCancel: isOwn || (group !== undefined && rightsIn(group).moderate) };
}

function allowed(actions: Partial<Record<UrgentAction, boolean>>): readonly UrgentAction[] {
  return (Object.keys(actions) as UrgentAction[]).filter((one) => actions[one]);
}
