import type { IncomingMessage, ServerResponse } from 'node:http';
import { serverMessages } from '../../../model/i18n/server-messages.js';
import { acknowledgePath } from '../../../model/push-payload.js';
import { endpoint } from '../../../rpc/http/endpoint.js';
import { sendPlainPage } from '../../../rpc/http/plain-page.js';

type Redeemer = { redeem(token: string): Promise<boolean> };
type Services = { readonly acknowledgeTokens: Redeemer; readonly drills: { readonly answers: Redeemer } };

/** A drill's link looks like a page's, so one endpoint takes both. */
export const acknowledgeEndpoint = endpoint<Services>(acknowledgePath, async ({ call }, request, response) =>
  handleAcknowledgeLink(call, request, response),
);

/** Only POST acknowledges an urgent message or a drill, because mail scanners open all links. */
export async function handleAcknowledgeLink(
  call: { readonly chat: Services },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = '', query] = (request.url ?? '').split('?', 2);
  const language = new URLSearchParams(query).get('language') === 'de' ? 'de' : 'en';
  const { t } = serverMessages[language];
  const title = t('urgent.acknowledgeButton');
  const button = `<form method="post"><button>${title}</button></form>`;
  const send = (status: number, text: string, form = ''): void =>
    sendPlainPage(
      response,
      status,
      { language, title, content: `<p>${text}</p>${form}` },
      { 'access-control-allow-origin': '*' },
    );
  if (request.method === 'GET' || request.method === 'HEAD') {
    send(200, t('urgent.request'), button);
  } else if (request.method === 'POST') {
    try {
      const { acknowledgeTokens, drills } = call.chat;
      const token = path.slice(acknowledgePath.length);
      if ((await acknowledgeTokens.redeem(token)) || (await drills.answers.redeem(token)))
        send(200, t('urgent.done'));
      else send(410, t('urgent.old'));
    } catch {
      // The store does not answer at the moment.
      send(503, t('unsubscribe.failed'), button);
    }
  } else response.writeHead(405, { allow: 'GET, HEAD, POST' }).end();
}
