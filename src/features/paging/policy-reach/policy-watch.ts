import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { resolvePolicy } from '../../../chat/membership/read-policy.js';
import { conversationIds, groupRange } from '../../../chat/store-access/conversation-ids.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { teamNamesIn } from '../../../chat/urgent/step-teams.js';
import type { JobResult } from '../../../platform/jobs/job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import type { Notices } from '../notices/notices.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import { policyChangeOf, sharedTopic, staffTopic } from './policy-change.js';
import { StepChecker, type StepCheckerDependencies } from './step-checker.js';
import { policyReachTables, type EmptyStepRecord } from './tables.js';

/** Milliseconds. The sweep finds what no change announces, such as an expired session. */
const interval = 15_000;
const sweepInterval = 900_000;
/** Milliseconds from a change to its check, so that a rotation in two quick requests warns nobody. */
const defaultDelay = 3_000;

type PolicyWatchDependencies = StepCheckerDependencies &
  Pick<Core, 'isMyTurn'> & { readonly notices: Notices };

const warningTables = {
  'step-emptied': policyReachTables.emptyStep,
  'step-incomplete': policyReachTables.incompleteStep,
};

type StepProblem = {
  readonly kind: keyof typeof warningTables;
  readonly conversationId: string;
  readonly step: number;
};

/** `topics`: the changes that concern the channel (policy-change.ts). */
type Watched = { readonly topics: ReadonlySet<string>; readonly hasProblem: boolean };

/**
 * Warns owners of escalation steps that reach nobody, or miss somebody who is on call (G16).
 * The leader remembers what each channel's steps depend on, and
 * checks a channel again when one of those things changes. A row for each empty step keeps the warning from being repeated.
 */
export class PolicyWatch {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  /** The channels with steps. Undefined until a sweep has begun. */
  private watched: Map<string, Watched> | undefined;
  private readonly toCheck = new Set<string>();
  /** For each topic, whether all its changes only add. */
  private changed = new Map<string, boolean>();
  private lastSweep = -Infinity;

  constructor(
    private readonly dependencies: PolicyWatchDependencies,
    private readonly delay = defaultDelay,
  ) {
    const { context } = dependencies;
    this.job = new SingletonJob(dependencies, {
      name: 'escalation_policies',
      interval,
      firstDelay: delay,
      run: async () => this.round(),
      onSkip: () => (this.watched = undefined),
      onError: (err, failures) => {
        if (failures === 1) context.logger.warn({ err }, 'escalation policies could not be checked yet');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!this.watched) return;
    // The mail server concerns every step that sends email.
    if (!batch || batch.changes.some(({ key }) => mailTables.server.has(key))) this.lastSweep = -Infinity;
    for (const change of batch?.changes ?? []) {
      const found = policyChangeOf(change);
      if (!found) continue;
      const { topic, onlyAdds = false, isPolicy } = found;
      if (isPolicy) this.toCheck.add(topic);
      else this.changed.set(topic, onlyAdds && (this.changed.get(topic) ?? true));
      this.job.wake(this.delay);
    }
  }

  async round(): Promise<JobResult> {
    const { store, elapsed } = this.dependencies.context;
    const isSweepDue = !this.watched || elapsed() - this.lastSweep >= sweepInterval;
    this.findConcerned();
    if (!isSweepDue && this.toCheck.size === 0) return undefined;
    if (await importUnfinished(store)) {
      this.watched = undefined;
      return 'skipped';
    }
    if (isSweepDue) await this.sweep();
    const devices = new Map<string, Promise<boolean>>();
    const failures: unknown[] = [];
    const ids = [...this.toCheck];
    // A change from now on must be checked in the next round, which looks up the devices again.
    this.toCheck.clear();
    for (const id of ids) {
      if (this.job.closed) return undefined;
      await withReadBarrier(async () => this.check(id, devices)).catch((error: unknown) => {
        this.toCheck.add(id);
        failures.push(error);
      });
      await yieldToEventLoop();
    }
    if (failures.length > 0) throw failures[0];
    return undefined;
  }

  private findConcerned(): void {
    const { changed } = this;
    if (changed.size === 0) return;
    this.changed = new Map();
    for (const [id, { topics, hasProblem }] of this.watched ?? [])
      for (const [topic, onlyAdds] of changed)
        if (topics.has(topic) && (hasProblem || !onlyAdds)) this.toCheck.add(id);
  }

  /** Policies have no index. */
  private async sweep(): Promise<void> {
    const { store, elapsed } = this.dependencies.context;
    this.watched ??= new Map();
    // A sweep that fails is repeated.
    this.lastSweep = -Infinity;
    const ids: string[] = [];
    for await (const id of conversationIds(store, groupRange())) {
      if (this.job.closed) return;
      ids.push(id);
    }
    const policies = await read(
      store,
      ids.map((id) => tables.escalationPolicy.at(id)),
    );
    for (const policy of policies) if (policy) this.toCheck.add(policy.parts[0]);
    for (const table of Object.values(warningTables))
      for (const { parts } of await readRows(store, table.range())) this.toCheck.add(parts[0]);
    this.lastSweep = elapsed();
  }

  private async check(id: string, devices: Map<string, Promise<boolean>>): Promise<void> {
    const { context, notices } = this.dependencies;
    const [policy, group, head, emptyRows, incompleteRows] = await read(context.store, [
      tables.escalationPolicy.at(id),
      tables.group.at(id),
      tables.groupHead.at(id),
      policyReachTables.emptyStep.range(id),
      policyReachTables.incompleteStep.range(id),
    ]);
    const takesUrgent = group && head && !head.record.closed && !group.record.readOnly;
    const resolved = await resolvePolicy(context.store, policy?.record);
    const steps = takesUrgent && resolved.senders !== 'nobody' ? resolved.steps : [];
    const checker = new StepChecker(this.dependencies, id, devices);
    const problems: StepProblem[] = [];
    for (const [i, step] of steps.entries()) {
      const named = await checker.named(step);
      const about = { conversationId: id, step: i + 1 };
      if (await checker.reachesNobody(named)) problems.push({ ...about, kind: 'step-emptied' });
      else if (await checker.missesSomebody(named)) problems.push({ ...about, kind: 'step-incomplete' });
    }
    const hasProblem = problems.length > 0;
    let owners = hasProblem ? await notices.channelOwners(id) : [];
    if (hasProblem && owners.length === 0) owners = await notices.workspaceOwners();
    for (const [kind, rows] of [
      ['step-emptied', emptyRows],
      ['step-incomplete', incompleteRows],
    ] as const) {
      const found = problems.filter((one) => one.kind === kind);
      const warned = new Map(rows.map(({ parts: [, step], record }) => [step, record]));
      for (const [step, row] of warned)
        if (!found.some((one) => one.step === step))
          await this.endWarning({ kind, conversationId: id, step }, row);
      for (const problem of found) await this.warn(problem, owners, warned.get(problem.step));
    }
    const teams = teamNamesIn(steps).map((name) => `@${name}`);
    const topics = new Set([
      id,
      ...checker.accountIds,
      ...teams,
      ...(resolved.shared === undefined ? [] : [sharedTopic(resolved.shared)]),
      ...owners,
      ...(hasProblem ? [staffTopic] : []),
    ]);
    if (policy) this.watched?.set(id, { topics, hasProblem });
    else this.watched?.delete(id);
  }

  /** The row names the people before they are told, so that an interruption leaves no notice that never ends. */
  private async warn(
    about: StepProblem,
    owners: readonly string[],
    row: EmptyStepRecord | undefined,
  ): Promise<void> {
    const { notices } = this.dependencies;
    const former = row?.accountIds.filter((id) => !owners.includes(id)) ?? [];
    const untold = owners.filter((id) => !row?.isTold || !row.accountIds.includes(id));
    // Without owners, each check renews the health condition.
    if (former.length + untold.length === 0 && owners.length > 0) return;
    if (former.length > 0 || (row?.accountIds.length === 0 && owners.length > 0))
      await notices.withdraw(former, about);
    await this.save(about, { accountIds: owners, isTold: false });
    if (untold.length > 0 || owners.length === 0) await notices.tell(untold, { ...about, id: 'emptied' });
    await this.save(about, { accountIds: owners, isTold: true });
  }

  private async endWarning(about: StepProblem, { accountIds }: EmptyStepRecord): Promise<void> {
    const { context, notices } = this.dependencies;
    // If the step is empty again after an interruption here, its owners must be told again.
    await this.save(about, { accountIds, isTold: false });
    await notices.withdraw(accountIds, about);
    await deleteRows(context.store, [warningTables[about.kind].at(about.conversationId, about.step)]);
  }

  private async save({ kind, conversationId, step }: StepProblem, record: EmptyStepRecord): Promise<void> {
    await transact(this.dependencies.context.store, (tx) => {
      tx.put(warningTables[kind].at(conversationId, step), record);
      tx.useReserve();
    });
  }
}
