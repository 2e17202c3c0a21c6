import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { ConversationPane } from '../conversation/conversation-pane.js';
import { useLayoutAttribute } from '../session/layout.js';
import { Sidebar } from '../sidebar/sidebar.js';
import { targetOf } from '../model/conversations/routes.js';
import { usePageTitle } from '../notifications/use-page-title.js';
import { Palette } from '../palette/palette.js';
import { openPalette } from '../search/open-palette.js';
import { Calls } from '../calls/lazy.js';
import { DeletionToasts } from '../conversation/lazy.js';
import { EmptyPane } from '../sidebar/lazy.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { useChat, usePersistence, useSession } from '../session/session-context.js';
import { askBeforeLeaving } from '../browser/ask-before-leaving.js';
import { classes } from '../ui/styles/classes.js';
import { formatRoute, go, isList, useRoute, type Route } from '../navigation/route.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { useHotkeys } from '../ui/input/use-hotkeys.js';
import { t } from '../i18n/translate.js';
import { Overlays } from './overlays.js';
import styles from './workspace.module.css';

const AcceptInvitationPage = lazy(
  async () => (await import('../login/accept-invitation-page.js')).AcceptInvitationPage,
);
const BackgroundTasks = lazy(async () => (await import('./background-tasks.js')).BackgroundTasks);
const ActivityPage = lazy(async () => (await import('../activity/activity-page.js')).ActivityPage);
const AdminPage = lazy(async () => (await import('../admin/admin-page.js')).AdminPage);
const ClusterPage = lazy(async () => (await import('../cluster/cluster-page.js')).ClusterPage);
const HealthBanner = lazy(async () => (await import('../connection/health-banner.js')).HealthBanner);
const JoinPage = lazy(async () => (await import('../groups/join-page.js')).JoinPage);
const NewGroupPage = lazy(async () => (await import('../groups/new-group-page.js')).NewGroupPage);
const NewMessagePage = lazy(async () => (await import('../groups/new-message-page.js')).NewMessagePage);
const NoticeBanner = lazy(async () => (await import('../conversation/urgent/notice-banner.js')).NoticeBanner);
const Notifications = lazy(async () => (await import('../notifications/notifications.js')).Notifications);
const OnCallPage = lazy(async () => (await import('../on-call/on-call-page.js')).OnCallPage);
const OpenGroupsPage = lazy(async () => (await import('../groups/open-groups-page.js')).OpenGroupsPage);
const ReauthenticationDialog = lazy(
  async () => (await import('../two-factor/reauthentication-dialog.js')).ReauthenticationDialog,
);
const SavedPage = lazy(async () => (await import('../saved/saved-page.js')).SavedPage);
const SearchPage = lazy(async () => (await import('../search-page/search-page.js')).SearchPage);
const ThreadsPage = lazy(async () => (await import('../threads/threads-page.js')).ThreadsPage);
const SettingsPage = lazy(async () => (await import('../settings/settings-page.js')).SettingsPage);
const SetupPage = lazy(async () => (await import('../setup/setup-page.js')).SetupPage);
const UnreadPage = lazy(async () => (await import('../unread/unread-page.js')).UnreadPage);
const UrgentBanner = lazy(async () => (await import('../conversation/urgent/urgent-banner.js')).UrgentBanner);
const SharePage = lazy(async () => (await import('./share-page.js')).SharePage);
const ShortcutsDialog = lazy(async () => (await import('./shortcuts-dialog.js')).ShortcutsDialog);

/** The page of a logged-in user: the list of conversations, and beside it a conversation or another page. */
export function Workspace() {
  const asked = useRoute();
  // This link is for people who are not logged in.
  const route: Route = asked.page === 'forgot' ? { page: 'home' } : asked;
  const chat = useChat();
  const { deletions } = useSession();
  const [shortcuts, setShortcuts] = useState(false);
  const generation = useGeneration(asked);
  usePageTitle();
  useLayoutAttribute();
  useLeaveWarning();

  const { conversations } = chat;
  const hotkeys = useMemo(
    () => ({
      'mod+/': () => setShortcuts(true),
      'mod+k': openPalette,
      'mod+z': () => deletions.undoLast(),
    }),
    [deletions],
  );
  useHotkeys(hotkeys);

  const target = targetOf(route, conversations);
  return (
    <>
      <LazyBoundary>
        <UrgentBanner />
      </LazyBoundary>
      <LazyBoundary>
        <NoticeBanner />
      </LazyBoundary>
      <LazyBoundary>
        <HealthBanner />
      </LazyBoundary>
      <main
        className={classes(
          styles.workspace,
          route.page !== 'home' && styles.inside,
          route.page === 'setup' && styles.whole,
        )}
      >
        {/* After the guided setup, it loads its suggestions again. */}
        <Sidebar key={String(route.page === 'setup')} onShortcuts={() => setShortcuts(true)} />
        <section className={styles.pane} aria-label={labelOf(route.page)}>
          <LazyBoundary
            key={`${route.page} ${generation}`}
            waiting={<PaneLoading />}
            failed={(retry) => <NotLoaded retry={retry} />}
          >
            {route.page === 'home' && <EmptyPane />}
            {(route.page === 'with' || route.page === 'conversation') && target && (
              <ConversationPane
                key={formatRoute({ ...route, part: undefined, thread: undefined, at: undefined })}
                target={target}
                part={route.part}
                thread={route.thread}
              />
            )}
            {route.page === 'activity' && <ActivityPage />}
            {route.page === 'threads' && <ThreadsPage id={route.id} thread={route.thread} />}
            {route.page === 'new' && (
              <NewGroupPage key={formatRoute(route)} username={route.username} isPublic={route.isPublic} />
            )}
            {route.page === 'compose' && <NewMessagePage />}
            {route.page === 'groups' && <OpenGroupsPage key={route.handle} handle={route.handle} />}
            {route.page === 'join' && <JoinPage key={route.code} code={route.code} />}
            {route.page === 'signup' && <AcceptInvitationPage code={route.code} />}
            {route.page === 'admin' && <AdminPage part={route.part} />}
            {route.page === 'on-call' && <OnCallPage route={route} />}
            {route.page === 'saved' && <SavedPage />}
            {route.page === 'unread' && <UnreadPage />}
            {route.page === 'search' && <SearchPage key={route.query} query={route.query} />}
            {route.page === 'share' && <SharePage />}
            {route.page === 'settings' && <SettingsPage part={route.part} />}
            {route.page === 'setup' && <SetupPage part={route.part} />}
            {route.page === 'cluster' && <ClusterPage />}
          </LazyBoundary>
        </section>
        <LazyBoundary>
          <DeletionToasts />
          <BackgroundTasks />
          <Notifications />
          <ReauthenticationDialog />
        </LazyBoundary>
        <LazyBoundary>
          <Calls />
        </LazyBoundary>
        <Overlays />
        <Palette onShortcuts={() => setShortcuts(true)} />
        {shortcuts && (
          <LazyBoundary>
            <ShortcutsDialog onClose={() => setShortcuts(false)} />
          </LazyBoundary>
        )}
      </main>
    </>
  );
}

/** After a rewind, the pane starts again and leaves its thread, because both hold message numbers. */
function useGeneration(route: Route): number {
  const { rewinds } = useSession().session.client;
  useEffect(
    () =>
      rewinds.subscribe(() => {
        if (isList(route)) go({ ...route, id: undefined, thread: undefined, at: undefined });
        if (
          (route.page === 'with' || route.page === 'conversation') &&
          (route.thread ?? route.at) !== undefined
        )
          go({ ...route, thread: undefined, at: undefined });
      }),
    [rewinds, route],
  );
  return useSyncExternalStore(rewinds.subscribe, () => rewinds.generation);
}

function labelOf(page: Route['page']): string {
  const labels: Partial<Record<Route['page'], string>> = {
    admin: t('common.administration'),
    settings: t('app.settings'),
    setup: t('setup.title'),
    share: t('app.share'),
    search: t('app.search'),
    cluster: t('app.cluster'),
    new: t('common.newGroup'),
    compose: t('palette.newMessage'),
    groups: t('app.openGroups'),
    join: t('app.invitation'),
    activity: t('list.activity'),
    'on-call': t('app.onCall'),
    saved: t('menus.savedMessages'),
    threads: t('list.threads'),
    unread: t('list.unreadView'),
  };
  return labels[page] ?? t('app.conversation');
}

/** Makes the browser ask before it closes a tab with messages that only this tab has. */
function useLeaveWarning(): void {
  const { forgettable } = usePersistence();
  const loses = forgettable.size > 0;
  useEffect(() => (loses ? askBeforeLeaving() : undefined), [loses]);
}
