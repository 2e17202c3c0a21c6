import { useState, type ReactNode } from 'react';
import type { AlertEvent, Urgent, UrgentRecipient } from '../../../../src/client/rpc/urgent-client.js';
import { isFoundIn } from '../../../../src/client/rules/name-match.js';
import type { Message, Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { deliveryText } from '../../model/messages/delivery-text.js';
import { saidIn } from '../../model/messages/preview.js';
import { UrgentBadge, urgentLook, type UrgentTone } from '../../model/messages/urgent-badge.js';
import { urgentOf, useUrgent } from '../../model/messages/use-urgent.js';
import { usePeople } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { AlertIcon, CheckIcon } from '../../ui/icons/icons.js';
import { forNames } from '../../ui/input/typing.js';
import { Dialog } from '../../ui/layout/dialog.js';
import dialogs from '../../ui/styles/message-dialogs.module.css';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { exactTime, isSameDay, localFormat } from '../../ui/time/times.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import { maxNamed, namesOf } from './few-names.js';
import { awaitedIn, storyOf, type Attempt, type Chapter, type Named, type Outcome } from './story.js';
import styles from './timeline-dialog.module.css';
import { headline } from './urgent-card.js';
import { useAttempts, useDetails } from './use-details.js';

/** With more recipients, the dialog has a search field. */
const few = 10;
const actionTones: Partial<Record<AlertEvent['event'], UrgentTone>> = {
  acknowledged: 'done',
  resolved: 'done',
  unresolvedTold: 'missed',
};
const withSeconds = localFormat({ timeStyle: 'medium' });

/** Every attempt to notify people of an urgent message, its results, and the answers. */
export function TimelineDialog({
  message,
  onClose,
}: {
  readonly message: Message;
  readonly onClose: () => void;
}) {
  const loaded = urgentOf(message);
  return (
    <Dialog title={t('urgent.timeline')} onClose={onClose}>
      {loaded ? <Timeline message={message} loaded={loaded} /> : <p>{t('messages.deleted')}</p>}
    </Dialog>
  );
}

export function Timeline({ message, loaded }: { readonly message: Message; readonly loaded: Urgent }) {
  const urgent = useUrgent(message, loaded);
  const { nameOf } = usePeople();
  const { value: details, problem: detailsProblem } = useDetails(message, urgent.version);
  const { value: attempts, problem: attemptsProblem } = useAttempts(message, urgent);
  const [query, setQuery] = useState('');
  const problem = detailsProblem || attemptsProblem;
  const wanted = query.trim();
  const matches = ({ username }: Named) =>
    wanted === '' || isFoundIn(`${username} ${nameOf(username)}`, wanted);
  const recipients = details?.recipients.filter(matches) ?? [];
  const entries = attempts?.entries.filter((entry) => entry.type !== 'delivery' || matches(entry)) ?? [];
  // Somebody who has handed the alert over or resolved it has answered too.
  const isSilent = ({ username }: Named) =>
    urgent.state === 'open' || !entries.some((entry) => entry.type === 'action' && entry.by === username);
  return (
    <>
      <p className={styles.message}>
        <UrgentBadge message={message} />
        <bdi>{saidIn(message)}</bdi>
      </p>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {details && details.recipients.length > few && (
        <input
          type="search"
          className={dialogs.find}
          aria-label={t('urgent.story.find')}
          placeholder={t('urgent.story.find')}
          {...forNames}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
      )}
      {details && (attempts ?? attemptsProblem) ? (
        <>
          <ol className={styles.story}>
            {storyOf(message.createTime, { ...details, recipients }, entries).map((chapter) => (
              <ChapterItem key={chapter.key} chapter={chapter} message={message} urgent={details.urgent} />
            ))}
          </ol>
          <Unanswered
            waiting={awaitedIn({ ...details, recipients }).filter(isSilent)}
            isOpen={urgent.state === 'open'}
          />
          {attempts?.deliveriesWithheld && <p className={styles.soft}>{t('urgent.story.withheld')}</p>}
        </>
      ) : (
        problem === '' && <p className={styles.loading}>{t('common.loading')}</p>
      )}
    </>
  );
}

type ChapterItemProps = { readonly chapter: Chapter; readonly message: Message; readonly urgent: Urgent };

function ChapterItem({ chapter, message, urgent }: ChapterItemProps) {
  const { nameOf } = usePeople();
  const item = (tone: UrgentTone | 'coming', title: string, more?: ReactNode) => (
    <li className={styles.chapter} data-tone={tone}>
      <p className={styles.title}>
        <strong>{title}</strong> <Timestamp time={chapter.time} text={timeText(chapter.time)} />
      </p>
      {more}
    </li>
  );
  switch (chapter.type) {
    case 'attempt': {
      const { stage, step, miss } = chapter;
      const sender = message.senderDeleted ? t('common.deletedAccount') : nameOf(message.sender);
      const titles = {
        send: t('urgent.story.sentBy', { name: isolated(sender) }),
        repeat: t('urgent.story.repeat'),
        step: t('urgent.step', { count: step }),
        owners: t('urgent.story.owners'),
        again: t('urgent.story.again'),
      };
      return item(miss ? 'missed' : 'calm', titles[stage], <AttemptLines attempt={chapter} />);
    }
    case 'acknowledgements':
      return item(
        'done',
        t('urgent.state.acknowledged'),
        <p>
          <People people={chapter.people} />
        </p>,
      );
    case 'notice':
      return item('missed', t(`urgent.story.${chapter.notice}`));
    case 'action': {
      const { action, attempt } = chapter;
      return item(
        attempt?.miss ? 'missed' : (actionTones[action.event] ?? 'calm'),
        actionTitle(action, nameOf),
        <>
          <ActionLines {...action} />
          {attempt && <AttemptLines attempt={attempt} />}
        </>,
      );
    }
    case 'nextRound':
      return item('coming', t('urgent.story.nextRound'));
    case 'reopening':
      return item('coming', t('urgent.story.reopening'));
    case 'end':
      return item(urgentLook(urgent).tone, headline(urgent, nameOf));
    case 'nextStep':
      return item('coming', t('urgent.story.next', { count: urgent.stepsBegun + 1 }));
  }
}

function actionTitle({ event, by = '' }: AlertEvent, nameOf: (username: string) => string): string {
  const [name = ''] = namesOf([{ username: by }], nameOf);
  switch (event) {
    case 'acknowledged':
    case 'resolved':
    case 'snoozed':
      return t(`urgent.endedBy.${event}`, { name });
    case 'escalated':
    case 'handedOver':
      return t(`urgent.story.${event}`, { name });
    case 'pagedAgain':
      return t('urgent.story.again');
    case 'shiftBegun':
    case 'roundBegun':
    case 'unresolvedTold':
      return t(`urgent.story.${event}`);
  }
}

function ActionLines({ people, team, until }: AlertEvent) {
  if (until !== undefined)
    return <p className={styles.soft}>{t('urgent.story.until', { time: timeText(until) })}</p>;
  if (people.length === 0) return null;
  return (
    <p>
      <span className={styles.soft}>{t('urgent.story.to')}</span>{' '}
      {team !== undefined && `${isolated(`@${team}`)} · `}
      <People people={people.map((username) => ({ username }))} />
    </p>
  );
}

function AttemptLines({ attempt: { added, outcomes, miss } }: { readonly attempt: Attempt }) {
  return (
    <>
      {added.length > 0 && (
        <p>
          <span className={styles.soft}>{t('urgent.story.to')}</span> <People people={added} />
        </p>
      )}
      {outcomes.map((outcome) => (
        <OutcomeLine key={`${outcome.method} ${outcome.result}`} {...outcome} />
      ))}
      {miss && <p className={styles.miss}>{t(`urgent.story.${miss}`)}</p>}
    </>
  );
}

function OutcomeLine({ method, result, people, count, lastTime }: Outcome) {
  const isAccepted = result === 'accepted' || result === 'delivered';
  return (
    <div className={styles.outcome} data-accepted={isAccepted}>
      {isAccepted ? <CheckIcon size={15} /> : <AlertIcon size={15} />}
      <p>
        <span className={styles.result}>{deliveryText({ method, result })}</span>
        {count > 1 && (
          <span className={styles.soft}>
            {' '}
            · {t('urgent.story.times', { count, time: timeText(lastTime) })}
          </span>
        )}
      </p>
      {people.length > 0 && (
        <p>
          <People people={people} />
        </p>
      )}
    </div>
  );
}

/** The people who have not acknowledged, and while the message is open, why some can't. */
function Unanswered({
  waiting,
  isOpen,
}: {
  readonly waiting: readonly UrgentRecipient[];
  readonly isOpen: boolean;
}) {
  if (waiting.length === 0) return null;
  const reachable = waiting.filter(
    ({ reach = 'push' }) => !isOpen || reach === 'push' || reach === 'contact',
  );
  return (
    <div className={styles.unanswered}>
      <p>
        <strong>{t('urgent.noAnswer')}</strong>
      </p>
      {reachable.length > 0 && (
        <p>
          <People people={reachable} />
        </p>
      )}
      {(['noDevice', 'quietHours', 'connected'] as const).map((reach) => {
        const people = isOpen ? waiting.filter((one) => one.reach === reach) : [];
        return (
          people.length > 0 && (
            <p key={reach}>
              <span className={styles.soft}>{t(`urgent.reach.${reach}`)}:</span> <People people={people} />
            </p>
          )
        );
      })}
    </div>
  );
}

/** The first few names, and a button for the rest. */
function People({ people }: { readonly people: readonly Named[] }) {
  const { nameOf } = usePeople();
  const [isWhole, setWhole] = useState(false);
  if (people.length <= maxNamed + 1) return namesOf(people, nameOf).join(', ');
  return (
    <>
      {!isWhole && `${namesOf(people.slice(0, maxNamed), nameOf).join(', ')} `}
      <button
        type="button"
        className={styles.more}
        aria-expanded={isWhole}
        onClick={() => setWhole(!isWhole)}
      >
        {isWhole ? t('urgent.story.fewer') : t('urgent.story.all', { count: people.length })}
      </button>
      {isWhole && (
        <span className={styles.all} tabIndex={0}>
          {namesOf(people, nameOf).join(', ')}
        </span>
      )}
    </>
  );
}

function timeText(time: Time): string {
  return isSameDay(time, Date.now()) ? withSeconds.format(time) : exactTime(time);
}
