import type { Core } from '../../../chat/chat-host.js';
import { labelOf } from '../../../chat/tables/urgent-tables.js';
import {
  contactKinds,
  type ContactKind,
  type DeliveryMethod,
} from '../../../model/content/urgent-timeline.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { Dispatch } from '../../messaging/notifications/outbox/dispatch.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import { AttemptResults, type Report } from './attempt-results.js';
import type { Aim } from './audience.js';
import { runInterval, type EscalationTasks } from './escalation-tasks.js';
import type { Escalations } from './escalations.js';
import type { Attempt } from './open-escalation.js';
import type { Silencer } from './silencer.js';
import type { UrgentChannels } from './urgent-channels.js';

/** Milliseconds between two looks at the results of an attempt. */
const resultsInterval = 250;
/** Milliseconds that delayed contact methods wait for a push, before they take its place. */
const pushTimeout = 4_000;
/** A timeline that can't be written holds back the end of an attempt for about four minutes. */
const maxRecordTries = 160;

type Channel = Exclude<DeliveryMethod, ContactKind>;

/** Sends attempts by all their methods, and commits what they have achieved. */
export class AttemptDelivery {
  constructor(
    private readonly parts: Pick<Core, 'context'> & {
      readonly escalations: Escalations;
      readonly channels: UrgentChannels;
      readonly outbox: Outbox;
    },
    private readonly tasks: EscalationTasks,
    private readonly silencer: Silencer,
  ) {}

  /** Each method is a notification of its own, so that a hanging one delays no other. True if the message has ended. */
  async notify(target: UrgentTarget, attempt: Attempt, isReplaced: () => boolean): Promise<boolean> {
    const { context, escalations, channels, outbox } = this.parts;
    const methods: Channel[] = ['push', 'app'];
    if (attempt.email) methods.push('email');
    if (attempt.hook !== undefined) methods.push('hook');
    const results = new AttemptResults([...methods, ...contactKinds]);
    const seen = { isOver: false };
    let first: readonly number[] | undefined;
    const send = async (method: Channel | 'contact', dispatch: Dispatch): Promise<void> => {
      if (isReplaced()) return;
      const audience = await escalations.audience(target, attempt, first);
      seen.isOver ||= !audience;
      if (!audience) return;
      // A retry must not ring the people of later steps once more.
      first ??= [...audience.numbers.values()];
      results.begin(context.elapsed());
      if (method === 'contact') {
        await channels.contact(attempt, audience, {
          isAlerted: async (accountId) => this.isAlerted(results, accountId),
          onReached: (accountId, kind) => results.notify(kind, accountId),
        });
        for (const kind of contactKinds) results.tried(kind);
        return;
      }
      // All get the time of the try, because the moment of a result could reveal a block.
      const common = { ...labelOf(attempt), time: context.now() };
      const one = {
        attempt,
        audience,
        dispatch,
        report: (report: Report) => results.add({ ...common, ...report }),
      };
      await (method === 'push' ? this.silencer.push(one) : channels[method](one));
      results.tried(method);
    };
    const sends = Promise.all(
      [...methods, 'contact' as const].map(async (method) =>
        outbox.add({
          kind: 'page',
          id: `page ${attempt.id} ${method}`,
          send: async (to) => send(method, to),
        }),
      ),
    );
    const isFollowed = await this.follow(target, attempt, results, sends);
    // The attempt stays begun for the next leader.
    if ((await sends).includes(false) || !isFollowed) return false;
    if (!seen.isOver) await escalations.finish(target, attempt.number);
    return seen.isOver;
  }

  private async isAlerted(results: AttemptResults, accountId: string): Promise<boolean> {
    for (
      let left = pushTimeout;
      left > 0 && results.isAlerted(accountId) === undefined;
      left -= resultsInterval
    )
      await this.tasks.job.sleep(resultsInterval);
    return results.isAlerted(accountId) === true;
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
      if (attempt.needsVerdict) aim ??= await escalations.aim(target, attempt);
      if (aim && !(await this.mayJudge(results, aim))) return false;
      const [current, { reach }] = [state(), results];
      const outcome = aim && results.outcome(aim, context.elapsed());
      // The sends also fail when the node closes, which says nothing about the people.
      if (aim && isNews() && (outcome ?? reach !== 'none') && !this.tasks.job.closed)
        await escalations.judge(target, { attempt: attempt.number, reach, outcome });
      committed = current;
      return true;
    };
    for (;;) {
      const hasEnded = await Promise.race([ended, this.tasks.job.sleep(resultsInterval)]);
      // Without news, a look costs no read.
      if ((hasEnded || this.tasks.job.closed || isNews()) && !(await this.tasks.retry(judge))) return false;
      if (hasEnded) {
        let tries = 0;
        return this.tasks.retry(
          async () => (await this.record(target, results)) || (tries += 1) >= maxRecordTries,
        );
      }
      await withReadBarrier(async () => this.record(target, results));
    }
  }

  /**
   * A node that can't open connections would fall through all steps before it steps aside (G19). So it waits, as for a
   * hanging service. False if it stops leading meanwhile.
   */
  private async mayJudge(results: AttemptResults, aim: Aim): Promise<boolean> {
    const { elapsed, isOutOfDescriptors } = this.parts.context;
    const { job } = this.tasks;
    const hasFailed = (): boolean => results.outcome(aim, elapsed()) === 'reachedNobody';
    if (!hasFailed() || !isOutOfDescriptors?.()) return true;
    while (hasFailed() && !results.isOverdue(elapsed()) && job.mayContinue) await job.sleep(resultsInterval);
    return job.mayContinue;
  }

  /** Never throws, because a timeline that cannot be written must hold back no step. */
  private async record(target: UrgentTarget, { unrecorded }: AttemptResults): Promise<boolean> {
    const { context, escalations } = this.parts;
    const deliveries = [...unrecorded];
    try {
      if (deliveries.length > 0) await escalations.record(target, deliveries);
      unrecorded.splice(0, deliveries.length);
      return true;
    } catch (error) {
      if (!this.tasks.job.closed)
        context.logger.warn({ err: error }, "could not update an urgent message's timeline; will retry");
      await this.tasks.job.sleep(2 * runInterval);
      return false;
    }
  }
}
