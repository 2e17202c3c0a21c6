import { expect, it } from 'vitest';
import type { Email, MailResult } from '../../src/features/messaging/notifications/email/mail-service.js';
import { notificationKinds } from '../../src/features/messaging/notifications/outbox/kinds.js';
import type {
  PushMessage,
  PushOutcome,
  PushServices,
} from '../../src/features/messaging/notifications/push/push-service.js';
import { drillTables } from '../../src/features/paging/drills/tables.js';
import { drillLimits } from '../../src/model/drill.js';
import type { PushPayload } from '../../src/model/push-payload.js';
import { deliver } from '../testkit/domain/outbox.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { Subscriber, password, startChat } from '../testkit/domain/test-chat.js';

const day = 86_400_000;
const operator = { kind: 'operator', name: 'root' } as const;
/** Only the test runs rounds. */
const isMyTurn = () => false;

async function start(outcomes: PushOutcome[] = [], options: Parameters<typeof startChat>[0] = {}) {
  const tokens: string[] = [];
  const pushes: (PushMessage & { readonly payload: PushPayload })[] = [];
  const bytes = new Uint8Array(1);
  const push: PushServices = {
    accepts: () => true,
    isValid: () => true,
    mayWithdraw: () => true,
    pause: () => 0,
    close: () => undefined,
    newKeyPair: () => ({ publicKey: bytes, privateKey: bytes }),
    send: async (_, message) => {
      const payload = JSON.parse(message.text) as PushPayload;
      pushes.push({ ...message, payload });
      if (payload.check?.token) tokens.push(payload.check.token);
      return Promise.resolve(outcomes.shift() ?? 'accepted');
    },
  };
  const world = await startWithKinds({ isMyTurn, push, ...options });
  await world.chat.push.subscribe(world.ann, {
    endpoint: 'https://push.example/1',
    key: bytes,
    secret: bytes,
    withText: true,
  });
  const { admin } = world.chat.drills;
  /** Each person's deliveries, as "method result count". */
  const report = async (id: string) =>
    Object.fromEntries(
      (await admin.results(operator, id)).results.map(({ username, deliveries }) => [
        username,
        deliveries.map(({ method, result, count }) => `${method} ${result} ${count}`),
      ]),
    );
  const { chat } = world;
  const sender = { round: async () => deliver(chat, chat.drills.sender) };
  const warnings = { round: async () => deliver(chat, chat.drills.warnings) };
  return { ...world, ...chat.drills, sender, warnings, tokens, pushes, report };
}

function mailServer(results: MailResult[]) {
  const emails: Email[] = [];
  const send = async (email: Email) => {
    emails.push(email);
    return Promise.resolve({ result: results.shift() ?? 'accepted', answer: '' });
  };
  return {
    emails,
    mail: { service: { send, close: () => undefined }, pages: () => ['https://chat.example'] },
  };
}

it.each([
  ['accepted', 'pushed'],
  ['gone', 'refused'],
] as const)('reports answers, and a device that is %s', async (outcome, reach) => {
  const { admin, answers, sender, clock, ann, tokens } = await start([outcome]);
  for (let i = 0; i < 2; i += 1) {
    await admin.start(operator, 'one', ['ann', '@ben']);
    await sender.round();
  }
  expect(tokens).toHaveLength(1);
  expect(await answers.pending(ann)).toEqual({ createTime: clock.now, ringSeconds: 600 });
  const answerTime = (clock.now += 7_000);
  await answers.answerWith(tokens[0] ?? '');
  clock.now += 1_000;
  await answers.answer(ann);
  const { results } = await admin.results(operator, 'one');
  expect(results.toSorted((a, b) => a.username.localeCompare(b.username))).toMatchObject([
    { reach, answerTime },
    { reach: 'noDevice', answerTime: null },
  ]);
});

it('starts one drill after downtime, even with two leaders', async () => {
  const { admin, sender, store, clock } = await start();
  const other = await startChat({ store, clock, isMyTurn });
  await admin.setSchedule(operator, { to: [], nextTime: clock.now + day, intervalDays: 1 });
  clock.now += 10 * day;
  await Promise.all([sender.round(), other.chat.drills.sender.round()]);
  await sender.round();
  expect(await admin.list(operator)).toMatchObject({ drills: [{}], schedule: { nextTime: clock.now + day } });
});

it('forgets old drills and deleted accounts', async () => {
  const { chat, admin, sender, store, clock, ben } = await start();
  for (let i = 0; i <= drillLimits.kept; i += 1, clock.now += 1) {
    await admin.start(operator, `d${i}`, ['ben']);
    if (i === 0) await sender.round();
  }
  await sender.round();
  expect(await store.count(drillTables.delivery.range('d0'))).toBe(0);
  expect(await store.count(drillTables.drill.range())).toBe(drillLimits.kept);
  expect(await store.count(drillTables.result.range('d0'))).toBe(0);
  expect(await store.count(drillTables.delivery.range('d1'))).toBe(1);
  await chat.accounts.delete(ben, { password });
  await expect.poll(async () => store.count(drillTables.result.range('d1'))).toBe(0);
  expect(await store.count(drillTables.delivery.range('d1'))).toBe(0);
});

it('warns twice, and an answer renews only a live login', async () => {
  const { answers, warnings, clock, ann, ben, tokens } = await start();
  for (const [days, count] of [
    [75, 0],
    [2, 1],
    [1, 1],
    [10, 2],
    [1, 2],
  ] as const) {
    clock.now += days * day;
    await warnings.round();
    expect(tokens).toHaveLength(count);
  }
  await answers.answerWith(tokens[1] ?? '');
  clock.now += 2 * day;
  expect(await answers.answer(ann)).toBe(false);
  await expect(answers.answer(ben)).rejects.toMatchObject({ reason: 'SESSION_EXPIRED' });
  for (const token of [...tokens, 'wrong'])
    await expect(answers.answerWith(token)).rejects.toMatchObject({ reason: 'DRILL_NOT_FOUND' });
});

it('pushes like a page, repeats for ten minutes, and can be answered for a day', async () => {
  const { chat, admin, answers, sender, clock, ann, ben, pushes, report } = await start();
  await admin.start(operator, 'one', ['ann', 'ben']);
  for (let minute = 0; minute < 15; minute += 1, clock.now += 60_000) {
    chat.live.receive({
      present: [{ accountId: ben.accountId, activeFor: 0, connectedFor: 60_000 }],
      typing: [],
    });
    await sender.round();
  }
  expect(new Set(pushes.map(({ payload }) => payload.seq)).size).toBe(5);
  expect(pushes).toMatchObject(Array.from({ length: 5 }, () => ({ urgent: true, skipsBackoff: true })));
  expect(await report('one')).toEqual({
    ann: ['push accepted 5'],
    ben: ['app accepted 5', 'push noDevice 5'],
  });
  expect(await admin.list(operator)).toMatchObject({ drills: [{ state: 'sent' }] });
  expect(await answers.pending(ann)).toMatchObject({ ringSeconds: 0 });
  clock.now += day;
  expect(await answers.pending(ann)).toBeUndefined();
});

it('takes the notification off the devices after an answer, and does not repeat it', async () => {
  const { admin, answers, sender, clock, ann, pushes } = await start();
  await admin.start(operator, 'one', ['ann']);
  const { now } = clock;
  await sender.round();
  await answers.answer(ann);
  for (let minute = 0; minute < 5; minute += 1, clock.now += 60_000) await sender.round();
  expect(pushes.map(({ payload }) => [payload.id, payload.seq])).toEqual([
    [`drill-${now}`, now + 1],
    [`drill-${now}`, 0],
  ]);
});

it('retries a push service that does not respond', async () => {
  const { admin, sender, clock, tokens, report } = await start([1_000]);
  await admin.start(operator, 'one', ['ann']);
  for (const reach of ['unreachable', 'unreachable', 'pushed', 'pushed']) {
    await sender.round();
    expect((await admin.results(operator, 'one')).results).toMatchObject([{ reach }]);
    clock.now += 500;
  }
  expect(tokens).toHaveLength(2);
  expect(await report('one')).toEqual({ ann: ['push failed 1', 'push accepted 1'] });
});

it('sends a drill that downtime has delayed, and gives up after the retries of a page', async () => {
  const { admin, sender, clock, tokens, report } = await start(Array.from({ length: 20 }, () => 1_000));
  await admin.start(operator, 'one', ['ann']);
  clock.now += day / 2;
  for (let i = 0; i < 12; i += 1, clock.now += 120_000) await sender.round();
  expect(tokens).toHaveLength(notificationKinds.drill.methods.push.most + 1);
  expect(await report('one')).toEqual({ ann: ['push failed 1', 'push givenUp 1'] });
});

it('emails once, also with a new leader, and the link answers', async () => {
  const { emails, mail } = mailServer(['accepted', 'later']);
  const { chat, admin, answers, store, clock, ben, report } = await start([], { mail });
  await chat.mail.set(ben, { address: 'ben@example.org', withText: false, language: 'en' });
  await chat.mail.confirm(ben, /\d{6,}/.exec(emails.pop()?.text ?? '')?.[0] ?? '');
  await admin.setSchedule(operator, {
    to: ['ann', 'ben'],
    nextTime: clock.now + 1,
    intervalDays: 0,
    email: true,
  });
  const next = (await startChat({ store, clock, isMyTurn, mail })).chat;
  for (const leader of [chat, chat, next]) {
    clock.now += 1_000;
    await deliver(leader, leader.drills.sender);
  }
  expect(emails).toHaveLength(2);
  const { ann: toAnn, ben: toBen } = await report((await admin.list(operator)).drills[0]?.id ?? '');
  expect(toAnn).toContain('email noAddress 1');
  expect(toBen).toEqual(['push noDevice 1', 'email failed 1', 'email accepted 1']);
  expect(await answers.redeem('wrong')).toBe(false);
  expect(await answers.redeem(/acknowledge\/(.*)\?/.exec(emails[1]?.text ?? '')?.[1] ?? '')).toBe(true);
  expect(await answers.pending(ben)).toBeUndefined();
});

it('exports email drills', async () => {
  const { chat, store } = await startChat({ isMyTurn });
  await chat.drills.admin.start(operator, 'one', [], true);
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(await exportText(copy)).toContain('"email":true');
});

it('passes quiet hours only if urgent messages do, while a warning waits for their end', async () => {
  const { chat, admin, answers, sender, warnings, clock, ann, tokens } = await start();
  clock.now += 80 * day;
  for (const reach of ['quiet', 'pushed']) {
    await chat.quiet.update(ann, { until: clock.now + day, urgent: reach === 'pushed' });
    await admin.start(operator, reach, ['ann']);
    await sender.round();
    expect((await admin.results(operator, reach)).results).toMatchObject([{ reach }]);
    expect(await answers.pending(ann)).toMatchObject({ ringSeconds: reach === 'quiet' ? 0 : 600 });
  }
  for (const count of [1, 2]) {
    await warnings.round();
    expect(tokens).toHaveLength(count);
    clock.now += day + 1;
  }
});

it('tells a device of a drill, also after a resume, and of the answer on another', async () => {
  const { chat, admin, answers, ann } = await start();
  const subscribe = async (resumeToken = '') => {
    const device = new Subscriber(chat, ann, { personal: true, resumeToken });
    await device.caughtUp();
    return device;
  };
  const told = async (device: Subscriber) =>
    device.until(({ body }) => body.type === 'listChanged' && body.list === 'drill');
  const first = await subscribe();
  const before = first.events.at(-1)?.resumeToken;
  await admin.start(operator, 'one', ['ann']);
  await told(first);
  expect((await subscribe(before)).events.map(({ body }) => body)).toContainEqual({
    type: 'listChanged',
    list: 'drill',
  });
  const second = await subscribe();
  await answers.answer(ann);
  await told(second);
});

it('neither starts nor warns while the time is in doubt (G13)', async () => {
  const { admin, sender, warnings, clock, tokens } = await start([], {
    context: { confirmedNow: () => undefined },
  });
  await admin.setSchedule(operator, { to: [], nextTime: clock.now + day, intervalDays: 0 });
  clock.now += 80 * day;
  await Promise.all([sender.round(), warnings.round()]);
  expect([tokens, (await admin.list(operator)).drills]).toEqual([[], []]);
});

it('repeats a warning by email until the mail server accepts it', async () => {
  const { emails, mail } = mailServer(['accepted', 'later']);
  const { chat, warnings, clock, ben } = await start([], { mail });
  await chat.mail.set(ben, { address: 'ben@example.org', withText: false, language: 'en' });
  await chat.mail.confirm(ben, /\d{6,}/.exec(emails.pop()?.text ?? '')?.[0] ?? '');
  clock.now += 80 * day;
  for (let i = 0; i < 3; i += 1, clock.now += 3_600_000) await warnings.round();
  expect(emails).toHaveLength(2);
  expect(emails[1]).toEqual(emails[0]);
  expect(emails[0]?.text).toContain('https://chat.example');
});
