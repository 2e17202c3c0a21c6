import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { createConnectTransport } from '@connectrpc/connect-web';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { eventually } from '../../harness/deadline.js';
import { GrpcTransports } from '../../src/client-node/grpc-transports.js';
import { ChatClient } from '../../src/client/chat-client.js';
import type { ClientError } from '../../src/client/client-error.js';
import { ExchangeConnection } from '../../src/client/exchange/exchange-connection.js';
import { signUp } from '../testkit/client/chat-user.js';
import { shared } from '../testkit/lifetime.js';
import { HttpProxy } from '../testkit/network/http-proxy.js';
import { TcpProxy } from '../testkit/network/tcp-proxy.js';
import { startServer } from '../testkit/server/running-server.js';

type Kind = 'grpc' | 'web';

const server = shared(async () => {
  const { address, webAddress } = await startServer();
  return { grpc: address, web: webAddress.replace('http://', '') };
});
let people = 0;

async function logIn(kind: Kind, address = server()[kind], exchange = true) {
  const username = `person${(people += 1)}`;
  const { token } = await signUp([server().grpc], username);
  const transports = new GrpcTransports();
  const stop = new AbortController();
  const begin = vi.spyOn(ExchangeConnection.prototype, 'begin');
  onTestFinished(() => {
    stop.abort();
    transports.close();
    begin.mockRestore();
  });
  const client = ChatClient.create({
    servers: [kind === 'web' ? `http://${address}` : address],
    createTransport: kind === 'web' ? (baseUrl) => createConnectTransport({ baseUrl }) : transports.create,
    addresses: kind,
    exchange,
    WebSocket,
  }).as(token);
  const carried = () => begin.mock.calls.map(([method]) => method.split('/')[1]);
  const texts: string[] = [];
  const states: string[] = [];
  const watch = async () => {
    const stream = client.subscribe({ onState: ({ state }) => states.push(state) });
    const read = async () => {
      for await (const event of stream.events(stop.signal))
        if (event.type === 'message') texts.push(event.message.text);
    };
    const ended = read().catch((error: unknown) => error);
    await eventually('events are connected', () => states.includes('connected'));
    return { ended };
  };
  const openExchange = async () =>
    eventually('the exchange is open', async () => {
      await client.listSessions();
      return carried().length > 0;
    });
  const send = async (text: string, to = username) =>
    client.sendMessage({ target: { username: to }, text, clientMessageId: crypto.randomUUID() });
  return { client, token, carried, texts, states, watch, openExchange, send };
}

describe.each(['grpc', 'web'] as const)('the library on the %s port', (kind) => {
  it('carries calls and events on an exchange, until the logout', async () => {
    const { client, carried, texts, watch, openExchange, send } = await logIn(kind);
    await openExchange();
    const { ended } = await watch();
    const sent = Array.from({ length: 20 }, (_, i) => `${i}`.padEnd(i * 700, '.'));
    await Promise.all(sent.map(async (text) => send(text)));
    await eventually('all have arrived', () => texts.length === sent.length);
    expect(texts).toEqual(sent);
    expect(carried()).toEqual(expect.arrayContaining(['Subscribe', 'SendMessage']));
    await client.logOut();
    expect(await ended).toMatchObject({ sessionOver: true });
    await expect(send('late')).rejects.toMatchObject({ sessionOver: true });
  });

  it('gets the same error with and without an exchange', async () => {
    const without = await logIn(kind, undefined, false);
    await without.watch();
    const { code, reason, message } = (await without
      .send('a', 'nobody')
      .catch((error: unknown) => error)) as ClientError;
    expect(without.carried()).toEqual([]);
    const { openExchange, send } = await logIn(kind);
    await openExchange();
    await expect(send('a', 'nobody')).rejects.toMatchObject({ code, reason, message });
  });

  it('delivers a message once although its response is lost', async () => {
    const proxy = await TcpProxy.start(server()[kind]);
    onTestFinished(() => proxy.close());
    const { texts, watch, openExchange, send } = await logIn(kind, proxy.address);
    await openExchange();
    await watch();
    proxy.blockAnswers();
    const sent = send('a');
    await eventually('a response is held back', () => proxy.heldBack > 0);
    proxy.cut();
    await sent;
    await send('b');
    await eventually('both have arrived', () => texts.includes('b'));
    expect(texts).toEqual(['a', 'b']);
  });

  it('keeps a program alive for its calls, and no longer', async () => {
    const { token } = await logIn(kind);
    const program = `
      import { createConnectTransport } from '@connectrpc/connect-web';
      import { WebSocket } from 'ws';
      import { GrpcTransports } from './dist/client-node/grpc-transports.js';
      import { ChatClient } from './dist/client/chat-client.js';
      import { ExchangeConnection } from './dist/client/exchange/exchange-connection.js';
      const [addresses, address, token] = process.argv.slice(1);
      const { begin } = ExchangeConnection.prototype;
      let exchange;
      ExchangeConnection.prototype.begin = function (...call) { return begin.apply((exchange = this), call); };
      const createTransport = addresses === 'web' ? (baseUrl) => createConnectTransport({ baseUrl }) : new GrpcTransports().create;
      const client = ChatClient.create({ servers: [address], createTransport, addresses, WebSocket }).as(token);
      // Without the timers of failover, which would keep the program alive too.
      const list = () => client.extend((calls) => calls.on(address).sessions.listSessions({}, { headers: calls.headers }));
      while (!exchange) await list();
      process.on('exit', () => console.log(exchange.state));`;
    const address = kind === 'web' ? `http://${server().web}` : server().grpc;
    const { stdout } = await promisify(execFile)(process.execPath, [
      '--input-type=module',
      '-e',
      program,
      kind,
      address,
      token,
    ]);
    expect(stdout).toBe('open\n');
  });
});

it.each(['refuses', 'strips', 'holds'])(
  'shows no error behind a proxy that %s the upgrade',
  async (manner) => {
    const proxy = await HttpProxy.start(`http://${server().web}`);
    proxy.intercept = ({ headers }) => {
      if (headers.upgrade === undefined) return undefined;
      if (manner !== 'strips') return manner === 'holds' ? 'hang' : { status: 403 };
      delete headers.upgrade;
      delete headers.connection;
      return undefined;
    };
    const { carried, texts, states, watch, send } = await logIn('web', new URL(proxy.url).host);
    await watch();
    await send('a');
    await eventually('it has arrived', () => texts.length > 0);
    expect([states, carried()]).toEqual([['connected'], []]);
  },
);
