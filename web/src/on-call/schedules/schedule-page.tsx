import { useCallback, useState } from 'react';
import type { OnCallClient, Schedule } from '../../../../src/client/rpc/on-call-client.js';
import { dayAfter } from '../../../../src/platform/time/device-clock.js';
import { usePhone } from '../../browser/use-media.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { formatRoute, go } from '../../navigation/route.js';
import { usePeople } from '../../session/session-context.js';
import { BackLink } from '../../ui/controls/back-link.js';
import { Button } from '../../ui/controls/button.js';
import iconButton from '../../ui/controls/icon-button.module.css';
import { BackIcon, MoreIcon, OnCallIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { Section } from '../../ui/layout/section.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { DeleteScheduleDialog } from './delete-schedule-dialog.js';
import { draftOf } from './editor/schedule-draft.js';
import { ScheduleEditor, focusOnce } from './editor/schedule-editor.js';
import { useDraft } from './editor/use-draft.js';
import { FeedDialog } from './feed-dialog.js';
import { PlannedChange } from './planned-change.js';
import { Remedy } from './remedy.js';
import { NowAndNext } from './schedule-rows.js';
import styles from './schedules.module.css';
import { OverrideList, ShiftList } from './shift-lists.js';
import { weekOf } from './shifts/days.js';
import { LoadState } from './shifts/load-state.js';
import { Lead, Pager } from './shifts/pager.js';
import parts from './shifts/parts.module.css';
import { daysText, rotationText, zoneNote } from './shifts/shift-text.js';
import { useMinute } from '../../ui/time/use-minute.js';
import { useCopyInOutage, useHandoffs, useLive } from './shifts/use-on-call.js';
import { useShiftChanges } from './shifts/use-shift-changes.js';
import { Warnings } from './shifts/warnings.js';
import { Weeks } from './shifts/week.js';

const weeks = 5;
const listRoute = { page: 'on-call', part: 'schedules' } as const;

/** One schedule with its calendar, or its editor. */
export function SchedulePage({ name }: { readonly name: string }) {
  const isPhone = usePhone();
  const [wantsList, setWantsList] = useState(false);
  const isList = isPhone || wantsList;
  const [page, setPage] = useState(0);
  const now = useMinute();
  const first = dayAfter(isList ? now : weekOf(now), page * weeks * 7);
  const load = useCallback(
    async (client: OnCallClient, signal: AbortSignal) => {
      const until = dayAfter(first, weeks * 7);
      return {
        first,
        until,
        calendar: await client.get(name, { startTime: first, endTime: until }, { signal }),
      };
    },
    [name, first],
  );
  const loaded = useLive(load);
  const live = useCopyInOutage(loaded, (calendars, { until }) => {
    const calendar = calendars.find(({ schedule }) => schedule.name === name.toLowerCase());
    return calendar && { first: dayAfter(now, 0), until, calendar };
  });
  const { value } = live;
  const isCopy = live.copy !== undefined;
  useHandoffs(value ? [value.calendar.schedule] : [], live.reload);
  const changes = useShiftChanges();
  const [draft, setDraft] = useDraft(name);
  const [wasEdited, setEdited] = useState(false);
  if (draft && !wasEdited) setEdited(true);
  if (live.reason === 'SCHEDULE_NOT_FOUND') {
    return (
      <EmptyState
        icon={<OnCallIcon />}
        title={t('schedules.missing', { name })}
        text={t('schedules.missingText')}
      >
        <Button onClick={() => go(listRoute)}>{t('schedules.all')}</Button>
      </EmptyState>
    );
  }
  if (!value) return <LoadState live={live} />;
  const { calendar } = value;
  const { schedule } = calendar;
  if (draft)
    return (
      <ScheduleEditor draft={draft} saved={loaded.value?.calendar.schedule ?? schedule} onDraft={setDraft} />
    );
  const onEdit = () => setDraft(draftOf(schedule));
  return (
    <>
      <LoadState live={live} />
      <div className={parts.part}>
        <Heading
          takesFocus={wasEdited}
          schedule={schedule}
          onEdit={onEdit}
          onOverride={() => changes.ask(schedule)}
        />
        <PlannedChange schedule={schedule} onEdit={onEdit} />
        <div className={parts.rows}>
          <div className={styles.schedule}>
            <NowAndNext schedule={schedule} changes={changes}>
              <span className={parts.name}>{t('schedules.onCallNow')}</span>
            </NowAndNext>
            <Warnings
              schedule={schedule}
              remedy={(warning) => (
                <Remedy schedule={schedule} warning={warning} changes={changes} onEdit={onEdit} />
              )}
            />
          </div>
        </div>
      </div>
      <Section
        title={daysText(value.first, value.until)}
        actions={
          !isCopy && (
            <>
              {!isPhone && (
                <Button onClick={() => setWantsList(!wantsList)}>
                  {t(wantsList ? 'schedules.asCalendar' : 'schedules.asList')}
                </Button>
              )}
              <Pager page={page} onPage={setPage} />
            </>
          )
        }
      >
        <Lead>{zoneNote([schedule])}</Lead>
        {/* A list ends where the offline copy does. Empty days in a calendar would look like a gap. */}
        {isList || isCopy ? (
          <ShiftList key={value.first} {...value} changes={changes} />
        ) : (
          <Weeks first={value.first} count={weeks} calendar={calendar} changes={changes} />
        )}
      </Section>
      <OverrideList calendar={calendar} changes={changes} />
      <Owners owners={schedule.owners} />
      {changes.dialog}
    </>
  );
}

type HeadingProps = {
  /** The editor has just closed. */
  readonly takesFocus: boolean;
  readonly schedule: Schedule;
  readonly onEdit: () => void;
  readonly onOverride: () => void;
};

function Heading({ takesFocus, schedule, onEdit, onOverride }: HeadingProps) {
  const { name, mayEdit, mayOverride } = schedule;
  const isPhone = usePhone();
  const [dialog, setDialog] = useState<'feed' | 'delete'>();
  const close = () => setDialog(undefined);
  const items: readonly MenuItem[] = [
    isPhone && mayEdit && { label: t('schedules.editSchedule'), opens: true, onSelect: onEdit },
    isPhone && { label: t('schedules.feed.title'), opens: true, onSelect: () => setDialog('feed') },
    mayOverride && { label: t('schedules.addOverride'), opens: true, onSelect: onOverride },
    mayEdit && {
      label: t('schedules.delete'),
      opens: true,
      danger: true,
      onSelect: () => setDialog('delete'),
    },
  ].filter((item) => item !== false);
  return (
    <div className={parts.head}>
      <BackLink href={formatRoute(listRoute)} label={t('schedules.all')}>
        <BackIcon />
      </BackLink>
      <div className={parts.titles}>
        <h2 ref={takesFocus ? focusOnce : undefined} tabIndex={-1} className={parts.title}>
          <bdi dir="ltr">@{name}</bdi>
        </h2>
        <p className={parts.note}>{rotationText(schedule)}</p>
      </div>
      {!isPhone && <Button onClick={() => setDialog('feed')}>{t('schedules.feed.subscribe')}</Button>}
      {!isPhone && mayEdit && <Button onClick={onEdit}>{t('schedules.edit')}</Button>}
      {items.length > 0 && (
        <MenuButton label={t('menus.moreActions')} className={iconButton.button} items={() => items}>
          <MoreIcon />
        </MenuButton>
      )}
      {dialog === 'feed' && <FeedDialog schedule={name} onClose={close} />}
      {dialog === 'delete' && <DeleteScheduleDialog name={name} onClose={close} />}
    </div>
  );
}

function Owners({ owners }: Pick<Schedule, 'owners'>) {
  const { nameOf } = usePeople();
  const names = new Intl.ListFormat(locale).format(owners.map((one) => nameOf(one)));
  return <p className={parts.note}>{t('schedules.ownedBy', { count: owners.length, names })}</p>;
}
