import type { ComponentType } from 'react';
import type { ListedConversation } from '../../../src/client/conversations/conversation-list.js';
import { PreferenceClient } from '../../../src/client/rpc/preference-client.js';
import { asDirect, targetOfConversation } from '../../../src/client/rules/conversation-names.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import { layoutNames } from '../../../src/client/rules/layout-names.js';
import { LeaveGroupDialog } from '../groups/leave-group-dialog.js';
import { shortcutKeys } from '../i18n/shortcuts.js';
import { t } from '../i18n/translate.js';
import { openIncidentDialog } from '../incidents/open-dialog.js';
import { isMuted } from '../model/conversations/listed.js';
import { moveConversation } from '../model/conversations/move-conversation.js';
import { isShown, routeOf } from '../model/conversations/routes.js';
import { useRoute, type Route } from '../navigation/route.js';
import { muteConversation, unmuteConversation } from '../notifications/mute-conversation.js';
import { QuietDialog } from '../notifications/quiet-hours/quiet-dialog.js';
import { useQuiet } from '../notifications/quiet-hours/use-quiet.js';
import { openStatusDialog } from '../people/status/open-status-dialog.js';
import type { OpenSession } from '../session/app.js';
import { cacheOwnLayout, useLayout } from '../session/layout.js';
import { manualOrigin } from '../session/service-addresses.js';
import { runsService, useServiceRole } from '../session/service-role.js';
import { useApp, useChat, useSession } from '../session/session-context.js';
import { LogOutDialog } from '../sidebar/account-menu/log-out-dialog.js';
import { needsLogOutQuestion } from '../sidebar/account-menu/log-out-question.js';
import { attempt } from '../ui/feedback/attempt.js';
import * as icons from '../ui/icons/icons.js';
import { hasKeys } from '../ui/input/focus.js';
import { modName } from '../ui/input/use-hotkeys.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { choose, useChosen } from '../ui/styles/appearance.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { MarkAllDialog } from '../unread/mark-all-dialog.js';
import type { PaletteAction, PaletteRow } from './palette-row.js';

const InviteDialog = lazy(async () => (await import('../sidebar/onboarding/invite-dialog.js')).InviteDialog);

export type Command = PaletteRow & {
  /** What it is found by, besides its label. */
  readonly names?: readonly string[];
  /** A typo or an abbreviation must not run it. */
  readonly isRisky?: boolean;
};

type Icon = ComponentType<{ readonly size?: number }>;

function command(Icon: Icon, label: string, action: PaletteAction, more: Partial<Command> = {}): Command {
  return { key: `>${label}`, icon: <Icon size={16} />, label, action, ...more };
}

function goTo(Icon: Icon, name: string, route: Route, more: Partial<Command> = {}): Command {
  return command(Icon, t('palette.goTo', { name }), { route }, { names: [name], ...more });
}

function shortcut(name: Parameters<typeof shortcutKeys>[0]): Partial<Command> {
  const keys = shortcutKeys(name, modName).split(' ');
  return { end: keys.map((key) => <kbd key={key}>{key}</kbd>) };
}

/** The commands that the user can run now. Those for the open conversation come first. */
export function useCommands(onShortcuts: () => void): readonly Command[] {
  const app = useApp();
  const open = useSession();
  const { client, outbox } = open.session;
  const route = useRoute();
  const shown = useChat().conversations.find((one) => isShown(one, route));
  const role = useServiceRole();
  const { quiet } = useQuiet();
  const [theme, layout] = [useChosen('theme'), useLayout()];
  const themes = [
    ['light', t('settings.light'), icons.SunIcon],
    ['dark', t('settings.dark'), icons.MoonIcon],
    ['', t('settings.themeOfSystem'), icons.DeviceIcon],
  ] as const;
  const logOut: PaletteAction = {
    dialog: async (onClose) => {
      if (await needsLogOutQuestion(outbox)) return <LogOutDialog onClose={onClose} />;
      await app.logOut();
      return undefined;
    },
  };
  const all = [
    ...(shown ? conversationCommands(open, shown) : []),
    goTo(icons.InboxIcon, t('list.unreadView'), { page: 'unread' }, shortcut('unreadView')),
    goTo(icons.ThreadIcon, t('list.threads'), { page: 'threads' }),
    goTo(icons.ActivityIcon, t('list.activity'), { page: 'activity' }),
    goTo(icons.BookmarkIcon, t('sidebar.saved'), { page: 'saved' }),
    goTo(icons.OnCallIcon, t('app.onCall'), { page: 'on-call' }),
    goTo(icons.SettingsIcon, t('menus.settings'), { page: 'settings' }),
    runsService(role) && goTo(icons.PeopleIcon, t('common.administration'), { page: 'admin' }),
    command(icons.NewMessageIcon, t('palette.newMessage'), { route: { page: 'compose' } }),
    role !== 'guest' &&
      command(
        icons.PlusIcon,
        t('common.newGroup'),
        { route: { page: 'new' } },
        { names: [t('sidebar.newChannel')] },
      ),
    role !== 'guest' && command(icons.CompassIcon, t('groups.openGroups'), { route: { page: 'groups' } }),
    runsService(role) &&
      command(icons.AddPersonIcon, t('sidebar.invite'), {
        dialog: (onClose) => <InviteDialog onClose={onClose} />,
      }),
    role !== 'guest' &&
      command(icons.IncidentIcon, t('incidents.declare'), {
        run: () => openIncidentDialog({ kind: 'declare' }),
      }),
    command(icons.SmileIcon, t('palette.setStatus'), { run: openStatusDialog }),
    quiet.end(serverClock.time()) === undefined
      ? command(icons.MutedIcon, t('quiet.quietNow'), {
          dialog: (onClose) => <QuietDialog onClose={onClose} />,
        })
      : command(icons.BellIcon, t('quiet.wake'), {
          run: () => void attempt(quiet.update({ end: true }), t('quiet.wokenUp')),
        }),
    command(icons.DoubleCheckIcon, t('threads.readAll'), {
      dialog: (onClose) => <MarkAllDialog onMarked={() => undefined} onClose={onClose} />,
    }),
    ...themes.map(
      ([value, name, Icon]) =>
        value !== theme && command(Icon, t('palette.theme', { name }), { run: () => choose('theme', value) }),
    ),
    ...layoutNames.map((value) => {
      const set = async () => {
        await PreferenceClient.of(client).setLayout(value);
        cacheOwnLayout(value);
      };
      const label = t('palette.layout', { name: t(`settings.layouts.${value}`) });
      return value !== layout && command(icons.LayoutIcon, label, { run: () => void attempt(set()) });
    }),
    hasKeys() && command(icons.KeyboardIcon, t('menus.shortcuts'), { run: onShortcuts }, shortcut('list')),
    command(icons.HelpIcon, t('menus.help'), {
      run: () => void window.open(`${manualOrigin(client)}/help/`, '_blank', 'noopener'),
    }),
    command(icons.LogOutIcon, t('common.logOut'), logOut, {
      names: [t('palette.logOutAlias')],
      isRisky: true,
    }),
  ];
  return all.filter((one) => one !== false);
}

function conversationCommands(
  open: OpenSession,
  conversation: ListedConversation,
): readonly (Command | false)[] {
  const { id, title, group, section } = asDirect(conversation, open.saved.username);
  const { client } = open.session;
  const isSelf = !group && title.toLowerCase() === open.saved.username.toLowerCase();
  const partner = (): string =>
    isSelf ? t('common.notes') : open.model.people.nameOf(title) || t('common.deletedAccount');
  // The name is in the note, so that typing it finds the conversation and not its commands.
  const about = { note: group ? isolated(title) : partner() };
  const isFavorite = section === 'pinned';
  const favorite = { run: () => void moveConversation(open, id, isFavorite ? 'main' : 'pinned') };
  const details = { route: { ...routeOf(targetOfConversation(conversation)), part: 'details' as const } };
  return [
    command(icons.InfoIcon, t('palette.details'), details, about),
    command(
      icons.StarIcon,
      t(isFavorite ? 'sidebar.removeFavorite' : 'sidebar.addFavorite'),
      favorite,
      about,
    ),
    !isSelf &&
      (isMuted(conversation, serverClock.time())
        ? command(icons.BellIcon, t('menus.unmute'), { run: () => unmuteConversation(client, id) }, about)
        : command(
            icons.MutedIcon,
            t('palette.mute'),
            { run: () => muteConversation(client, conversation) },
            { ...about, isRisky: true },
          )),
    // The only member can't leave.
    group !== undefined &&
      group.memberCount > 1 &&
      command(
        icons.LogOutIcon,
        t('menus.leaveGroup'),
        {
          dialog: (onClose) => (
            <LeaveGroupDialog end="leave" conversation={conversation} group={group} onClose={onClose} />
          ),
        },
        about,
      ),
  ];
}
