import { expect, it } from 'vitest';
import type { Email, MailResult } from '../../src/chat/notifications/email/mail-service.js';
import type { PushOutcome, PushServices } from '../../src/chat/notifications/push/push-service.js';
import { drillKeys } from '../../src/chat/store-keys/drill-keys.js';
import { drillLimits } from '../../src/model/drill.js';
import type { PushPayload } from '../../src/model/push-payload.js';

import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { Subscriber, password, startChat } from '../testkit/domain/test-chat.js';

const day = 86_400_000;
const operator = { kind: 'operator', name: 'root' } as const;
/** Only the test runs rounds. */
const retention = { isMyTurn: () => false };

async function start(outcomes: PushOutcome[] = [], options: Parameters<typeof startChat>[0] = {}) {
  const tokens: string[] = [];
  const bytes = new Uint8Array(1);
  const push: PushServices = {
    accepts: () => true,
    isValid: () => true,
    mayWithdraw: () => true,
    pause: () => 0,
    close: () => undefined,
    newKeyPair: () => ({ publicKey: bytes, privateKey: bytes }),
    send: async (_, { text }) => {
      const { check } = JSON.parse(text) as PushPayload;
      if (check) tokens.push(check.token);
      return Promise.resolve(outcomes.shift() ?? 'accepted');
    },
  };
  const world = await startWithKinds({ retention, push, ...options });
  await world.chat.push.subscribe(world.ann, {
    endpoint: 'https://push.example/1',
    key: bytes,
    secret: bytes,
    withText: true,
  });
  return { ...world, ...world.chat.drills, tokens };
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
  const other = await startChat({ store, clock, retention });
  await admin.setSchedule(operator, { to: [], nextTime: clock.now + day, intervalDays: 1 });
  clock.now += 10 * day;
  await Promise.all([sender.round(), other.chat.drills.sender.round()]);
  await sender.round();
  expect(await admin.list(operator)).toMatchObject({ drills: [{}], schedule: { nextTime: clock.now + day } });
});

it('forgets old drills and deleted accounts', async () => {
  const { chat, admin, sender, store, clock, ben } = await start();
  for (let i = 0; i <= drillLimits.kept; i += 1, clock.now += 1)
    await admin.start(operator, `d${i}`, ['ben']);
  await sender.round();
  expect(await store.count(drillKeys.drills())).toBe(drillLimits.kept);
  expect(await store.count(drillKeys.results('d0'))).toBe(0);
  await chat.accounts.delete(ben, { password });
  await expect.poll(async () => store.count(drillKeys.results('d1'))).toBe(0);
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

it('retries a push service that does not respond', async () => {
  const { admin, sender, tokens } = await start([1_000]);
  await admin.start(operator, 'one', ['ann']);
  for (const reach of ['unreachable', 'pushed', 'pushed']) {
    await sender.round();
    expect((await admin.results(operator, 'one')).results).toMatchObject([{ reach }]);
  }
  expect(tokens).toHaveLength(2);
});

it('passes quiet hours only if urgent messages do, while a warning waits for their end', async () => {
  const { chat, admin, sender, warnings, clock, ann, tokens } = await start();
  clock.now += 80 * day;
  for (const reach of ['quiet', 'pushed']) {
    await chat.quiet.update(ann, { until: clock.now + day, urgent: reach === 'pushed' });
    await admin.start(operator, reach, ['ann']);
    await sender.round();
    expect((await admin.results(operator, reach)).results).toMatchObject([{ reach }]);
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
  const told = async (device: Subscriber) => device.until(({ body }) => body.type === 'drillChanged');
  const first = await subscribe();
  const before = first.events.at(-1)?.resumeToken;
  await admin.start(operator, 'one', ['ann']);
  await told(first);
  expect((await subscribe(before)).events.map(({ body }) => body.type)).toContain('drillChanged');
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
  const results: MailResult[] = ['accepted', 'later'];
  const emails: Email[] = [];
  const send = async (email: Email) => {
    emails.push(email);
    return Promise.resolve({ result: results.shift() ?? 'accepted', answer: '' });
  };
  const mail = { service: { send, close: () => undefined }, pages: () => ['https://chat.example'] };
  const { chat, warnings, clock, ben } = await start([], { mail });
  await chat.mail.set(ben, { address: 'ben@example.org', withText: false, language: 'en' });
  await chat.mail.confirm(ben, /\d{6,}/.exec(emails.pop()?.text ?? '')?.[0] ?? '');
  clock.now += 80 * day;
  for (let i = 0; i < 3; i += 1) await warnings.round();
  expect(emails).toHaveLength(2);
  expect(emails[1]).toEqual(emails[0]);
  expect(emails[0]?.text).toContain('https://chat.example');
});
