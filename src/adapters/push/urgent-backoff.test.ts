import { expect, it } from 'vitest';
import { WebPush } from './web-push.js';

it('attempts an urgent message during a back-off, unless the service has asked its device to wait (G14)', async () => {
  let response = { status: 503, wait: 0 };
  const poster = { post: () => Promise.resolve(response), close: () => undefined };
  const push = new WebPush({ poster, allowed: [], elapsed: () => 0, logger: { warn: () => undefined } });
  const keys = push.newKeyPair();
  const send = async (device: string, skipsBackoff: boolean) =>
    push.send(
      {
        endpoint: `https://push.example/${device}`,
        key: keys.publicKey,
        secret: new Uint8Array(16),
        withText: true,
      },
      { text: '{}', subject: 'a', urgent: true, lifetime: 60, skipsBackoff },
      keys,
    );
  await send('a', false);
  await send('b', false);
  response = { status: 429, wait: 60_000 };
  await send('c', false);

  response = { status: 201, wait: 0 };
  expect(await send('a', false)).toBe(60_000);
  expect(await send('a', true)).toBe('accepted');
  expect(await send('c', true)).toBe(60_000);
});
