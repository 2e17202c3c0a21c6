import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createChallengeServer } from './challenge-server.js';

it('responds to a challenge only on connections that the limits admit', async () => {
  const admit = vi.fn();
  const keyAuthorization = vi.fn((token) => Promise.resolve(`${token}.key`));
  const server = createChallengeServer({
    url: 'https://chat.test',
    keyAuthorization,
    admit,
    elapsed: () => 0,
  });
  const port = await server.listen('127.0.0.1', 0);
  onTestFinished(() => server.close());
  const url = `http://127.0.0.1:${port}/.well-known/acme-challenge/abc`;
  const ask = () =>
    new Promise((resolve, reject) => {
      get(url, (response) => resolve(text(response))).on('error', reject);
    });

  await expect(ask()).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(admit).toHaveBeenCalledExactlyOnceWith('127.0.0.1');
  expect(keyAuthorization).not.toHaveBeenCalled();

  admit.mockReturnValue(() => undefined);
  expect(await ask()).toBe('abc.key');
});
