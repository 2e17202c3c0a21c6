import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { anybody } from '../../src/rpc/auth/policies.js';
import { unary } from '../../src/rpc/route.js';
import { responsePath } from '../../src/transport/slack/socket-mode/paths.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';
import { openPorts, type PortOptions } from '../testkit/server/chat-ports.js';

/** More than the buffers of a connection hold. */
const body = Buffer.alloc(16 * 1_024 * 1_024, ' ');

const patience = { timeout: 10_000 };

async function start(options: PortOptions = {}) {
  const world = await startBotWorld();
  const { webAddress, limits } = await openPorts(() => world.chat, options);
  const { token } = await world.addBot('app');
  const refusals = [
    ['POST', `/hooks/${token}`, 413, 'invalid_payload'],
    ['POST', '/hooks/gone', 404, 'no_service'],
    ['PUT', `/hooks/${token}`, 405, 'invalid_method'],
    ['POST', '/slack/api/chat.postMessage', 200, '"ok":false'],
    ['PUT', '/files/a', 401, 'unauthenticated'],
    ['POST', '/holdfast.v1.SessionService/Login', 429, 'resource_exhausted'],
    ['POST', '/holdfast.v1.SessionService/Nothing', 404, 'unimplemented'],
  ] as const;
  return { webAddress, limits, refusals, token };
}

function open(webAddress: string, method: string, path: string, headers: string) {
  const socket = connect({ port: Number(new URL(webAddress).port), host: '127.0.0.1', allowHalfOpen: true });
  onTestFinished(() => void socket.destroy());
  socket.write(
    `${method} ${path} HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\n${headers}\r\n\r\n`,
  );
  return socket;
}

describe('a client that reads only after its last byte learns why its body was refused', () => {
  // Python's urllib sends `close`, and most others keep the connection.
  it.each(['close', 'keep-alive'])('with connection: %s', async (connection) => {
    const { webAddress, refusals } = await start();
    for (const [method, path, status, word] of refusals) {
      const socket = open(
        webAddress,
        method,
        path,
        `connection: ${connection}\r\ncontent-length: ${body.length}`,
      );
      await once(socket.end(body), 'finish');
      expect(await text(socket)).toMatch(new RegExp(`^HTTP/1.1 ${status} .*${word}`, 's'));
    }
  });

  it('over HTTP/2', async () => {
    const current = await readCertificate(await makeCertificate());
    const { webAddress, refusals } = await start({ certificates: { current, onChange: () => undefined } });
    const session = connectHttp2(webAddress, { ca: current.ca, maxSessionMemory: 100 });
    onTestFinished(() => session.destroy());
    for (const [method, path, status, word] of refusals) {
      const stream = session.request({
        ':method': method,
        ':path': path,
        'content-type': 'application/json',
      });
      const [[headers]] = await Promise.all([
        once(stream, 'response') as Promise<[{ ':status': number }]>,
        once(stream.end(body), 'finish'),
      ]);
      expect([headers[':status'], stream.aborted]).toEqual([status, false]);
      expect(await text(stream)).toContain(word);
    }
  });
});

it('closes the connection of a body that does not end', async () => {
  const { webAddress, token } = await start();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const socket = open(webAddress, 'POST', `/hooks/${token}`, 'content-length: 1000000000000');
  await new Promise((resolve) => socket.write(body, resolve));
  expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 413 /);
  const ended = new Promise((resolve) => socket.resume().on('error', resolve));
  // A silent connection would be closed anyway.
  const sending = setInterval(() => socket.write(' '), 10);
  onTestFinished(() => clearInterval(sending));
  vi.advanceTimersByTime(30_000);
  await ended;
});

it.each([
  ['/v2/enqueue', 429],
  ['/slack/api/chat.postMessage', 429],
  ['/sign-in', 400],
  ['/holdfast.v1.SessionService/Login', 429],
])('counts the memory of a body that trickles to %s, and gives up on it', async (path, status) => {
  const { webAddress, limits } = await start();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const socket = open(webAddress, 'POST', path, 'content-length: 60000');
  socket.write(Buffer.alloc(30_000, ' '));
  const response = once(socket, 'data');
  await expect.poll(() => limits.memory.bytes, patience).toBeGreaterThan(30_000);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(String(await response)).toMatch(`HTTP/1.1 ${status} `);
});

it('forgets the memory of pipelined requests when their connection closes', async () => {
  const endless = async () => new Promise<never>(() => undefined);
  const routes = [unary(AccountService.method.getRegistration, 'long', anybody, endless)];
  const { webAddress, limits } = await start({ routes });
  const socket = open(webAddress, 'POST', '/holdfast.v1.AccountService/GetRegistration', 'content-length: 2');
  socket.write(`{}${'GET /healthz HTTP/1.1\r\nhost: a\r\n\r\n'.repeat(20)}`);
  await expect.poll(() => limits.memory.bytes, patience).toBeGreaterThan(100_000);
  socket.destroy();
  await expect.poll(() => limits.memory.bytes, patience).toBe(0);
});

it('parses a large body only if there is a valid token in the request', async () => {
  const { webAddress, token } = await start();
  const post = async (path: string, sent: string | Buffer) =>
    (await fetch(webAddress + path, { method: 'POST', body: new Uint8Array(Buffer.from(sent)) })).text();
  const padding = ' '.repeat(100_000);
  const forged = `hf1_${'a'.repeat(65)}`;
  for (const [path, stranger, malformed] of [
    ['/v2/enqueue', 'not a bot token', 'send JSON'],
    ['/slack/api/auth.test', 'invalid_auth', 'invalid_json'],
  ] as const) {
    expect(await post(path, `{${forged}${padding}`)).toContain(stranger);
    expect(await post(path, `{${forged} ${token}${padding}`)).toContain(malformed);
  }
  expect(await post(`${responsePath}gone`, `{${padding}`)).toContain('expired_url');
  const event = { routing_key: token, event_action: 'trigger', payload: { severity: 'info' } };
  expect(
    await post('/v2/enqueue', Buffer.from(`\ufeff${JSON.stringify(event)}${padding}`, 'utf16le')),
  ).toContain('success');
});
