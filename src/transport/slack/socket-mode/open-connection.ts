import type { IncomingMessage } from 'node:http';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { upgradeToWebSocket } from '../../exchange/metered-websocket.js';
import type { SlackCall } from '../method.js';
import { Connection, type ConnectionContext } from './connection.js';
import { socketPath } from './paths.js';

const statuses: Partial<Record<string, string>> = {
  UNAUTHENTICATED: '401 Unauthorized',
  RESOURCE_EXHAUSTED: '429 Too Many Requests',
};

/** `apps.connections.open`. */
export async function openConnection({ call, caller, origin }: SlackCall): Promise<object> {
  const ticket = await call.chat.botEvents.issueTicket('bot-connection', caller, [origin]);
  return { url: `${origin.replace(/^http/, 'ws')}${socketPath}?ticket=${ticket}` };
}

/** Checks the ticket before the handshake. Never throws. */
export async function acceptSocketMode(
  context: Omit<ConnectionContext, 'bot' | 'origin'>,
  request: IncomingMessage,
  head: Buffer,
): Promise<void> {
  const { base, log, address } = context;
  const { socket, url = '' } = request;
  // Node.js has removed its own listener.
  socket.on('error', () => socket.destroy());
  const running = log.begin('Slack');
  try {
    const ticket = new URLSearchParams(url.slice(socketPath.length)).get('ticket') ?? '';
    const found = await base.chat.botEvents.readTicket('bot-connection', ticket);
    if (!found) throw new ChatError('SESSION_EXPIRED');
    const { bot } = found;
    const [origin = ''] = found.details;
    base.limits.call(bot.sessionId);
    if (!socket.destroyed) socket.once('close', base.limits.subscription(bot.sessionId));
    upgradeToWebSocket(request, head, (webSocket) => {
      const connection = new Connection(webSocket, base.limits.memory.begin(socket), {
        ...context,
        bot,
        origin,
      });
      void connection.run();
      return connection;
    });
    running.succeed();
  } catch (error) {
    const status = statuses[running.fail(error, () => address).error.code] ?? '503 Service Unavailable';
    socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`, () =>
      socket.destroy(),
    );
  }
}
