import { onTestFinished } from 'vitest';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { unary } from '../../src/rpc/route.js';
import { RawExchange, frameOf, type ExchangeTransportName } from '../testkit/client/raw-exchange.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { openPorts, type PortOptions } from '../testkit/server/chat-ports.js';
import { uncheckedSession } from '../testkit/server/stub-policy.js';

export const { sendMessage, subscribe } = MessageService.method;
export const { getAccount } = AccountService.method;

export function toBen(text: string) {
  return { target: { case: 'username' as const, value: 'ben' }, text, clientMessageId: text };
}

/** A chat of ann and ben on both ports. Its exchanges are ann's. */
export async function startService(transport: ExchangeTransportName, options: PortOptions = {}) {
  const started = await startChat();
  const { chat, clock, join } = started;
  const otherDevice = await join('ann');
  await join('ben');
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: '' });
  const authorization = `Bearer ${token}`;
  const node = { chat: () => chat };
  const ports = await openPorts(() => node.chat(), { now: () => clock.now, ...options });
  const open = (headers?: Record<string, string>) =>
    RawExchange.open(transport, ports, authorization, headers);
  return { ...started, ...ports, node, otherDevice, authorization, open };
}

/** A route whose calls last until `release`. */
export function heldCalls() {
  const started: number[] = [];
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  onTestFinished(() => release());
  const route = unary(getAccount, 'read', uncheckedSession, async (_, { username }) => {
    started.push(Number(username));
    await released;
    return {};
  });
  const frame = (id: number, bytes = 0) => frameOf(id, getAccount, { username: `${id}`.padEnd(bytes) });
  return { routes: [route], started, release, frame };
}

/** Skips the items of a stream. */
export async function endOf(exchange: RawExchange, id: number): Promise<string> {
  for (;;) {
    const { more, error, closing } = await exchange.next(id);
    if (!more) return closing ? 'no response' : (error?.reason ?? 'OK');
  }
}

export function range(length: number): number[] {
  return Array.from({ length }, (_, i) => i);
}
