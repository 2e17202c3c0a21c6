import { expect, it, vi } from 'vitest';
import type { MailResult } from '../../features/messaging/notifications/email/mail-service.js';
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

it("doesn't blame the node for one device's own push host while others work", async () => {
  let [now, status] = [0, 0];
  const health = new DeliveryHealth('beta', () => now);
  const push = health.watchPush({ post: () => Promise.resolve({ status, wait: 0 }), close: vi.fn() });
  const bytes = new Uint8Array();
  const post = async (endpoint: string, ...statuses: number[]): Promise<boolean> => {
    for (status of statuses) {
      now += 60_000;
      await push.post(
        { endpoint, key: bytes, secret: bytes, withText: true },
        { text: '', subject: '', urgent: false, lifetime: 1 },
        { publicKey: bytes, privateKey: bytes },
      );
    }
    return health.conditions.length > 0;
  };
  const [own, working, apple] = [
    'https://own.example',
    'https://other.example/1',
    'https://web.push.apple.com/1',
  ];
  expect([await post(`${own}/1`, 0, 0), await post(working, 201)]).toEqual([true, false]);
  expect([await post(`${own}/2`, 0, 0), await post(working, 201), await post(`${own}/1`, 201)]).toEqual([
    true,
    true,
    false,
  ]);
  expect([await post(apple, 403, 403), await post(working, 201)]).toEqual([true, true]);
});
