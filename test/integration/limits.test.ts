import { Code, ConnectError, createClient, type Interceptor } from '@connectrpc/connect';
import { Http2SessionManager, createConnectTransport, createGrpcTransport } from '@connectrpc/connect-node';
import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect as connectTcp } from 'node:net';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { fetchMetrics } from '../../harness/metrics.js';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { ErrorInfoSchema, RetryInfoSchema } from '../../src/api/google/rpc/error_details_pb.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { connect, join, login, password, refusalOf } from '../testkit/client/api-client.js';
import { ChatUser, signUp } from '../testkit/client/chat-user.js';
import { startServer } from '../testkit/server/running-server.js';

/** Status and reason of a refused call, and whether it says after how long to try again. */
async function advised(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'not refused';
  } catch (error) {
    const { code } = error as ConnectError;
    const [info] = (error as ConnectError).findDetails(ErrorInfoSchema);
    const [retry] = (error as ConnectError).findDetails(RetryInfoSchema);
    const { seconds = 0n, nanos = 0 } = retry?.retryDelay ?? {};
    const after = Number(seconds) * 1_000 + nanos / 1e6;
    return `${Code[code]} ${info?.reason}${after > 0 ? ', later' : ''}`;
  }
}

type Server = Awaited<ReturnType<typeof startServer>>;
type Port = 'gRPC' | 'web';

/** Clients of a port, behind a proxy that says for whom it speaks. */
function through(port: Port, { address, webAddress }: Server, forwarded: string) {
  const name: Interceptor = (next) => (request) => {
    request.header.set('x-forwarded-for', forwarded);
    return next(request);
  };
  const baseUrl = port === 'web' ? webAddress : `http://${address}`;
  const sessionManager = new Http2SessionManager(baseUrl);
  onTestFinished(() => sessionManager.abort());
  const transport =
    port === 'web'
      ? createConnectTransport({ baseUrl, httpVersion: '1.1', interceptors: [name] })
      : createGrpcTransport({ baseUrl, sessionManager, interceptors: [name] });
  return {
    accounts: createClient(AccountService, transport),
    sessions: createClient(SessionService, transport),
    messages: createClient(MessageService, transport),
  };
}

it('limits calls and sends of each session, and goes on after the delay', async () => {
  // Slow rates, so that nothing comes back while the burst is used up.
  const limits = { ...noLimits, calls: { burst: 8, per_minute: 6 }, sends: { burst: 3, per_minute: 1 } };
  const { address } = await startServer({ limits });
  const client = connect(address);
  const ann = await join(client, 'ann');
  const send = (id: number) =>
    client.messages.sendMessage(
      { target: { case: 'username', value: 'ann' }, text: 'hi', clientMessageId: String(id) },
      ann,
    );
  for (let i = 0; i < 3; i += 1) await send(i);
  expect(await advised(send(3))).toBe('ResourceExhausted SENDS_TOO_MANY, later');
  for (let i = 0; i < 4; i += 1) await client.sessions.listSessions({}, ann);
  expect(await advised(client.sessions.listSessions({}, ann))).toBe(
    'ResourceExhausted CALLS_TOO_MANY, later',
  );
  // Another session of the same account has its own.
  const other = await login(client, 'ann');
  await client.sessions.listSessions({}, other);
  // One call comes back every ten seconds.
  await eventually('it is let through again', async () =>
    client.sessions.listSessions({}, ann).then(
      () => true,
      () => false,
    ),
  );
});

it('limits what all sessions of an account send together, in bytes', async () => {
  const { address } = await startServer({
    limits: { ...noLimits, sent_bytes: { burst: 100, per_minute: 1 } },
  });
  const client = connect(address);
  const ann = await join(client, 'ann');
  const ben = await join(client, 'ben');
  // Two bytes each.
  const text = 'é'.repeat(30);
  const send = (caller: object, clientMessageId: string) => {
    const target = { case: 'username' as const, value: 'ann' };
    return client.messages.sendMessage({ target, text, clientMessageId }, caller);
  };
  await send(ann, '1');
  await send(ann, '2');
  expect(await advised(send(ann, '3'))).toBe('ResourceExhausted SENDS_TOO_MANY, later');
  expect(await advised(send(await login(client, 'ann'), '4'))).toBe(
    'ResourceExhausted SENDS_TOO_MANY, later',
  );
  await send(ben, '5');
});

it('limits how many people an account lets into groups, and comes into itself', async () => {
  const { address } = await startServer({
    limits: { ...noLimits, group_additions: { burst: 4, per_minute: 1 } },
  });
  const client = connect(address);
  const { conversations } = client;
  const [ann, ben] = [await join(client, 'ann'), await join(client, 'ben')];
  await join(client, 'cleo');
  const create = (caller: object) =>
    conversations.createGroup({ title: 'Ops', usernames: ['cleo'], clientGroupId: '1' }, caller);
  const { conversation } = await create(ann);
  const conversationId = conversation?.id ?? '';
  const add = (...usernames: string[]) => conversations.addMembers({ conversationId, usernames }, ann);
  // More than is left of them, at once.
  await add('ben', 'cleo', 'ben');
  const refused = 'ResourceExhausted ADDITIONS_TOO_MANY, later';
  expect(await advised(add('ben'))).toBe(refused);
  const joining = conversations.joinGroup({ target: { case: 'conversationId', value: conversationId } }, ann);
  expect(await advised(joining)).toBe(refused);
  await create(ben);
});

it('bears with a limit: the client library sends everything, once and in order', async () => {
  const limits = { ...noLimits, sends: { burst: 2, per_minute: 600 } };
  const { address } = await startServer({ limits });
  const ben = await ChatUser.start(await signUp([address], 'ben'));
  await ben.watch();
  const ann = await ChatUser.start(await signUp([address], 'ann'));
  const texts = Array.from({ length: 12 }, (_, i) => `message ${i}`);
  for (const text of texts) await ann.say('ben', text);
  await ann.allSent();
  await eventually('ben has all', () => ben.texts().length >= texts.length);
  expect(ben.texts()).toEqual(texts);
});

it.each<Port>(['gRPC', 'web'])('limits failed logins and new accounts of one address: %s', async (port) => {
  const limits = {
    ...noLimits,
    failed_logins: { burst: 3, per_minute: 1 },
    account_creations: { burst: 2, per_minute: 1 },
  };
  const server = await startServer({ limits, trusted_proxies: ['127.0.0.0/8', 'fd00::/8'] });
  const here = through(port, server, '203.0.113.9');
  const there = through(port, server, '198.51.100.1');
  await here.accounts.createAccount({ username: 'ann', password });
  await here.accounts.createAccount({ username: 'ben', password });
  const third = { username: 'cat', password };
  expect(await advised(here.accounts.createAccount(third))).toBe(
    'ResourceExhausted ACCOUNTS_TOO_MANY, later',
  );
  await there.accounts.createAccount(third);
  for (const username of ['ann', 'ben', 'nobody']) {
    const guess = here.sessions.login({ username, password: 'a guess' });
    expect(await refusalOf(guess)).toBe('Unauthenticated CREDENTIALS_WRONG');
  }
  const right = { username: 'ann', password };
  // Another address of the same subscriber's is no way around.
  const written = through(port, server, '6.6.6.6, 203.0.113.9');
  const furtherAway = through(port, server, '6.6.6.6, 203.0.113.9:4711, [fd00::7]:80');
  for (const one of [here, written, furtherAway]) {
    expect(await advised(one.sessions.login(right))).toBe('ResourceExhausted LOGINS_TOO_MANY, later');
  }
  await there.sessions.login(right);
  // Who has not come through a proxy of ours has no say in where from.
  for (let i = 0; i < 5; i += 1) {
    const guess = there.sessions.login({ username: 'cat', password: 'a guess' });
    expect(await advised(guess)).toMatch(i < 3 ? 'CREDENTIALS_WRONG' : 'LOGINS_TOO_MANY, later');
  }
});

it.each<[Port, string, string]>([
  ['gRPC', 'grpc-timeout', '2592000S'],
  ['web', 'connect-timeout-ms', '2592000000'],
])('follows a stream whose deadline is a month away: %s, %s: %s', async (port, header, timeout) => {
  const server = await startServer({ limits: noLimits });
  await server.openSignUp();
  const client = through(port, server, '');
  await client.accounts.createAccount({ username: 'ann', password });
  const { token } = await client.sessions.login({ username: 'ann', password, deviceName: '' });
  const authorization = `Bearer ${token}`;
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const options = { headers: { authorization, [header]: timeout }, signal: stop.signal };
  const message = { target: { case: 'username' as const, value: 'ann' }, text: 'hi', clientMessageId: '1' };
  let following = false;
  for await (const { event } of client.messages.subscribe({}, options)) {
    if (event.case === 'message') return;
    if (!following) await client.messages.sendMessage(message, { headers: { authorization } });
    following = true;
  }
  throw new Error('the stream has ended');
});

it('delays who guesses the password of one account, and says for how long', async () => {
  const { address } = await startServer({ limits: noLimits });
  const client = connect(address);
  await join(client, 'ann');
  const guess = () => client.sessions.login({ username: 'Ann', password: 'a guess' });
  const wrong = 'Unauthenticated CREDENTIALS_WRONG';
  for (let i = 0; i < 4; i += 1) expect(await advised(guess())).toBe(wrong);
  let previous = Date.now();
  expect(await advised(guess())).toBe(wrong);
  // A guess that comes after the delay is compared, and doubles the delay.
  for (let delay = 1_000; ; delay *= 2) {
    const began = Date.now();
    const outcome = await advised(guess());
    if (outcome === 'ResourceExhausted LOGIN_DELAYED, later') break;
    expect(outcome).toBe(wrong);
    expect(Date.now() - previous).toBeGreaterThanOrEqual(delay);
    previous = began;
  }
});

it('limits open subscriptions of a session and of the server', async () => {
  const { address } = await startServer({ limits: { ...noLimits, session_streams: 2, streams: 3 } });
  const client = connect(address);
  const ann = await join(client, 'ann');
  const ben = await join(client, 'ben');
  const open = async (who: typeof ann) => {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    const events = client.messages.subscribe({}, { ...who, signal: stop.signal })[Symbol.asyncIterator]();
    await events.next();
    return stop;
  };
  const first = await open(ann);
  await open(ann);
  expect(await advised(open(ann))).toBe('ResourceExhausted STREAMS_TOO_MANY, later');
  await open(ben);
  expect(await advised(open(ben))).toBe('ResourceExhausted SUBSCRIPTIONS_TOO_MANY, later');
  first.abort();
  await eventually('one that has ended makes room', async () =>
    open(ben).then(
      () => true,
      () => false,
    ),
  );
});

it('closes connections that are too many, and takes others when some have ended', async () => {
  const warnings: string[] = [];
  const { address, webAddress } = await startServer(
    { limits: { ...noLimits, address_connections: 3 } },
    pino({ level: 'warn' }, { write: (line) => warnings.push(line) }),
  );
  const ports = [new URL(`http://${address}`).port, new URL(webAddress).port].map(Number);
  const open = async (port: number) => {
    const socket = connectTcp(port, '127.0.0.1');
    onTestFinished(() => void socket.destroy());
    await once(socket, 'connect');
    return socket;
  };
  const [grpc = 0, web = 0] = ports;
  const held = [await open(grpc), await open(web), await open(grpc)];
  for (const port of ports) {
    const refused = await open(port);
    refused.on('error', () => undefined);
    await once(refused.resume(), 'close');
  }
  expect(warnings.filter((line) => line.includes('limits.address_connections'))).toEqual([
    expect.stringContaining('"address":"127.0.0.1"'),
  ]);
  held[0]?.destroy();
  let metrics = '';
  await eventually('there is room again', async () => {
    const response = await fetchMetrics(webAddress).catch(() => undefined);
    metrics = (await response?.text()) ?? '';
    return response?.ok ?? false;
  });
  const [, count] = /^holdfast_refusals_total\{reason="CONNECTIONS_TOO_MANY"\} (\d+)/m.exec(metrics) ?? [];
  expect(Number(count)).toBeGreaterThanOrEqual(2);
});

it('refuses headers that are too long on both ports, and goes on', async () => {
  const { address, webAddress } = await startServer({ limits: noLimits });
  const long = { 'x-long': 'x'.repeat(1_000_000) };
  const path = `${webAddress}/holdfast.v1.SessionService/ListSessions`;
  // A client that still sends may find the connection closed before it reads the answer.
  const status = await fetch(path, { method: 'POST', headers: long }).then(
    (answer) => answer.status,
    () => 431,
  );
  expect(status).toBe(431);
  const session = connectHttp2(`http://${address}`, { maxSendHeaderBlockLength: 10_000_000 });
  onTestFinished(() => session.destroy());
  session.on('error', () => undefined);
  const stream = session.request({ ':method': 'POST', ':path': '/', ...long });
  stream.on('error', () => undefined);
  await new Promise((resolve) => stream.once('close', resolve));
  expect(stream.rstCode).not.toBe(0);
  await join(connect(address), 'ann');
});
