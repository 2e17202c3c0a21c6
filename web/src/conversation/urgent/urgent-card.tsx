import type { ReactNode } from 'react';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Urgent } from '../../../../src/client/rpc/urgent-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { alertLimits } from '../../../../src/model/content/alert-limits.js';
import { t } from '../../i18n/translate.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { UrgentIcon, urgentLook, type UrgentTone } from '../../model/messages/urgent-badge.js';
import { urgentOf, useUrgent } from '../../model/messages/use-urgent.js';
import { useChat, usePeople } from '../../session/session-context.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './urgent-card.module.css';

// Only the controls load later, so that an urgent message never looks like a plain one, even without a server.
const UrgentControls = lazy(async () => (await import('./urgent-controls.js')).UrgentControls);

type UrgentCardProps = {
  readonly message: Message;
  /** Undefined if the reader isn't a member: the card has no buttons. */
  readonly onOpen: RowActions['open'] | undefined;
  readonly children: ReactNode;
};

/** Puts the text and files of an urgent message between its state and its buttons. Other messages stay as they are. */
export function UrgentCard({ message, onOpen, children }: UrgentCardProps) {
  const loaded = urgentOf(message);
  return loaded ? (
    <LiveCard message={message} loaded={loaded} onOpen={onOpen}>
      {children}
    </LiveCard>
  ) : (
    children
  );
}

function LiveCard({ message, loaded, onOpen, children }: UrgentCardProps & { readonly loaded: Urgent }) {
  const urgent = useUrgent(message, loaded);
  const { nameOf } = usePeople();
  const link = onOpen && (
    <button type="button" className={styles.link} onClick={() => onOpen({ kind: 'timeline', message })}>
      {t('urgent.timeline')}
    </button>
  );
  const space = urgent.state !== 'cancelled' && (
    <ControlsSpace message={message} isOpen={urgent.state === 'open'} />
  );
  const controls = onOpen && needsWork(message, urgent) && (
    <LazyBoundary waiting={space} failed={() => space}>
      <UrgentControls
        message={message}
        urgent={urgent}
        onHandOver={() => onOpen({ kind: 'handOver', message })}
      />
    </LazyBoundary>
  );
  return (
    <Frame
      tone={urgentLook(urgent).tone}
      state={headline(urgent, nameOf)}
      isAlert={isBot(message.sender)}
      link={link}
      controls={controls}
    >
      {children}
    </Frame>
  );
}

/** As high as the controls, so that nothing moves under a finger when they arrive. */
function ControlsSpace({ message, isOpen }: { readonly message: Message; readonly isOpen: boolean }) {
  const group = useChat().conversations.find(({ id }) => id === message.conversationId)?.group;
  if (!isOpen && group?.readOnly) return null;
  return (
    <div className={styles.controls} data-ended={isOpen ? undefined : ''}>
      {isOpen && group && <div className={styles.notes} data-channel />}
      <div className={styles.actions} />
    </div>
  );
}

/** As in the list of open alerts, a message that nobody has resolved is taken to be over after a while. */
function needsWork({ sender }: Message, { state, reopenTime, endTime = 0 }: Urgent): boolean {
  if (state === 'open' || reopenTime !== undefined) return true;
  // Its tool may still report it.
  if (state === 'cancelled') return isBot(sender);
  const seconds = isBot(sender) ? alertLimits.botListedSeconds : alertLimits.personListedSeconds;
  return (state === 'acknowledged' || state === 'expired') && endTime + seconds * 1_000 > serverClock.time();
}

type PendingCardProps = {
  readonly entry: OutboxEntry;
  /** It takes longer than usual. */
  readonly waits: boolean;
  readonly children: ReactNode;
};

/** The same for a message in the outbox. */
export function PendingUrgentCard({ entry, waits, children }: PendingCardProps) {
  if (entry.content?.type !== 'urgent') return children;
  const hasFailed = entry.state === 'refused';
  const state = hasFailed ? t('urgent.notAlerted') : waits ? t('urgent.notYet') : t('conversation.sending');
  return (
    <Frame tone={hasFailed || waits ? 'missed' : 'calm'} state={state}>
      {children}
    </Frame>
  );
}

/** The state with the person who has ended the message, or with the count if everybody must acknowledge it. */
export function headline(urgent: Urgent, nameOf: (username: string) => string): string {
  const { state, mode, endedBy, acknowledgedCount: count, addressedCount } = urgent;
  if (urgent.reachedNobody && state === 'expired')
    return `${t('urgent.state.expired')} · ${t('urgent.state.nobody')}`;
  const hasCount = mode === 'each' && addressedCount > 0 && !urgent.reachedNobody;
  if (hasCount && (state === 'open' || state === 'acknowledged'))
    return t('urgent.progress', { count, total: String(addressedCount) });
  if (endedBy === undefined || state === 'open' || state === 'expired') return urgentLook(urgent).state;
  return t(`urgent.endedBy.${urgent.snoozed ? 'snoozed' : state}`, { name: isolated(nameOf(endedBy)) });
}

type FrameProps = {
  readonly tone: UrgentTone;
  readonly state: string;
  /** A tool has sent it, not a person. */
  readonly isAlert?: boolean;
  readonly link?: ReactNode;
  readonly controls?: ReactNode;
  readonly children: ReactNode;
};

function Frame({ tone, state, isAlert = false, link, controls, children }: FrameProps) {
  return (
    <div className={styles.card} role="group" aria-label={t('urgent.label')} data-tone={tone}>
      <div className={styles.head}>
        <UrgentIcon tone={tone} size={16} />
        <p className={styles.state}>
          <strong>{t(isAlert ? 'alerts.alert' : 'urgent.label')}</strong> · <span>{state}</span>
        </p>
        {link}
      </div>
      <div className={styles.body}>{children}</div>
      {controls}
    </div>
  );
}
