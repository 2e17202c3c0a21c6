// Notifies the operators when the store cannot take a message about the trouble. It needs only the configuration and
// two files in this server's folder. Every node sends for itself, because a node that left the sending to a peer could
// not know whether that peer reaches the mail server (docs/development/design/notifications.md#direct-alerts).
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { Detour } from '../../adapters/outbound-http/dial.js';
import { TokenFile } from '../../adapters/smtp/token-file.js';
import { within } from '../../chat/concurrency/within.js';
import type { Contacts } from '../../features/paging/operator-contacts/operator-contacts.js';
import { Job } from '../../platform/jobs/job.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { withPeriod } from '../../platform/text/with-period.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import type { Condition, Conditions } from '../../node/conditions/conditions.js';
import { alertText, stoppedId, type AlertOrigin, type Problem } from './alert-text.js';
import { commitState, type CommitSource, type CommitState } from './commit-state.js';
import { ContactFile } from './contact-file.js';
import { OutageFile } from './outage-file.js';
import { isDue, withDeliveries, withProblems, withRecovery, type Delivery, type Outage } from './outage.js';
import { Recipients, type OutageAlert, type Recipient } from './recipients.js';

/** These conditions say themselves that nothing can be committed. */
const outageIds: readonly string[] = ['NO_MAJORITY', 'STORE_UNAVAILABLE'];

// All in milliseconds.
const checkInterval = 1_000;
/** Other critical conditions are sent once the store has refused commits for this long. */
const refusalDelay = 30_000;
/** For a file on a disk that may hang. */
const diskTimeout = 2_000;
/** For the alert of a server that is about to exit. */
const exitTimeout = 20_000;
/** How long such a server tries to record its alert, and how often. A restart may be what it needs to recover. */
const maxExitDelay = 120_000;
const recordInterval = 5_000;

/** What direct alerts need of a running server. */
export type WatchedServer = CommitSource & {
  readonly conditions: Pick<Conditions, 'announced' | 'isSettled' | 'watch'>;
  readonly clock: { readonly now: () => number };
  readonly detours?: { readonly detour: Detour | undefined };
};

export type DirectAlertsOptions = {
  readonly config: Pick<Config, 'serverData' | 'url' | 'mail' | 'push' | 'paging' | 'alertWebhook'> & {
    readonly cluster?: { readonly nodeId: string } | undefined;
  };
  readonly logger: Pick<Logger, 'info' | 'warn' | 'error'>;
  /** A folder outside the data disk that survives automatic restarts. */
  readonly runtimeFolder?: string | undefined;
};

/** Lives as long as the process, because it also reports a server that fails to start. */
export class DirectAlerts {
  private readonly origin: AlertOrigin;
  private readonly file: ContactFile;
  private readonly outageFile: OutageFile;
  private readonly recipients: Recipients;
  private readonly job: Job;
  private readonly closing = new AbortController();
  private server: WatchedServer | undefined;
  private outage: Outage | undefined;
  /** False while the disk lacks the last attempt. */
  private isRecorded = true;
  private recording: Promise<void> | undefined;
  /** Tracked only while something is wrong. */
  private commits: { readonly state: CommitState; readonly since: number } | undefined;

  constructor(private readonly options: DirectAlertsOptions) {
    const { config, logger } = options;
    const nodeId = config.cluster?.nodeId;
    const folder = ownFolder(config);
    this.origin = { workspace: config.url === undefined ? hostname() : new URL(config.url).hostname, nodeId };
    this.file = new ContactFile(folder, config.alertWebhook !== undefined);
    this.outageFile = new OutageFile(folder, options.runtimeFolder);
    this.recipients = new Recipients(
      config,
      () => this.now(),
      logger,
      new TokenFile(folder, logger),
      () => this.server?.detours?.detour,
    );
    this.job = new Job({
      name: 'direct_alerts',
      observer: undefined,
      interval: checkInterval,
      run: async () => this.check(),
      onError: (err, failures) => {
        if (failures === 1) logger.error({ err }, 'could not check whether the admins need a direct alert');
      },
    });
  }

  /** Reads what earlier runs have saved. Call it before the server opens. Never throws. */
  async load(): Promise<void> {
    await this.file.load().catch((err: unknown) => {
      this.options.logger.warn(
        { err },
        'direct alerts are off until this server has read the contacts from the database',
      );
    });
    this.outage = await this.outageFile.load();
  }

  readonly saveContacts = async (contacts: Contacts): Promise<void> => this.file.save(contacts);

  /** A node that repairs itself opens several servers in turn. */
  follow(server: WatchedServer): void {
    this.server = server;
    server.conditions.watch(() => this.conditions);
  }

  start(): void {
    this.job.start();
  }

  /** Sends whatever is due. */
  async check(): Promise<void> {
    const { server } = this;
    if (!server || !this.file.contacts) return;
    const { announced, isSettled } = server.conditions;
    const critical = announced.filter(({ severity }) => severity === 'critical');
    const outages = critical.filter(
      ({ id, nodeId }) => outageIds.includes(id) && [this.nodeId, ''].includes(nodeId),
    );
    if (critical.length === 0 && this.outage?.isOver !== false) {
      this.commits = undefined;
      return this.deliver([]);
    }
    const state = await commitState(server);
    const now = this.now();
    if (this.commits?.state !== state) this.commits = { state, since: now };
    // An announcement outlasts its condition, but an alert must be true when it is sent.
    if (state !== 'working' && outages.length > 0) return this.report(outages);
    const isRefused = state === 'refused' && Math.abs(now - this.commits.since) >= refusalDelay;
    if (isRefused && critical.length > 0) return this.report(critical);
    const { outage } = this;
    if (!outage || state !== 'working' || outages.length > 0 || !isSettled) return;
    this.outage = withRecovery(outage, this.commits.since, now);
    if (this.outage !== outage) await this.record();
    // An undelivered alert about the outage is outdated by now.
    if (this.outage.isOver) await this.deliver([]);
  }

  /** Reports that the server exits because its store has failed. Never throws, and takes 20 seconds at most. */
  async reportExit(error: unknown): Promise<void> {
    const message = `Holdfast has stopped on ${this.origin.nodeId ?? hostname()}: ${withPeriod(errorMessage(error))}`;
    const send = async (): Promise<void> => {
      await within(diskTimeout, this.job.close());
      if (this.file.contacts)
        await this.report([{ id: stoppedId, nodeId: this.nodeId, message, remedy: '' }]);
    };
    await within(exitTimeout, send());
  }

  /** After `reportExit`: whether the next start would send the same alert, because the disk could not record it. */
  get wouldRepeat(): boolean {
    return this.job.closed && !this.isRecorded && Boolean(this.outage?.notified.length);
  }

  /** Waits until the disk has recorded the alert, for two minutes at most. `error`: why the server exits. */
  async awaitRecord(error: unknown): Promise<void> {
    this.options.logger.error(
      { err: error },
      'the admins were notified, but the data folder cannot record that. Each restart will repeat the alert, so the server waits up to two minutes before it exits.',
    );
    const { signal } = this.closing;
    const deadline = performance.now() + maxExitDelay;
    while (performance.now() < deadline && !signal.aborted) {
      if (await this.record()) return;
      await sleep(recordInterval, undefined, { signal }).catch(() => undefined);
    }
  }

  async close(): Promise<void> {
    this.closing.abort();
    this.recipients.close();
    await within(diskTimeout, this.job.close());
  }

  private now(): number {
    return this.server?.clock.now() ?? Date.now();
  }

  private get nodeId(): string {
    return this.origin.nodeId ?? 'standalone';
  }

  private get conditions(): Condition[] {
    const { nodeId } = this;
    const server = this.origin.nodeId ?? 'The server';
    const { webhookProblem } = this.recipients;
    const conditions: Condition[] = [];
    if (this.file.isOutdated)
      conditions.push({
        id: 'CONTACTS_NOT_SAVED',
        severity: 'warning',
        nodeId,
        message: `${server} cannot save the admins' contacts in its data folder. After a restart, its outage alerts may not reach them.`,
        remedy: 'Check that the disk has free space and can be written.',
      });
    if (webhookProblem !== undefined)
      conditions.push({
        id: 'ALERT_WEBHOOK_FAILING',
        severity: 'warning',
        nodeId,
        message: `${server} could not send an outage alert to the webhook: ${webhookProblem}.`,
        remedy:
          'Check "alert_webhook" in the configuration. Restart the server to apply a change and to clear this warning.',
      });
    return conditions;
  }

  private async report(problems: readonly Problem[]): Promise<void> {
    const ids = problems.map(({ id, nodeId }) => `${id} ${nodeId}`);
    this.outage = withProblems(this.outage, ids, this.now());
    await this.deliver(problems);
  }

  private async deliver(problems: readonly Problem[]): Promise<void> {
    const { outage } = this;
    const { contacts } = this.file;
    if (!outage || !contacts) return;
    const due = this.recipients.of(contacts).filter(({ id }) => isDue(outage, id, this.now()));
    if (due.length === 0) return;
    const { isOver, alert } = outage;
    const content = {
      ...alertText(this.origin, outage, problems),
      tag: `outage-${this.nodeId}`,
      seq: alert.seq,
      isOver,
    };
    const deliveries = new Map<string, Delivery>();
    await Promise.all(
      due.map(async (recipient) => {
        const delivery = await this.send(recipient, content, alert.failures);
        if (this.outage?.alert.seq !== alert.seq) return;
        // Each result is recorded at once, because the process may exit while another recipient hangs.
        this.outage = withDeliveries(outage, deliveries.set(recipient.id, delivery), this.now());
        await this.record();
      }),
    );
  }

  private async send(recipient: Recipient, alert: OutageAlert, failures: number): Promise<Delivery> {
    const { logger } = this.options;
    const { delivery, reason } = await recipient
      .send(alert)
      .catch((error: unknown) => ({ delivery: 'failed' as const, reason: errorMessage(error) }));
    const [method] = recipient.id.split(' ');
    if (delivery === 'accepted') logger.info({ method }, `sent a direct alert: ${alert.title}`);
    else if (delivery !== 'skipped' && failures === 0)
      logger.warn({ method, reason }, `could not send a direct alert: ${alert.title}`);
    return delivery;
  }

  /** Returns whether the disk has the current state. A full or hanging disk must not keep alerts from being sent. */
  private async record(): Promise<boolean> {
    this.isRecorded = false;
    this.recording ??= this.write()
      .catch(() => undefined)
      .finally(() => (this.recording = undefined));
    await within(diskTimeout, this.recording);
    return this.isRecorded;
  }

  private async write(): Promise<void> {
    for (let written: Outage | undefined; written !== this.outage;) {
      written = this.outage;
      if (written) await this.outageFile.save(written);
    }
    this.isRecorded = true;
  }
}
