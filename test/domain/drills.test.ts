import { expect, it } from 'vitest';
import type { PushServices } from '../../src/chat/notifications/push/push-service.js';
import { drillKeys } from '../../src/chat/store-keys/drill-keys.js';
import { drillLimits } from '../../src/model/drill.js';
import type { PushPayload } from '../../src/model/push-payload.js';

import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { password, startChat } from '../testkit/domain/test-chat.js';

const day = 86_400_000;
const operator = { kind: 'operator', name: 'root' } as const;
/** Only the test runs rounds. */
const retention = { isMyTurn: () => false };

async function start(outcome: 'accepted' | 'gone' = 'accepted') {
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
      return Promise.resolve(outcome);
    },
  };
  const world = await startWithKinds({ retention, push });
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
  const { admin, answers, sender, clock, ann, tokens } = await start(outcome);
  for (let i = 0; i < 2; i += 1) {
    await admin.start(operator, 'one', ['ann', '@ben']);
    await sender.round();
  }
  expect(tokens).toHaveLength(1);
  expect(await answers.isPending(ann)).toBe(true);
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
