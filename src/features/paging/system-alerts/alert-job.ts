import type { Core } from '../../../chat/chat-host.js';
import { isSystemGroup, systemAccountId } from '../../../chat/context/system-ids.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch, Key } from '../../../storage/kv/store.js';
import { alertTables, type AlertRow } from '../alerts/tables.js';
import type { AlertChannel } from './alert-channel.js';
import { isAboutNode, isOpen, isRowOf, type AlertPosts } from './alert-posts.js';
import { channelConditions, isAboutChannel, isOutage, type Condition, type Health } from './health.js';
import { OutageMemory } from './outage-memory.js';

/** Milliseconds between looks at the conditions, which are in memory. */
const interval = 1_000;
/** Milliseconds between reads of the store while a problem lasts, and the longest pause after a failure. */
const recheckInterval = 30_000;
/** Milliseconds for which posting may fail before that is a condition. An election is shorter. */
const failureGrace = 20_000;

export type AlertJobOptions = {
  readonly nodeId: string;
  readonly conditions: Health;
};

type Dependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly channel: AlertChannel;
  readonly posts: AlertPosts;
  /** Whether a push notification, an email or a contact method would reach a member of the channel. */
  readonly reachesAnyone: () => Promise<boolean>;
};

/**
 * Makes the channel's messages match the announced conditions (G17). The stored rows say what is open, so a new leader needs
 * nothing from the previous one. While all is well, it reads the store only when the staff or the channel changes.
 */
export class AlertJob {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private readonly outages: OutageMemory;
  /** The conditions in the last complete round. Undefined: the store must be read again. */
  private handled: string | undefined;
  /** Both by the monotonic clock. */
  private recheckTime = Infinity;
  private failingSince = Infinity;
  private isUnheard = false;
  private isNeeded = false;

  constructor(
    private readonly parts: Dependencies,
    private readonly options: AlertJobOptions,
  ) {
    const { elapsed, logger } = parts.context;
    this.outages = new OutageMemory(options.nodeId, elapsed);
    this.job = new SingletonJob(parts, {
      name: 'system_alerts',
      interval: (failures) => Math.min(interval * 2 ** failures, recheckInterval),
      run: async () => this.round(),
      onSkip: () => {
        this.outages.observe(options.conditions);
        this.pause();
      },
      onError: (err, failures) => {
        if (failures % 20 === 1) logger.warn({ err }, 'could not post system alerts; will retry');
      },
    });
  }

  /** The channel's own failures. Empty unless this node leads, and there is a problem to report. */
  get conditions(): readonly Condition[] {
    if (!this.isNeeded) return [];
    if (this.parts.context.elapsed() - this.failingSince >= failureGrace)
      return [channelConditions.notPosted];
    return this.isUnheard ? [channelConditions.unheard] : [];
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    // A former leader that was paused can still post a condition that has ended.
    if (batch?.changes.some(({ key }) => isOwnPost(key))) this.handled = undefined;
    if (batch && !batch.changes.some(({ key }) => concernsChannel(key))) return;
    this.handled = undefined;
    // A demoted admin should leave at once.
    this.job.wake();
  }

  /** Does what is due. */
  async round(): Promise<void> {
    const { elapsed, prioritize = async (work) => work() } = this.parts.context;
    const { all, announced, isSettled } = this.options.conditions;
    const health = { all: all.filter(isPostable), announced: announced.filter(isPostable), isSettled };
    this.outages.observe(health);
    if (this.outages.isOngoing) return this.pause();
    // A condition stays announced for a while after it has gone. That keeps its message open, but starts none.
    const firing = health.announced.filter(
      (one) => health.all.some((other) => isSame(one, other)) && !(isOutage(one) && this.outages.isRecent),
    );
    this.isNeeded = firing.length > 0;
    const state = JSON.stringify([firing, health.announced.map(({ id, nodeId }) => [id, nodeId]), isSettled]);
    if (state === this.handled && elapsed() < this.recheckTime) return undefined;
    this.handled = state;
    try {
      const isBusy = await withReadBarrier(async () => prioritize(async () => this.update(health, firing)));
      this.recheckTime = isBusy ? elapsed() + recheckInterval : Infinity;
      this.failingSince = Infinity;
    } catch (error) {
      this.handled = undefined;
      this.failingSince = Math.min(this.failingSince, elapsed());
      throw error;
    }
    return undefined;
  }

  private pause(): void {
    this.handled = undefined;
    this.failingSince = Infinity;
    this.isNeeded = false;
    this.isUnheard = false;
  }

  /** Returns whether anything is left to watch. */
  private async update(health: Health, firing: readonly Condition[]): Promise<boolean> {
    const { context, channel, reachesAnyone } = this.parts;
    const hasNews = firing.length > 0 || this.outages.unreported !== undefined;
    if (!hasNews && (await channel.find()) === undefined) return false;
    if (await importUnfinished(context.store)) return true;
    if ((await channel.staff()).length === 0) {
      // A server that nobody has signed up to yet has no one to miss an alert.
      const [accounts] = await read(context.store, [tables.account.range().first(1)]);
      this.isUnheard = accounts.length > 0;
      return hasNews;
    }
    // One step that keeps failing must not hold back the others.
    const failures: unknown[] = [];
    const attempt = async (step: Promise<unknown>): Promise<void> => {
      await step.catch((error: unknown) => failures.push(error));
    };
    await attempt(channel.provide());
    const groupId = await channel.find();
    const hasOpen = groupId !== undefined && (await this.post(groupId, health, firing, attempt));
    if (failures.length > 0) throw failures[0];
    this.isUnheard = firing.length > 0 && !(await reachesAnyone());
    return hasNews || hasOpen;
  }

  /** Returns whether a message stays open. */
  private async post(
    groupId: string,
    health: Health,
    firing: readonly Condition[],
    attempt: (step: Promise<unknown>) => Promise<void>,
  ): Promise<boolean> {
    const { posts } = this.parts;
    for (const row of await posts.rows()) await attempt(posts.resume(groupId, row));
    const rows = await posts.rows();
    const open = rows.filter(isOpen);
    const outage = this.outages.unreported;
    if (outage) {
      const shown = posts.showOutage(groupId, outage.condition, outage.duration, outage.age);
      await attempt(shown.then(() => this.outages.markReported()));
    }
    for (const one of firing)
      await attempt(posts.show(groupId, one, open.find((row) => isRowOf(row, one))?.record));
    // A condition can return with other details while its page still rings, and before it is announced again.
    for (const one of health.all.filter((any) => !firing.some((other) => isSame(any, other)))) {
      const post = open.find((row) => isRowOf(row, one))?.record;
      if (one.severity === 'critical' && post?.urgentCount) await attempt(posts.show(groupId, one, post));
    }
    const ended = open.filter((row) => hasEnded(row, health));
    for (const row of ended) {
      const age = this.options.conditions.ended?.find((one) => isRowOf(row, one))?.age ?? 0;
      await attempt(posts.resolve(groupId, row, age));
    }
    if (ended.length > 0) await attempt(posts.prune(rows));
    return open.length > ended.length;
  }
}

function isPostable(condition: Condition): boolean {
  return !isAboutChannel(condition);
}

function isSame(one: Condition, other: Condition): boolean {
  return one.id === other.id && one.nodeId === other.nodeId;
}

/** A node that is down can't say whether its other problems have ended. */
function hasEnded(row: AlertRow, { all, announced, isSettled }: Health): boolean {
  const keepsOpen = (one: Condition): boolean =>
    isRowOf(row, one) || (one.id === 'NODE_DOWN' && isAboutNode(row, one.nodeId));
  return isSettled && !all.some(keepsOpen) && !announced.some(keepsOpen);
}

function isOwnPost(key: Key): boolean {
  return alertTables.post.has(key) && alertTables.post.partsOf(key)[0] === systemAccountId;
}

/** Whether a change to this row may call for a repair. The end of an import or a restore counts too. */
function concernsChannel(key: Key): boolean {
  if (tables.staff.has(key) || tables.importMarker.has(key)) return true;
  if (tables.group.has(key)) return isSystemGroup(tables.group.partsOf(key)[0]);
  if (tables.member.has(key)) return isSystemGroup(tables.member.partsOf(key)[0]);
  return tables.profile.has(key) && tables.profile.partsOf(key)[0] === systemAccountId;
}
