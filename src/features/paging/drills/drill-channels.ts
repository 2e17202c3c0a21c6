import type { Core } from '../../../chat/chat-host.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { DeliveryLog } from '../../../chat/urgent/delivery-log.js';
import type { DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { drillLimits, type Drill, type DrillReach } from '../../../model/drill.js';
import { acknowledgePath, drillTag } from '../../../model/push-payload.js';
import type { ContactPager } from '../contact-methods/contact-pager.js';
import { drillEmail } from '../../messaging/notifications/email/email-templates.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import type { Dispatch, People, PersonResult } from '../../messaging/notifications/outbox/dispatch.js';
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
  /** The people whose contact methods have begun. */
  readonly contacted: Set<string>;
};

type Dependencies = Pick<Core, 'context'> & {
  readonly contactPager: ContactPager;
  readonly drillPages: DrillPages;
  readonly answers: DrillAnswers;
  readonly mailer: Mailer;
};

/** Sends drills as urgent messages are sent, and records the results. */
export class DrillChannels {
  private readonly log: DeliveryLog;
  private readonly writes = new Semaphore(maxWrites);

  constructor(private readonly parts: Dependencies) {
    this.log = new DeliveryLog(parts.context.store);
  }

  async send(dispatch: Dispatch, attempt: DrillAttempt, accountIds: readonly string[]): Promise<void> {
    const { context } = this.parts;
    const { drill, channel } = attempt;
    const recording: Promise<void>[] = [];
    const alerted = new Set<string>();
    const onResult = (one: PersonResult): void => {
      if (one.result === 'accepted') alerted.add(one.accountId);
      const recorded = this.writes.run(async () => this.record(attempt, one));
      // The failure is thrown below.
      recorded.catch(() => undefined);
      recording.push(recorded);
    };
    const suspended = await readSuspensions(context.store, accountIds);
    const people = { accountIds: accountIds.filter((id) => !suspended.has(id)), onResult };
    try {
      if (channel === 'email') await this.email(dispatch, drill, people);
      else {
        const absent = { accountIds: [...suspended.keys()], mayRing: () => Promise.resolve(true), onResult };
        await dispatch.toPeople(absent, 'push', () => 'noDevice');
        await this.push(dispatch, attempt, people);
        await this.contact(attempt, people.accountIds, alerted);
      }
    } finally {
      await Promise.allSettled(recording);
    }
    await Promise.all(recording);
  }

  /** Takes the notification off the devices of people who have answered. */
  async silence(dispatch: Dispatch, drill: Drill, accountIds: readonly string[]): Promise<void> {
    const payload = { id: drillTag(drill), seq: 0, check: { kind: 'drill', token: '' } } as const;
    await dispatch.withdraw(accountIds, payload, drillLimits.answerPeriod / 1_000);
  }

  private async push(dispatch: Dispatch, { drill, number }: DrillAttempt, people: People): Promise<void> {
    const { context, answers } = this.parts;
    const endTime = drill.createTime + drillLimits.answerPeriod;
    await dispatch.app(people);
    await dispatch.push(people, {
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
    { drill, number, contacted }: DrillAttempt,
    accountIds: readonly string[],
    alerted: ReadonlySet<string>,
  ): Promise<void> {
    const { contactPager, drillPages } = this.parts;
    const people = accountIds.filter((id) => !contacted.has(id));
    const page = people.length > 0 && (await drillPages.open(drill.id));
    if (!page) return;
    await contactPager.page({
      source: 'drill',
      pageId: drill.id,
      label: { attempt: number, stage: number === 1 ? 'send' : 'repeat', step: 0 },
      time: drill.createTime,
      page: { ...page, waiting: new Map(people.flatMap((id) => (page.waiting.has(id) ? [[id, 0]] : []))) },
      isAlerted: (accountId) => Promise.resolve(alerted.has(accountId)),
    });
    for (const id of people) contacted.add(id);
  }

  private async email(dispatch: Dispatch, { createTime }: Drill, people: People): Promise<void> {
    const { answers, mailer } = this.parts;
    await dispatch.email(people, async (to, accountId) => {
      const token = await answers.token({ accountId, sessionId: '' }, createTime + drillLimits.answerPeriod);
      const path = `${acknowledgePath}${token}?language=${to.language}`;
      return drillEmail(
        to,
        mailer.pages().map((page) => new URL(path, page).href),
      );
    });
  }

  private async record(
    { drill, number }: DrillAttempt,
    { accountId, method, result }: PersonResult,
  ): Promise<void> {
    const { store, now } = this.parts.context;
    const table = drillTables.delivery;
    const guard = drillTables.result.at(drill.id, accountId);
    const label = { attempt: number, stage: number === 1 ? 'send' : 'repeat', step: 0 } as const;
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
