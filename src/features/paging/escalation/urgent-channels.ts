import type { Core } from '../../../chat/chat-host.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import type { Message } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { readRewind } from '../../../chat/store-access/rewind.js';
import { tables } from '../../../chat/tables/tables.js';
import { labelOf } from '../../../chat/tables/urgent-tables.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import { permalink } from '../../../model/permalink.js';
import { acknowledgePath, urgentTag, type PushPayload } from '../../../model/push-payload.js';
import type {
  EscalationHooks,
  HookOutcome,
} from '../../integrations/bots/outgoing-hooks/escalation-hooks.js';
import type { ContactPager, ContactRound } from '../contact-methods/contact-pager.js';
import { groupTitle } from '../../messaging/notifications/content/group-title.js';
import { mentionNames } from '../../messaging/notifications/content/mention-names.js';
import { senderName } from '../../messaging/notifications/content/sender-name.js';
import { urgentEmail } from '../../messaging/notifications/email/email-templates.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import type { SendOutcome } from '../../messaging/notifications/outbox/attempts.js';
import type { Dispatch, EmailContent, People } from '../../messaging/notifications/outbox/dispatch.js';
import { pushContent, wordedIn } from '../../messaging/notifications/push/push-content.js';
import { pushPlace, pushThread } from '../../messaging/notifications/push/push-thread.js';
import type { AcknowledgeTokens } from './acknowledge-tokens.js';
import type { Report } from './attempt-results.js';
import type { Audience } from './audience.js';
import type { Escalations } from './escalations.js';
import { mayRing } from './may-ring.js';
import type { MessagePages } from './message-pages.js';
import type { Attempt } from './open-escalation.js';

/** Seconds for which a push service keeps a notification. */
const lifetime = 86_400;
const hookResults: Readonly<Record<HookOutcome, SendOutcome['result']>> = {
  sent: 'accepted',
  failed: 'failed',
  dropped: 'refused',
};

/** One try of an attempt by one method. */
export type Try = {
  readonly attempt: Attempt;
  readonly audience: Audience;
  readonly dispatch: Dispatch;
  readonly report: (report: Report) => void;
};

type UrgentChannelsDependencies = Pick<Core, 'context' | 'profiles'> & {
  readonly contactPager: ContactPager;
  readonly messagePages: MessagePages;
  readonly escalations: Escalations;
  readonly escalationHooks: EscalationHooks;
  readonly acknowledgeTokens: AcknowledgeTokens;
  readonly mailer: Mailer;
};

/** Sends the pushes, emails and hooks of urgent messages. */
export class UrgentChannels {
  constructor(private readonly parts: UrgentChannelsDependencies) {}

  async app(one: Try): Promise<void> {
    await one.dispatch.app(this.peopleOf(one));
  }

  /** `before`: gets the people whose devices are about to be notified. */
  async push(one: Try, before: (accountIds: readonly string[]) => Promise<void>): Promise<void> {
    const { profiles, acknowledgeTokens } = this.parts;
    const { message, roundTime } = one.audience;
    const { conversationId, seq, createTime } = message;
    const attempt = one.attempt.number;
    const group = await groupTitle(this.parts.context.store, message.conversationId);
    const heading = {
      ...(await this.subjectOf(message)),
      seq: createTime + attempt,
      sender: await senderName(profiles, message),
      ...pushPlace(message, group),
      ...pushThread(message),
    };
    const names = await mentionNames(message, async (person) => senderName(profiles, person));
    const notified = await one.audience.notified();
    await one.dispatch.push(this.peopleOf(one), {
      lifetime,
      before,
      payload: async ({ accountId, withText }) => {
        const token = await acknowledgeTokens.issue(accountId, message);
        // A device that was silenced a moment ago rings only for a later opening.
        const openTime =
          roundTime ?? (message.content?.type === 'urgent' ? message.content.openTime : undefined);
        const urgent = { conversationId, seq, token, attempt, ...(openTime !== undefined && { openTime }) };
        return { ...heading, ...pushContent(notified, withText, names), urgent };
      },
    });
  }

  /** Starts people's contact methods, which have retries and timeline entries of their own. */
  async contact(
    attempt: Attempt,
    audience: Audience,
    hooks: Pick<ContactRound, 'isAlerted' | 'onReached'>,
  ): Promise<void> {
    const { contactPager, messagePages } = this.parts;
    const name = messagePages.nameOf(audience);
    const page = messagePages.pageOf(audience);
    await contactPager.page({ ...name, ...hooks, page, label: labelOf(attempt), time: attempt.dueTime });
  }

  /** Stops the contact methods of people for whom the message no longer waits. */
  reviewContacts(target: UrgentTarget): void {
    this.parts.messagePages.review(target);
  }

  /** `attempt`: the last one that this withdraws. Undefined: all. */
  async silence(
    dispatch: Dispatch,
    target: UrgentTarget,
    accountIds: readonly string[],
    attempt: number | undefined,
  ): Promise<void> {
    const { conversationId, seq } = target;
    const urgent = { conversationId, seq, token: '', ...(attempt !== undefined && { attempt }) };
    const payload = { ...(await this.subjectOf(target)), seq: 0, urgent };
    await dispatch.withdraw(accountIds, payload, lifetime);
  }

  async hook({ attempt, audience, dispatch, report }: Try): Promise<void> {
    const { context, escalationHooks } = this.parts;
    const { hook: hookId, step } = attempt;
    if (hookId === undefined) return;
    const { message, waiting } = audience;
    const { conversationId, seq } = message;
    // The sender may own the hook, so a missing person would reveal a block.
    const rings = await Promise.all(
      waiting.map(async ({ accountId }) => mayRing(context, accountId, message)),
    );
    const people = waiting.filter((_, i) => rings[i] === true);
    const call = { conversationId, seq, hookId, step, people, link: this.linkTo(message) };
    const accountIds = people.map((one) => one.accountId);
    await dispatch.toHook(
      hookId,
      async () => ({ result: hookResults[await escalationHooks.send(call, dispatch.signal)] }),
      (result) => report({ recipient: hookId, method: 'hook', result, accountIds }),
    );
  }

  async email(one: Try): Promise<void> {
    const { mailer, acknowledgeTokens } = this.parts;
    const { message } = one.audience;
    const isWaiting = this.waitingCheck(message);
    // Read now: somebody who is removed while the email queues must not get a later title.
    const group = await groupTitle(this.parts.context.store, message.conversationId);
    const content: EmailContent = async (to, accountId) => {
      if (!(await isWaiting(accountId))) return undefined;
      const token = await acknowledgeTokens.issue(accountId, message);
      const links = mailer
        .pages()
        .map((page) => new URL(`${acknowledgePath}${token}?language=${to.language}`, page).href);
      // Holdfast's own pages quote nobody, and the app may be unreachable when they arrive.
      const withText = to.withText || message.senderId === systemAccountId;
      const text = wordedIn(to.language, pushContent(await one.audience.notified(), withText));
      return urgentEmail({ sender: message.sender, group, text, link: this.linkTo(message) }, to, links);
    };
    await one.dispatch.email(this.peopleOf(one), content);
  }

  private peopleOf({ audience, report }: Try): People {
    const { message, numbers, recipients } = audience;
    const muted = new Set(numbers.keys());
    for (const { accountId } of recipients) muted.delete(accountId);
    return {
      accountIds: [...numbers.keys()],
      muted,
      mayRing: async (accountId) => mayRing(this.parts.context, accountId, message),
      onResult: ({ accountId, method, result }) =>
        report({ recipient: numbers.get(accountId) ?? 0, method, result, accountIds: [accountId] }),
    };
  }

  /** An email can queue for minutes, and cannot be withdrawn. The check reads the audience once for each change. */
  private waitingCheck(target: UrgentTarget): (accountId: string) => Promise<boolean> {
    const { context, escalations } = this.parts;
    const place = tables.escalation.at(target.conversationId, target.seq);
    let last: { readonly revision: number; readonly audience: Promise<Audience | undefined> } | undefined;
    return async (id) => {
      const row = await readRow(context.store, place);
      if (!row) return false;
      if (last?.revision !== row.revision)
        last = { revision: row.revision, audience: escalations.audience(target) };
      return (await last.audience)?.recipients.some(({ accountId }) => accountId === id) ?? false;
    };
  }

  /** A device remembers the tags that have ended, and a rewind uses them again. */
  private async subjectOf(target: UrgentTarget): Promise<Pick<PushPayload, 'id' | 'generation'>> {
    const rewind = await readRewind(this.parts.context.store);
    return { id: urgentTag(target), ...(rewind && { generation: rewind.generation }) };
  }

  private linkTo(message: Message): string {
    const page = this.parts.mailer.pages()[0];
    return page === undefined ? '' : permalink(page, message);
  }
}
