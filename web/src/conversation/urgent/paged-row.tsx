import { useEffect, useEffectEvent, useId, useMemo, useRef, useState } from 'react';
import type { RefObject } from 'react';
import { plainTextOf } from '../../../../src/client/markup/plain-text.js';
import { pagedCondition } from '../../../../src/client/rules/paged-condition.js';
import type { Message, Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { formatRoute } from '../../navigation/route.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import buttons from '../../ui/controls/button.module.css';
import { CheckIcon, ClockIcon, LinkIcon, PeopleIcon } from '../../ui/icons/icons.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import { classes } from '../../ui/styles/classes.js';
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
import { useSettled } from './use-settled.js';

/** Milliseconds that a title must stay in view to count as seen. */
const readingTime = 2_000;
/** Characters of the text below a title. */
const maxDetails = 600;

type PagedRowProps = {
  /** Undefined: a drill. */
  readonly message: Message | undefined;
  /** The version of the message's state while it waits for the user. Undefined once the page has ended. */
  readonly version: number | undefined;
  readonly answer: Answer | undefined;
  readonly isLocked: boolean;
  readonly isOffline: boolean;
  readonly now: Time;
  readonly onSeen: () => void;
  readonly onAcknowledge: () => void;
  readonly onSnooze: (seconds: number) => void;
  readonly onLeave: () => void;
};

/** One page on the screen. Everything that loads or changes later has its space from the start. */
export function PagedRow(props: PagedRowProps) {
  const { message, version, answer, isLocked, isOffline, now, onLeave } = props;
  const { source, title, rest, hash } = usePageWording(message);
  const titleId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const isNear = useNearViewport(heading);
  useSeen(heading, props.onSeen);
  const isSettled = useSettled(true) && !isLocked;
  const links = useMemo(() => (message ? pageLinks(message) : []), [message]);
  const details = useMemo(
    () => plainTextOf(withoutLinkLines(rest.slice(0, 4 * maxDetails)), maxDetails),
    [rest],
  );
  const isWaiting = version !== undefined;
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
              {isWaiting && isNear && <OthersPaged {...{ message, version, isOffline, now }} />}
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
              <MenuButton
                className={classes(buttons.button, buttons.quiet)}
                label={t('urgent.snooze')}
                disabled={!isSettled || isSending}
                aria-describedby={titleId}
                items={() => snoozeItems(props.onSnooze)}
              >
                {t('urgent.snooze')}
              </MenuButton>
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

/** Calls `onSeen` once the element has stayed in view long enough to be read. */
function useSeen(element: RefObject<Element | null>, onSeen: () => void): void {
  const [isInView, setInView] = useState(false);
  const seen = useEffectEvent(onSeen);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => setInView((entries.at(-1)?.intersectionRatio ?? 0) >= 0.5),
      { threshold: 0.5 },
    );
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  useEffect(() => {
    const timer = isInView ? setTimeout(seen, readingTime) : undefined;
    return () => clearTimeout(timer);
  }, [isInView]);
}
