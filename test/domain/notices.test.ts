import { expect, it } from 'vitest';
import type { NoticeEvent } from '../../src/features/paging/notices/notice-rows.js';
import type { Email, MailResult } from '../../src/features/messaging/notifications/email/mail-service.js';
import type {
  PushOutcome,
  PushServices,
} from '../../src/features/messaging/notifications/push/push-service.js';
import type { Caller } from '../../src/chat/context/types.js';
import { noticeTables } from '../../src/features/paging/notices/tables.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { maxNotices } from '../../src/model/notice.js';
import type { PushPayload } from '../../src/model/push-payload.js';
import { noticeConditions } from '../../src/operations/health/notice-conditions.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { operator } from '../testkit/domain/admin.js';
import { deliver } from '../testkit/domain/outbox.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';
import { hour, isMyTurn, startUrgent } from '../testkit/domain/urgent-group.js';
import { storeOver } from '../testkit/store/store-over.js';

const minute = 60_000;

/** Ann owns the channel, and has a phone and an address. Only the test runs rounds. */
async function start() {
  const pushes: (PushPayload & { readonly endpoint: string })[] = [];
  const emails: Email[] = [];
  const services = { push: new Map<string, PushOutcome>(), mail: Promise.resolve<MailResult>('accepted') };
  const push: PushServices = {
    accepts: () => true,
    isValid: () => true,
    mayWithdraw: () => true,
    pause: () => 0,
    newKeyPair: () => ({ publicKey: new Uint8Array(1), privateKey: new Uint8Array(1) }),
    send: ({ endpoint }, { text }) => {
      const outcome = services.push.get(endpoint) ?? 'accepted';
      if (outcome === 'accepted') pushes.push({ ...(JSON.parse(text) as PushPayload), endpoint });
      return Promise.resolve(outcome);
    },
    close: () => undefined,
  };
  const send = async (email: Email) => {
    const result = await services.mail;
    if (result === 'accepted') emails.push(email);
    return { result, answer: '' };
  };
  const pages = () => ['https://chat.example'];
  const options = { push, mail: { service: { send, close: () => undefined }, pages, patience: hour } };
  const world = await startUrgent(options);
  const { chat, clock, ann, id } = world;
  const addPhone = async (person: Caller, endpoint: string) =>
    chat.push.subscribe(person, {
      endpoint,
      key: new Uint8Array(1),
      secret: new Uint8Array(1),
      withText: true,
    });
  // As a browser does before it subscribes.
  await chat.push.state(ann);
  await addPhone(ann, 'ann');
  await chat.mail.set(ann, { address: 'ann@example.org', withText: true, language: 'en' });
  await chat.mail.confirm(ann, /\d{4,}/.exec(emails.pop()?.subject ?? '')?.[0] ?? '');
  const { seq } = await world.send('@cat the pump stands');
  const event: NoticeEvent = { id: 'one', kind: 'page-unreached', conversationId: id, seq };
  const round = async (wait = 0) => {
    clock.now += wait;
    // The second round sees the results of the first.
    for (let i = 0; i < 2; i += 1) await deliver(chat, chat.notices.job);
  };
  const conditions = () => noticeConditions(chat.notices.unreached).map((one) => one.id);
  return { ...world, options, services, pushes, emails, addPhone, event, round, conditions };
}

it('sends a notice once by push and email, and lists it until it is dismissed', async () => {
  const { chat, store, ann, id, event, pushes, emails, round, conditions } = await start();
  const device = new Subscriber(chat, ann, { personal: true });
  await device.caughtUp();
  const owners = await chat.notices.channelOwners(id);
  for (const wait of [0, hour]) {
    expect(await chat.notices.tell(owners, event)).toBe(true);
    await round(wait);
  }
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'notices');
  const [notice] = await chat.notices.list(ann);
  expect(notice).toMatchObject({ count: 1, urgent: true, isMember: true, message: { seq: event.seq } });
  // These are the fields that a service worker of 0.4 shows.
  const text = `${notice?.title ?? ''} · ben: @cat the pump stands`;
  expect(pushes).toMatchObject([{ sender: 'A page reached nobody', text, rings: true }]);
  expect(emails).toMatchObject([{ subject: 'Holdfast: A page reached nobody' }]);
  expect(emails[0]?.text).toContain(
    `the pump stands\nhttps://chat.example/#/conversation/${id}/${event.seq ?? 0}`,
  );
  for (const count of [1, 0])
    expect(await chat.notices.dismiss(ann, [notice?.id ?? '', '-', 'x'])).toBe(count);
  await chat.notices.tell(owners, event);
  expect([await chat.notices.list(ann), conditions()]).toEqual([[], []]);
  expect(await store.count(noticeTables.pointer.range())).toBe(0);
});

it('merges a storm into few notifications, and dismisses only what the person has seen', async () => {
  const { chat, ann, event, pushes, emails, round } = await start();
  const storm = async (name: string, length: number) =>
    Promise.all(
      Array.from({ length }, (_, i) =>
        chat.notices.tell([ann.accountId], { ...event, id: name + String(i) }),
      ),
    );
  await storm('a', 1);
  await round();
  const seen = await chat.notices.list(ann);
  for (const name of ['b', 'c', 'd']) {
    await storm(name, 333);
    await round(minute);
  }
  await round(2 * minute);
  expect([pushes.map(({ notice }) => notice?.count), emails.length]).toEqual([[1, 1_000], 2]);
  await chat.notices.dismiss(ann, [seen[0]?.id ?? '']);
  expect(await chat.notices.list(ann)).toMatchObject([{ count: 999 }]);
});

it('bounds the list without dropping an urgent notice, and sends one notification for each kind', async () => {
  const { chat, store, clock, ann, event, pushes, round } = await start();
  await chat.notices.tell([ann.accountId], event);
  clock.now += 1;
  const steps = Array.from({ length: maxNotices + 5 }, (_, i) => i + 1);
  await Promise.all(
    steps.map((step) => chat.notices.tell([ann.accountId], { ...event, kind: 'step-emptied', step })),
  );
  await round();
  expect(await store.count(noticeTables.notice.range(ann.accountId))).toBe(maxNotices);
  expect(pushes.map(({ notice }) => notice?.kind)).toEqual(['page-unreached', 'step-emptied']);
  await chat.accounts.delete(ann, { password });
  await expect.poll(async () => store.count(partitions.user.of(ann.accountId))).toBe(0);
  expect(await chat.notices.tell([ann.accountId], event)).toBe(false);
  expect(await store.count(partitions.user.of(ann.accountId))).toBe(0);
});

it('shows the text only to those who may read it, and the name only to members and admins', async () => {
  const { chat, join, dan, event, pushes, addPhone, round } = await start();
  await join('eve');
  await chat.administration.setRole(operator, { username: 'eve', role: 'owner' });
  const [eve, fay] = [await login(chat, 'eve'), await join('fay')];
  await addPhone(eve, 'eve');
  await chat.blocks.block(dan, 'ben');
  expect(await chat.notices.workspaceOwners()).toEqual([eve.accountId]);
  await chat.notices.tell([eve.accountId, fay.accountId, dan.accountId], event);
  await round();
  const lists = await Promise.all([eve, fay, dan].map(async (one) => chat.notices.list(one)));
  expect(lists.flat().map(({ title, isMember }) => [title !== undefined, isMember])).toEqual([
    [true, false],
    [false, false],
    [true, true],
  ]);
  expect(pushes).toHaveLength(1);
  expect(JSON.stringify([lists, pushes])).not.toContain('pump');
});

it('is stored on a full store, and sent by the next leader, whose push waits for no mail server', async () => {
  const { store, clock, options, services, ann, event, pushes, emails } = await start();
  const full = storeOver(store, {
    commit: async (commit) =>
      commit.reserve ? store.commit(commit) : Promise.reject(new StoreError('OUT_OF_SPACE', 'full')),
  });
  const dying = await startChat({ store: full, clock, isMyTurn, ...options });
  await dying.chat.notices.tell([ann.accountId], event);
  await dying.chat.close();
  let accept: (result: MailResult) => void = () => undefined;
  services.mail = new Promise((resolve) => (accept = resolve));
  const next = (await startChat({ store: full, clock, isMyTurn, ...options })).chat;
  const sending = deliver(next, next.notices.job);
  try {
    await expect.poll(() => pushes.length).toBe(1);
  } finally {
    accept('accepted');
  }
  await sending;
  await next.notices.job.round();
  expect([emails.length, await store.count(noticeTables.pointer.range())]).toEqual([1, 0]);
});

it('retries failing services, and raises a condition until one accepts the notice', async () => {
  const { chat, services, ann, event, pushes, emails, addPhone, round, conditions } = await start();
  await addPhone(await login(chat, 'ann'), 'tablet');
  services.push.set('ann', 1_000).set('tablet', 1_000);
  services.mail = Promise.resolve('down');
  await chat.notices.tell([ann.accountId], event);
  await round();
  expect(conditions()).toEqual([]);
  await round(minute);
  expect(conditions()).toEqual(['PAGE_UNNOTICED']);
  services.push.delete('ann');
  await round(minute);
  expect(conditions()).toEqual([]);
  services.push.clear();
  services.mail = Promise.resolve('accepted');
  for (let i = 0; i < 2; i += 1) await round(minute);
  expect([pushes.map(({ endpoint }) => endpoint), emails.length]).toEqual([['ann', 'tablet'], 1]);
});

it('raises a condition if nobody can be notified, until somebody dismisses the notice or a day is over', async () => {
  const { chat, dan, event, round, conditions } = await start();
  expect(await chat.notices.tell([dan.accountId], event)).toBe(false);
  await round();
  expect(conditions()).toEqual(['PAGE_UNNOTICED']);
  await chat.notices.dismiss(dan, [(await chat.notices.list(dan))[0]?.id ?? '']);
  await round();
  expect(conditions()).toEqual([]);
  await chat.notices.tell(await chat.notices.workspaceOwners(), { ...event, kind: 'page-unanswered' });
  await round();
  expect(conditions()).toEqual(['PAGE_UNNOTICED']);
  await round(24 * hour);
  expect(conditions()).toEqual([]);
});

it('ends the condition once every message that went unnoticed has been acknowledged', async () => {
  const { chat, cat, dan, id, send, event, round, conditions } = await start();
  const seqs = [event.seq ?? 0, (await send('@cat the second pump too')).seq];
  for (const seq of seqs) await chat.notices.tell([dan.accountId], { ...event, id: String(seq), seq });
  for (const seq of seqs) {
    await round();
    expect(conditions()).toEqual(['PAGE_UNNOTICED']);
    await chat.urgent.acknowledge(cat, { conversationId: id, seq });
  }
  await round();
  expect(conditions()).toEqual([]);
});

it('waits for the end of quiet hours, unless urgent messages come through them', async () => {
  const { chat, clock, ann, event, pushes, round } = await start();
  await chat.quiet.update(ann, { until: clock.now + hour, urgent: true, escalations: false });
  expect(await chat.notices.tell([ann.accountId], event)).toBe(true);
  expect(await chat.notices.tell([ann.accountId], { ...event, kind: 'step-emptied', step: 1 })).toBe(false);
  await round();
  expect(pushes.map(({ notice }) => notice?.kind)).toEqual(['page-unreached']);
  await round(hour);
  expect(pushes.map(({ notice }) => notice?.kind)).toEqual(['page-unreached', 'step-emptied']);
});
