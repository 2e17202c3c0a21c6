import { connect } from 'node:net';
import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { pagingPath } from '../../src/adapters/phones/callback-origins.js';
import type { CallbackReceiver } from '../../src/adapters/phones/callback-receiver.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { scimPath } from '../../src/model/scim.js';
import { ParsedRequests } from '../../src/rpc/limits/parsed-requests.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import { responsePath } from '../../src/transport/slack/socket-mode/paths.js';
import { connect as connectApi, withToken } from '../testkit/client/api-client.js';
import { signUp } from '../testkit/client/chat-user.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const mebibyte = 1_024 * 1_024;
const alertmanager = { 'user-agent': 'Alertmanager/0.25.0' };

/** Small on the wire, and large when parsed. */
function nested(fields: object, depth = 10_000): string {
  return `${JSON.stringify(fields).slice(0, -1)},"x":${'['.repeat(depth)}${']'.repeat(depth)}}`;
}

function event(token: string): object {
  return { routing_key: token, event_action: 'trigger', payload: { summary: 'db1', severity: 'critical' } };
}

function poster(webAddress: string) {
  return async (path: string, body: string | Buffer, headers: object = {}) => {
    const response = await fetch(webAddress + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: new Uint8Array(Buffer.from(body)),
    });
    await response.arrayBuffer();
    return response;
  };
}

/** Another sender takes all the memory for large requests, until `release`. */
async function start() {
  const world = await startBotWorld();
  const parsed = new ParsedRequests(2 * mebibyte);
  const limits = new RequestLimits(defaultLimits, Date.now, undefined, parsed);
  const pagingReceiver = { receive: async () => Promise.resolve({ status: 200, text: '' }) };
  const ports = await openPorts(() => world.chat, {
    limits,
    pagingReceiver: pagingReceiver as unknown as CallbackReceiver,
  });
  const { token } = await world.addBot('app', 'write');
  const release = await parsed.begin('other', { bytes: mebibyte, cost: mebibyte });
  const run = vi.spyOn(parsed, 'run');
  return { ...world, ...ports, parsed, token, release, run, post: poster(ports.webAddress) };
}

it('parses a costly body at each entry point only when there is memory, and serves small ones meanwhile', async () => {
  const { chat, id, ann, address, parsed, token, release, run, post } = await start();
  const bearer = { authorization: `Bearer ${token}` };
  const scim = { authorization: `Bearer ${await chat.scim.access.createToken({ operator: 'root' })}` };
  const getAccount = '/holdfast.v1.AccountService/GetAccount';
  const form = 'a&'.repeat(10_000);
  const seqs = Array.from({ length: 10_000 }, () => 1n);
  let ended = 0;
  const all = [
    ...[
      post(`/hooks/${token}`, nested({ text: 'JSON' })),
      post(`/hooks/${token}`, `payload=${encodeURIComponent(nested({ text: 'form' }))}`),
      post('/v2/enqueue', nested(event(token))),
      post('/v2/alerts', nested({ message: 'db2' }), { authorization: `GenieKey ${token}` }),
      post('/slack/api/auth.test', nested({ token })),
      post(`${responsePath}gone`, nested({ text: 'a' })),
      post(`${scimPath}/Users`, nested({ userName: 'cat' }), scim),
      post(pagingPath, form),
      post('/sign-in/none', form),
      post(getAccount, nested({ username: 'ann' }), bearer),
      post(getAccount, gzipSync(nested({ username: 'ann' })), { ...bearer, 'content-encoding': 'gzip' }),
      post(getAccount, nested({ username: 1 }), bearer),
    ].map(async (response) => (await response).status),
    connectApi(address)
      .messages.getMessages({ conversationId: id, seqs }, withToken(token))
      .catch(() => 400),
  ].map(async (outcome) => outcome.finally(() => (ended += 1)));
  await eventually('all wait', () => run.mock.calls.length === all.length);

  expect((await post('/v2/enqueue', JSON.stringify(event(token)))).status).toBe(202);
  expect((await post(getAccount, '{"username":"ann"}', bearer)).status).toBe(200);
  expect(ended).toBe(0);
  release();
  expect(await Promise.all(all)).toEqual([200, 200, 202, 202, 200, 400, 201, 200, 404, 200, 200, 400, 400]);
  await eventually('nothing is reserved', () => parsed.bytes === 0);
  expect((await chat.notices.list(ann)).map(({ kind }) => kind)).not.toContain('alert-refused');
});

it.each([
  ['a webhook', 503],
  ['the Events API', 429],
])('tells the sender to %s to retry after too long a wait, and tells the owners', async (name, status) => {
  const { chat, ann, token, run, post } = await start();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const path = name === 'a webhook' ? `/hooks/${token}` : '/v2/enqueue';
  const waiting = post(path, nested(event(token)), alertmanager);
  await expect.poll(() => run.mock.calls.length, { timeout: 10_000 }).toBe(1);
  await vi.advanceTimersByTimeAsync(20_000);
  const response = await waiting;
  expect([response.status, response.headers.get('retry-after')]).toEqual([status, '1']);
  expect(await chat.notices.list(ann)).toMatchObject([{ kind: 'alert-refused' }]);
});

it('reserves nothing for a body that is still arriving', async () => {
  const { webAddress, limits, parsed, token, release } = await start();
  release();
  const socket = connect(Number(new URL(webAddress).port), '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  socket.write(`POST /hooks/${token} HTTP/1.1\r\nhost: a\r\ncontent-length: 900000\r\n\r\n`);
  socket.write('['.repeat(500_000));
  await eventually('the bytes have arrived', () => limits.memory.bytes > 500_000);
  expect(parsed.bytes).toBe(0);
});

it('survives floods of large groups and of nested JSON with a heap of 256 MB', async () => {
  const env = { NODE_OPTIONS: '--max-old-space-size=256' };
  const server = await ServerProcess.start(await temporaryFolder(), { env });
  const { token: session } = await signUp([server.address], 'ann');
  const rpc = async <T>(method: string, body: object) => {
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${session}` };
    const init = { method: 'POST', headers, body: JSON.stringify(body) };
    return (await (await fetch(`${server.webAddress}/holdfast.v1.${method}`, init)).json()) as T;
  };
  const { conversation } = await rpc<{ conversation: { id: string } }>('ConversationService/CreateGroup', {
    title: 'Ops',
    clientGroupId: 'ops',
  });
  const { token } = await rpc<{ token: string }>('IntegrationService/CreateIntegration', {
    conversationId: conversation.id,
    name: 'tool',
  });
  const post = poster(server.webAddress);
  const alerts = Array.from({ length: 1_700 }, (_, i) => ({
    labels: { instance: `host-${i}` },
    annotations: { description: 'd'.repeat(400) },
  }));
  const groupOf = (i: number) => JSON.stringify({ status: 'firing', groupKey: `rule-${i}`, alerts });
  for (const bodyOf of [groupOf, () => nested({ text: 'a' }, 99_000)]) {
    const all = Array.from({ length: 100 }, async (_, i) => post(`/hooks/${token}`, bodyOf(i), alertmanager));
    const statuses = (await Promise.all(all)).map(({ status }) => status);
    // On a busy machine, the last ones wait too long.
    expect(new Set(statuses.filter((status) => status !== 503))).toEqual(new Set([200]));
  }
  expect((await post('/v2/enqueue', JSON.stringify(event(token)))).status).toBe(202);
}, 180_000);
