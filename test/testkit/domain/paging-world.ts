import { expect, onTestFinished } from 'vitest';
import type { Caller } from '../../../src/chat/context/types.js';
import type { ChatOptions } from '../../../src/features/create-chat.js';
import { newestSchema } from '../../../src/chat/store-access/schema.js';
import type { Email } from '../../../src/features/messaging/notifications/email/mail-service.js';
import type { UrgentTarget } from '../../../src/model/content/urgent.js';
import type { PushPayload } from '../../../src/model/push-payload.js';
import { joinAs } from './admin.js';
import { startChat } from './test-chat.js';
import { hour, startUrgent } from './urgent-group.js';

export const behaviors = ['works', 'refuses', 'fails', 'hangs'] as const;
export type Behavior = (typeof behaviors)[number];

/** Push services, a mail server and a gateway in memory, which know whom an urgent message has really reached. */
class Outside {
  /** By 'push NAME', 'email NAME' or 'hook'. Default: it works. */
  readonly behaviors = new Map<string, Behavior>();
  /** 'push NAME', 'email NAME' and 'hook NAME'. */
  readonly notified: string[] = [];
  /** 'KIND NAME' for each pushed notice. */
  readonly notices: string[] = [];
  /** Each push that is no page, with the name of its recipient. */
  readonly pushes: (PushPayload & { readonly to: string })[] = [];
  readonly codes = new Map<string, string>();
  onEmail: (email: Email) => unknown = () => undefined;
  hanging = 0;
  release = (): void => undefined;
  private readonly released = new Promise<void>((resolve) => (this.release = resolve));

  options(hasMail: boolean): ChatOptions {
    const key = new Uint8Array(1);
    const mail: ChatOptions['mail'] = {
      pages: () => ['https://a.example'],
      patience: 1_000 * hour,
      interval: hour,
      service: {
        close: () => undefined,
        send: async (email) => {
          const { to, text } = email;
          this.onEmail(email);
          const name = to.split('@')[0] ?? '';
          this.codes.set(name, /Your verification code is (\d+)/.exec(text)?.[1] ?? '');
          const behavior = text.includes('/acknowledge') ? await this.take(`email ${name}`) : 'works';
          return {
            result: ({ works: 'accepted', refuses: 'refused', fails: 'down' } as const)[behavior],
            answer: '',
          };
        },
      },
    };
    return {
      mail: hasMail ? mail : undefined,
      push: {
        accepts: () => true,
        newKeyPair: () => ({ publicKey: key, privateKey: key }),
        isValid: () => true,
        mayWithdraw: () => true,
        pause: () => 0,
        close: () => undefined,
        send: async ({ endpoint }, { text }) => {
          const payload = JSON.parse(text) as PushPayload;
          const { urgent, notice } = payload;
          const name = new URL(endpoint).pathname.slice(1);
          if (notice) this.notices.push(`${notice.kind} ${name}`);
          if (!urgent) this.pushes.push({ ...payload, to: name });
          if (!urgent?.token) return 'accepted';
          const behavior = await this.take(`push ${name}`);
          return ({ works: 'accepted', refuses: 'refused', fails: 1_000 } as const)[behavior];
        },
      },
      hooks: {
        caller: {
          accepts: () => true,
          call: async ({ body }) => {
            const { people } = JSON.parse(body) as { people: { username: string }[] };
            const behavior = await this.take(
              'hook',
              people.map(({ username }) => `hook ${username}`),
            );
            const status = { works: 200, refuses: 400, fails: 503 }[behavior];
            return { status, problem: '', wait: 0, type: '', body: '' };
          },
        },
      },
    };
  }

  private async take(name: string, notified = [name]): Promise<Exclude<Behavior, 'hangs'>> {
    const behavior = this.behaviors.get(name) ?? 'works';
    if (behavior === 'works') this.notified.push(...notified);
    if (behavior !== 'hangs') return behavior;
    this.hanging += 1;
    await this.released;
    return 'fails';
  }
}

/** The channel of `startUrgent` on a leader. Olga owns the workspace, and is not in the channel. The clock stands still. */
export async function startPaging({
  hasMail = true,
  schema = newestSchema,
  leads = (): boolean => true,
  paging = undefined as ChatOptions['paging'],
  context = {},
} = {}) {
  const outside = new Outside();
  const world = await startUrgent({ ...outside.options(hasMail), paging, context, isMyTurn: leads }, schema);
  onTestFinished(() => outside.release());
  const { chat, store, clock, ann, ben, cat, dan, id } = world;
  const people = { ann, ben, cat, dan, olga: await joinAs(world, 'olga', 'owner') };
  type Name = keyof typeof people;
  const addPhone = async (name: Name, behavior: Behavior = 'works') => {
    outside.behaviors.set(`push ${name}`, behavior);
    const keys = { key: new Uint8Array(65), secret: new Uint8Array(16) };
    await chat.push.subscribe(people[name], {
      endpoint: `https://push.example/${name}`,
      ...keys,
      withText: true,
    });
  };
  const addAddress = async (name: Name, behavior: Behavior = 'works') => {
    outside.behaviors.set(`email ${name}`, behavior);
    await chat.mail.set(people[name], { address: `${name}@example.org`, withText: true, language: 'en' });
    await chat.mail.confirm(people[name], outside.codes.get(name) ?? '');
  };
  const addBot = async () => {
    const named = { conversationId: id, name: 'alerts' };
    await chat.bots.create(ann, named);
    const { token } = await chat.bots.createToken(ann, { ...named, scope: 'write', label: '' });
    const settings = {
      url: 'https://sms.example/',
      events: ['escalations'],
      command: '',
      withBots: false,
    } as const;
    const { hook } = await chat.bots.createHook(ann, { ...named, ...settings });
    return { bot: await chat.sessions.authenticate(token), hookId: hook.id };
  };
  const openApp = (name: Name, node = chat) => {
    const present = [{ accountId: people[name].accountId, activeFor: 0, connectedFor: 60_000 }];
    node.live.receive({ present, typing: [] });
  };
  /** One line for each entry. */
  const timeline = async (target: UrgentTarget, reader: Caller = ben) => {
    const { entries } = await chat.urgent.timeline(reader, target, { pageSize: 200, pageToken: '' });
    return entries.map((one) => {
      const stage = one.stage === 'step' ? `step ${one.step}` : one.stage;
      if (one.type === 'action') return [one.by ?? [], one.event, one.people].flat().join(' ');
      if (one.type === 'event') return `${stage}: ${one.event}`;
      return `${stage}: ${one.username || 'gateway'} ${one.method} ${one.result}${one.count > 1 ? ` x${one.count}` : ''}`;
    });
  };
  /** The people who have a notice of this kind. */
  const told = async (kind: string) => {
    const names: string[] = [];
    for (const [name, person] of Object.entries(people))
      if ((await chat.notices.list(person)).some((one) => one.kind === kind)) names.push(name);
    return names.join();
  };
  /** Moves the clock, and waits until all that is due has been delivered. */
  const settle = async (seconds = 0) => {
    clock.now += seconds * 1_000;
    const busy = async () =>
      (await chat.escalations.list()).filter((one) => one.begun.length > 0 || one.dueTime <= clock.now);
    await expect.poll(busy).toEqual([]);
  };
  /** Skips the remaining steps and repeats. */
  const expire = async (target: UrgentTarget) => {
    for (let open = await chat.escalations.begin(target); open; open = await chat.escalations.begin(target)) {
      for (const { number } of open.begun) await chat.escalations.finish(target, number);
      clock.now = Math.max(clock.now, open.dueTime);
    }
  };
  const startNode = async (isMyTurn: () => boolean) => {
    const node = await startChat({ store, clock, ...outside.options(hasMail), paging, isMyTurn });
    onTestFinished(() => outside.release());
    return node.chat;
  };
  const helpers = { addPhone, addAddress, addBot, openApp, timeline, told, settle, expire, startNode };
  return { ...world, people, outside, ...helpers };
}
