import { describe, expect, it, vi } from 'vitest';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { maxSessionExchanges } from '../../src/transport/exchange/exchange-limits.js';
import { unary } from '../../src/rpc/route.js';
import { RawExchange, exchangeTransports, frameOf } from '../testkit/client/raw-exchange.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { uncheckedSession } from '../testkit/server/stub-policy.js';
import { getAccount, range, sendMessage, startService, toBen } from './service.js';

function unavailable(): never {
  throw new ChatError('STORE_UNAVAILABLE');
}

describe.each(exchangeTransports)('over %s', (transport) => {
  it('responds to Logout, and then ends all exchanges of that login', async () => {
    const { open, chat, otherDevice } = await startService(transport);
    const [exchange, idle] = [await open(), await open()];
    await chat.sessions.logout(otherDevice);
    await exchange.call(sendMessage, toBen('a'));
    await exchange.call(SessionService.method.logout, {});
    for (const one of [exchange, idle, await open()]) expect(await one.ended).toBe('SESSION_ENDED');
  });

  it.each(['SESSION_ENDED', 'SESSION_EXPIRED'])('ends an idle exchange with %s', async (reason) => {
    const { open, chat, store, clock, otherDevice } = await startService(transport);
    const check = vi.spyOn(chat.sessions, 'expiryOf');
    const exchange = await open();
    await expect.poll(() => check.mock.settledResults[0]?.type).toBe('fulfilled');
    if (reason === 'SESSION_EXPIRED') clock.now += 91 * 86_400_000;
    else await (await startChat({ store })).chat.sessions.revokeOthers(otherDevice);
    expect(await exchange.ended).toBe(reason);
  });

  it('serves what it can without a store, and checks the login once it has one', async () => {
    const routes = [unary(getAccount, 'read', uncheckedSession, () => Promise.resolve({}))];
    const { open, node, chat, otherDevice } = await startService(transport, { routes });
    node.chat = unavailable;
    const exchange = await open();
    exchange.send(frameOf(1, sendMessage, toBen('a')));
    expect(await exchange.outcome(1)).toBe('STORE_UNAVAILABLE');
    await chat.sessions.revokeOthers(otherDevice);
    await exchange.call(getAccount, {});
    node.chat = () => chat;
    expect(await exchange.ended).toBe('SESSION_ENDED');
  });

  it('does not say that a login from a newer history has ended', async () => {
    const { open, chat, otherDevice, webAddress, authorization } = await startService(transport);
    await chat.sessions.revokeOthers(otherDevice);
    const check = vi.spyOn(chat.sessions, 'expiryOf');
    const exchange =
      transport === 'grpc'
        ? await open({ accept: '*/*; holdfast-generation=1' })
        : (await RawExchange.overWebSocket(webAddress)).exchange;
    exchange.send({ ...frameOf(1, sendMessage, toBen('a')), authorization, generation: 1n });
    await expect.poll(() => check.mock.settledResults[0]?.type).toBe('rejected');
    expect([await exchange.outcome(1), await exchange.ping()]).toEqual(['SERVER_SUPERSEDED', 'OK']);
  });
});

it('limits the exchanges of a login', async () => {
  const { open } = await startService('grpc');
  const all = await Promise.all(range(maxSessionExchanges).map(() => open()));
  expect(new Set(await Promise.all(all.map((one) => one.ping())))).toEqual(new Set(['OK']));
  expect(await (await open()).ended).toBe('EXCHANGES_TOO_MANY');
  all[0]?.wire.halfClose?.();
  await all[0]?.ended;
  expect(await (await open()).ping()).toBe('OK');
});

it('behind a public URL, a node that is not ready ends a WebSocket whose call it cannot serve', async () => {
  const { open, node } = await startService('websocket', { url: 'http://chat.test' });
  node.chat = unavailable;
  const exchange = await open();
  exchange.send(frameOf(1, sendMessage, toBen('a')));
  expect([await exchange.outcome(1), await exchange.ended]).toEqual([
    'STORE_UNAVAILABLE',
    'STORE_UNAVAILABLE',
  ]);
});
