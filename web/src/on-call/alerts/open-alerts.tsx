import { useId, useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import {
  UrgentClient,
  urgentTag,
  type UnresolvedAlerts,
  type UrgentAlert,
} from '../../../../src/client/rpc/urgent-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { AlertButtons } from '../../conversation/urgent/alert-buttons.js';
import { fewNames } from '../../conversation/urgent/few-names.js';
import { HandOverDialog } from '../../conversation/urgent/hand-over-dialog.js';
import { t } from '../../i18n/translate.js';
import { urgentLook, type UrgentTone } from '../../model/messages/urgent-badge.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { formatRoute } from '../../navigation/route.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction, type Action } from '../../ui/feedback/use-action.js';
import { CheckIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { Section } from '../../ui/layout/section.js';
import { StatusRow, StatusRows, type StatusTone } from '../../ui/layout/status-row.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { comingTime } from '../../ui/time/long-times.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import { ageText, channelOf, dotted, linkTo } from './alert-text.js';
import styles from './alerts.module.css';
import { useAlerts } from './use-alerts.js';
import { AlertTitle } from './alert-title.js';

const tones: Readonly<Record<UrgentTone, StatusTone>> = {
  alarm: 'alarm',
  missed: 'warn',
  done: 'quiet',
  calm: 'quiet',
};

async function load(client: ChatClient, signal: AbortSignal): Promise<UnresolvedAlerts> {
  return UrgentClient.of(client).listUnresolved('', { signal });
}

/** The unresolved alerts of the user's channels, ringing ones first. With `limit`, a link leads to the rest. */
export function OpenAlerts({ limit = Infinity }: { readonly limit?: number }) {
  const { value, problem, reload } = useAlerts(load, 500);
  const [handed, setHanded] = useState<Message>();
  const { alerts = [], incomplete = false } = value ?? {};
  return (
    <Section title={t('alerts.open')}>
      {problem !== '' && <Notice look={value ? 'warn' : 'bad'}>{problem}</Notice>}
      {!value && problem === '' && <p className={styles.loading}>{t('common.loading')}</p>}
      {value && alerts.length === 0 && !incomplete && problem === '' && (
        <EmptyState isInline icon={<CheckIcon />} title={t('alerts.none')} text={t('alerts.noneText')} />
      )}
      {alerts.length > 0 && (
        <StatusRows>
          {alerts.slice(0, limit).map((alert) => (
            <AlertRow key={urgentTag(alert.message)} alert={alert} reload={reload} onHandOver={setHanded} />
          ))}
        </StatusRows>
      )}
      {alerts.length > limit ? (
        <a className={styles.all} href={formatRoute({ page: 'on-call', part: 'alerts' })}>
          {t('urgent.story.all', { count: alerts.length })}
        </a>
      ) : (
        incomplete && <Notice look="warn">{t('alerts.incomplete')}</Notice>
      )}
      {handed && <HandOverDialog message={handed} onClose={() => setHanded(undefined)} />}
    </Section>
  );
}

type AlertRowProps = {
  readonly alert: UrgentAlert;
  readonly reload: () => Promise<void>;
  readonly onHandOver: (message: Message) => void;
};

function AlertRow({ alert, reload, onHandOver }: AlertRowProps) {
  const { message, actions } = alert;
  const channel = channelOf(message, useChat().conversations);
  const progress = useProgress(alert);
  const titleId = useId();
  const own = useAction();
  // The event of the change can be late, and the old button must not be pressed again.
  const action: Action = { ...own, run: async (request) => own.run(async () => request().then(reload)) };
  const urgent = urgentOf(message);
  if (!urgent) return null;
  const { tone, state } = urgentLook(urgent);
  const isOpen = urgent.state === 'open';
  // A stopped alert is unresolved only while its tool reports it.
  const isStopped = urgent.state === 'cancelled';
  const isPaging = isOpen && !urgent.reachedNobody;
  return (
    <StatusRow
      status={isStopped ? t('alerts.stillFiring') : isPaging ? t('alerts.paging') : state}
      tone={isStopped ? 'warn' : tones[tone]}
      href={linkTo(message)}
      title={<AlertTitle message={message} id={titleId} />}
      note={
        <>
          {channel !== '' && `${channel} · `}
          <Timestamp time={message.createTime} text={ageText(message.createTime, serverClock.time())} />
          {progress !== '' && <span className={styles.progress}>{progress}</span>}
        </>
      }
      actions={
        <AlertButtons
          message={message}
          isOpen={isOpen}
          actions={actions}
          action={action}
          describedBy={titleId}
          onHandOver={() => onHandOver(message)}
        />
      }
    >
      {own.problem !== '' && (
        <p role="alert" className={styles.problem}>
          {own.problem}
        </p>
      )}
    </StatusRow>
  );
}

/** Who has the alert, and what happens next. */
function useProgress({ message, holder, waitingFor, waitingCount, nextStepTime }: UrgentAlert): string {
  const { saved } = useSession();
  const { nameOf } = usePeople();
  const { state, reopenTime } = urgentOf(message) ?? {};
  const now = serverClock.time();
  const waiting = waitingFor.map((username) => ({ username }));
  return dotted(
    waitingCount > 0 && t('urgent.waitingFor', { names: fewNames(waiting, nameOf, waitingCount) }),
    state === 'expired'
      ? t('alerts.unanswered')
      : holder !== undefined &&
          (holder === saved.username
            ? t('alerts.yours')
            : t('alerts.holder', { name: isolated(nameOf(holder)) })),
    nextStepTime !== undefined && t('urgent.nextStep', { time: comingTime(nextStepTime, now) }),
    reopenTime !== undefined && t('urgent.pagesAgain', { time: comingTime(reopenTime, now) }),
  );
}
