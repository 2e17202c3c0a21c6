import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import type { Chat } from '../../create-chat.js';
import { handleMailLink } from './unsubscribe-requests.js';

it('stops mail on POST alone, because programs that check mail open all links', async () => {
  const stopped: string[] = [];
  const stop = async (link: string) => {
    stopped.push(link);
    return Promise.resolve(stopped.length === 1);
  };
  const base = { chat: { mail: { stop } } as unknown as Chat };
  const server = createServer((request, response) => void handleMailLink(base, request, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const call = async (path: string, method: string) => {
    const { port } = server.address() as AddressInfo;
    const response = await fetch(`http://127.0.0.1:${port}/mail/${path}`, { method });
    return `${response.status} ${/<p>([^<]*)/.exec(await response.text())?.[1] ?? ''}`;
  };
  expect(await call('de/account.secret', 'GET')).toBe(
    '200 Keine E-Mails mehr über ungelesene Nachrichten erhalten?',
  );
  expect(stopped).toEqual([]);
  expect(await call('en/account.secret', 'POST')).toContain("200 You're unsubscribed.");
  expect(await call('en/account.secret?a=b', 'POST')).toContain('200 This link is no longer valid');
  expect(stopped).toEqual(['account.secret', 'account.secret']);
  expect(await call('en/"><script>', 'GET')).toContain('200 Stop getting emails');
  expect(await call('en/account.secret', 'PUT')).toBe('405 ');
});
