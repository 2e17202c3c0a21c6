import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { endpoint, type HttpContext } from '../../../rpc/http/endpoint.js';
import { calendarPath, type CalendarFeeds } from './calendar-feeds.js';

type Services = { readonly onCall: { readonly feeds: CalendarFeeds } };

export const calendarEndpoint = endpoint(calendarPath, handleCalendar);

/** Serves calendar feeds. Never throws, and never logs the path, which is a secret. */
async function handleCalendar(
  { call, log, hold }: HttpContext<Services>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const send = (status: number, text: string, headers: OutgoingHttpHeaders = {}): void => {
    hold.add(text.length);
    response.writeHead(status, {
      'content-type': 'text/plain; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
      ...headers,
    });
    response.end(text);
  };
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    send(405, 'Use GET.\n', { allow: 'GET, HEAD' });
    return;
  }
  const [path = ''] = (request.url ?? '').split('?', 1);
  const running = log.begin('CalendarFeed');
  try {
    const { feeds } = call.chat.onCall;
    const text = await call.time.apply('read', async () => {
      const feed = await feeds.find(path);
      return feed && call.limits.list(feed.accountId, async () => feeds.render(feed));
    });
    running.succeed();
    if (text === undefined) send(404, "This calendar link doesn't work. Create a new one in Holdfast.\n");
    else send(200, text, { 'content-type': 'text/calendar; charset=utf-8' });
  } catch (error) {
    running.fail(error);
    send(isRefusal(error, 'CALLS_TOO_MANY') ? 429 : 503, 'Try again later.\n', { 'retry-after': '60' });
  }
}
