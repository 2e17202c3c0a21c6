// The one list of a server's health conditions (docs/admin/monitoring.md). Once a second it collects them from all
// sources, hides the effects of known causes, logs what has begun and ended, and updates the announcements.
import type { Logger } from 'pino';
import { ConditionSeverity, type Condition as WireCondition } from '../../api/holdfast/v1/cluster_pb.js';
import { Job } from '../../platform/jobs/job.js';
import type { Rest } from '../../platform/jobs/rest.js';
import { Announcements, type Sighting } from './announcements.js';
import { kindOf } from './condition-kinds.js';

/** Milliseconds between checks for conditions that have begun or ended. */
const interval = 1_000;
/** Milliseconds in which a node learns of all conditions, and announces those with the default delay by itself. */
export const settleTime = 70_000;

/** A problem that an operator has to know about. Everybody who can read the status sees it, so it names no secret. */
export type Condition = {
  /** Stable, such as NODE_DAMAGED. condition-kinds.ts has its delay and its effects. */
  readonly id: string;
  readonly severity: 'warning' | 'critical';
  /** The node that it is about. Empty if it is about the whole cluster or workspace. */
  readonly nodeId: string;
  /** What is wrong, in full sentences. It is logged again when it changes, so it has no running figures. */
  readonly message: string;
  /** What to do about it. */
  readonly remedy: string;
  /** When this changes, the delay before the announcement begins again. */
  readonly variant?: string;
  /** Normal at this stage, so it is listed and logged, but not announced. */
  readonly isExpected?: boolean;
  /** Last known of a node that is silent now. It is not listed, and has not ended either. */
  readonly isStale?: boolean;
};

type ConditionSource = () => readonly Condition[];
type ConditionFields = Pick<WireCondition, 'id' | 'severity' | 'message' | 'remedy'>;
export type ListedCondition = ConditionFields & Pick<WireCondition, 'nodeId' | 'announced'>;
type Entry = { readonly key: string; readonly condition: Condition; readonly isHidden: boolean };

export type ConditionsOptions = {
  /** The keys of the conditions that other nodes have announced. */
  readonly announcedByOthers?: () => readonly string[];
  /** Milliseconds of a monotonic clock. */
  readonly elapsed?: () => number;
  readonly rest?: Rest | undefined;
};

const checkFailed: Condition = {
  id: 'CHECK_FAILED',
  severity: 'warning',
  nodeId: '',
  message: 'A health check has failed, so this list may be incomplete.',
  remedy: 'Search the logs for "a health check failed", and report the error as a bug.',
};

/** The health conditions that a server knows. The log, `status`, `doctor` and the metrics all show this list. */
export class Conditions {
  private readonly sources: ConditionSource[] = [];
  private readonly broken = new Set<ConditionSource>();
  private readonly silences: ((condition: Condition) => boolean)[] = [];
  private readonly announcements = new Announcements();
  private readonly elapsed: () => number;
  private readonly job: Job;
  /** All by key. */
  private firstSeen: ReadonlyMap<string, number> = new Map();
  private readonly logged = new Map<string, Condition>();
  private readonly told = new Map<string, Condition>();
  private readonly endings = new Map<string, Pick<Condition, 'id' | 'nodeId'> & { readonly time: number }>();
  private recalled: readonly string[] = [];
  private settlingSince = Infinity;

  /** `derived`: the conditions that other nodes report, and those that every node derives from the nodes' statuses. */
  constructor(
    private readonly logger: Pick<Logger, 'info' | 'warn' | 'error'>,
    private readonly derived: ConditionSource = () => [],
    private readonly options: ConditionsOptions = {},
  ) {
    this.elapsed = options.elapsed ?? (() => performance.now());
    this.job = new Job({
      name: 'conditions',
      observer: undefined,
      interval,
      rest: options.rest,
      run: () => this.update(),
      onError: (err, failures) => {
        if (failures === 1) logger.error({ err }, 'a health check failed');
      },
    });
  }

  /** Adds a source of conditions that only this server can know. It is called often, so it must be cheap. */
  watch(source: ConditionSource): void {
    this.sources.push(source);
    this.settlingSince = this.elapsed();
    this.job.start();
  }

  /** What this node reports to the others. */
  get own(): Condition[] {
    return this.sources.flatMap((source) => this.read(source));
  }

  /** Everything that this node knows about all nodes and the cluster: causes first, and without their effects. */
  get all(): Condition[] {
    return visible(this.collect(this.derived));
  }

  /**
   * The conditions that operators are told about. One that has been announced stays while a cause hides it, and for a
   * while after it has gone.
   */
  get announced(): Condition[] {
    return [...this.told.values()].filter((condition) => !this.isSilenced(condition)).sort(byRank);
  }

  /** The conditions that this node has seen end. `age`: milliseconds since then. */
  get ended(): { id: string; nodeId: string; age: number }[] {
    return [...this.endings.values()].map(({ time, ...one }) => ({ ...one, age: this.elapsed() - time }));
  }

  /** False after a start or a loss of the majority, while this node may not have learned of every condition yet. */
  get isSettled(): boolean {
    return this.elapsed() - this.settlingSince >= settleTime;
  }

  /** `all` for the API. `derived`: for a caller that has just asked the nodes, and so knows better than the probes. */
  encode(derived: ConditionSource = this.derived): ListedCondition[] {
    const announced = new Set(this.announced.map(conditionKey));
    return visible(this.collect(derived)).map((condition) => ({
      ...encodeCondition(condition),
      announced: announced.has(conditionKey(condition)),
    }));
  }

  /** Keeps matching conditions from being announced. They are still listed and logged. */
  silence(isSilenced: (condition: Condition) => boolean): void {
    this.silences.push(isSilenced);
  }

  /** Takes the keys of the conditions that were announced before a restart. Those that still exist need no delay. */
  recall(keys: readonly string[]): void {
    this.recalled = keys;
  }

  /** Logs each condition once when it begins or its message changes, and once when it ends. */
  log(): void {
    this.write(this.lasting());
  }

  /** Logs, and moves the announcements on. */
  update(): void {
    const entries = this.lasting();
    this.write(entries);
    const isCutOff = entries.some(({ condition }) => condition.id === 'NO_MAJORITY');
    if (isCutOff) this.settlingSince = this.elapsed();
    if (this.isSettled) this.recalled = [];
    const overdue = new Set([...this.recalled, ...(this.options.announcedByOthers?.() ?? [])]);
    const sightings = entries.map(({ key, condition, isHidden }): Sighting => {
      const { id, variant = '', isExpected = false } = condition;
      const { delay, grace } = kindOf(id);
      // A node without a majority cannot tell whether the others are down, or it is cut off itself.
      const isHeld = isHidden || isExpected || (isCutOff && id === 'NODE_DOWN');
      const state = this.isSilenced(condition) ? 'silenced' : isHeld ? 'held' : 'open';
      return { key, variant, delay: delay - grace, state, isOverdue: overdue.has(key) };
    });
    this.announcements.update(this.elapsed(), sightings);
    for (const { key, condition, isHidden } of entries) if (!isHidden) this.told.set(key, condition);
    for (const key of this.told.keys()) if (!this.announcements.has(key)) this.told.delete(key);
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  private isSilenced(condition: Condition): boolean {
    return condition.id !== 'NO_MAJORITY' && this.silences.some((isSilenced) => isSilenced(condition));
  }

  /** A source with a bug must not fail the status, or the other nodes would take this one for dead. */
  private read(source: ConditionSource): readonly Condition[] {
    try {
      return source();
    } catch (err) {
      if (!this.broken.has(source)) this.logger.error({ err }, 'a health check failed');
      if (source === this.derived || this.sources.includes(source)) this.broken.add(source);
      return [checkFailed];
    }
  }

  private collect(derived: ConditionSource): Entry[] {
    const unique = new Map<string, Condition>();
    for (const condition of [...this.own, ...this.read(derived)]) {
      const known = unique.get(conditionKey(condition));
      if (!known || known.isStale) unique.set(conditionKey(condition), condition);
    }
    const conditions = [...unique.values()].sort(byRank);
    return conditions.map((condition) => ({
      key: conditionKey(condition),
      condition,
      isHidden: condition.isStale === true || conditions.some((cause) => hides(cause, condition)),
    }));
  }

  /** The entries that have outlasted their grace period. */
  private lasting(): Entry[] {
    const now = this.elapsed();
    const entries = this.collect(this.derived);
    const firstSeen = new Map<string, number>();
    const lasting = entries.filter(({ key, condition, isHidden }) => {
      const since = this.firstSeen.get(key) ?? now;
      const hasLasted = now - since >= kindOf(condition.id).grace;
      // An effect may outlive its cause by a moment, so its grace period begins once it is visible.
      firstSeen.set(key, isHidden && !hasLasted ? now : since);
      return hasLasted;
    });
    this.firstSeen = firstSeen;
    return lasting;
  }

  private write(entries: readonly Entry[]): void {
    for (const { key, condition, isHidden } of entries) {
      const { id, nodeId, severity, message, remedy } = condition;
      this.endings.delete(key);
      if (isHidden || this.logged.get(key)?.message === message) continue;
      this.logged.set(key, condition);
      const level = severity === 'critical' ? 'error' : 'warn';
      this.logger[level]({ condition: id, node: nodeId }, `${message} ${remedy}`);
    }
    for (const [key, { id, nodeId }] of this.logged) {
      if (this.firstSeen.has(key)) continue;
      this.logged.delete(key);
      this.endings.set(key, { id, nodeId, time: this.elapsed() });
      const place = isNamedNode(nodeId) ? ` on ${nodeId}` : '';
      this.logger.info({ ended: id, node: nodeId }, `${id} is resolved${place}`);
    }
  }
}

/** Identifies a condition on all nodes. */
export function conditionKey({ id, nodeId }: Pick<Condition, 'id' | 'nodeId'>): string {
  return `${id} ${nodeId}`;
}

/** A node's name within a sentence. */
export function nodeName(nodeId: string): string {
  return isNamedNode(nodeId) ? nodeId : 'the server';
}

function isNamedNode(nodeId: string): boolean {
  return nodeId !== '' && nodeId !== 'standalone';
}

function visible(entries: readonly Entry[]): Condition[] {
  return entries.filter(({ isHidden }) => !isHidden).map(({ condition }) => condition);
}

function hides(cause: Condition, effect: Condition): boolean {
  if (cause.isStale) return false;
  const { hides: here, hidesEverywhere } = kindOf(cause.id);
  return hidesEverywhere.includes(effect.id) || (cause.nodeId === effect.nodeId && here.includes(effect.id));
}

function byRank(a: Condition, b: Condition): number {
  return kindOf(a.id).rank - kindOf(b.id).rank || (conditionKey(a) < conditionKey(b) ? -1 : 1);
}

export function encodeCondition(condition: Condition): Omit<ListedCondition, 'announced'> {
  const { id, nodeId, severity, message, remedy } = condition;
  const level = severity === 'critical' ? ConditionSeverity.CRITICAL : ConditionSeverity.WARNING;
  return { id, nodeId, severity: level, message, remedy };
}

export function decodeCondition(
  nodeId: string,
  { id, severity, message, remedy }: ConditionFields,
): Condition {
  const level = severity === ConditionSeverity.WARNING ? 'warning' : 'critical';
  return { id, nodeId, severity: level, message, remedy };
}
