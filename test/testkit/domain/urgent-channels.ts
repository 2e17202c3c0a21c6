import { expect } from 'vitest';
import { HookPost } from '../../../src/adapters/outgoing-hooks/hook-post.js';
import { PushPost } from '../../../src/adapters/push/push-post.js';
import { WebPush } from '../../../src/adapters/push/web-push.js';
import { SmtpMail } from '../../../src/adapters/smtp/smtp-mail.js';
import type { Caller } from '../../../src/chat/context/types.js';
import type { Email } from '../../../src/features/messaging/notifications/email/mail-service.js';
import type { PushPayload } from '../../../src/model/push-payload.js';
import { MailServer } from '../external/mail-server.js';
import { PushService, type PushDevice } from '../external/push-service.js';
import { Receiver } from './bots.js';
import { silentLogger, startChat } from './test-chat.js';
import { hour, startUrgent } from './urgent-group.js';

const allowed = ['127.0.0.1'];

export function urgentPushes({ pushed }: PushDevice): PushPayload[] {
  return pushed.map(({ payload }) => payload).filter(({ urgent }) => urgent !== undefined);
}

/** What the device was told, in order. */
export function heard(device: PushDevice): string {
  return urgentPushes(device)
    .map(({ seq }) => (seq === 0 ? 'end' : 'ring'))
    .join();
}

/** The group of `startUrgent` on a leader with all channels, none of which times out. */
export async function startChannels() {
  const [service, mail, gateway] = await Promise.all([
    PushService.start(),
    MailServer.start(),
    Receiver.start(),
  ]);
  /** Emails wait for the gate. */
  const outbox = { begun: 0, gate: Promise.resolve() };
  const options = (isMyTurn: () => boolean) => {
    const poster = new PushPost({ contact: 'mailto:admin@example.org', allowed, patience: hour });
    const smtp = new SmtpMail({ ...mail.settings, patience: hour });
    const send = async (email: Email) => {
      outbox.begun += 1;
      await outbox.gate;
      return smtp.send(email);
    };
    const pages = () => ['https://a.example', 'https://b.example'];
    return {
      pages,
      isMyTurn,
      push: new WebPush({ poster, allowed, elapsed: () => performance.now(), logger: silentLogger }),
      mail: { service: { send, close: () => smtp.close() }, pages, patience: 100 * hour, interval: hour },
      hooks: { caller: new HookPost(allowed, hour) },
    };
  };
  let leads = true;
  const world = await startUrgent(options(() => leads));
  const { chat, store, clock, ann, id } = world;
  const addPhone = async (person: Caller, withText = true) => {
    const phone = service.device(withText);
    await chat.push.subscribe(person, phone.subscription);
    return phone;
  };
  const addAddress = async (person: Caller, name: string, withText = true) => {
    await chat.mail.set(person, { address: `${name}@example.org`, withText, language: 'en' });
    await mail.received(1);
    await chat.mail.confirm(
      person,
      /Your verification code is (\d+)/.exec(mail.letters.pop()?.text ?? '')?.[1] ?? '',
    );
    mail.ids.length = 0;
    outbox.begun = 0;
  };
  const addHook = async () => {
    const named = { conversationId: id, name: 'sms' };
    await chat.bots.create(ann, named);
    const settings = { url: gateway.url, events: ['escalations'], command: '', withBots: false } as const;
    return (await chat.bots.createHook(ann, { ...named, ...settings })).hook.id;
  };
  /** Moves the clock, and waits until all that is due has been delivered. */
  const settle = async (seconds = 0) => {
    clock.now += seconds * 1_000;
    const busy = async () =>
      (await chat.escalations.list()).filter((one) => one.begun.length > 0 || one.dueTime <= clock.now);
    await expect.poll(busy).toEqual([]);
  };
  const stepDown = () => void (leads = false);
  const startLeader = async () => startChat({ store, clock, ...options(() => true) });
  return {
    ...world,
    service,
    mail,
    gateway,
    outbox,
    addPhone,
    addAddress,
    addHook,
    settle,
    stepDown,
    startLeader,
  };
}
