import { expect, it } from 'vitest';
import type {
  PushOutcome,
  PushServices,
} from '../../src/features/messaging/notifications/push/push-service.js';
import { critical, startAlerts, warning } from '../testkit/domain/system-alerts.js';

it('tells whether the alert about a condition has reached anybody, also in a storm', async () => {
  const service = { outcome: 1_000 as PushOutcome };
  const key = new Uint8Array(1);
  const push: PushServices = {
    accepts: () => true,
    isValid: () => true,
    mayWithdraw: () => true,
    pause: () => 0,
    close: () => undefined,
    newKeyPair: () => ({ publicKey: key, privateKey: key }),
    send: () => Promise.resolve(service.outcome),
  };
  const { chat, clock, olga, announce } = await startAlerts({ options: { push, isMyTurn: () => true } });
  await chat.push.subscribe(olga, {
    endpoint: 'https://push.example/olga',
    key,
    secret: key,
    withText: true,
  });
  // The last one shares a page.
  const conditions = [warning('W'), ...['A', 'B', 'C', 'D'].map((id) => critical(id))];
  const states = async () => {
    clock.now += 100;
    return (await chat.systemAlerts.deliveries(conditions)).join(' ');
  };
  expect(await states()).toBe('pending pending pending pending pending');
  await announce(...conditions);
  await expect.poll(states).toBe('posted undelivered undelivered undelivered undelivered');
  service.outcome = 'accepted';
  await expect.poll(states).toBe('posted delivered delivered delivered delivered');
});
