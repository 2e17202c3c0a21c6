import type { IncomingMessage, ServerResponse } from 'node:http';
import { fieldsOf } from '../../chat/tables/stored-content.js';
import { bodyOf } from '../../rpc/http/request-body.js';
import { textSize } from '../../rpc/request-size.js';
import { parseArguments, parseJson } from './arguments.js';
import { originOf } from './origin.js';
import { responsePath } from './socket-mode/paths.js';
import { respond } from './socket-mode/responses.js';
import { Warnings } from './warnings.js';
import { answerSlack, type SlackContext } from './slack-requests.js';

/** Answers a request to a `response_url`. */
export async function handleSlackResponse(
  context: SlackContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { call, hold } = context;
  await answerSlack(context, request, response, async () => {
    const [ticket = ''] = (request.url ?? '').slice(responsePath.length).split('?', 1);
    const bytes = await bodyOf(request, hold);
    const parse = () => {
      const given = parseArguments(bytes, request.headers['content-type']).toJSON();
      return typeof given.payload === 'string' ? fieldsOf(parseJson(given.payload)) : given;
    };
    const warnings = new Warnings();
    await call.whileParsed(call.network, textSize(bytes), async () =>
      respond({ call, origin: originOf(request, call), warnings }, ticket, parse),
    );
    return warnings.addedTo({});
  });
}
