import type { BlobStore } from '../storage/blobs/blob-store.js';
import { noBlobs } from '../storage/blobs/no-blobs.js';
import type { ChangeBatch } from '../storage/kv/store.js';
import type { FileKeeper } from './attachments/attachments.js';
import type { AccountClaim, ClaimOutcome } from './auth/sessions/login-sources.js';
import { BlobReconciler, type BlobReconcilerOptions } from './blob-replication/blob-reconciler.js';
import { ChunkFetcher } from './blob-replication/chunk-fetcher.js';
import type { CoreChat } from './chat.js';
import type { AccountFileHook } from './context/account-file-hook.js';
import type { ChatContext, ChatLogger } from './context/chat-context.js';
import { Hooks } from './context/hooks.js';
import { createCore, type CoreHooks, type CoreOptions } from './create-core.js';
import { KeywordStore } from './keywords/keyword-store.js';
import { readMark } from './packs/pack-mark.js';
import { Packs, type PacksOptions } from './packs/packs.js';
import type { OldUpload } from './packs/upload-merges.js';
import { PreferenceStore } from './people/preference-store.js';
import { RowMerger } from './row-merging/row-merger.js';
import { readIncarnation } from './store-access/incarnation.js';
import { RewindWatcher } from './store-access/rewind-watcher.js';
import type { Background } from './tasks/background.js';
import { TakeoverPreparer } from './writer/takeover-preparer.js';

export type HostOptions = CoreOptions & {
  /** Called when a conversation has changed, through this node or another one. Must not throw. Default: does nothing. */
  readonly onWritten?: () => void;
  /** Where files and packs are stored. Default: nowhere. */
  readonly files?: { readonly contents: BlobStore; readonly reconciler?: BlobReconcilerOptions };
  /** When old messages are packed. Needs `files`. */
  readonly packs?: PacksOptions;
};

/** What a feature can do for the core. */
export type FeatureHooks = Pick<
  CoreHooks,
  | 'onNewDevice'
  | 'onBotRequest'
  | 'requireBotCreator'
  | 'onConversation'
  | 'taskRunner'
  | 'withheldRows'
  | 'memberRows'
  | 'deletedGroupRows'
  | 'groupClosed'
  | 'forgetConversation'
  | 'isShortcode'
  | 'signalEvent'
  | 'amendmentRule'
> & {
  readonly loginRule: Required<CoreHooks['loginRule']>;
  readonly directoryLogin: ReturnType<CoreHooks['directoryLogin']>;
  readonly accountFile: AccountFileHook;
  /** Runs before the next decision about the account, whoever has disabled or enabled it. Must be idempotent. */
  readonly accountState: (accountId: string, state: 'active' | 'disabled') => Promise<void>;
  /** Gives someone who signs in through a provider the account that an invitation or an import has prepared. */
  readonly claimAccount: (claim: AccountClaim) => Promise<ClaimOutcome>;
  /**
   * Removes what a feature has about an account that is being deleted. Must be idempotent. Rows in the user's
   * partition need no hook: they are deleted afterwards.
   */
  readonly forgetAccount: (accountId: string) => Promise<void>;
  readonly keepsFile: FileKeeper;
  /** Removes a feature's own rows for uploads that are about to be packed. Must be idempotent. */
  readonly beforePackingUploads: (uploads: readonly OldUpload[]) => Promise<void>;
  /** The account that an identity provider has prepared for a person who has signed in there. */
  readonly provisionedAccount: (person: {
    readonly ids: readonly string[];
    readonly names: readonly string[];
    readonly verifiedAddress: string;
  }) => Promise<string | undefined>;
};

/** What features are built on. */
export type Core = ReturnType<typeof createCore> & {
  readonly hooks: Hooks<FeatureHooks>;
  /** Identifies the store. Known once the chat has started. */
  readonly incarnation: () => string;
};

/** Runs the core, and the hooks and jobs that features attach to it. */
export class ChatHost {
  readonly core: Core;
  readonly chat: CoreChat;
  private readonly hooks = new Hooks<FeatureHooks>();
  /** In the order in which they start and hear of commits. */
  private readonly jobs: Background[];
  private messageTakers: readonly Background[] = [];
  private readonly rewindWatcher: RewindWatcher;
  private incarnation = '';

  constructor(given: ChatContext, options: HostOptions) {
    const contents = options.files?.contents ?? noBlobs;
    // The reconciler and the packer use the plain store. All others read packed messages through `packs.store`.
    const reconciler = new BlobReconciler(given, contents, options.files?.reconciler);
    const packs = new Packs(given, contents, options.packs ?? {});
    const rowMerger = new RowMerger(given, options.packs, async (uploads) => {
      for (const hook of this.hooks.all('beforePackingUploads')) await hook(uploads);
    });
    const chunkFetcher = new ChunkFetcher(contents, () => reconciler.hurry(), given.jobObserver);
    const { store, prioritize } = packs;
    const lastInBucket = async (id: string): Promise<number> =>
      prioritize ? ((await readMark(store, id))?.record.seq ?? 0) : 0;
    const context = { ...given, store, prioritize, lastInBucket };
    const core = this.createCore(context, options);
    const { coordinator, listOrders, live, sessions, signInLog, tasks } = core;
    this.core = core;
    this.rewindWatcher = new RewindWatcher(given.store);
    this.jobs = [
      this.rewindWatcher,
      listOrders,
      coordinator,
      ...(options.writers?.remote ? [new TakeoverPreparer(context, core.writers, coordinator)] : []),
      live,
      tasks,
      signInLog,
      { close: () => core.owners.stop() },
      chunkFetcher,
      ...(options.files ? [reconciler, packs, rowMerger] : []),
    ];
    this.chat = {
      ...core,
      secondFactors: sessions.secondFactor,
      preferences: new PreferenceStore(context.store),
      keywords: new KeywordStore(context.store),
      packer: packs.packer,
      rowMerger,
      executeForwarded: async (forwarded, isExpired) =>
        core.writers.get(forwarded.conversationId).executor.executeForwarded(forwarded, isExpired),
      repairCopies: () => reconciler.retry(),
      rewind: () => given.knownRewind?.() ?? this.rewindWatcher.current(),
      start: async () => this.start(),
      close: async () => this.close(),
    };
  }

  attach(jobs: readonly (Background | undefined)[] = [], hooks: Partial<FeatureHooks> = {}): void {
    this.jobs.push(...jobs.filter((job) => job !== undefined));
    this.hooks.add(hooks);
  }

  private createCore(context: ChatContext, options: HostOptions): Core {
    const { hooks } = this;
    const incarnation = (): string => this.incarnation;
    const core = createCore(context, options, {
      loginRule: {
        require: async (accountId) => hooks.one('loginRule').require(accountId),
        hasProvider: async (accountId) => hooks.one('loginRule').hasProvider(accountId),
        requireTokenOwner: async (accountId) => hooks.one('loginRule').requireTokenOwner(accountId),
        breakGlass: async (attempt) => hooks.one('loginRule').breakGlass(attempt),
      },
      directoryLogin: () => hooks.all('directoryLogin')[0],
      async onNewDevice(opened) {
        for (const hook of hooks.all('onNewDevice')) await hook(opened);
      },
      onBotRequest(botId) {
        for (const hook of hooks.all('onBotRequest')) hook(botId);
      },
      async requireBotCreator(bot) {
        for (const hook of hooks.all('requireBotCreator')) await hook(bot);
      },
      withheldRows: async (...block) =>
        (await Promise.all(hooks.all('withheldRows').map(async (hook) => hook(...block)))).flat(),
      taskRunner: {
        run: async (id, task) => hooks.one('taskRunner').run(id, task),
        stop: () => hooks.one('taskRunner').stop(),
      },
      fileKeepers: () => hooks.all('keepsFile'),
      memberRows: (accountId, groupId) => hooks.all('memberRows').flatMap((hook) => hook(accountId, groupId)),
      deletedGroupRows: (...ids) => hooks.all('deletedGroupRows').flatMap((hook) => hook(...ids)),
      async groupClosed(id) {
        for (const hook of hooks.all('groupClosed')) await hook(id);
      },
      async forgetConversation(id) {
        for (const hook of hooks.all('forgetConversation')) await hook(id);
      },
      isShortcode: async (name) => hooks.one('isShortcode')(name),
      signalEvent: (signal) => hooks.one('signalEvent')(signal),
      amendmentRule: (record, amendment) => hooks.one('amendmentRule')(record, amendment),
      incarnation,
      onConversation(id) {
        for (const hook of hooks.all('onConversation')) hook(id);
        options.onWritten?.();
      },
      onBatch: (batch, onlyMessages) => {
        for (const job of onlyMessages ? this.messageTakers : this.jobs) pass(batch, job, context.logger);
      },
    });
    return { ...core, hooks, incarnation };
  }

  private async start(): Promise<void> {
    this.incarnation = await readIncarnation(this.core.context);
    this.messageTakers = this.jobs.filter((job) => job.take && !job.ignoresMessages);
    await this.core.feed.start();
    for (const job of this.jobs) await job.start?.();
  }

  private async close(): Promise<void> {
    // End streams first, so that clients move to another server at once.
    this.core.delivery.close();
    await Promise.all(this.jobs.map(async (job) => job.close?.()));
    await this.core.feed.close();
  }
}

/** Never throws, because the other jobs and the streams still have to hear of the commit. */
function pass(batch: ChangeBatch | undefined, job: Background, logger: ChatLogger): void {
  try {
    job.take?.(batch);
  } catch (err) {
    logger.error({ err }, 'a job has failed to follow a commit');
    // The job has missed the rest of the commit, so it must read the store again.
    if (batch) pass(undefined, job, logger);
  }
}
