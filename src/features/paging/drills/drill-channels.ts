import type { Core } from '../../../chat/chat-host.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { hasSchema } from '../../../chat/store-access/schema.js';
import { DeliveryLog } from '../../../chat/urgent/delivery-log.js';
import type { DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { drillLimits } from '../../../model/drill.js';
import type { Drill, DrillReach } from '../../../model/drill.js';
import { acknowledgePath, drillTag } from '../../../model/push-payload.js';
import type { ContactPager } from '../contact-methods/contact-pager.js';
import { drillEmail } from '../../messaging/notifications/email/email-templates.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import type { PageResult, PageRound, Pager } from '../../messaging/notifications/pager.js';
import { mayRing } from '../../messaging/notifications/quiet-hours/may-ring.js';
import type { DrillAnswers } from './drill-answers.js';
import type { DrillPages } from './drill-pages.js';
import { updateRow } from './drill-rows.js';
import { drillTables } from './tables.js';

/** People whose results are stored at a time. */
const maxWrites = 16;

/** Workers of 0.3 show this. */
const fallback = { sender: 'Holdfast', text: 'This is a drill. Please acknowledge it.' };

const reaches: Partial<Record<DeliveryResult, DrillReach>> = {
  accepted: 'pushed',
  failed: 'unreachable',
  givenUp: 'unreachable',
  refused: 'refused',
  quietHours: 'quiet',
  noDevice: 'noDevice',
};

export type DrillChannel = 'push' | 'email';

export type DrillAttempt = {
  readonly drill: Drill;
  readonly channel: DrillChannel;
  /** From 1. */
  readonly number: number;
  /** No retry follows. */
  readonly isLast: boolean;
};

type Dependencies = Pick<Core, 'context'> & {
  readonly pager: Pager;
  readonly contactPager: ContactPager;
  readonly drillPages: DrillPages;
  readonly answers: DrillAnswers;
  readonly mailer: Mailer;
};

/** Hands drills to the pager of urgent messages, and records its results. */
export class DrillChannels {
  private readonly log: DeliveryLog;
  private readonly writes = new Semaphore(maxWrites);

  constructor(private readonly parts: Dependencies) {
    this.log = new DeliveryLog(parts.context.store);
  }

  /** Returns the people to try again. */
  async send(
    attempt: DrillAttempt,
    people: readonly string[],
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    const { context } = this.parts;
    const { drill, channel, number } = attempt;
    const recording: Promise<void>[] = [];
    const tried: string[] = [];
    const alerted = new Set<string>();
    const onResult = (one: PageResult): void => {
      if (one.result === 'accepted') alerted.add(one.accountId);
      // Somebody with an accepted push can have another device that failed.
      if (one.method === channel && ['failed', 'accepted'].includes(one.result)) tried.push(one.accountId);
      const recorded = this.writes.run(async () => this.record(attempt, one));
      // The failure is thrown below.
      recorded.catch(() => undefined);
      recording.push(recorded);
    };
    const suspended = await Promise.all(people.map(async (id) => isSuspended(context.store, id)));
    for (const accountId of people.filter((_, i) => suspended[i] === true && channel === 'push'))
      onResult({ accountId, method: 'push', result: 'noDevice' });
    const round: PageRound = {
      id: `drill ${drill.id} ${drill.createTime} ${number}`,
      accountIds: people.filter((_, i) => suspended[i] === false),
      mayRing: async (accountId) => mayRing(context, accountId),
      onResult,
    };
    let isDone: boolean;
    try {
      isDone = await (channel === 'push' ? this.push(attempt, round) : this.email(drill, round, signal));
      if (channel === 'push') await this.contact(attempt, round.accountIds, alerted);
    } finally {
      await Promise.allSettled(recording);
    }
    await Promise.all(recording);
    return isDone ? [] : tried;
  }

  /** Takes the notification off the devices of people who have answered. False if it needs a retry. */
  async silence(drill: Drill, accountIds: readonly string[]): Promise<boolean> {
    const payload = { id: drillTag(drill), seq: 0, check: { kind: 'drill', token: '' } } as const;
    return this.parts.pager.silence(
      `end of ${payload.id}`,
      accountIds,
      payload,
      drillLimits.answerPeriod / 1_000,
    );
  }

  private async push({ drill, number }: DrillAttempt, round: PageRound): Promise<boolean> {
    const { context, pager, answers } = this.parts;
    const endTime = drill.createTime + drillLimits.answerPeriod;
    await pager.app(round);
    return pager.push(round, {
      lifetime: Math.max(60, Math.round((endTime - context.now()) / 1_000)),
      payload: async (to) => ({
        ...fallback,
        id: drillTag(drill),
        seq: drill.createTime + number,
        check: { kind: 'drill', token: await answers.token(to, endTime) },
      }),
    });
  }

  /** `alerted`: the people whom a push or an open app has reached. */
  private async contact(
    { drill, number }: DrillAttempt,
    people: readonly string[],
    alerted: ReadonlySet<string>,
  ): Promise<void> {
    const { contactPager, drillPages } = this.parts;
    const page = await drillPages.open(drill.id);
    if (!page) return;
    await contactPager.page({
      source: 'drill',
      pageId: drill.id,
      label: { attempt: number, stage: number === 1 ? 'send' : 'repeat', step: 0 },
      time: drill.createTime,
      page: { ...page, waiting: new Map(people.flatMap((id) => (page.waiting.has(id) ? [[id, 0]] : []))) },
      isAlerted: (accountId) => Promise.resolve(alerted.has(accountId)),
    });
  }

  private async email({ createTime }: Drill, round: PageRound, signal: AbortSignal): Promise<boolean> {
    const { pager, answers, mailer } = this.parts;
    return pager.email(
      round,
      async (accountId, to) => {
        const token = await answers.token(
          { accountId, sessionId: '' },
          createTime + drillLimits.answerPeriod,
        );
        const path = `${acknowledgePath}${token}?language=${to.language}`;
        return drillEmail(
          to,
          mailer.pages().map((page) => new URL(path, page).href),
        );
      },
      signal,
    );
  }

  private async record({ drill, number, isLast }: DrillAttempt, one: PageResult): Promise<void> {
    const { store, now } = this.parts.context;
    const { accountId, method } = one;
    const result = isLast && one.result === 'failed' ? 'givenUp' : one.result;
    const table = drillTables.delivery;
    const guard = drillTables.result.at(drill.id, accountId);
    const label = { attempt: number, stage: number === 1 ? 'send' : 'repeat', step: 0 } as const;
    if (await hasSchema(store, table.sinceSchema))
      await this.log.add<[string, string]>({ table, prefix: [drill.id, accountId], guard }, [
        { ...label, time: now(), recipient: accountId, method, result },
      ]);
    const reach = method === 'push' ? reaches[result] : undefined;
    if (reach)
      await updateRow(store, guard, (row) => {
        // A subscription that is gone has been removed by the next attempt.
        const stays = row.reach === 'pushed' || (row.reach === 'refused' && reach === 'noDevice');
        return stays || row.reach === reach ? undefined : { reach };
      });
  }
}
