import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { RequestMemory } from '../../../rpc/limits/request-memory.js';
import { RequestLog } from '../../../rpc/request-log.js';
import { handleScim } from './scim-requests.js';

it('refuses each provider in the way that makes it retry, while the store is unavailable', async () => {
  const time = { apply: async () => Promise.reject(new ChatError('STORE_UNAVAILABLE')) };
  const call = { chat: {}, time } as unknown as Parameters<typeof handleScim>[0]['call'];
  const [log, hold] = [new RequestLog(pino({ level: 'silent' })), new RequestMemory().begin(undefined)];
  const server = createServer((request, response) => void handleScim({ call, log, hold }, request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const refusalFor = async (userAgent: string) => {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/scim/v2/Users`;
    const { status, headers } = await fetch(url, { headers: { 'user-agent': userAgent } });
    return [status, headers.get('retry-after')];
  };
  expect(await refusalFor('Okta SCIM Client 1.0.0')).toEqual([429, '10']);
  expect(await refusalFor('authentik')).toEqual([503, '10']);
});
