import type { Core } from '../../../chat/chat-host.js';
import { isRepeat } from '../../../chat/commits/messages/fall-through.js';
import { without } from '../../../chat/commits/messages/urgent-rows.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { toMessage } from '../../../chat/message-log/to-message.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { TimelineRecord } from '../../../chat/tables/timeline-records.js';
import {
  laterRoundOf,
  nextStepTime,
  ownersStep,
  waitingIn,
  type Reach,
} from '../../../chat/tables/urgent-tables.js';
import { isBot } from '../../../model/bots.js';
import { isContactKind } from '../../../model/content/urgent-timeline.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import { permalink } from '../../../model/permalink.js';
import type { ContactPager } from '../contact-methods/contact-pager.js';
import type { ContactDelivery, OpenPage, PageName, PageSource } from '../contact-methods/page-source.js';
import { groupTitle } from '../../messaging/notifications/content/group-title.js';
import { mentionNames } from '../../messaging/notifications/content/mention-names.js';
import { senderName } from '../../messaging/notifications/content/sender-name.js';
import { pushContent } from '../../messaging/notifications/push/push-content.js';
import type { AcknowledgeTokens, Opening } from './acknowledge-tokens.js';
import { aimOf, presentAmong, type Aim, type Audience } from './audience.js';
import { loadOpenEscalation, type EscalationState } from './escalation-state.js';
import type { Escalations } from './escalations.js';
import { mayRing } from './may-ring.js';

type Dependencies = Pick<Core, 'context' | 'people' | 'profiles'> & {
  readonly escalations: Escalations;
  readonly acknowledgeTokens: AcknowledgeTokens;
  readonly contactPager: ContactPager;
  readonly pages: () => readonly string[];
};

/** Urgent messages as pages for contact methods. Each opening of a message, and each round, is a page of its own. */
export class MessagePages implements PageSource {
  constructor(private readonly dependencies: Dependencies) {}

  /** The opening that this version of an open message is in, and the round. */
  nameOf({ message, roundTime }: Pick<Audience, 'message' | 'roundTime'>): PageName {
    const { conversationId, seq, createTime, content } = message;
    const openTime = (content?.type === 'urgent' ? content.openTime : undefined) ?? createTime;
    return {
      source: 'message',
      pageId: [
        conversationId,
        seq,
        createTime,
        openTime,
        ...(roundTime === undefined ? [] : [roundTime]),
      ].join(' '),
    };
  }

  /** Call this when an escalation has changed or ended. */
  review({ conversationId, seq }: UrgentTarget): void {
    this.dependencies.contactPager.review(({ pageId }) => pageId.startsWith(`${conversationId} ${seq} `));
  }

  pageOf({ message, notified, numbers, recipients }: Audience): OpenPage {
    const { context, profiles, pages } = this.dependencies;
    const muted = new Set(numbers.keys());
    for (const { accountId } of recipients) muted.delete(accountId);
    return {
      waiting: numbers,
      muted,
      mayRing: async (accountId) => mayRing(context, accountId, message),
      content: async () => {
        const names = await mentionNames(message, async (person) => senderName(profiles, person));
        const page = pages()[0];
        return {
          type: 'message',
          isAlert: isBot(message.sender) || message.senderId === systemAccountId,
          sender: await senderName(profiles, message),
          group: await groupTitle(context.store, message.conversationId),
          said: pushContent(await notified(), true, names),
          link: page === undefined ? '' : permalink(page, message),
        };
      },
    };
  }

  async open(pageId: string): Promise<OpenPage | undefined> {
    const audience = await this.dependencies.escalations.audience(targetOf(pageId));
    return audience && this.nameOf(audience).pageId === pageId ? this.pageOf(audience) : undefined;
  }

  /** After the end, it is only recorded. It counts for a later opening if that one waits for the person too. */
  async acknowledge(pageId: string, accountId: string): Promise<boolean> {
    const { escalations, acknowledgeTokens } = this.dependencies;
    const meant = openingOf(pageId);
    const audience = await escalations.audience(targetOf(pageId));
    const current = audience ? this.nameOf(audience).pageId : pageId;
    const { createTime, openTime } = openingOf(current);
    const isSameOpening = createTime === meant.createTime && openTime === meant.openTime;
    if (!isSameOpening && !audience?.numbers.has(accountId)) return false;
    return (await acknowledgeTokens.acknowledge(accountId, { ...meant, openTime })) && audience !== undefined;
  }

  async record(pageId: string, delivery: ContactDelivery): Promise<void> {
    await this.dependencies.escalations.record(targetOf(pageId), [delivery]);
  }

  /** Judges the current step again, which falls through if it had reached only this person (G16). */
  async onLost(pageId: string, accountId: string): Promise<boolean> {
    const state = await loadOpenEscalation(this.dependencies, targetOf(pageId));
    if (!state) return true;
    if (this.pageIdOf(state) !== pageId) return true;
    if (state.row.reach === undefined || isUndecided(state)) return false;
    await this.judgeAgain(
      state,
      ({ accountIds, methods }) => accountIds.includes(accountId) && methods.some(isContactKind),
    );
    return true;
  }

  /** The same for people who can no longer answer, because they have left or are disabled. False: call it again later. */
  async checkLeavers(target: UrgentTarget): Promise<boolean> {
    const { context } = this.dependencies;
    const state = await loadOpenEscalation(this.dependencies, target);
    if (!state || state.row.lastAttempt === 0 || state.row.fallback === 'notice') return true;
    // Before the first step, one acknowledgement keeps a message from falling through.
    if (state.row.stepsBegun === 0 && state.row.acknowledged.length > 0) return true;
    const waiting = waitingIn(state.row);
    const present = await presentAmong(context.store, state, waiting);
    const leavers = without(
      waiting,
      present.map(({ number }) => number),
    );
    if (leavers.length === 0) return true;
    if (isUndecided(state)) return false;
    await this.judgeAgain(
      state,
      ({ accountIds }, entries) =>
        accountIds.length === 0 ||
        entries.some(
          ({ result, recipient }) => result === 'accepted' && leavers.some((one) => one === recipient),
        ),
    );
    return true;
  }

  private pageIdOf({ conversationId, seq, row, record, people }: EscalationState): string {
    const message = toMessage(conversationId, seq, record, people);
    return this.nameOf({ message, roundTime: laterRoundOf(row) }).pageId;
  }

  /** `isAffected`: whether the loss concerns the current step, given the timeline since that step began. */
  private async judgeAgain(
    state: EscalationState,
    isAffected: (aim: Aim, entries: readonly TimelineRecord[]) => boolean,
  ): Promise<void> {
    const { context, escalations } = this.dependencies;
    const { conversationId: id, seq, row, record } = state;
    if (row.fallback === 'notice' || (nextStepTime(row) ?? Infinity) <= context.now()) return;
    const rows = await readRows(context.store, tables.timelineEntry.range(id, seq));
    const entries = rows.map((one) => one.record).filter(({ lastTime }) => lastTime >= row.startTime);
    const start = entries.findLast(({ event }) => event === 'stepBegun' || event === 'ownersPaged');
    const isOwners = row.fallback === 'owners';
    // Until its next step, a reopened message rings people of its own, such as the target of a hand-over.
    const isReopened = !start && !isOwners && (urgentIn(record)?.openTime ?? laterRoundOf(row)) !== undefined;
    const step = isReopened ? 0 : row.stepsBegun;
    const stage = {
      kind: isOwners ? 'owners' : 'step',
      step: isOwners ? ownersStep : step,
      dueTime: start?.time ?? row.startTime,
    } as const;
    const aim = await aimOf(context, state, stage);
    const { accountIds, isAnswered } = aim;
    const since = entries.filter(({ lastAttempt }) => lastAttempt >= (start?.attempt ?? 0));
    if (isAnswered || !isAffected(aim, since)) return;
    const reaches = await this.reachesOf(state, this.pageIdOf(state), entries, step);
    const failure = accountIds.length === 0 ? 'noRecipients' : 'reachedNobody';
    const all = [...reaches.values()];
    await escalations.judge(state, {
      attempt: isReopened ? row.lastAttempt : stage.step === 0 ? 1 : (start?.attempt ?? 1),
      lateStep: stage.step,
      ...(isReopened && { afterStep: row.stepsBegun }),
      reach: all.includes('delivered') ? 'delivered' : all.includes('app') ? 'app' : 'none',
      outcome: accountIds.some((id) => reaches.has(id)) ? 'reached' : failure,
    });
  }

  /** Whom the page has reached by now. `entries`: those of this opening. */
  private async reachesOf(
    state: EscalationState,
    pageId: string,
    entries: readonly TimelineRecord[],
    hookStep: number,
  ): Promise<ReadonlyMap<string, Reach>> {
    const { escalations, contactPager } = this.dependencies;
    const reaches = new Map<string, Reach>();
    for (const [accountId, number] of (await escalations.audience(state))?.numbers ?? []) {
      const methods = entries.flatMap(({ method, result, recipient, step }) => {
        const isMeant = method === 'hook' ? step === hookStep : recipient === number;
        return method && result === 'accepted' && isMeant && !isContactKind(method) ? method : [];
      });
      if (methods.length > 0)
        reaches.set(accountId, methods.every((one) => one === 'app') ? 'app' : 'delivered');
    }
    for (const one of await contactPager.reached({ source: 'message', pageId }))
      reaches.set(one, 'delivered');
    return reaches;
  }
}

/** Whether an attempt may still count the person as reached, or reach somebody else. */
function isUndecided({ row }: EscalationState): boolean {
  return row.begun.some((one) => !isRepeat(one) && !one.isJudged);
}

function targetOf(pageId: string): UrgentTarget {
  const [conversationId = '', seq] = pageId.split(' ');
  return { conversationId, seq: Number(seq) };
}

function openingOf(pageId: string): Opening {
  const [createTime, openTime] = pageId.split(' ').slice(2);
  return { ...targetOf(pageId), createTime: Number(createTime), openTime: Number(openTime) };
}
