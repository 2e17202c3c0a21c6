import type { IncomingMessage, ServerResponse } from 'node:http';
import type { MailLanguage } from './email/mail-tables.js';
import { serverMessages } from '../../../model/i18n/server-messages.js';
import { endpoint } from '../../../rpc/http/endpoint.js';
import { sendPlainPage } from '../../../rpc/http/plain-page.js';
import type { MailStore } from './email/mail-store.js';

type Services = { readonly mail: MailStore };

/** Its path is followed by a language and what `MailStore.stop` takes. */
export const unsubscribeEndpoint = endpoint<Services>('/mail/', async ({ call }, request, response) =>
  handleMailLink(call, request, response),
);

/**
 * Answers the link in letters that stops them. Only POST does so, because programs that check mail open all links. Mail
 * programs call it when their own button is pressed (RFC 8058).
 */
export async function handleMailLink(
  call: { readonly chat: Services },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = ''] = (request.url ?? '').split('?', 1);
  const [, typed, link = ''] = /^\/mail\/(en|de)\/([\w.-]+)$/.exec(path) ?? [];
  const language: MailLanguage = typed === 'de' ? 'de' : 'en';
  const { t } = serverMessages[language];
  if (request.method === 'GET' || request.method === 'HEAD') {
    const form = `<p>${t('unsubscribe.question')}</p><form method="post"><button>${t('unsubscribe.stop')}</button></form>`;
    sendPage(response, 200, language, form);
  } else if (request.method === 'POST') {
    try {
      const done = await call.chat.mail.stop(link);
      sendPage(response, 200, language, `<p>${t(done ? 'unsubscribe.stopped' : 'unsubscribe.old')}</p>`);
    } catch {
      // The store does not answer at the moment.
      sendPage(response, 503, language, `<p>${t('unsubscribe.failed')}</p>`);
    }
  } else {
    response.writeHead(405, { allow: 'GET, HEAD, POST' }).end();
  }
}

function sendPage(response: ServerResponse, status: number, language: MailLanguage, content: string): void {
  sendPlainPage(response, status, {
    language,
    title: serverMessages[language].t('unsubscribe.title'),
    content,
  });
}
