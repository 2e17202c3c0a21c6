import { expect, it, vi } from 'vitest';
import type { MailResult } from '../features/notifications/email/mail-service.js';
import { DeliveryHealth } from './delivery-health.js';

it('reports email that keeps failing, until one is accepted', async () => {
  let now = 0;
  let result: MailResult = 'down';
  const health = new DeliveryHealth('beta', () => now);
  const mail = health.watchMail({ send: () => Promise.resolve({ result, answer: '' }), close: vi.fn() });
  const send = async (next: MailResult): Promise<string[]> => {
    [result, now] = [next, now + 60_000];
    await mail.send({ to: 'ann@example.org', subject: '', text: '' });
    return health.conditions.map(({ id }) => id);
  };
  expect([await send('down'), await send('refused'), await send('down')]).toEqual([[], [], []]);
  expect([await send('down'), await send('later')]).toEqual([['MAIL_FAILING'], ['MAIL_FAILING']]);
  expect(await send('accepted')).toEqual([]);
});
