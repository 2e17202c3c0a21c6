import type { Logger } from 'pino';
import { ConditionSeverity } from '../../api/holdfast/v1/cluster_pb.js';
import type { Condition as WireCondition } from '../../api/holdfast/v1/cluster_pb.js';
import { Job } from '../../platform/jobs/job.js';

/** Milliseconds between checks for conditions that have begun or ended. */
const interval = 1_000;

/** A problem that an operator has to know about. Everybody who can read the status sees it, so it names no secret. */
export type Condition = {
  /** Stable, such as NODE_DAMAGED. */
  readonly id: string;
  readonly severity: 'warning' | 'critical';
  /** The node that it is about. Empty if it is about the whole cluster or workspace. */
  readonly nodeId: string;
  /** What is wrong, in full sentences. */
  readonly message: string;
  /** What to do about it. */
  readonly remedy: string;
};

type ConditionSource = () => readonly Condition[];
type ConditionFields = Pick<WireCondition, 'id' | 'severity' | 'message' | 'remedy'>;

/** The health conditions that a server knows. The log, `status`, `doctor` and the metrics all show this list. */
export class Conditions {
  private readonly sources: ConditionSource[] = [];
  private readonly silences: ((condition: Condition) => boolean)[] = [];
  private readonly job: Job;
  private logged: ReadonlyMap<string, Condition> = new Map();

  /** `ofOthers`: the conditions of the other nodes, which are only logged here. */
  constructor(
    private readonly logger: Pick<Logger, 'info' | 'warn' | 'error'>,
    private readonly ofOthers: ConditionSource = () => [],
  ) {
    this.job = new Job({ name: 'conditions', observer: undefined, interval, run: () => this.log() });
  }

  /** Adds a source of this server's conditions. It is called often, so it must be cheap. */
  watch(source: ConditionSource): void {
    this.sources.push(source);
    this.job.start();
  }

  get own(): Condition[] {
    return this.sources.flatMap((source) => source());
  }

  /** Everything that this node knows, about itself, the other nodes and the cluster. */
  get all(): Condition[] {
    return [...this.own, ...this.ofOthers()];
  }

  /** The conditions that operators are told about. */
  get announced(): Condition[] {
    return this.all.filter((condition) => !this.silences.some((isSilenced) => isSilenced(condition)));
  }

  /** False after a start, while a condition may be missing only because this node has not learned of it yet. */
  get isSettled(): boolean {
    return this.sources.length > 0;
  }

  /** Keeps matching conditions from being announced. They are still listed and logged. */
  silence(isSilenced: (condition: Condition) => boolean): void {
    this.silences.push(isSilenced);
  }

  /** Logs each condition once when it begins or its message changes, and once when it ends. */
  log(): void {
    const current = new Map(this.all.map((one) => [`${one.nodeId} ${one.id}`, one]));
    for (const [key, { id, nodeId, severity, message, remedy }] of current) {
      if (this.logged.get(key)?.message === message) continue;
      const level = severity === 'critical' ? 'error' : 'warn';
      this.logger[level]({ condition: id, node: nodeId }, `${message} ${remedy}`);
    }
    for (const [key, { id, nodeId }] of this.logged) {
      if (!current.has(key)) this.logger.info({ ended: id, node: nodeId }, `${id} is resolved on ${nodeId}`);
    }
    this.logged = current;
  }

  async close(): Promise<void> {
    await this.job.close();
  }
}

export function encodeCondition({ id, severity, message, remedy }: Condition): ConditionFields {
  const level = severity === 'critical' ? ConditionSeverity.CRITICAL : ConditionSeverity.WARNING;
  return { id, severity: level, message, remedy };
}

export function decodeCondition(
  nodeId: string,
  { id, severity, message, remedy }: ConditionFields,
): Condition {
  const level = severity === ConditionSeverity.WARNING ? 'warning' : 'critical';
  return { id, nodeId, severity: level, message, remedy };
}
