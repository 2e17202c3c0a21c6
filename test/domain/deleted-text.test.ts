// G8 for every queue and derived row. Messages with a marker fill them while all outside services are down.
import { expect, it, vi } from 'vitest';
import type { ChatOptions } from '../../src/features/create-chat.js';
import { kindOf } from '../../src/data/backup/backup-kind.js';
import type { QueuedEventRecord } from '../../src/features/integrations/bots/event-queue/bot-event-tables.js';
import type { Store } from '../../src/storage/kv/store.js';
import { joinAs, operator } from '../testkit/domain/admin.js';
import { hour, minute } from '../testkit/domain/bots.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { incidentCalls } from '../testkit/domain/incidents.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { any, startUrgent, step } from '../testkit/domain/urgent-group.js';

const marker = 'regretted';
const patience = { timeout: 10_000 };

/** Push services, a mail server, a receiver of hooks and an SMS provider. While they are down, they ask for a retry. */
class Outside {
  isDown = false;
  /** Every attempt, as the service's name and what it was sent. */
  readonly attempts: { readonly service: string; readonly text: string }[] = [];
  readonly providers = new FakeProviders();

  readonly options: ChatOptions = {
    paging: this.providers,
    mail: {
      pages: () => ['https://a.example'],
      patience: minute,
      interval: 5,
      service: {
        close: () => undefined,
        send: async (email) =>
          this.take('email', email, { result: this.isDown ? 'down' : 'accepted', answer: '' }),
      },
    },
    push: {
      accepts: () => true,
      newKeyPair: () => ({ publicKey: new Uint8Array(1), privateKey: new Uint8Array(1) }),
      isValid: () => true,
      mayWithdraw: () => true,
      pause: () => 0,
      close: () => undefined,
      send: async (_, { text }) => this.take('push', text, this.isDown ? 30_000 : 'accepted'),
    },
    hooks: {
      interval: 5,
      caller: {
        accepts: () => true,
        call: async ({ url, body }) => {
          const answer = { status: this.isDown ? 503 : 200, problem: '', wait: 0, type: '', body: '' };
          return this.take(new URL(url).hostname, body, answer);
        },
      },
    },
  };

  constructor() {
    const send = this.providers.send.bind(this.providers);
    vi.spyOn(this.providers, 'send').mockImplementation(async (page) =>
      this.take('sms', page, this.isDown ? { status: 'temporary', cause: 'down' } : await send(page)),
    );
  }

  /** The services that have been sent this text. */
  servicesWith(text: string): readonly string[] {
    return [...new Set(this.attempts.flatMap((one) => (one.text.includes(text) ? one.service : [])))].sort();
  }

  private async take<const T>(service: string, sent: unknown, answer: T): Promise<T> {
    this.attempts.push({ service, text: JSON.stringify(sent) });
    return Promise.resolve(answer);
  }
}

/** The kinds of rows that have the marker in their key or value. */
async function kindsWithMarker(store: Store): Promise<readonly string[]> {
  const { results } = await store.read([{ start: Uint8Array.of(0), end: Uint8Array.of(255) }]);
  const found = results.flat().filter(({ key, value }) => Buffer.concat([key, value]).includes(marker));
  return [...new Set(found.map(({ key }) => kindOf(key)?.table.name ?? Buffer.from(key).toString()))].sort();
}

/** Ben, a bot and an integration write in Ann's channel. Cat is notified in every way, and uses the messages. */
async function fillQueues() {
  const outside = new Outside();
  const retention = { first: 1, interval: 20, maxAge: 2 * hour };
  const world = await startUrgent({ ...outside.options, retention, isMyTurn: () => true });
  const { chat, clock, ann, ben, cat, dan, id: conversationId } = world;
  await joinAs(world, 'olga', 'owner');
  const keys = { key: new Uint8Array(65), secret: new Uint8Array(16) };
  await chat.push.subscribe(cat, { endpoint: 'https://push.example/cat', ...keys, withText: true });
  await chat.mail.set(cat, { address: 'cat@example.org', withText: true, language: 'en' });
  await chat.mail.confirm(cat, /code is (\d+)/.exec(outside.attempts.at(-1)?.text ?? '')?.[1] ?? '');
  await chat.pagingAdmin.update(operator, { withText: true });
  const phone = await chat.contactMethods.add(cat, { kind: 'sms', address: '+15550100123', delaySeconds: 0 });
  await chat.contactMethods.verify(cat, phone, outside.providers.lastCode);

  const named = { conversationId, name: 'deploy' };
  await chat.bots.create(ann, named);
  const { token } = await chat.bots.createToken(ann, { ...named, scope: 'write', label: '' });
  const bot = await chat.sessions.authenticate(token);
  for (const kind of ['messages', 'changes', 'buttons', 'escalations'] as const) {
    const settings = { url: `https://${kind}/`, events: [kind], command: '', withBots: true };
    const { hook } = await chat.bots.createHook(ann, { ...named, ...settings });
    if (kind === 'escalations') await world.setPolicy({ steps: [{ ...step, hookId: hook.id }] });
  }
  const queue = chat.botEvents.queue(bot);
  await queue.start();
  const integration = await chat.integrations.create(ann, { conversationId, name: 'tool' });
  outside.isDown = true;

  const [asBen, asBot] = [
    new ThreadCalls(chat, ben, conversationId),
    new ThreadCalls(chat, bot, conversationId),
  ];
  const buttons = [{ id: 'go', label: `${marker} label`, value: `${marker} value` }];
  const root = await asBen.send(`${marker} root @cat`, { title: `${marker} title` });
  const page = await asBen.send(`${marker} page @cat`, { content: any });
  const offer = await asBot.send(`${marker} offer`, { content: { type: 'buttons', buttons } });
  const answer = await asBen.answer(root.seq, `${marker} answer @cat`);
  const alertSeq = await chat.webhooks.post(await chat.sessions.authenticate(integration.token), {
    payload: { text: `${marker} alert` },
  });
  const seqs = [root.seq, page.seq, offer.seq, answer.seq, alertSeq];
  await chat.presses.press(cat, { conversationId, seq: offer.seq, buttonId: 'go', clientPressId: 'p' });
  await chat.changes.edit(ben, {
    conversationId,
    seq: root.seq,
    text: `${marker} edit @cat`,
    clientEditId: 'e',
  });
  await chat.changes.edit(bot, {
    conversationId,
    seq: offer.seq,
    text: 'Done',
    clientEditId: 'e',
    content: { type: 'buttons', buttons: [] },
  });
  const later = clock.now + 30 * minute;
  for (const seq of seqs) {
    await chat.reminders.set(cat, { conversationId, seq, remindTime: later });
    await chat.saved.save(cat, { conversationId, seq, remove: false });
    await chat.changes.pin(ann, { conversationId, seq, remove: false });
    await chat.reports.report(cat, { conversationId, seq, reason: 'rude' });
  }
  const reply = { id: 'reply', target: { conversationId }, text: 'I agree', replyTo: root.seq };
  await chat.scheduled.schedule(dan, { ...reply, sendTime: later });
  await incidentCalls(chat).declare(ann, { alert: { conversationId, seq: page.seq } });

  const events: QueuedEventRecord[] = [];
  for (let taken = await queue.take(); taken; taken = await queue.take()) events.push(...taken);
  clock.now += 2 * minute;
  await expect
    .poll(() => outside.servicesWith(marker), patience)
    .toEqual(['buttons', 'changes', 'email', 'escalations', 'messages', 'push', 'sms']);
  /** What a bot gets through the API and through its event queue. */
  const offered = async (): Promise<string> => {
    const asked = [chat.presses.list(bot), ...events.map(async (event) => queue.read(event))];
    return JSON.stringify(await Promise.allSettled(asked));
  };
  expect(await offered()).toContain(`${marker} value`);
  return { ...world, conversationId, outside, bot, buttons, seqs, offered };
}

type World = Awaited<ReturnType<typeof fillQueues>>;

async function postReply({ chat, bot, cat, conversationId, buttons }: World): Promise<string> {
  const post = { conversationId, accountId: cat.accountId, text: marker, buttons, clientReplyId: 'r' };
  const { id } = await chat.ephemeral.post(bot, post);
  await chat.presses.press(cat, { conversationId, ephemeralId: id, buttonId: 'go', clientPressId: 'q' });
  return id;
}

const deletions: Record<string, (world: World) => Promise<unknown>> = {
  async 'the messages are deleted'(world) {
    const { chat, ann, bot, cat, conversationId, seqs } = world;
    await chat.ephemeral.dismiss(bot, { id: await postReply(world), accountId: cat.accountId });
    await chat.messages.delete(ann, { conversationId, seqs, forEveryone: true });
  },
  async 'the messages expire'({ chat, clock, ann, conversationId, seqs }) {
    // Retention keeps a message while it rings.
    for (const { seq } of await chat.escalations.list())
      await chat.urgent.resolve(ann, { conversationId, seq });
    clock.now += 2 * hour;
    const isKept = async () =>
      (await chat.changes.get(ann, { conversationId, seqs })).some((one) => !one.deleted);
    await expect.poll(isKept, patience).toBe(false);
  },
  async 'the channel is deleted'(world) {
    await postReply(world);
    await world.chat.groups.delete(world.ann, world.conversationId);
  },
  async 'their senders are deleted with their messages'(world) {
    await postReply(world);
    for (const username of ['ben', 'deploy[bot]', 'tool[bot]'])
      await world.chat.administration.delete(operator, { username, freeName: true, erase: true });
  },
};

it.each(Object.entries(deletions))('no queue or row keeps text after %s (G8)', async (_, remove) => {
  const world = await fillQueues();
  const { chat, store, clock, outside } = world;
  // Earlier versions, messages, requests to integrations, and presses.
  expect(await kindsWithMarker(store)).toEqual(['cf', 'cm', 'uinr', 'uip']);
  await remove(world);
  // Attempts that had begun before the deletion end here.
  await chat.outbox.round();
  outside.attempts.length = 0;
  outside.isDown = false;
  expect(await world.offered()).not.toContain(marker);

  for (const minutes of [1, 10, 20, 30]) {
    clock.now += minutes * minute;
    await chat.scheduler.round();
    await chat.reminderJob.round();
    await chat.outbox.round();
  }
  await chat.alertTimers.advance();
  await expect.poll(async () => kindsWithMarker(store), patience).toEqual([]);
  expect(outside.servicesWith(marker)).toEqual([]);
});
