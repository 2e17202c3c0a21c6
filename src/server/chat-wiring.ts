import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { WebLinkReader } from '../adapters/link-previews/web-link-reader.js';
import { OidcProvider } from '../adapters/oidc/oidc-provider.js';
import { serviceOf } from '../adapters/outbound-http/ways.js';
import { HookPost } from '../adapters/outgoing-hooks/hook-post.js';
import { Phones } from '../adapters/phones/phones.js';
import { FilePictures } from '../adapters/pictures/file-pictures.js';
import { WebPictures } from '../adapters/pictures/web-pictures.js';
import { ThreadedPost } from '../adapters/push/threaded-post.js';
import { WebPush } from '../adapters/push/web-push.js';
import { removeIndexes } from '../adapters/search-index/index-files.js';
import { ProcessIndex } from '../adapters/search-index/process-index.js';
import { SmtpMail } from '../adapters/smtp/smtp-mail.js';
import { TokenFile } from '../adapters/smtp/token-file.js';
import { SpaceLevel } from '../api/holdfast/v1/cluster_pb.js';
import { nothingMissing, type BlobReconcilerOptions } from '../chat/blob-replication/blob-reconciler.js';
import { noHookClient } from '../features/integrations/bots/outgoing-hooks/hook-client.js';
import { createChat, type Chat } from '../features/create-chat.js';
import type { Pictures } from '../features/messaging/files/pictures.js';
import { PackFiles } from '../chat/packs/pack-files.js';
import { Packer } from '../chat/packs/packer.js';
import type { PacksOptions } from '../chat/packs/packs.js';
import type { SearchOptions } from '../features/messaging/search/feature.js';
import type { Directory } from '../features/identity/single-sign-on/identities/directory.js';
import { isOutOfDescriptors } from '../platform/file-descriptors.js';
import { cacheScale } from '../platform/machine-memory.js';
import { timeZoneData } from '../platform/time/time-zone.js';
import type { BlobStore } from '../storage/blobs/blob-store.js';
import type { BlockScheduler } from '../storage/blobs/block-scheduler.js';
import type { Store } from '../storage/kv/store.js';
import { Argon2Hasher } from '../adapters/passwords/argon2-hasher.js';
import type { SmtpSettings } from '../adapters/smtp/smtp-settings.js';
import type { MailService } from '../features/messaging/notifications/email/mail-service.js';
import { openLdap, reportLdap } from './open-ldap.js';
import type { RestoreGate } from '../operations/backup/restore-gate.js';
import { damageConditions } from '../node/blobs/damage-condition.js';
import { fileReserve } from '../node/blobs/files-folder.js';
import { ScrubFile } from '../node/blobs/scrub-file.js';
import { DeliveryHealth } from '../operations/health/delivery-health.js';
import { ErasingJobs } from '../node/erasure/erasing-jobs.js';
import { indexNotErased } from '../node/erasure/erasure-conditions.js';
import { EmptyWorkspace } from '../operations/backup/empty-workspace.js';
import { importConditions } from '../operations/health/import-conditions.js';
import { leaverConditions, removalsHeld } from '../operations/health/leaver-conditions.js';
import { mailConditions } from '../operations/health/mail-conditions.js';
import { noticeConditions } from '../operations/health/notice-conditions.js';
import { pagingConditions } from '../operations/health/paging-conditions.js';
import { scimConditions } from '../operations/health/scim-conditions.js';
import { zoneConditions } from '../node/conditions/zone-conditions.js';
import { isPlannedWork } from '../node/conditions/planned-work.js';
import { OldCopies } from '../node/erasure/old-copies.js';
import { linkOrigins } from '../rpc/http/page-link.js';
import { processImporter } from '../operations/import-process/run-importer.js';
import type { Addresses } from '../rpc/request-context.js';
import type { ServerParts } from './server-parts.js';

/** Maximum number of milliseconds between the surveys of a packer that has no feed. */
const importSurveyInterval = 20_000;

export type ChatParts = ServerParts & {
  readonly turns: BlockScheduler;
  readonly addresses: () => Addresses;
  readonly gate: () => RestoreGate | undefined;
};

/** Creates the chat with the adapters that the configuration asks for. */
export class ChatWiring {
  readonly providers: readonly OidcProvider[];
  readonly paging: Phones;
  private readonly empty = new EmptyWorkspace(() => this.parts.gate());
  private readonly hasher = new Argon2Hasher();
  private pictures: FilePictures | undefined;
  private webPictures: WebPictures | undefined;
  private unrepairable = nothingMissing;
  private isIndexStuck = false;
  private readonly oldCopies: OldCopies;
  private readonly erasingJobs: ErasingJobs;
  private readonly deliveries: DeliveryHealth;

  constructor(private readonly parts: ChatParts) {
    const { config, logger, backend } = parts;
    const { detours } = backend.cluster;
    this.paging = new Phones(config.paging, parts.addresses, {
      detour: detours?.detour,
      allow: (url) => detours?.relay.allow(serviceOf(url)),
    });
    this.providers = (config.signIn?.providers ?? []).map(
      (one) => new OidcProvider(one, logger, backend.cluster.clock.now),
    );
    backend.cluster.conditions.watch(() => damageConditions(this.unrepairable, config.cluster?.nodeId));
    const nodeId = config.cluster?.nodeId ?? 'standalone';
    backend.cluster.conditions.watch(() => (this.isIndexStuck ? [indexNotErased(nodeId)] : []));
    this.oldCopies = new OldCopies(nodeId, config.serverData, backend.cluster.clock.now, logger);
    backend.cluster.conditions.watch(() => this.oldCopies.conditions);
    backend.cluster.conditions.watch(() => this.empty.conditions);
    this.erasingJobs = new ErasingJobs(nodeId, parts.jobMetrics, () =>
      Boolean(backend.cluster.reports.missing?.bytes),
    );
    backend.cluster.conditions.watch(() => this.erasingJobs.conditions);
    this.deliveries = new DeliveryHealth(nodeId);
    backend.cluster.conditions.watch(() => this.deliveries.conditions);
  }

  async open(store: Store, contents: BlobStore): Promise<Chat> {
    const { logger, path } = this.parts;
    this.oldCopies.start();
    if (!this.parts.config.search) {
      // Nothing would erase the words of messages that are deleted from now on.
      try {
        removeIndexes(join(this.parts.folder, 'search'));
      } catch (err) {
        logger.warn({ err }, 'the old search index could not be removed');
        this.isIndexStuck = true;
      }
    }
    this.pictures = await FilePictures.open({ folder: join(this.parts.folder, 'previews'), path, logger });
    if (this.parts.config.linkPreviews)
      this.webPictures = await WebPictures.open(join(this.parts.folder, 'previews', 'web'), path);
    const directory = await openLdap(this.parts.config.signIn?.ldap, this.parts.backend.cluster.clock.now);
    if (directory) void reportLdap(directory, logger);
    const chat = this.createChat(store, contents, this.pictures, directory);
    const { pki, conditions, reports } = this.parts.backend.cluster;
    reports.monitors = chat.monitorReport;
    conditions.watch(() => chat.systemAlerts.conditions);
    conditions.silence((one) =>
      isPlannedWork(one, chat.maintenance.current, this.parts.backend.cluster.unavailableNodes ?? []),
    );
    conditions.watch(() => noticeConditions(chat.notices.unreached));
    conditions.watch(() => pagingConditions(chat.providerHealth.current));
    conditions.watch(() => leaverConditions(chat.leaverTroubles()));
    conditions.watch(() => scimConditions(chat.scim.access.troubles));
    const nodeId = this.parts.config.cluster?.nodeId ?? 'standalone';
    conditions.watch(() =>
      zoneConditions(nodeId, chat.zoneCheck, {
        own: timeZoneData,
        others: this.parts.backend.cluster.timeZoneData ?? new Map(),
      }),
    );
    conditions.watch(() => mailConditions(nodeId, chat));
    conditions.watch(() => importConditions(chat.importRunner?.isUnfinished ?? false));
    if (pki) pki.audit = async (rotation) => chat.joinAuditLog.writeAutomaticRotation(rotation);
    return chat;
  }

  /** For a node that has no chat yet, because it was started during a large import. */
  importPacker(store: Store, contents: BlobStore): Packer {
    const { logger, backend } = this.parts;
    const { now, confirmedNow } = backend.cluster.clock;
    const context = { store, now, confirmedNow, logger, random: (count: number) => randomBytes(count) };
    const interval = Math.min(this.packs.interval ?? Infinity, importSurveyInterval);
    return new Packer(context, contents, new PackFiles(contents), { ...this.packs, interval });
  }

  close(): void {
    void this.oldCopies.close();
    this.pictures?.close();
    this.webPictures?.close();
  }

  private createChat(
    store: Store,
    contents: BlobStore,
    pictures: Pictures,
    directory: Directory | undefined,
  ): Chat {
    const { logger, config } = this.parts;
    const random = (count: number) => randomBytes(count);
    const elapsed = () => performance.now();
    const { alone } = this.parts.backend;
    const { webPictures } = this;
    const { detours } = this.parts.backend.cluster;
    const detour = detours?.detour;
    const savedTokens = new TokenFile(this.parts.folder, logger);
    const forgetMailToken = (): void => void savedTokens.remove();
    // With `oauth2`, the token's variable may only be missing at this start.
    if (config.mail && !config.mail.oauth2) forgetMailToken();
    const openMail = (settings: SmtpSettings): MailService => {
      detours?.relay.allow({ host: settings.host, port: settings.port, isMail: true });
      if (settings.oauth2) detours?.relay.allow(serviceOf(settings.oauth2.tokenUrl));
      const mail = new SmtpMail({ ...settings, detour, savedTokens }, now);
      mail.keepTokenAlive(this.deliveries.watchToken(logger));
      return this.deliveries.watchMail(mail);
    };
    const { now, confirmedNow } = this.parts.backend.cluster.clock;
    const context = {
      store,
      hasher: this.hasher,
      isOutOfDescriptors,
      now,
      confirmedNow,
      elapsed,
      random,
      logger,
      alone,
      mayLackData: () => this.empty.noteUnknownToken(),
      knownRewind: () => this.parts.gate()?.rewind,
      jobObserver: this.erasingJobs,
    };
    const files = { contents, pictures, limits: config.files, reconciler: this.reconciler };
    const push =
      config.push &&
      new WebPush({
        ...config.push,
        poster: this.deliveries.watchPush(new ThreadedPost({ ...config.push, detour }, now)),
        elapsed,
        logger,
      });
    // Without HTTPS no device subscribes.
    if (config.tls || this.parts.addresses().webServers.some((page) => page.startsWith('https:')))
      push?.checkContact();
    return createChat(context, {
      isMyTurn: () => this.parts.backend.runsJobs,
      health: {
        nodeId: config.cluster?.nodeId ?? 'standalone',
        conditions: this.parts.backend.cluster.conditions,
      },
      retention: config.retention,
      files,
      packs: this.packs,
      search: this.search,
      importing: {
        folder: join(this.parts.folder, 'import'),
        reserve: fileReserve,
        node: config.cluster?.nodeId ?? '',
        importer: processImporter(logger),
      },
      pages: () => linkOrigins(this.parts.addresses()),
      openMailServer: openMail,
      forgetMailToken,
      mail: config.mail && {
        service: openMail(config.mail),
        patience: config.mail.awayTime,
        pages: () =>
          config.mail?.page === undefined ? linkOrigins(this.parts.addresses()) : [config.mail.page],
      },
      signIn: config.signIn && {
        ...config.signIn,
        providers: this.providers,
        url: config.url,
        areRemovalsHeld: () =>
          this.parts.backend.cluster.conditions.all.some(({ id }) => id === removalsHeld),
      },
      push,
      paging: this.paging,
      saveContacts: this.parts.saveContacts,
      outageAlerts: {
        alertWebhook: config.alertWebhook !== undefined,
        heartbeat: config.heartbeatUrl !== undefined,
      },
      hooks: {
        caller:
          config.bots?.outgoing === false
            ? noHookClient
            : new HookPost(config.bots?.allowed ?? [], undefined, now, detour),
      },
      directory: directory && { directory },
      isReady: () => this.parts.backend.ready && this.parts.gate()?.state !== 'partial',
      otherNodes: () => this.parts.backend.cluster.monitorReports ?? [],
      outages: { electorate: this.parts.backend.electorate },
      calls: config.calls,
      links:
        config.linkPreviews &&
        webPictures &&
        new WebLinkReader({ ...config.linkPreviews, pictures: webPictures }),
      writers: { remote: this.parts.backend.remoteWriter, ...this.parts.metrics.writers },
      cacheScale: cacheScale(),
      share: (share) => this.parts.backend.share(share),
      onWritten: () => this.parts.turns.noteMessage(),
    });
  }

  private get reconciler(): BlobReconcilerOptions {
    const { backend, folder, logger } = this.parts;
    return {
      onMissing: (missing) => {
        backend.cluster.reports.missing = missing;
      },
      onUnrepairable: (unrepairable) => {
        this.unrepairable = unrepairable;
      },
      scrub: { progress: new ScrubFile(folder, logger) },
    };
  }

  private get packs(): PacksOptions {
    const { backend } = this.parts;
    return {
      ...this.parts.config.packing,
      packerStore: this.parts.gate()?.forPacker(),
      inBucket: this.parts.config.files.s3 !== undefined,
      isMyTurn: () => backend.runsJobs,
      isShort: async () => {
        const { space } = await backend.cluster.node();
        return space === SpaceLevel.LOW || space === SpaceLevel.FULL;
      },
      onTotals: (totals) => {
        backend.cluster.reports.packs = totals;
      },
    };
  }

  private get search(): SearchOptions {
    return {
      ...(this.parts.config.search && {
        index: new ProcessIndex({ folder: join(this.parts.folder, 'search') }),
        onStuck: (isStuck: boolean) => {
          this.isIndexStuck = isStuck;
        },
      }),
      askOthers: async (query) => this.parts.backend.searchRemoteIndexes(query),
      onMissing: (messages) => {
        this.parts.backend.cluster.reports.unindexedMessages = messages;
      },
    };
  }
}
