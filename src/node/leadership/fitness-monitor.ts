import type { Logger } from 'pino';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { Fitness } from './fitness.js';
import {
  askCandidacies,
  type Candidacies,
  type Candidacy,
  type LeaderPlacement,
} from './leader-placement.js';
import { SelfChecks, type SelfChecksDependencies } from './self-checks.js';
import { StepAside } from './step-aside.js';
import { Takeover } from './takeover.js';
import { compareVitals } from './vitals.js';

/** Milliseconds. Off the other jobs' beat: the checks would time the wait for those jobs, and hide a slow peer. */
const roundInterval = 950;
/** Milliseconds that the checks have to themselves, before the node asks the others. */
const headStart = 100;
/** Milliseconds. */
const connectTimeout = 2_000;

export type FitnessMonitorDependencies = Omit<SelfChecksDependencies, 'isResting'> & {
  readonly engine: Pick<Engine, 'peers'>;
  readonly placement: LeaderPlacement;
  readonly otherVoters: () => readonly ClusterMember[];
  readonly candidacyOf: (nodeId: string) => Promise<Candidacy | undefined>;
  /** `leaderId`: this node's member. */
  readonly askToCampaign: (nodeId: string, leaderId: string) => Promise<boolean>;
  readonly campaign: (term: number) => Promise<unknown>;
  /** Called after each round that calls for a `step` in `delay` milliseconds. */
  readonly onDoubt: (delay: number) => void;
  readonly logger: Pick<Logger, 'warn'>;
  readonly jobObserver?: JobObserver | undefined;
};

/** Measures this node's work, compares it with the other nodes' work, and steps aside if it falls short (G19). */
export class FitnessMonitor {
  readonly fitness: Fitness;
  readonly checks: SelfChecks;
  private readonly aside: StepAside;
  private readonly job: Job;
  private readonly takeoverJob: Job;
  private stepping: Promise<void> | undefined;

  constructor(private readonly dependencies: FitnessMonitorDependencies) {
    const {
      engine,
      placement,
      otherVoters,
      candidacyOf,
      askToCampaign,
      campaign,
      onDoubt,
      logger,
      jobObserver,
    } = dependencies;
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
        (await engine.peers.knock(
          otherVoters().find(({ name }) => name === id)?.address ?? '',
          connectTimeout,
        )) === 'accepted',
      askToCampaign: async (id) => askToCampaign(id, this.checks.member?.memberId ?? ''),
    });
    const takeover = new Takeover({
      campaign,
      now,
      logger,
      askLeader: async () =>
        candidacyOf(otherVoters().find(({ id }) => id === this.checks.member?.leaderId)?.name ?? ''),
      askAll: async () => this.askAll(),
      ownVitals: () => this.checks.window.reported,
      ownIndex: async () => (await this.checks.readMember().catch(() => undefined))?.appliedIndex ?? 0,
    });
    this.takeoverJob = new Job({
      name: 'leader_takeover',
      observer: jobObserver,
      interval: Infinity,
      run: async () => {
        const { member, isHeldUp } = this.checks;
        const follows = member?.hasLeader && !member.leads && !member.learner;
        return follows && this.fitness.isSound ? takeover.step(member.term, isHeldUp) : 'skipped';
      },
    });
    this.job = new Job({
      name: 'self_checks',
      observer: jobObserver,
      interval: roundInterval,
      rest,
      run: (lag) => {
        this.checks.round(lag, this.fitness.finding !== undefined);
        this.takeoverJob.wake(headStart);
        if (!this.isTroubled) return;
        rest?.interrupt();
        onDoubt(headStart);
      },
    });
  }

  start(): void {
    this.job.start();
    this.takeoverJob.start();
  }

  async close(): Promise<void> {
    await Promise.all([this.job.close(), this.takeoverJob.close(), this.stepping]);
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
    this.aside.attempts.forget();
    await this.step();
  }

  /** Asks every other voter. */
  async askAll(): Promise<Candidacies> {
    const { otherVoters, candidacyOf } = this.dependencies;
    const nodeIds = otherVoters().map(({ name }) => name);
    return askCandidacies(nodeIds, candidacyOf);
  }

  private get isTroubled(): boolean {
    const { checks, fitness } = this;
    const shouldYield = fitness.asideReason !== undefined && checks.member?.leads === true;
    return checks.window.isInDoubt || fitness.finding !== undefined || shouldYield;
  }

  private async judge(): Promise<void> {
    const { roundTrip, isServing } = this.dependencies;
    const { checks, fitness } = this;
    if (!this.isTroubled) return;
    const candidacies = await this.askAll();
    if (this.job.closed) return;
    const others = [...candidacies.values()].filter((one) => one !== undefined);
    const { member, window: own, fileError: errorCode } = checks;
    // A member that hangs does not report that it has won or lost the lead.
    const isFollowed = others.some(({ leaderId }) => leaderId === member?.memberId);
    const isReplaced = others.some((one) => one.leads);
    const leads = member !== undefined && (member.leads || isFollowed) && !isReplaced && candidacies.size > 0;
    const comparison = {
      own,
      leads,
      leaderId: leads ? member.memberId : member?.leaderId,
      isUnfit: fitness.finding !== undefined,
      others,
      voters: candidacies.size + 1,
      roundTrip: roundTrip(),
    };
    own.learn(comparison);
    const slow = compareVitals(comparison);
    const hasBadLinks = leads && slow?.check === 'commit';
    const isDispensable = await this.aside.isDispensable(candidacies, hasBadLinks);
    // If commits need every running node, any of their links can be the bad one.
    const finding = hasBadLinks && !isDispensable ? undefined : slow;
    // Slow work without anyone to compare with is no recovery.
    fitness.note(finding && { ...finding, errorCode }, isServing() && (others.length > 0 || !own.isInDoubt));
    if (leads) await this.aside.step(member.appliedIndex, candidacies, isDispensable);
  }
}
