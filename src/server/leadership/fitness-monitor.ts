import type { Logger } from 'pino';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { Job } from '../../platform/jobs/job.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import { Fitness } from './fitness.js';
import type { Candidacy, LeaderPlacement } from './leader-placement.js';
import { SelfChecks } from './self-checks.js';
import type { SelfChecksDependencies } from './self-checks.js';
import { StepAside } from './step-aside.js';
import { compareVitals } from './vitals.js';

/** All in milliseconds. */
const roundInterval = 1_000;
const connectTimeout = 2_000;
/** `longest` is enough for two elections. */
const suspension = { longest: 4_000, poll: 200 };

export type FitnessMonitorDependencies = Omit<SelfChecksDependencies, 'isResting'> & {
  readonly engine: Pick<Engine, 'peers' | 'suspendMember'>;
  readonly placement: LeaderPlacement;
  readonly otherVoters: () => readonly ClusterMember[];
  readonly candidacyOf: (nodeId: string) => Promise<Candidacy | undefined>;
  /** Undefined if the member does not respond promptly. */
  readonly leadsNow: () => Promise<boolean | undefined>;
  /** Milliseconds to the most distant node. */
  readonly roundTrip: () => number;
  /** Called after each round that calls for a `step`. */
  readonly onDoubt: () => void;
  readonly logger: Pick<Logger, 'warn'>;
  readonly jobObserver?: JobObserver | undefined;
};

/** Measures this node's work, compares it with the other nodes' work, and steps aside if it falls short (G19). */
export class FitnessMonitor {
  readonly fitness: Fitness;
  readonly checks: SelfChecks;
  private readonly aside: StepAside;
  private readonly job: Job;
  private stepping: Promise<void> | undefined;

  constructor(private readonly dependencies: FitnessMonitorDependencies) {
    const { engine, placement, otherVoters, onDoubt, logger, jobObserver } = dependencies;
    const now = (): number => performance.now();
    const rest = jobObserver?.rest;
    this.fitness = new Fitness(now);
    this.checks = new SelfChecks({ ...dependencies, isResting: () => rest?.isOn === true });
    this.aside = new StepAside({
      fitness: this.fitness,
      placement,
      now,
      logger,
      isListening: async (id) =>
        engine.peers.listens(otherVoters().find(({ name }) => name === id)?.address ?? '', connectTimeout),
      forceElection: async () => this.forceElection(),
    });
    this.job = new Job({
      name: 'self_checks',
      observer: jobObserver,
      interval: roundInterval,
      rest,
      run: (lag) => {
        this.checks.round(lag, this.fitness.finding !== undefined);
        if (!this.isTroubled) return;
        rest?.interrupt();
        onDoubt();
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
    await this.stepping;
  }

  /** Call this every second. It costs nothing while all is well. */
  async step(): Promise<void> {
    this.stepping ??= this.judge().finally(() => (this.stepping = undefined));
    await this.stepping;
  }

  /** Keeps this node from leading for `duration` milliseconds. Resolves after the first attempt to hand over. */
  async stepDown(duration: number): Promise<void> {
    await this.stepping;
    this.fitness.keepAside(duration);
    this.aside.hurry();
    await this.step();
  }

  private get isTroubled(): boolean {
    const { checks, fitness } = this;
    const shouldYield = fitness.asideReason !== undefined && checks.member?.leads === true;
    return checks.window.isInDoubt || fitness.finding !== undefined || shouldYield;
  }

  private async judge(): Promise<void> {
    const { otherVoters, candidacyOf, roundTrip, isServing } = this.dependencies;
    const { checks, fitness } = this;
    if (!this.isTroubled) return;
    const asked = otherVoters().map(async ({ name }) => [name, await candidacyOf(name)] as const);
    const candidacies = new Map(await Promise.all(asked));
    if (this.job.closed) return;
    const others = [...candidacies.values()].filter((one) => one !== undefined);
    const { member, window: own, fileError: errorCode } = checks;
    // A member that hangs does not report that it has won or lost the lead.
    const isFollowed = others.some(({ leaderId }) => leaderId === member?.memberId);
    const isReplaced = others.some((one) => one.leads);
    const leads = member !== undefined && (member.leads || isFollowed) && !isReplaced && asked.length > 0;
    const slow = compareVitals({
      own,
      leads,
      isUnfit: fitness.finding !== undefined,
      others,
      voters: asked.length + 1,
      roundTrip: roundTrip(),
    });
    const hasBadLinks = leads && slow?.check === 'commit';
    const isDispensable = await this.aside.isDispensable(candidacies, hasBadLinks);
    // If commits need every running node, any of their links can be the bad one.
    const finding = hasBadLinks && !isDispensable ? undefined : slow;
    // Slow work without anyone to compare with is no recovery.
    fitness.note(finding && { ...finding, errorCode }, isServing() && (others.length > 0 || !own.isInDoubt));
    if (leads) await this.aside.step(member.appliedIndex, candidacies, isDispensable);
  }

  private async forceElection(): Promise<boolean> {
    const { engine, otherVoters, candidacyOf, leadsNow } = this.dependencies;
    const { job } = this;
    // A handover can succeed after its timeout.
    if ((await leadsNow()) === false) return true;
    if (job.closed) return false;
    let isOver = false;
    const awaitLead = async ({ name }: ClusterMember): Promise<boolean> => {
      do await job.sleep(suspension.poll);
      while (!isOver && !job.closed && !(await candidacyOf(name))?.leads);
      return !job.closed;
    };
    const resume = engine.suspendMember();
    const isElected = await Promise.race([job.sleep(suspension.longest), ...otherVoters().map(awaitLead)]);
    isOver = true;
    resume();
    if (isElected === true) return true;
    await job.sleep(roundInterval);
    return (await leadsNow()) === false;
  }
}
