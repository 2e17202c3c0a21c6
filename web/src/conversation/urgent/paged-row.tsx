import { useId, useMemo, useRef } from 'react';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import { plainTextOf } from '../../../../src/client/markup/plain-text.js';
import { pagedCondition } from '../../../../src/client/rules/paged-condition.js';
import type { Message, Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { openIncidentDialog } from '../../incidents/open-dialog.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { formatRoute } from '../../navigation/route.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { CheckIcon, ClockIcon, LinkIcon, PeopleIcon } from '../../ui/icons/icons.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';
import { Menu } from '../../ui/menus/menu.js';
import { ageText } from '../../ui/time/age-text.js';
import { comingTime } from '../../ui/time/long-times.js';
import { briefTime } from '../../ui/time/times.js';
import { fewNames } from './few-names.js';
import { pageLinks, withoutLinkLines } from './page-links.js';
import { usePageWording } from './page-wording.js';
import styles from './paged-screen.module.css';
import { snoozeItems } from './snooze-items.js';
import { awaitedIn } from './story.js';
import type { Answer } from './use-answers.js';
import { useDetails } from './use-details.js';
import { useSeen } from './use-seen.js';
import { useSettled } from './use-settled.js';

/** Milliseconds that a title must stay in view to count as seen. A page can arrive just before a tap. */
const readingTime = 2_000;
/** Of the text below a title: lines that are read, and characters in each. */
const [maxLines, maxLine] = [10, 300];

type PagedRowProps = {
  /** Undefined: a drill. */
  readonly message: Message | undefined;
  /** The version of the message's state while it waits for the user. Undefined once the page has ended. */
  readonly version: number | undefined;
  readonly answer: Answer | undefined;
  readonly isLocked: boolean;
  readonly isOffline: boolean;
  readonly now: Time;
  /** Holds the menu. */
  readonly screen: HTMLElement | null;
  readonly onSeen: () => void;
  readonly onAcknowledge: () => void;
  readonly onSnooze: (seconds: number) => void;
  readonly onLeave: () => void;
};

/** One page on the screen. Everything that loads or changes later has its space from the start. */
export function PagedRow(props: PagedRowProps) {
  const { message, version, answer, isLocked, isOffline, now, screen, onLeave } = props;
  const { source, title, rest, hash } = usePageWording(message);
  const titleId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const isNear = useNearViewport(heading);
  useSeen(heading, readingTime, props.onSeen);
  const isSettled = useSettled(true) && !isLocked;
  const links = useMemo(() => (message ? pageLinks(message) : []), [message]);
  const details = useMemo(
    () =>
      withoutLinkLines(rest.split('\n', maxLines))
        .map((line) => plainTextOf(line, maxLine))
        .filter(Boolean)
        .join('\n'),
    [rest],
  );
  const isWaiting = version !== undefined;
  // The button for an incident takes the place of others, which the user may be pressing.
  const hasEnded = useSettled(isWaiting) && !isWaiting;
  const isSending = answer?.state === 'sending';
  return (
    <li className={styles.row} data-ended={isWaiting ? undefined : ''}>
      <p className={styles.source}>
        <span>{source}</span>
        {hash !== undefined && (
          <a href={hash} aria-describedby={titleId} onClick={onLeave}>
            {t('notices.view')}
          </a>
        )}
      </p>
      <h3 ref={heading} id={titleId} className={styles.title}>
        <bdi>{title}</bdi>
      </h3>
      {details !== '' && (
        <p className={styles.details} dir="auto">
          {details}
        </p>
      )}
      <div className={styles.facts}>
        {isWaiting && answer?.state === 'failed' ? (
          <p role="alert" className={styles.problem}>
            {t('urgent.state.open')}: {answer.problem}
          </p>
        ) : (
          message && (
            <>
              <p>
                <ClockIcon size={16} />
                <span>
                  {t('paged.since', { time: briefTime(message.createTime, now) })} ·{' '}
                  {ageText(message.createTime, Math.max(now, message.createTime))}
                </span>
              </p>
              {isWaiting && isNear && (
                <OthersPaged message={message} version={version} isOffline={isOffline} now={now} />
              )}
            </>
          )
        )}
      </div>
      {(links.length > 0 || pagedCondition(message)) && (
        <p className={styles.links}>
          {pagedCondition(message) && (
            <a href={formatRoute({ page: 'admin' })} onClick={onLeave}>
              {t('health.openOverview')}
            </a>
          )}
          {links.map(({ href, host, label }) => (
            <a key={label || href} href={href} title={href} target="_blank" rel="noopener noreferrer">
              <LinkIcon size={16} />
              <span>
                <bdi>{label || host}</bdi> {label !== '' && <small dir="ltr">{host}</small>}
              </span>
            </a>
          ))}
        </p>
      )}
      <div className={styles.actions}>
        {isWaiting ? (
          <>
            <Button
              look="main"
              busy={isSending}
              disabled={!isSettled}
              aria-describedby={titleId}
              onClick={props.onAcknowledge}
            >
              {t('urgent.acknowledge')}
            </Button>
            {urgentOf(message)?.mode === 'any' && (
              <Menu
                within={screen}
                items={snoozeItems(props.onSnooze)}
                trigger={
                  <Button disabled={!isSettled || isSending} aria-describedby={titleId}>
                    {t('urgent.snooze')}
                  </Button>
                }
              />
            )}
          </>
        ) : (
          <p role="status" className={styles.outcome} data-state={answer?.state}>
            {answer?.state === 'acknowledged' && <CheckIcon />}
            {answer?.state === 'acknowledged' || answer?.state === 'snoozed'
              ? t(`urgent.state.${answer.state}`)
              : t('paged.ended')}
          </p>
        )}
        {!isWaiting && message && isBot(message.sender) && (
          <Button
            disabled={!hasEnded || !isSettled}
            aria-describedby={titleId}
            onClick={() => {
              onLeave();
              openIncidentDialog({ kind: 'declare', alert: message });
            }}
          >
            {t('incidents.declare')}
          </Button>
        )}
      </div>
    </li>
  );
}

type OthersPagedProps = Pick<PagedRowProps, 'isOffline' | 'now'> & {
  readonly message: Message;
  readonly version: number;
};

function OthersPaged({ message, version, isOffline, now }: OthersPagedProps) {
  const { accountId: self } = useSession().saved;
  const { nameOf } = usePeople();
  const { value, problem } = useDetails(message, version);
  const others = value ? awaitedIn(value).filter(({ accountId }) => accountId !== self) : [];
  const who = others.length > 0 ? t('paged.others', { names: fewNames(others, nameOf) }) : t('paged.onlyYou');
  const missing = isOffline || problem !== '' ? t('paged.othersUnknown') : t('common.loading');
  return (
    <p>
      <PeopleIcon size={16} />
      <span>
        {value ? who : missing}
        {value?.nextStepTime !== undefined &&
          ` · ${t('urgent.nextStep', { time: comingTime(value.nextStepTime, now) })}`}
      </span>
    </p>
  );
}
