import { permalink } from '../../model/permalink.js';
import { createHash } from 'node:crypto';
import type { UrgentTarget } from '../../model/content/urgent.js';
import { acknowledgePath, urgentTag } from '../../model/push-payload.js';
import type { PushPayload } from '../../model/push-payload.js';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { EscalationHooks } from '../bots/outgoing-hooks/escalation-hooks.js';
import { lruCache } from '../concurrency/lru-cache.js';
import { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Member, Message } from '../context/types.js';
import { senderName } from '../notifications/content/sender-name.js';
import type { MailOptions } from '../notifications/create-notifications.js';
import { urgentEmail } from '../notifications/email/email-templates.js';
import type { DevicePush, PushDevice } from '../notifications/push/device-push.js';
import { pushContent } from '../notifications/push/push-content.js';
import type { PushServices } from '../notifications/push/push-service.js';
import type { ProfileStore } from '../people/profile-store.js';
import { records } from '../records/records.js';
import { readRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';
import { mailKeys } from '../store-keys/mail-keys.js';
import { urgentKeys } from '../store-keys/urgent-keys.js';
import type { Attempt, Audience, Escalations } from '../urgent/escalations.js';
import type { AcknowledgeTokens } from './acknowledge-tokens.js';
import type { Reachability } from './reachability.js';

/** Seconds for which a push service keeps a notification. */
const lifetime = 86_400;
/** Calls of one attempt to one service at a time, so that a large attempt queues no other behind it. */
const maxPushes = 64;
const maxEmails = 3;

type Push = { readonly name: string; readonly to: PushDevice; readonly payload: PushPayload };

type Dependencies = {
  readonly context: ChatContext;
  readonly profiles: ProfileStore;
  readonly devicePush: DevicePush;
  readonly escalations: Escalations;
  readonly escalationHooks: EscalationHooks;
  readonly reachability: Reachability;
  readonly acknowledgeTokens: AcknowledgeTokens;
  readonly services: PushServices | undefined;
  readonly pages: (() => readonly string[]) | undefined;
  readonly mail: MailOptions | undefined;
};

/** Sends pushes, emails and hooks. Methods return false if something needs a retry. */
export class UrgentChannels {
  /** Keeps a retry from reaching those who have the attempt already. */
  private readonly sent = lruCache<string, number>(50_000);

  constructor(private readonly parts: Dependencies) {}

  /** The pushes that the attempt still has to send. */
  async pushesOf(attempt: Attempt, audience: Audience): Promise<readonly Push[]> {
    const { profiles, acknowledgeTokens, devicePush } = this.parts;
    const { message } = audience;
    const { conversationId, seq, createTime, threadSeq } = message;
    const group = await this.groupTitle(message);
    const heading = {
      ...(await this.subjectOf(message)),
      seq: createTime + attempt.number,
      sender: await senderName(profiles, message),
      ...(group === undefined ? { with: message.sender } : { group }),
      ...(threadSeq !== undefined && { thread: threadSeq }),
    };
    const pushes = (await this.notQuiet(message, audience.recipients)).map(async ({ accountId }) => {
      const devices = await devicePush.devices(accountId);
      if (devices.length === 0) return [];
      const urgent = { conversationId, seq, token: await acknowledgeTokens.issue(accountId, message) };
      return devices.map((to) => ({
        name: `${attempt.id} ${accountId} ${to.sessionId}`,
        to,
        payload: { ...heading, ...pushContent(message, to.withText), urgent },
      }));
    });
    return (await Promise.all(pushes)).flat().filter(({ name }) => this.sent.get(name) === undefined);
  }

  async push(pushes: readonly Push[]): Promise<boolean> {
    const services = new Map<string, Semaphore>();
    return allDone(
      pushes.map(async ({ name, to, payload }) => {
        const { origin } = new URL(to.endpoint);
        const slots = services.get(origin) ?? new Semaphore(maxPushes);
        services.set(origin, slots);
        const send = async () =>
          this.parts.devicePush.send(to, payload, { urgent: true, lifetime, skipsBackoff: true });
        return this.once(name, async () => typeof (await slots.run(send)) !== 'number');
      }),
    );
  }

  /** Leaves out browsers that punish a push which shows nothing. `name`: the same for each retry. */
  async silence(name: string, target: UrgentTarget, accountIds: readonly string[]): Promise<boolean> {
    const { devicePush, services } = this.parts;
    const urgent = { conversationId: target.conversationId, seq: target.seq, token: '' };
    const payload = { ...(await this.subjectOf(target)), seq: 0, urgent };
    const devices = await Promise.all(accountIds.map(async (id) => devicePush.devices(id)));
    return this.push(
      devices
        .flat()
        .filter((to) => services?.mayWithdraw(to.endpoint) === true)
        .map((to) => ({ name: `${name} ${to.accountId} ${to.sessionId}`, to, payload })),
    );
  }

  async hook({ id, hook: hookId, step }: Attempt, audience: Audience, signal: AbortSignal): Promise<boolean> {
    if (hookId === undefined) return true;
    const { conversationId, seq } = audience.message;
    // The sender may own the hook, so a missing person would reveal a block.
    const people = await this.notQuiet(audience.message, audience.waiting);
    const call = { conversationId, seq, hookId, step, people, link: this.linkTo(audience.message) };
    return this.once(id, async () => (await this.parts.escalationHooks.send(call, signal)) !== 'failed');
  }

  async email(attempt: Attempt, audience: Audience, signal: AbortSignal): Promise<boolean> {
    const slots = new Semaphore(maxEmails);
    const { message, recipients } = audience;
    const isWaiting = this.waitingCheck(message);
    // Read now: somebody who is removed while the email queues must not get a later title.
    const group = await this.groupTitle(message);
    return allDone(
      (await this.notQuiet(message, recipients)).map(async ({ accountId }) => {
        const name = `${attempt.id} ${accountId}`;
        const send = async () =>
          !(await isWaiting(accountId)) || this.emailTo(name, accountId, message, group);
        return this.once(name, async () => slots.run(async () => !signal.aborted && withReadBarrier(send)));
      }),
    );
  }

  /** An email can queue for minutes, and cannot be withdrawn. The check reads the audience once for each change. */
  private waitingCheck(target: UrgentTarget): (accountId: string) => Promise<boolean> {
    const { context, escalations } = this.parts;
    const key = urgentKeys.escalation(target.conversationId, target.seq);
    let last: { readonly revision: number; readonly audience: Promise<Audience | undefined> } | undefined;
    return async (id) => {
      const row = await readRecord(context.store, key, records.escalation);
      if (!row) return false;
      if (last?.revision !== row.revision)
        last = { revision: row.revision, audience: escalations.audience(target) };
      return (await last.audience)?.recipients.some(({ accountId }) => accountId === id) ?? false;
    };
  }

  private async emailTo(
    name: string,
    accountId: string,
    message: Message,
    group: string | undefined,
  ): Promise<boolean> {
    const { context, mail, acknowledgeTokens } = this.parts;
    const box = (await readRecord(context.store, mailKeys.box(accountId), records.mailBox))?.record;
    if (!mail || !box || box.address === '') return true;
    const token = await acknowledgeTokens.issue(accountId, message);
    const links = mail
      .pages()
      .map((page) => new URL(`${acknowledgePath}${token}?language=${box.language}`, page).href);
    const { text } = pushContent(message, box.withText);
    const urgent = { sender: message.sender, group, text, link: this.linkTo(message) };
    const id = createHash('sha256').update(name).digest('hex').slice(0, 32);
    const { result } = await mail.service.send(urgentEmail(urgent, { ...box, id }, links));
    return result === 'accepted' || result === 'refused';
  }

  private async notQuiet(message: Message, recipients: readonly Member[]): Promise<readonly Member[]> {
    const mayRing = await Promise.all(
      recipients.map(async ({ accountId }) => this.parts.reachability.mayRing(accountId, message)),
    );
    return recipients.filter((_, i) => mayRing[i] === true);
  }

  /** A device remembers the tags that have ended, and a rewind uses them again. */
  private async subjectOf(target: UrgentTarget): Promise<Pick<PushPayload, 'id' | 'generation'>> {
    const rewind = await readRecord(this.parts.context.store, keys.rewind(), records.rewind);
    return { id: urgentTag(target), ...(rewind && { generation: rewind.record.generation }) };
  }

  private async groupTitle({ conversationId }: Message): Promise<string | undefined> {
    return (await readRecord(this.parts.context.store, keys.group(conversationId), records.group))?.record
      .title;
  }

  private linkTo(message: Message): string {
    const page = this.parts.pages?.()[0];
    return page === undefined ? '' : permalink(page, message);
  }

  private async once(name: string, send: () => Promise<boolean>): Promise<boolean> {
    if (this.sent.get(name) === undefined && !(await send())) return false;
    this.sent.set(name, 1);
    return true;
  }
}

/** Waits for all, even if one throws. */
async function allDone(sends: readonly Promise<boolean>[]): Promise<boolean> {
  await Promise.allSettled(sends);
  return (await Promise.all(sends)).every(Boolean);
}
