import type { DeliveryMethod } from '../../model/content/urgent-timeline.js';
import type { UrgentTarget } from '../../model/content/urgent.js';
import { urgentTag } from '../../model/push-payload.js';
import { Job } from '../../platform/jobs/job.js';
import type { JobResult } from '../../platform/jobs/job.js';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../storage/kv/store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { labelOf } from '../../chat/tables/urgent-tables.js';
import { retryDelays } from '../notifications/pager.js';
import { importUnfinished } from '../../chat/store-access/import-state.js';
import { escalationChange } from './escalations.js';
import type { Aim, Attempt, Escalations, OpenEscalation } from './escalations.js';
import { AttemptResults } from './attempt-results.js';
import type { Report } from './attempt-results.js';
import { NotifiedPeople } from './notified-people.js';
import type { Try, UrgentChannels } from './urgent-channels.js';

/** Milliseconds. */
const interval = 500;
const sweepInterval = 3_600_000;
/** Between two looks at the results of an attempt. */
const resultsInterval = 250;
/** Repeats that one run begins. Steps have no limit, so they overtake a backlog. */
const repeatsPerRun = 10;

type Dependencies = {
  readonly context: ChatContext;
  readonly escalations: Escalations;
  readonly channels: UrgentChannels;
  readonly isMyTurn: () => boolean;
};

/** Keeps G14 and G16. The leader loads the open escalations, follows their changes, and starts a task for all that is due. */
export class EscalationJob {
  private readonly job: Job;
  private readonly notified: NotifiedPeople;
  private readonly open = new Map<string, OpenEscalation>();
  /** Messages that some devices may have to stop showing. */
  private readonly toSilence = new Map<string, UrgentTarget>();
  /** The task that is silencing a person, by `personKey`. */
  private readonly silencing = new Map<string, string>();
  private silencings = 0;
  private readonly tasks = new Map<string, Promise<boolean>>();
  /** Undefined until the escalations are loaded. */
  private changes: NonNullable<ReturnType<typeof escalationChange>>[] | undefined;
  private lastSweep: number;

  constructor(private readonly parts: Dependencies) {
    const { context } = parts;
    this.notified = new NotifiedPeople(context.store);
    this.lastSweep = context.elapsed();
    this.job = new Job({
      name: 'escalations',
      observer: context.jobObserver,
      interval,
      firstDelay: 0,
      cooldown: 100,
      run: async () => this.run(),
      onError: (error, failures) => {
        this.changes = undefined;
        if (failures === 1) context.logger.warn({ err: error }, 'escalations could not be loaded yet');
      },
    });
  }

  /** A leader has loaded its escalations when this resolves, unless the store fails: then the job tries again. */
  async start(): Promise<void> {
    if (this.parts.isMyTurn())
      await withReadBarrier(async () => this.load()).catch(() => (this.changes = undefined));
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.changes = undefined;
    if (!batch || !this.changes) return;
    for (const change of batch.changes) {
      const found = escalationChange(change);
      if (found) this.changes.push(found);
    }
    if (this.changes.length > 0) this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
    while (this.tasks.size > 0) await Promise.all(this.tasks.values());
  }

  private async run(): Promise<JobResult> {
    const { context, escalations, isMyTurn } = this.parts;
    if (!isMyTurn()) {
      this.changes = undefined;
      return 'skipped';
    }
    if (!this.changes) await withReadBarrier(async () => this.load());
    for (const { open, ...target } of this.changes?.splice(0) ?? []) {
      if (open) this.open.set(urgentTag(target), open);
      else this.open.delete(urgentTag(target));
      this.toSilence.set(urgentTag(target), target);
    }
    this.startDue();
    for (const [tag, target] of this.toSilence)
      if (this.spawn(`silence ${tag}`, async () => this.findSilent(target))) this.toSilence.delete(tag);
    if (context.elapsed() - this.lastSweep >= sweepInterval) {
      this.lastSweep = context.elapsed();
      this.spawn('sweep', async () => escalations.dropIdlePointers().then(() => true));
    }
    return undefined;
  }

  private async load(): Promise<void> {
    this.changes = [];
    this.open.clear();
    this.silencing.clear();
    for (const one of await this.parts.escalations.list()) this.open.set(urgentTag(one), one);
    for (const target of await this.notified.targets()) this.toSilence.set(urgentTag(target), target);
  }

  private startDue(): void {
    const now = this.parts.context.now();
    const repeats: OpenEscalation[] = [];
    for (const one of this.open.values()) {
      for (const attempt of one.begun) this.spawn(attempt.id, async () => this.deliver(one, attempt));
      if ((one.stepTime ?? Infinity) <= now) this.begin(one);
      else if (one.dueTime <= now) repeats.push(one);
    }
    let room = repeatsPerRun;
    for (const one of repeats.sort((a, b) => a.dueTime - b.dueTime))
      if (room > 0 && this.begin(one)) room -= 1;
  }

  private begin(one: OpenEscalation): boolean {
    return this.spawn(`begin ${urgentTag(one)}`, async () => {
      const after = await this.parts.escalations.begin(one);
      if (!after) this.changes?.push({ ...one, open: undefined });
      // An expiry can have to wait for an attempt, or for confirmed time.
      else if (after.dueTime === one.dueTime) await this.job.sleep(4 * interval);
      return true;
    });
  }

  private async deliver(target: UrgentTarget, attempt: Attempt): Promise<boolean> {
    const { escalations } = this.parts;
    const isOver =
      attempt.kind === 'notice'
        ? !(await escalations.tellUnreached(target, attempt.number))
        : await this.notify(target, attempt);
    if (isOver && !(await withReadBarrier(async () => escalations.begin(target))))
      this.changes?.push({ ...target, open: undefined });
    return true;
  }

  /** Each method has its own retries, so that a hanging one delays no other. True if the message has ended. */
  private async notify(target: UrgentTarget, attempt: Attempt): Promise<boolean> {
    const { context, escalations, channels } = this.parts;
    const { signal } = this.job;
    const methods: DeliveryMethod[] = ['push', 'app'];
    if (attempt.email) methods.push('email');
    if (attempt.hook !== undefined) methods.push('hook');
    const results = new AttemptResults(methods);
    const seen = { isOver: false };
    let first: readonly number[] | undefined;
    const send = async (method: DeliveryMethod, isLast: boolean): Promise<boolean> => {
      if (this.isReplaced(target, attempt)) return true;
      const audience = await escalations.audience(target, attempt, first);
      seen.isOver ||= !audience;
      if (!audience) return true;
      // A retry must not ring the people of later steps once more.
      first ??= [...audience.numbers.values()];
      results.begin(context.elapsed());
      // All get the time of the try, because the moment of a result could reveal a block.
      const common = { ...labelOf(attempt), time: context.now() };
      const report = ({ result, ...rest }: Report): void =>
        results.add({ ...common, ...rest, result: isLast && result === 'failed' ? 'givenUp' : result });
      const one = { attempt, audience, signal, report };
      const isDone = await (method === 'push' ? this.push(one) : channels[method](one));
      results.tried(method);
      if (isLast && !isDone)
        context.logger.warn({ attempt: attempt.id, channel: method }, 'an urgent notification was given up');
      return isDone || isLast;
    };
    const sends = Promise.all(
      methods.map(async (method) => this.retry(async (isLast) => send(method, isLast))),
    );
    const isFollowed = await this.follow(target, attempt, results, sends);
    // The attempt stays begun for the next leader.
    if ((await sends).includes(false) || !isFollowed) return false;
    if (!seen.isOver) await escalations.finish(target, attempt.number);
    return seen.isOver;
  }

  /** Commits the verdict and the timeline while the sends go on. False if this node stops leading first. */
  private async follow(
    target: UrgentTarget,
    attempt: Attempt,
    results: AttemptResults,
    sends: Promise<unknown>,
  ): Promise<boolean> {
    const { context, escalations } = this.parts;
    const ended = sends.then(() => true);
    let aim: Aim | undefined;
    let committed: string | undefined;
    const state = (): string => `${aim && results.outcome(aim, context.elapsed())} ${results.reach}`;
    const isNews = (): boolean => committed !== state();
    const judge = async (): Promise<boolean> => {
      const isJudged = attempt.needsVerdict && (await escalations.hasTimeline());
      if (isJudged) aim ??= await escalations.aimOf(target, attempt);
      const [current, { reach }] = [state(), results];
      const outcome = aim && results.outcome(aim, context.elapsed());
      // The sends also fail when the node closes, which says nothing about the people.
      if (aim && isNews() && (outcome ?? reach !== 'none') && !this.job.closed)
        await escalations.judge(target, { attempt: attempt.number, reach, outcome });
      committed = current;
      return true;
    };
    for (;;) {
      const hasEnded = await Promise.race([ended, this.job.sleep(resultsInterval)]);
      // Without news, a look costs no read.
      if ((hasEnded || this.job.closed || isNews()) && !(await this.retry(judge))) return false;
      if (hasEnded) return this.retry(async (isLast) => (await this.record(target, results)) || isLast);
      await withReadBarrier(async () => this.record(target, results));
    }
  }

  /** Never throws, because a timeline that cannot be written must hold back no step. */
  private async record(target: UrgentTarget, { unrecorded }: AttemptResults): Promise<boolean> {
    const { context, escalations } = this.parts;
    const deliveries = [...unrecorded];
    try {
      if (deliveries.length > 0 && (await escalations.hasTimeline()))
        await escalations.record(target, deliveries);
      unrecorded.splice(0, deliveries.length);
      return true;
    } catch (error) {
      if (!this.job.closed)
        context.logger.warn({ err: error }, 'the timeline of an urgent message is behind');
      await this.job.sleep(2 * interval);
      return false;
    }
  }

  /** A repeat replaces an unfinished one, but no step. */
  private isReplaced(target: UrgentTarget, { step, number }: Attempt): boolean {
    const begun = this.open.get(urgentTag(target))?.begun ?? [];
    return step === 0 && begun.some((one) => one.step === 0 && one.number > number);
  }

  private async push(one: Try): Promise<boolean> {
    const target = one.audience.message;
    const ids: string[] = [];
    const isDone = await this.parts.channels.push(one, async (accountIds) => {
      ids.push(...accountIds);
      if (ids.length > 0) await this.notified.add(target, ids);
    });
    if (ids.length === 0) return isDone;
    // A silencing push may have overtaken these.
    for (const id of ids) this.silencing.delete(personKey(target, id));
    if (!this.job.closed) await this.notified.add(target, ids);
    this.toSilence.set(urgentTag(target), target);
    return isDone;
  }

  /** Starts a task for the notified people for whom the message no longer waits. */
  private async findSilent(target: UrgentTarget): Promise<boolean> {
    const notified = (await this.notified.of(target)).filter(
      (id) => !this.silencing.has(personKey(target, id)),
    );
    if (notified.length === 0) return true;
    const audience = await this.parts.escalations.audience(target);
    const waiting = new Set(audience?.recipients.map(({ accountId }) => accountId));
    const ids = notified.filter((id) => !waiting.has(id));
    if (ids.length > 0) this.silence(target, ids);
    return true;
  }

  private silence(target: UrgentTarget, ids: readonly string[]): void {
    const name = `silencing ${(this.silencings += 1)}`;
    const own = () => ids.filter((id) => this.silencing.get(personKey(target, id)) === name);
    for (const id of ids) this.silencing.set(personKey(target, id), name);
    this.spawn(name, async (isLast) => {
      if (!(await this.parts.channels.silence(name, target, own())) && !isLast) return false;
      await this.notified.remove(target, own());
      for (const id of own()) this.silencing.delete(personKey(target, id));
      return true;
    });
  }

  /** False if the task is running already. */
  private spawn(name: string, work: (isLast: boolean) => Promise<boolean>): boolean {
    if (this.tasks.has(name)) return false;
    this.tasks.set(
      name,
      this.retry(work).finally(() => this.tasks.delete(name)),
    );
    return true;
  }

  /** False if this node stops leading first. Only a channel's failures use up retries; the store's do not. */
  private async retry(work: (isLast: boolean) => Promise<boolean>): Promise<boolean> {
    const { context, isMyTurn } = this.parts;
    let hasWarned = false;
    for (let failures = 0; !this.job.closed && isMyTurn();) {
      const delay = retryDelays[failures];
      try {
        // Sessions are restored last, so an earlier attempt would find no device.
        const isDone = await withReadBarrier(async () =>
          (await importUnfinished(context.store)) ? undefined : work(delay === undefined),
        );
        if (isDone === true) return true;
        if (isDone === false) failures += 1;
        await this.job.sleep(delay ?? interval);
      } catch (error) {
        if (!hasWarned && !this.job.signal.aborted)
          context.logger.warn({ err: error }, 'an escalation has to be tried again');
        hasWarned = true;
        await this.job.sleep(2 * interval);
      }
    }
    // The node may lead again before the job's next run.
    this.changes = undefined;
    return false;
  }
}

function personKey(target: UrgentTarget, accountId: string): string {
  return `${urgentTag(target)} ${accountId}`;
}
