import { createDrills } from './drills/create-drills.js';
import { UrgentMessages } from './urgent/urgent-messages.js';
import { Escalations } from './urgent/escalations.js';
import { AccountFileStore } from './account-export/account-file.js';
import { createAccounts } from './accounts/create-accounts.js';
import { ActivityList } from './activity/activity-list.js';
import { createAdmin } from './admin/create-admin.js';
import { Attachments } from './attachments/attachments.js';
import { createAuth } from './auth/create-auth.js';
import type { AuthHooks } from './auth/create-auth.js';
import { BlobReconciler } from './blob-replication/blob-reconciler.js';
import type { BlobReconcilerOptions } from './blob-replication/blob-reconciler.js';
import { ChunkFetcher } from './blob-replication/chunk-fetcher.js';
import { createBlocking } from './blocking/create-blocking.js';
import { createBots } from './bots/create-bots.js';
import type { HookOptions } from './bots/create-bots.js';
import { StormJob } from './bots/incoming-webhooks/storm-job.js';
import { Calls } from './calls/calls.js';
import type { CallOptions } from './calls/calls.js';
import type { Chat } from './chat.js';
import type { ChatContext } from './context/chat-context.js';
import { createConversations } from './conversations/create-conversations.js';
import { createDelivery } from './delivery/create-delivery.js';
import type { DeliveryHooks } from './delivery/create-delivery.js';
import { DraftStore } from './drafts/draft-store.js';
import { EmojiStore } from './emoji/emoji-store.js';
import { AcknowledgeTokens } from './escalation/acknowledge-tokens.js';
import { Reachability } from './escalation/reachability.js';
import { EscalationJob } from './escalation/escalation-job.js';
import { UrgentChannels } from './escalation/urgent-channels.js';
import { createFiles, noFiles } from './files/create-files.js';
import type { FileOptions } from './files/create-files.js';
import { FolderStore } from './folders/folder-store.js';
import { createGroups } from './groups/create-groups.js';
import { EscalationPolicies } from './groups/escalation-policies.js';
import { createImports } from './imports/create-imports.js';
import { KeywordStore } from './keywords/keyword-store.js';
import { LinkPreviews } from './link-previews/link-previews.js';
import type { LinkReader } from './link-previews/link-previews.js';
import { createMembership } from './membership/create-membership.js';
import { MessageViews } from './message-views/message-views.js';
import { createMessages } from './messages/create-messages.js';
import { createModeration } from './moderation/create-moderation.js';
import { Notices } from './notices/notices.js';
import { createNotifications } from './notifications/create-notifications.js';
import type { MailOptions } from './notifications/create-notifications.js';
import { Pager } from './notifications/pager.js';
import type { PushServices } from './notifications/push/push-service.js';
import { Packs } from './packs/packs.js';
import type { PacksOptions } from './packs/packs.js';
import { ScanLimiter } from './paging/scan-limiter.js';
import { createPeople } from './people/create-people.js';
import { PreferenceStore } from './people/preference-store.js';
import { PolicyPreviews } from './policy-reach/policy-previews.js';
import { PolicyWatch } from './policy-reach/policy-watch.js';
import type { LiveShare } from './presence/live-signals.js';
import { PresenceTracker } from './presence/presence-tracker.js';
import { ReminderJob } from './reminders/reminder-job.js';
import { ReminderStore } from './reminders/reminder-store.js';
import { createRetention } from './retention/create-retention.js';
import type { RetentionOptions } from './retention/retention.js';
import { RowMerger } from './row-merging/row-merger.js';
import { SavedStore } from './saved-messages/saved-store.js';
import { createScheduledMessages } from './scheduled-messages/create-scheduled-messages.js';
import { createSearch } from './search/create-search.js';
import type { SearchOptions } from './search/create-search.js';
import { SecretRotation } from './secret-rotation/secret-rotation.js';
import { createService } from './service/create-service.js';
import type { OutageOptions } from './single-sign-on/break-glass/outage-monitor.js';
import { createSingleSignOn } from './single-sign-on/create-single-sign-on.js';
import type { SignInOptions } from './single-sign-on/create-single-sign-on.js';
import { PasswordRule } from './single-sign-on/identities/password-rule.js';
import { passwordsOnly } from './single-sign-on/identities/sign-in-provider.js';
import type { DirectoryOptions } from './single-sign-on/ldap/create-directory.js';
import { StickerStore } from './stickers/sticker-store.js';
import { readIncarnation } from './store-access/incarnation.js';
import { RewindWatcher } from './store-access/rewind-watcher.js';
import { UnfinishedTasks } from './tasks/unfinished-tasks.js';
import type { TaskRunner } from './tasks/unfinished-tasks.js';
import { TeamStore } from './teams/team-store.js';
import { createThreads } from './threads/create-threads.js';
import { createUnread } from './unread/create-unread.js';
import { createWriter } from './writer/create-writer.js';
import type { WriterOptions } from './writer/forwarding/remote-writer.js';

/** Milliseconds between searches for tasks that another node has left unfinished. */
const defaultSweep = 30_000;

/** Milliseconds before a failed task is retried. */
const defaultRetry = 1_000;

export type ChatOptions = {
  /** Milliseconds between the heartbeats of a stream. Default: 25,000. */
  readonly heartbeat?: number;
  /** Milliseconds between searches for tasks that another node has left unfinished. Default: 30,000. */
  readonly sweep?: number;
  /** Milliseconds before a failed task, such as an account deletion, is retried. Default: 1,000. */
  readonly retry?: number;
  /**
   * Sends presence and typing signals to the other nodes. Must not throw; signals may get lost. Default: does
   * nothing.
   */
  readonly share?: (share: LiveShare) => void;
  /** Called when a conversation has changed, through this node or another one. Must not throw. Default: does nothing. */
  readonly onWritten?: () => void;
  /** Default: this node commits all operations by itself. */
  readonly writers?: WriterOptions | undefined;
  /** How long messages are kept. Default: for ever. */
  readonly retention?: RetentionOptions;
  /** Default: there can be no files. */
  readonly files?: FileOptions & { readonly reconciler?: BlobReconcilerOptions };
  /** When old messages are packed. Needs `files`. */
  readonly packs?: PacksOptions;
  /** Default: messages can't be searched. */
  readonly search?: SearchOptions;
  /** Default: no notifications are sent to devices. */
  readonly push?: PushServices | undefined;
  /** Default: bots can have no hooks. */
  readonly hooks?: HookOptions | undefined;
  /** The addresses of the page, for links in hooks. Default: none. */
  readonly pages?: () => readonly string[];
  /** Default: no mail is sent. */
  readonly mail?: MailOptions | undefined;
  /** Default: people sign in with passwords only. */
  readonly signIn?: SignInOptions | undefined;
  /** Default: only accounts have passwords. */
  readonly directory?: DirectoryOptions | undefined;
  /** How the nodes find out that a provider is down. */
  readonly outages?: OutageOptions;
  /** Whether this node escalates urgent messages in place of a leader that hangs. */
  readonly standsIn?: () => boolean;
  /** Milliseconds from a change to the check of the escalation steps that depend on it. Default: 3,000. */
  readonly policyDelay?: number;
  /** Default: calls work between devices that can reach each other directly. */
  readonly calls?: CallOptions | undefined;
  /** Default: links have no previews. */
  readonly links?: LinkReader | undefined;
};

/** How the core calls the features, which it cannot import. No hook is called during construction. */
type CoreHooks = AuthHooks & DeliveryHooks & { readonly taskRunner: TaskRunner };

/** Builds the core in the order of scripts/layers/chat.js. Each folder takes what it needs from those before it. */
function createCore(context: ChatContext, options: ChatOptions, hooks: CoreHooks) {
  const { sweep = defaultSweep, retry = defaultRetry, share = () => undefined } = options;
  const timing = { sweep, retry };
  const base = {
    context,
    timing,
    isMyTurn: options.retention?.isMyTurn ?? (() => true),
    scans: new ScanLimiter(),
    attachments: new Attachments(context),
    tasks: new UnfinishedTasks(context, hooks.taskRunner, timing),
  };
  const withPeople = { ...base, ...createPeople(base), ...createService(context) };
  const withAccess = { ...withPeople, ...createMembership(withPeople), ...createAuth(withPeople, hooks) };
  const withWriter = { ...withAccess, ...createWriter(withAccess, options.writers) };
  const { accesses, privacies } = withWriter;
  const blocking = createBlocking(withWriter);
  const views = new MessageViews(context.store, accesses, blocking.ignored);
  const withViews = { ...withWriter, ...blocking, views };
  const withThreads = { ...withViews, ...createThreads(withViews) };
  const withUnread = { ...withThreads, ...createUnread(withThreads) };
  const withConversations = { ...withUnread, ...createConversations(withUnread) };
  const { feed, delivery } = createDelivery(withConversations, hooks, options.heartbeat);
  const live = new PresenceTracker(context, feed, accesses, privacies, blocking.blockCache, share);
  const withDelivery = { ...withConversations, feed, delivery, live };
  return {
    ...withDelivery,
    ...createGroups(withDelivery),
    ...createMessages(withDelivery),
    urgent: new UrgentMessages(withDelivery),
  };
}

/** Connects the core and the features, and fixes the order in which they start, hear of commits and close. */
export function createChat(given: ChatContext, options: ChatOptions = {}): Chat {
  const { files: fileOptions = noFiles, signIn = passwordsOnly, onWritten } = options;
  // The reconciler and the packer use the plain store. All others read packed messages through `packs.store`.
  const blobReconciler = new BlobReconciler(given, fileOptions.contents, options.files?.reconciler);
  const packs = new Packs(given, fileOptions.contents, options.packs ?? {});
  const rowMerger = new RowMerger(given, options.packs);
  const chunkFetcher = new ChunkFetcher(
    fileOptions.contents,
    () => blobReconciler.hurry(),
    given.jobObserver,
  );
  const context = { ...given, store: packs.store, prioritize: packs.prioritize };

  let incarnation = '';
  const rewindWatcher = new RewindWatcher(given.store);
  const passwordRule = new PasswordRule(context, signIn);
  const hooks: CoreHooks = {
    loginRule: {
      require: async (accountId) => passwordRule.require(accountId),
      breakGlass: async (attempt) => sso.breakGlass.login(attempt),
    },
    directoryLogin: () => sso.directoryLogin,
    onNewDevice: (opened) => notifications.notices.tell(opened),
    taskRunner: { run: async (id, task) => taskSteps.run(id, task), stop: () => taskSteps.stop() },
    incarnation: () => incarnation,
    onConversation(id) {
      indexer.note(id);
      bots.botReads.refresh();
      onWritten?.();
    },
    onBatch(batch) {
      rewindWatcher.take(batch);
      core.listOrders.take(batch);
      packs.take(batch);
      indexer.take(batch);
      if (batch) coordinator.take(batch);
      chunkFetcher.take(batch);
      notifications.pushJob?.take(batch);
      hookJob?.take(batch);
      notices.job.take(batch);
      stormJob.take(batch);
      policyWatch.take(batch);
      escalationJob.take(batch);
    },
  };
  const core = createCore(context, options, hooks);
  const { accesses, coordinator, delivery, feed, live, sessions, tasks } = core;

  const { orders, decisions, ...admin } = createAdmin(core);
  const { files, collector } = createFiles(core, fileOptions);
  const stickers = new StickerStore(context, { ...core, files });
  const emoji = new EmojiStore(context, core.service, core.attachments);
  const linkPreviews = new LinkPreviews(context, accesses, options.links);
  const notifications = createNotifications(core, options.push, options.mail);
  const { scheduled, scheduler } = createScheduledMessages(core);
  const reminders = new ReminderStore(context, core.views);
  const reminderJob = new ReminderJob({ ...core, reminders, push: notifications.reminderPush });
  const isEscalating = () => core.isMyTurn() || options.standsIn?.() === true;
  const { devicePush } = notifications;
  const notices = new Notices({ ...core, devicePush, mail: options.mail, isMyTurn: isEscalating });
  const pager = new Pager({ context, live, devicePush, mail: options.mail });
  const drills = createDrills({ ...core, devicePush, pager, services: options.push, mail: options.mail });
  const { indexer, suggest, ...search } = createSearch(core, options.search);
  const { hookJob, ...bots } = createBots({ ...core, files }, options.hooks);
  const acknowledgeTokens = new AcknowledgeTokens(context, core.urgent);
  const reachability = new Reachability(context, core.urgent, live, notifications.devicePush);
  const escalations = new Escalations({ ...core, notices });
  const channels = new UrgentChannels({
    ...core,
    ...bots,
    escalations,
    pager,
    reachability,
    acknowledgeTokens,
    services: options.push,
    mail: options.mail,
    pages: options.mail?.pages ?? options.pages,
  });
  const escalationJob = new EscalationJob({
    ...core,
    escalations,
    channels,
    isMyTurn: isEscalating,
  });
  const stormJob = new StormJob({
    ...core,
    notices,
    isMyTurn: isEscalating,
  });
  const withMethods = { ...core, devicePush, mail: options.mail, hooks: options.hooks };
  const policyWatch = new PolicyWatch({ ...withMethods, notices, delay: options.policyDelay });
  const moderation = createModeration(core);
  const { holds, retention } = createRetention({ ...core, collector, stickers }, options.retention);
  const sso = createSingleSignOn(
    { ...core, decisions, passwordRule },
    signIn,
    options.directory,
    options.outages,
  );
  const { accounts, taskSteps } = createAccounts({ ...core, ...admin, decisions, passwordRule });

  return {
    ...admin,
    ...bots,
    ...moderation,
    ...search,
    accounts,
    accountFiles: new AccountFileStore(context, core.service, accesses, bots.ephemeral),
    profiles: core.profiles,
    settings: core.settings,
    secretRotation: new SecretRotation({ ...core, push: notifications.push }),
    holds,
    imports: createImports({ ...core, emoji, decisions }, fileOptions),
    sessions,
    outsideGroups: sso.outsideGroups,
    signIns: sso.signIns,
    breakGlass: sso.breakGlass,
    outageMonitor: sso.outageMonitor,
    directory: sso.directory,
    secondFactors: sessions.secondFactor,
    conversations: core.conversations,
    groups: core.groups,
    messages: core.messages,
    changes: core.changes,
    urgent: core.urgent,
    escalations,
    reachability,
    acknowledgeTokens,
    threads: core.threads,
    escalationPolicies: new EscalationPolicies({
      ...core,
      store: context.store,
      hooks: bots.escalationHooks,
    }),
    policyPreviews: new PolicyPreviews(withMethods),
    policyWatch,
    teams: new TeamStore(context, core.service, accesses, core.groups),
    files,
    stickers,
    preferences: new PreferenceStore(context.store),
    folders: new FolderStore(context, accesses),
    packer: packs.packer,
    rowMerger,
    executeForwarded: async (forwarded, isExpired) =>
      core.writers.get(forwarded.conversationId).executor.executeForwarded(forwarded, isExpired),
    repairCopies: () => blobReconciler.retry(),
    readers: core.readers,
    blocks: core.blocks,
    drafts: new DraftStore(context, accesses),
    saved: new SavedStore(context, core.views),
    scheduled,
    scheduler,
    reminders,
    reminderJob,
    notices,
    stormJob,
    drills,
    emoji,
    calls: new Calls(context, accesses, async (signal) => live.spread(signal), options.calls),
    linkPreviews,
    push: notifications.push,
    mail: notifications.mail,
    quiet: notifications.quiet,
    keywords: new KeywordStore(context.store),
    activity: new ActivityList({ ...core, store: context.store }, suggest),
    delivery,
    live,
    rewind: () => given.knownRewind?.() ?? rewindWatcher.current(),
    async start() {
      incarnation = await readIncarnation(context);
      await feed.start();
      await rewindWatcher.load();
      await coordinator.start();
      live.start();
      await tasks.start();
      await orders.start();
      admin.auditLog.start();
      moderation.serviceReports.start();
      retention.start();
      if (options.files) blobReconciler.start();
      if (options.files) await packs.start();
      if (options.files) rowMerger.start();
      if (options.search?.index) indexer.start(incarnation);
      notifications.pushJob?.start();
      hookJob?.start();
      stormJob.start();
      await escalationJob.start();
      notifications.mailJob?.start();
      scheduler.start();
      reminderJob.start();
      notices.job.start();
      policyWatch.start();
      for (const job of drills.jobs) job.start();
      sso.sessionReconciler?.start();
      sso.directoryReconciler?.start();
      sso.outageMonitor.start();
    },
    async close() {
      // End streams first, so that clients move to another server at once.
      delivery.close();
      live.close();
      coordinator.close();
      core.owners.stop();
      collector.close();
      chunkFetcher.close();
      linkPreviews.close();
      await Promise.all([
        tasks.close(),
        orders.close(),
        admin.auditLog.close(),
        moderation.serviceReports.close(),
        retention.close(),
        core.signInLog.close(),
        blobReconciler.close(),
        packs.close(),
        rowMerger.close(),
        indexer.close(),
        notifications.pushJob?.close(),
        hookJob?.close(),
        stormJob.close(),
        escalationJob.close(),
        notifications.mailJob?.close(),
        scheduler.close(),
        reminderJob.close(),
        notices.job.close(),
        policyWatch.close(),
        ...drills.jobs.map(async (job) => job.close()),
        drills.sender.close(),
        sso.sessionReconciler?.close(),
        sso.directoryReconciler?.close(),
        sso.outageMonitor.close(),
        notifications.notices.close(),
      ]);
      await feed.close();
    },
  };
}
