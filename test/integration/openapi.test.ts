import { expect, it } from 'vitest';
import { password } from '../testkit/client/api-client.js';
import { openApi, operationOf, violations } from '../testkit/client/openapi.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it("a server's responses and errors are as OpenAPI describes them", async () => {
  const server = await ServerProcess.start(await temporaryFolder());
  const headers = new Headers({ 'content-type': 'application/json' });

  async function call(method: string, request: object, status = 200): Promise<unknown> {
    const { requestBody, responses } = operationOf(method);
    expect(violations(requestBody, request), method).toEqual([]);
    const response = await fetch(`${server.webAddress}/holdfast.v1.${method}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(request),
    });
    const body: unknown = await response.json();
    expect(response.status, method).toBe(status);
    expect(
      violations(response.ok ? responses[200] : openApi.components.responses.Error, body),
      method,
    ).toEqual([]);
    return body;
  }

  expect(await call('SessionService/ListSessions', {}, 401)).toMatchObject({
    code: 'unauthenticated',
    details: [{ debug: { reason: 'TOKEN_MISSING' } }],
  });
  await call('AccountService/CreateAccount', { username: 'ann', password });
  const { token } = (await call('SessionService/Login', { username: 'ann', password })) as { token: string };
  headers.set('authorization', `Bearer ${token}`);

  await call('MessageService/SendMessage', { username: 'ann', text: 'Hello', clientMessageId: 'first' });
  await call('MessageService/SendMessage', { username: 'ann', clientMessageId: 'empty' }, 400);
  expect(await call('MessageService/ListMessages', { username: 'ann' })).toMatchObject({
    messages: [{ seq: '1', text: 'Hello' }],
  });
  await call('ConversationService/CreateGroup', { title: 'Operations', clientGroupId: 'ops' });
  await call('ConversationService/ListConversations', {});
  await call('SessionService/ListSessions', {});
  await call('ClusterService/GetStatus', {});
});
