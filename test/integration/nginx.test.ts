import { createClient, type Interceptor, type Transport } from '@connectrpc/connect';
import { createWritableIterable } from '@connectrpc/connect/protocol';
import { Http2SessionManager, createConnectTransport, createGrpcTransport } from '@connectrpc/connect-node';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { get, request as httpsRequest } from 'node:https';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { noLimits } from '../../harness/no-limits.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { StreamService } from '../../src/api/holdfast/v1/stream_pb.js';
import { password, refusalOf, withToken } from '../testkit/client/api-client.js';
import { RawExchange, frameOf } from '../testkit/client/raw-exchange.js';
import { startNginx } from '../testkit/external/nginx.js';
import { makeCertificate } from '../testkit/server/certificates.js';
import { startServer } from '../testkit/server/running-server.js';

const portOf = (address: string) => address.slice(address.lastIndexOf(':') + 1);

/** Somebody signs up, and follows what arrives while they write to themselves. */
async function chat(transport: Transport, username: string): Promise<void> {
  const messages = createClient(MessageService, transport);
  await createClient(AccountService, transport).createAccount({ username, password });
  const login = { username, password, deviceName: 'test' };
  const caller = withToken((await createClient(SessionService, transport).login(login)).token);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const texts = ['one', 'two'];
  let following = false;
  for await (const { event } of messages.subscribe({}, { ...caller, signal: stop.signal })) {
    if (following && event.case !== 'message') continue;
    following = true;
    const text = texts.shift();
    if (text === undefined) return;
    const target = { case: 'username' as const, value: username };
    await messages.sendMessage({ target, text, clientMessageId: text }, caller);
  }
  throw new Error('the stream has ended');
}

it('is reached on both ports through the nginx of the docs, which tells where people are', async () => {
  const { cert, key, ca } = await makeCertificate();
  const server = await startServer({
    tls: { cert, key },
    trusted_proxies: ['127.0.0.1'],
    limits: { ...noLimits, failed_logins: { burst: 1, per_minute: 1 } },
  });
  const [web = 0, grpc = 0] = await freePorts(2);
  const docs = await readFile(new URL('../../docs/admin/tls.md', import.meta.url), 'utf8');
  let site = /```nginx\n([^`]*)```/.exec(docs)?.[1] ?? '';
  for (const [documented, here] of [
    ['listen 443 ', `listen 127.0.0.1:${web} `],
    ['listen 8443 ', `listen 127.0.0.1:${grpc} `],
    ['127.0.0.1:8080', `127.0.0.1:${portOf(server.webAddress)}`],
    ['127.0.0.1:8888', `127.0.0.1:${portOf(server.address)}`],
    ['/etc/ssl/alpha.example.pem', cert],
    ['/etc/ssl/alpha.example.key', key],
    ['/etc/holdfast/ca.pem', ca],
  ] as const) {
    expect(site).toContain(documented);
    site = site.replaceAll(documented, here);
  }
  await startNginx(site, web);

  const authority = { ca: await readFile(ca) };
  const sessions = (port: number) => {
    const manager = new Http2SessionManager(`https://127.0.0.1:${port}`, {}, authority);
    onTestFinished(() => manager.abort());
    return manager;
  };
  const [webSessions, grpcSessions] = [sessions(web), sessions(grpc)];
  const from = (address: string): Interceptor[] => [
    (next) => (request) => {
      request.header.set('x-forwarded-for', address);
      return next(request);
    },
  ];
  const onWeb = (address: string) =>
    createConnectTransport({
      baseUrl: webSessions.authority,
      httpVersion: '2',
      sessionManager: webSessions,
      interceptors: from(address),
    });
  const onGrpc = (address: string) =>
    createGrpcTransport({
      baseUrl: grpcSessions.authority,
      sessionManager: grpcSessions,
      interceptors: from(address),
    });
  await chat(onWeb('192.0.2.1'), 'ann');
  await chat(onGrpc('192.0.2.1'), 'ben');

  // The page sends a file in one request.
  const { token } = await createClient(SessionService, onWeb('192.0.2.1')).login({
    username: 'ann',
    password,
  });
  const content = Buffer.alloc(5_000_000, 'a');
  const { file } = await createClient(FileService, onWeb('192.0.2.1')).createFile(
    { name: 'long.txt', size: BigInt(content.length), clientFileId: 'long' },
    withToken(token),
  );
  const statusOf = async (method: string, path: string, body?: Buffer) => {
    const options = { ...authority, method, headers: { authorization: `Bearer ${token}` } };
    const request = httpsRequest(webSessions.authority + path, options).end(body);
    const [answer] = (await once(request, 'response')) as [IncomingMessage];
    return answer.resume().statusCode;
  };
  expect(await statusOf('PUT', `/files/${file?.id}?offset=0`, content)).toBe(200);
  expect(await statusOf('GET', '/metrics')).toBe(401);

  // Each exchange carries more than nginx's default limit for a request, and gets responses while it stays open.
  const call = frameOf(1, AccountService.method.getAccount, { username: 'ann' });
  const padded = { ...call, authorization: 'x'.repeat(100_000) };
  const { exchange } = await RawExchange.overWebSocket(webSessions.authority, authority);
  exchange.send({ authorization: `Bearer ${token}` });
  const requests = createWritableIterable<typeof padded>();
  const responses = createClient(StreamService, onGrpc('192.0.2.1'))
    .exchange(requests, withToken(token))
    [Symbol.asyncIterator]();
  for (let i = 0; i < 15; i += 1) {
    exchange.send(padded);
    expect(await exchange.outcome(1)).toBe('OK');
    const [response] = await Promise.all([responses.next(), requests.write(padded)]);
    expect(response.value).toMatchObject({ id: 1 });
    expect(response.value).not.toHaveProperty('error');
  }
  requests.close();
  expect((await responses.next()).done).toBe(true);

  const guess = async (transport: Transport) =>
    refusalOf(createClient(SessionService, transport).login({ username: 'ann', password: 'a guess' }));
  for (const [transport, reason] of [
    [onWeb('192.0.2.1'), 'Unauthenticated CREDENTIALS_WRONG'],
    [onGrpc('192.0.2.1'), 'ResourceExhausted LOGINS_TOO_MANY'],
    [onGrpc('192.0.2.2'), 'Unauthenticated CREDENTIALS_WRONG'],
    [onWeb('192.0.2.2'), 'ResourceExhausted LOGINS_TOO_MANY'],
  ] as const) {
    expect(await guess(transport)).toBe(reason);
  }
  const [page] = (await once(get(webSessions.authority, authority), 'response')) as [IncomingMessage];
  expect((await page.setEncoding('utf8').toArray()).join('')).toMatch(/<!doctype html>/i);
});

it('is followed through an nginx that is told nothing but where the node is', async () => {
  const { webAddress } = await startServer();
  const [port = 0] = await freePorts(1);
  await startNginx(`server { listen 127.0.0.1:${port}; location / { proxy_pass ${webAddress}; } }`, port);
  await chat(createConnectTransport({ baseUrl: `http://127.0.0.1:${port}`, httpVersion: '1.1' }), 'ann');
});
