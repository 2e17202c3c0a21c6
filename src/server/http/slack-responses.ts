import type { IncomingMessage, ServerResponse } from 'node:http';
import { fieldsOf } from '../../chat/tables/stored-content.js';
import { parseJson } from '../slack/arguments.js';
import { originOf } from '../slack/origin.js';
import { responsePath } from '../slack/socket-mode/paths.js';
import { respond } from '../slack/socket-mode/responses.js';
import { answerSlack } from './slack-requests.js';
import type { SlackContext } from './slack-requests.js';
import { bodyOf } from './webhook-requests.js';

/** Answers a request to a `response_url`. */
export async function handleSlackResponse(
  context: SlackContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { call, hold } = context;
  await answerSlack(context, request, response, async () => {
    const [ticket = ''] = (request.url ?? '').slice(responsePath.length).split('?', 1);
    const body = fieldsOf(parseJson((await bodyOf(request, hold)).toString()));
    await respond({ call, origin: originOf(request, call) }, ticket, body);
    return {};
  });
}
