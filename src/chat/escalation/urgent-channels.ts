import { createHash } from 'node:crypto';
import type { UrgentTarget } from '../../model/content/urgent.js';
import { serverMessages } from '../../model/i18n/server-messages.js';
import { acknowledgePath, urgentTag } from '../../model/push-payload.js';
import type { PushPayload } from '../../model/push-payload.js';
import type { EscalationHooks } from '../bots/outgoing-hooks/escalation-hooks.js';
import { lruCache } from '../concurrency/lru-cache.js';
import { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Message } from '../context/types.js';
import { senderName } from '../notifications/content/sender-name.js';
import type { MailOptions, NotificationsModule } from '../notifications/create-notifications.js';
import { pushContent } from '../notifications/push/push-content.js';
import type { PushServices } from '../notifications/push/push-service.js';
import type { ProfileStore } from '../people/profile-store.js';
import { records } from '../records/records.js';
import { readRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';
import { mailKeys } from '../store-keys/mail-keys.js';
import type { Attempt, Audience } from '../urgent/escalations.js';
import type { AcknowledgeTokens } from './acknowledge-tokens.js';
import type { PushDevice, Reachability } from './reachability.js';

/** Seconds for which a push service keeps a notification. */
const lifetime = 86_400;

type Dependencies = {
  readonly context: ChatContext;
  readonly profiles: ProfileStore;
  readonly notifications: NotificationsModule;
  readonly escalationHooks: EscalationHooks;
  readonly reachability: Reachability;
  readonly acknowledgeTokens: AcknowledgeTokens;
  readonly services: PushServices | undefined;
  readonly pages: (() => readonly string[]) | undefined;
  readonly mail: MailOptions | undefined;
};

/** Sends pushes, emails and hooks, none waiting for another. Methods return false if something needs a retry. */
export class UrgentChannels {
  /** Keeps a retry from reaching those who have the attempt already. */
  private readonly sent = lruCache<string, number>(50_000);
  private readonly mailSlots = new Semaphore(4);

  constructor(private readonly parts: Dependencies) {}

  async notify(attempt: Attempt, { message, recipients }: Audience, signal: AbortSignal): Promise<boolean> {
    const { context, profiles, reachability, acknowledgeTokens, escalationHooks, pages } = this.parts;
    const { conversationId, seq, createTime, threadSeq } = message;
    const group = await readRecord(context.store, keys.group(conversationId), records.group);
    const id = urgentTag(message);
    const heading = {
      id,
      seq: createTime + attempt.number,
      sender: await senderName(profiles, message),
      ...(group ? { group: group.record.title } : { with: message.sender }),
      ...(threadSeq !== undefined && { thread: threadSeq }),
    };
    const hook = this.once(attempt.id, async () => {
      if (attempt.hook === undefined) return true;
      const page = pages?.()[0];
      const link = page === undefined ? '' : new URL(`/#/conversation/${id}`, page).href;
      const people = recipients.map(({ accountId, username }) => ({ accountId, username }));
      return (
        (await escalationHooks.send(
          { conversationId, seq, hookId: attempt.hook, step: attempt.step, people, link },
          signal,
        )) !== 'failed'
      );
    });
    const people = recipients.map(async ({ accountId }) => {
      if (!(await reachability.mayRing(accountId, message))) return true;
      const token = await acknowledgeTokens.issue(accountId, message);
      const sends = (await reachability.devices(accountId)).map(async (to) =>
        this.once(`${attempt.id} ${to.sessionId}`, async () =>
          this.push(to, {
            ...heading,
            ...pushContent(message, to.withText),
            urgent: { conversationId, seq, token },
          }),
        ),
      );
      const name = `${attempt.id} ${accountId}`;
      if (attempt.email)
        sends.push(
          this.once(name, async () =>
            this.mailSlots.run(async () => !signal.aborted && this.email(name, accountId, message, token)),
          ),
        );
      return allDone(sends);
    });
    return allDone([hook, ...people]);
  }

  /** Leaves out browsers that punish a push which shows nothing. */
  async silence(target: UrgentTarget, accountIds: readonly string[]): Promise<boolean> {
    const { reachability, services } = this.parts;
    return allDone(
      accountIds.map(async (id) => {
        const devices = (await reachability.devices(id)).filter(
          (to) => services?.mayWithdraw(to.endpoint) === true,
        );
        return allDone(
          devices.map(async (to) =>
            this.push(to, {
              id: urgentTag(target),
              seq: 0,
              urgent: { conversationId: target.conversationId, seq: target.seq, token: '' },
            }),
          ),
        );
      }),
    );
  }

  private async once(name: string, send: () => Promise<boolean>): Promise<boolean> {
    if (this.sent.get(name) === undefined && !(await send())) return false;
    this.sent.set(name, 1);
    return true;
  }

  private async push(to: PushDevice, payload: PushPayload): Promise<boolean> {
    const { services, notifications } = this.parts;
    if (!services) return true;
    if (services.pause(to.endpoint) > 0) return false;
    const message = { text: JSON.stringify(payload), subject: payload.id, urgent: true, lifetime };
    const outcome = await services.send(to, message, await notifications.keyPair());
    const { text, ...short } = payload;
    if (outcome === 'tooLarge' && text !== undefined) return this.push(to, short);
    if (outcome === 'gone') await notifications.push.unsubscribe(to, to.endpoint);
    return typeof outcome !== 'number';
  }

  private async email(name: string, accountId: string, message: Message, token: string): Promise<boolean> {
    const { context, mail } = this.parts;
    const box = (await readRecord(context.store, mailKeys.box(accountId), records.mailBox))?.record;
    if (!mail || !box || box.address === '') return true;
    const { t } = serverMessages[box.language];
    const subject = t('urgent.subject', { name: message.sender });
    const links = mail
      .pages()
      .map((page) => new URL(`${acknowledgePath}${token}?language=${box.language}`, page).href);
    const text = [subject, pushContent(message, box.withText).text, t('urgent.request'), ...links]
      .filter(Boolean)
      .join('\n\n');
    const id = createHash('sha256').update(name).digest('hex').slice(0, 32);
    const { result } = await mail.service.send({ to: box.address, subject, text, id });
    return result === 'accepted' || result === 'refused';
  }
}

/** Waits for all, even if one throws. */
async function allDone(sends: readonly Promise<boolean>[]): Promise<boolean> {
  await Promise.allSettled(sends);
  return (await Promise.all(sends)).every(Boolean);
}
