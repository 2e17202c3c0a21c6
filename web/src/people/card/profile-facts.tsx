import { useEffect, useSyncExternalStore, type ReactNode } from 'react';
import { isBot, unmarked } from '../../../../src/client/display-text/people-text.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { minute } from '../../../../src/platform/time/durations.js';
import { zonedFormat } from '../../../../src/platform/time/zoned-text.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { useBlocked, useSession } from '../../session/session-context.js';
import { BlockIcon, ClockIcon, OnCallIcon, PeopleIcon, PersonIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import { shortDate } from '../../ui/time/times.js';
import { watchClock } from '../../ui/time/watch-clock.js';
import { Avatar } from '../avatar.js';
import { plainEmoji, splitStatus, untilText } from '../status/status-text.js';
import styles from './profile-facts.module.css';
import type { Person } from './use-person.js';

type ProfileFactsProps = {
  /** From `usePerson`. */
  readonly person: Person;
  readonly showsJoined?: boolean;
};

/** Who somebody is, and whether this is a good time to write to them. */
export function ProfileFacts({ person, showsJoined = false }: ProfileFactsProps) {
  const { username, profile, isGone, problem } = person;
  const teams = person.teams.filter(({ isSchedule }) => !isSchedule);
  const schedules = person.teams.filter(({ isSchedule }) => isSchedule);
  const { accountId = '', displayName = '', title, status = '', statusExpireTime, timeZone } = profile ?? {};
  const createTime = profile?.createTime ?? 0;
  const isBlocked = useBlocked().has(accountId);
  const { emoji, text } = splitStatus(status);
  return (
    <div className={styles.facts}>
      <div className={styles.head}>
        <Avatar name={displayName || username} of={username} size="card" />
        <div className={styles.names}>
          <h2 className={styles.name}>
            <bdi>{unmarked(displayName || username).trim()}</bdi>
          </h2>
          {title && (
            <p className={styles.title}>
              <bdi>{title}</bdi>
            </p>
          )}
          <p className={styles.handle}>
            <bdi dir="ltr">@{username}</bdi>
            {isGone ? (
              <span>{profile?.disabled ? t('profile.deactivated') : t('profile.gone')}</span>
            ) : isBot(username) ? (
              <span>{t('admin.bot')}</span>
            ) : (
              <Presence accountId={accountId} />
            )}
          </p>
        </div>
      </div>
      {status !== '' && !isGone && (
        <Fact sign={emoji || plainEmoji}>
          <bdi className={styles.status}>{text}</bdi>{' '}
          <span className={styles.until}>{untilText(statusExpireTime)}</span>
        </Fact>
      )}
      {timeZone && !isGone && <LocalTime timeZone={timeZone} />}
      {schedules.map(({ name }) => (
        <Fact key={name} sign={<OnCallIcon size={16} />}>
          <a href={formatRoute({ page: 'on-call', part: 'schedules', name })}>
            {t('schedules.onCallFor', { name })}
          </a>
        </Fact>
      ))}
      {teams.length > 0 && (
        <Fact sign={<PeopleIcon size={16} />}>
          <ul className={styles.teams} aria-label={t('profile.teams')}>
            {teams.map(({ name }) => (
              <li key={name} dir="ltr">
                @{name}
              </li>
            ))}
          </ul>
        </Fact>
      )}
      {showsJoined && createTime > 0 && (
        <Fact sign={<PersonIcon size={16} />}>{t('profile.joined', { day: shortDate(createTime) })}</Fact>
      )}
      {isBlocked && <Fact sign={<BlockIcon size={16} />}>{t('profile.blocked')}</Fact>}
      {problem !== '' && (
        <p role="status" className={styles.until}>
          {t('profile.outdated')}
        </p>
      )}
    </div>
  );
}

function Fact({ sign, children }: { readonly sign: ReactNode; readonly children: ReactNode }) {
  return (
    <div className={styles.fact}>
      <span className={styles.sign}>{sign}</span>
      <div>{children}</div>
    </div>
  );
}

/** Says nothing of somebody who is offline, because they may only be hiding their presence. */
function Presence({ accountId }: { readonly accountId: string }) {
  const { presence } = useSession().model;
  const state = useSyncExternalStore(presence.subscribe, () => presence.of(accountId));
  useEffect(() => presence.watch([accountId]), [presence, accountId]);
  if (state === 'offline') return null;
  return (
    <span>
      <span className={classes(styles.dot, state !== 'active' && styles.away)} />
      {state === 'active' ? t('profile.online') : t('profile.away')}
    </span>
  );
}

function LocalTime({ timeZone }: { readonly timeZone: string }) {
  const now = useSyncExternalStore(watchMinutes, () => Math.floor(serverClock.time() / minute) * minute);
  const time = clockIn(timeZone, now);
  if (time === undefined) return null;
  return (
    <Fact sign={<ClockIcon size={16} />}>
      <span title={timeZone.replaceAll('_', ' ')}>{t('profile.localTime', { time })}</span>
    </Fact>
  );
}

function watchMinutes(listener: () => void): () => void {
  return watchClock(() => Date.now() + minute - (serverClock.time() % minute), listener);
}

/** Undefined if the time zone is unknown. */
function clockIn(timeZone: string, time: number): string | undefined {
  try {
    return zonedFormat(locale, timeZone, { timeStyle: 'short' }).format(time);
  } catch {
    return undefined;
  }
}
