import type { ComponentProps, ReactElement } from 'react';
import type { Schedule, ScheduleCalendar } from '../../../../../src/client/rpc/on-call-client.js';
import { t } from '../../../i18n/translate.js';
import { go } from '../../../navigation/route.js';
import { usePeople, useSession } from '../../../session/session-context.js';
import { AskedMenu } from '../../../ui/menus/menu-button.js';
import { Menu, type MenuItem } from '../../../ui/menus/menu.js';
import { isolated } from '../../../ui/text/bidi-isolate.js';
import styles from './parts.module.css';
import { fullTime, periodText } from './shift-text.js';
import { keyOf, swapsFor, type Span } from './spans.js';
import { canOverlap, standInsOf } from './stand-ins.js';
import { useMinute } from '../../../ui/time/use-minute.js';
import type { ShiftChanges } from './use-shift-changes.js';

type Subject = {
  readonly calendar: Partial<ScheduleCalendar> & { readonly schedule: Schedule };
  readonly span: Span;
  readonly changes: ShiftChanges;
};

/** People to whom a shift can be given from the menu, and swaps on its second page. */
const most = { people: 3, swaps: 8 };

/** A button that opens the actions for a shift or a gap. */
export function ShiftMenu({
  calendar,
  span,
  changes,
  ...button
}: Subject & ComponentProps<'button'> & { readonly label: string }) {
  return (
    <AskedMenu
      {...button}
      menu={(trigger) => <OpenMenu calendar={calendar} span={span} changes={changes} trigger={trigger} />}
    />
  );
}

function OpenMenu({ calendar, span, changes, trigger }: Subject & { readonly trigger: ReactElement }) {
  const { schedule, shifts = [], overrides = [] } = calendar;
  const { name, own, next, mayOverride } = schedule;
  const { username, overrideId, start, end } = span;
  const me = useSession().saved.username;
  const { nameOf } = usePeople();
  const now = useMinute();
  const isOpen = mayOverride && end > now;
  const known = [...shifts, ...schedule.currentShifts, ...[own, next].flatMap((one) => one ?? [])];
  // Giving the shift to somebody who is on call for all of it would only leave one person fewer.
  const busy = known
    .filter((one) => one.start <= Math.max(start, now) && one.end >= end)
    .map((one) => one.username);
  const others = isOpen
    ? standInsOf(schedule, me, known).filter((one) => one !== username && !busy.includes(one))
    : [];
  const replaced = username !== undefined && canOverlap(schedule) && { replaces: username };
  const [take, give] = [others.filter((one) => one === me), others.filter((one) => one !== me)];
  const giveTo = (to: string): MenuItem => ({
    key: to,
    label:
      to === me
        ? t(start > now ? 'schedules.take' : 'schedules.takeRest')
        : t('schedules.giveTo', { name: nameOf(to) }),
    onSelect: () => changes.give(name, { username: to, start, end, ...replaced }),
  });
  const swaps =
    isOpen && span.reason === undefined
      ? swapsFor(span, known, me, now).map((other) => ({
          key: keyOf(other),
          isOwn: [username, other.username].includes(me),
          label:
            other.username === me
              ? t('schedules.swapWithMine', { time: fullTime(other.start) })
              : t('schedules.swapWith', { name: nameOf(other.username), time: fullTime(other.start) }),
          onSelect: () => changes.swap(name, span, other),
        }))
      : [];
  const offered = swaps[0]?.isOwn ? 1 : 0;
  const items: MenuItem[] = [
    ...take.map(giveTo),
    ...swaps.slice(0, offered),
    ...give.slice(0, most.people).map(giveTo),
  ];
  if (isOpen)
    items.push({
      label: t('schedules.otherOverride'),
      opens: true,
      onSelect: () => changes.ask(schedule, span),
    });
  if (isOpen && overrideId !== undefined)
    items.push({
      label: t('schedules.removeOverride'),
      danger: true,
      onSelect: () => changes.remove(name, overrideId, overrides),
    });
  if (!isOpen && username !== undefined)
    items.push({
      label: t('schedules.message', { name: nameOf(username) }),
      onSelect: () => go({ page: 'with', username }),
    });
  const heading = (
    <>
      <p className={styles.name}>
        <bdi>{username === undefined ? t('schedules.nobody') : nameOf(username)}</bdi>
        {span.team !== undefined && <span className={styles.tag}>{isolated(`@${span.team}`)}</span>}
        {overrideId !== undefined && <span className={styles.tag}>{t('schedules.overrideTag')}</span>}
      </p>
      <p className={styles.note}>{periodText(span)}</p>
      {span.reason !== undefined && <p className={styles.note}>{t(`schedules.gaps.${span.reason}`)}</p>}
      {!mayOverride && <p className={styles.note}>{t('schedules.participantsOnly')}</p>}
    </>
  );
  return (
    <Menu
      trigger={trigger}
      heading={heading}
      items={items}
      moreItems={swaps.slice(offered, offered + most.swaps)}
      moreLabel={t('schedules.moreSwaps')}
      align="start"
      isSheet
      defaultOpen
    />
  );
}
