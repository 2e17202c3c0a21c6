import { useState, type ReactElement } from 'react';
import { CustomEmojiDialog } from '../../conversation/custom-emoji/custom-emoji-dialog.js';
import { RemindersDialog } from '../../conversation/reminders/reminders-dialog.js';
import {
  BellIcon,
  BookmarkIcon,
  ClockIcon,
  ClusterIcon,
  EditIcon,
  HelpIcon,
  KeyboardIcon,
  LogOutIcon,
  MoonIcon,
  PeopleIcon,
  SettingsIcon,
  SmileIcon,
} from '../../ui/icons/icons.js';
import { ClientError } from '../../../../src/client/client-error.js';
import type { OwnQuietHours } from '../../../../src/client/state/own-quiet-hours.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { QuietDialog } from '../../notifications/quiet-hours/quiet-dialog.js';
import { useQuiet } from '../../notifications/quiet-hours/use-quiet.js';
import { ScheduledDialog } from '../../conversation/scheduled/scheduled-dialog.js';
import { scheduledMessages } from '../../conversation/scheduled/scheduled-list.js';
import { statusItems } from '../../people/status/status-items.js';
import { manualOrigin } from '../../session/service-addresses.js';
import { Standing, runsService, useStanding } from '../../session/service-role.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { hasKeys } from '../../ui/input/focus.js';
import { Menu, type MenuItem } from '../../ui/menus/menu.js';
import { go } from '../../navigation/route.js';
import { showToast } from '../../ui/feedback/toast.js';
import { t } from '../../i18n/translate.js';

type AccountItemsProps = {
  readonly trigger: ReactElement;
  readonly onShortcuts: () => void;
  readonly onLogOut: () => void;
};

/** The items of the account menu. */
export function AccountItems({ trigger, onShortcuts, onLogOut }: AccountItemsProps) {
  const session = useSession();
  const { saved } = session;
  const { refresh } = Standing.of(session);
  const { role, openReports = 0 } = useStanding() ?? {};
  const [isScheduled, setIsScheduled] = useState(false);
  const [dialog, setDialog] = useState<'reminders' | 'emoji'>();
  const { items: scheduled = [] } = useLiveList(scheduledMessages);
  const [isAsking, setIsAsking] = useState(false);
  const { quiet } = useQuiet();
  const isQuiet = quiet.end(serverClock.time()) !== undefined;
  const status = usePeople().of(saved.accountId)?.status ?? '';
  const items: readonly (MenuItem | false)[] = [
    ...statusItems(status, session),
    isQuiet
      ? { label: t('quiet.wake'), icon: <BellIcon size={18} />, onSelect: () => void wake(quiet) }
      : {
          label: t('quiet.quietNow'),
          icon: <MoonIcon size={18} />,
          opens: true,
          onSelect: () => setIsAsking(true),
        },
    {
      label: t('common.notes'),
      icon: <EditIcon size={18} />,
      beginsGroup: true,
      onSelect: () => go({ page: 'with', username: saved.username }),
    },
    {
      label: t('menus.savedMessages'),
      icon: <BookmarkIcon size={18} />,
      onSelect: () => go({ page: 'saved' }),
    },
    {
      label: t('messages.scheduled.title'),
      icon: <ClockIcon size={18} />,
      count: scheduled.filter(({ refusal }) => refusal).length,
      opens: true,
      onSelect: () => setIsScheduled(true),
    },
    {
      label: t('reminders.title'),
      icon: <BellIcon size={18} />,
      opens: true,
      onSelect: () => setDialog('reminders'),
    },
    {
      label: t('menus.settings'),
      icon: <SettingsIcon size={18} />,
      beginsGroup: true,
      onSelect: () => go({ page: 'settings' }),
    },
    {
      label: t('customEmoji.title'),
      icon: <SmileIcon size={18} />,
      opens: true,
      onSelect: () => setDialog('emoji'),
    },
    runsService(role) && {
      label: t('common.administration'),
      icon: <PeopleIcon size={18} />,
      count: openReports,
      onSelect: () => go({ page: 'admin', ...(openReports > 0 && { part: 'reports' }) }),
    },
    { label: t('menus.cluster'), icon: <ClusterIcon size={18} />, onSelect: () => go({ page: 'cluster' }) },
    hasKeys() && {
      label: t('menus.shortcuts'),
      icon: <KeyboardIcon size={18} />,
      beginsGroup: true,
      onSelect: onShortcuts,
    },
    {
      label: t('menus.help'),
      icon: <HelpIcon size={18} />,
      beginsGroup: !hasKeys(),
      onSelect: () => void window.open(`${manualOrigin(session.session.client)}/help/`, '_blank', 'noopener'),
    },
    { label: t('common.logOut'), icon: <LogOutIcon size={18} />, beginsGroup: true, onSelect: onLogOut },
  ];
  return (
    <>
      <Menu
        trigger={trigger}
        items={items.filter((item) => item !== false)}
        defaultOpen
        onOpen={() => void refresh()}
      />
      {isAsking && <QuietDialog onClose={() => setIsAsking(false)} />}
      {isScheduled && <ScheduledDialog onClose={() => setIsScheduled(false)} />}
      {dialog === 'reminders' && <RemindersDialog onClose={() => setDialog(undefined)} />}
      {dialog === 'emoji' && <CustomEmojiDialog onClose={() => setDialog(undefined)} />}
    </>
  );
}

/** Ends the quiet hours that have begun, and says so. */
async function wake(quiet: OwnQuietHours): Promise<void> {
  try {
    await quiet.update({ end: true });
    showToast({ text: t('quiet.wokenUp') });
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    showToast({ text: error.message });
  }
}
