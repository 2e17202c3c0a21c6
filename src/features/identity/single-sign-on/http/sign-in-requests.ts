import { randomBytes } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import type { SignIns } from '../oidc/sign-ins.js';
import { signOnReasons } from '../reasons.js';
import { serverMessages, type ServerLanguage } from '../../../../model/i18n/server-messages.js';
import { ownOrigin } from '../../../../rpc/auth/service-origin.js';
import { endpoint, type HttpContext } from '../../../../rpc/http/endpoint.js';
import { Refusal } from '../../../../rpc/refusal.js';
import type { ServerContext } from '../../../../rpc/request-context.js';
import { escapeHtml, sendPlainPage } from '../../../../rpc/http/plain-page.js';
import { bodyOf } from '../../../../rpc/http/request-body.js';
import { textSize } from '../../../../rpc/request-size.js';
import { securityHeaders } from '../../../../rpc/http/security-headers.js';
import { detourParameter, signInDetour } from './sign-in-detour.js';

type Services = { readonly signIns: SignIns };

/** Where people type the code of a program, and below it where providers send browsers and messages. */
export const signInPath = '/sign-in';

const cookieName = 'holdfast-sign-in';
/** A provider's message with its signature has some KiB. */
const maxBody = 64 * 1_024;

type Base = Pick<ServerContext<Services>, 'chat' | 'addresses'>;

export const signInEndpoint = endpoint(signInPath, handleSignIn);

/** Answers the steps of sign-ins that happen in a browser outside of the page, and the messages of providers. */
async function handleSignIn(
  { call: base, hold }: HttpContext<Services>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = '', query = ''] = (request.url ?? '').split(/\?(.*)/s, 2);
  const [, step, provider = ''] = /^\/sign-in\/(back|notice)\/([a-z0-9-]+)$/.exec(path) ?? [];
  const isPost = request.method === 'POST';
  // The language that the browser asks for first, if there is a translation.
  const language = /^\s*de\b/i.test(request.headers['accept-language'] ?? '') ? 'de' : 'en';
  const { t } = serverMessages[language];
  try {
    const bytes = isPost ? await bodyOf(request, hold, maxBody) : Buffer.alloc(0);
    await base.whileParsed(base.network, textSize(bytes), async () => {
      const body = new URLSearchParams(String(bytes));
      if (step === 'notice' && isPost) await takeNotice(base, provider, body, response);
      else if (step === 'back' && !isPost)
        await comeBack(base, provider, new URLSearchParams(query), request, response, language);
      else if (path === signInPath && isPost) await confirm(base, body, request, response, language);
      else if (path === signInPath) await ask(base, new URLSearchParams(query), request, response, language);
      else response.writeHead(path === signInPath || step ? 405 : 404).end();
    });
  } catch (error) {
    const refusal = Refusal.from(error).error;
    const content = `<p>${escapeHtml(t('signIn.failed', { reason: refusal.reason, message: refusal.message }))}</p><p><a href="/">${t('signIn.home')}</a></p>`;
    const { url, webServers } = base.addresses;
    // A program's sign-in returns to the address at which it is confirmed, and providers know only the public URL.
    // Its cookie is valid only there.
    const mayMove = step === 'back' ? cookieOf(request) === '' : url === undefined;
    const others = mayMove ? webServers : [];
    const isRepeatable = !isPost && ['STORE_UNAVAILABLE', 'SHUTTING_DOWN'].includes(refusal.reason);
    const script = isRepeatable ? signInDetour(path, query, others) : undefined;
    sendPlainPage(response, statusOf(refusal), { language, title: t('signIn.title'), content, script });
  }
}

/** Asks for the code of a program, or whether the person really wants to sign it in. */
async function ask(
  { chat, addresses }: Base,
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
  language: ServerLanguage,
): Promise<void> {
  const { t } = serverMessages[language];
  const key = cookieOf(request) || randomBytes(16).toString('base64url');
  const headers = { 'set-cookie': cookie(key, addresses) };
  const code = query.get('code') ?? '';
  const form = (content: string, method: string) =>
    `<form method="${method}" action="${signInPath}">${content}</form>`;
  if (code === '') {
    const field = `<p><label>${t('signIn.code')}<br><input name="code" autofocus autocomplete="off" autocapitalize="characters" spellcheck="false" maxlength="12"></label></p>`;
    const content = form(`${field}<button>${t('signIn.next')}</button>`, 'get');
    sendPlainPage(response, 200, { language, title: t('signIn.title'), content }, headers);
    return;
  }
  const { deviceName, address, provider } = await chat.signIns.look(code);
  const who = `<strong>${escapeHtml(deviceName || t('signIn.program'))}</strong>`;
  const hidden = [
    ['code', code],
    ['key', key],
  ].map(([name, value = '']) => `<input type="hidden" name="${name}" value="${escapeHtml(value)}">`);
  const question = `<p>${t('signIn.question', { who, address: escapeHtml(address) })}</p><p><strong>${escapeHtml(code)}</strong></p><p>${t('signIn.warning')}</p>`;
  const button = `<button>${escapeHtml(t('signIn.goOn', { provider }))}</button>`;
  sendPlainPage(
    response,
    200,
    { language, title: t('signIn.title'), content: question + form(hidden.join('') + button, 'post') },
    headers,
  );
}

/** Sends the browser to the provider. Only a form of our own can do this, because others cannot know the cookie. */
async function confirm(
  { chat, addresses }: Base,
  body: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
  language: ServerLanguage,
): Promise<void> {
  const { t } = serverMessages[language];
  const key = cookieOf(request);
  if (key === '' || body.get('key') !== key) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
  const url = await chat.signIns.confirm(body.get('code') ?? '', key, originOf(request, addresses));
  // Browsers apply `form-action` to redirects, too, so this is none.
  const href = escapeHtml(url);
  const content = `<meta http-equiv="refresh" content="0;url=${href}"><p><a href="${href}">${t('signIn.next')}</a></p>`;
  sendPlainPage(response, 200, { language, title: t('signIn.title'), content });
}

/** The provider has sent the browser back: to the page that began, or to the end for a program. */
async function comeBack(
  { chat, addresses }: Base,
  provider: string,
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
  language: ServerLanguage,
): Promise<void> {
  const { t } = serverMessages[language];
  const mayBeElsewhere = query.has(detourParameter) || addresses.url !== undefined;
  query.delete(detourParameter);
  const { code, origin = '', error } = await chat.signIns.back(provider, query, cookieOf(request));
  if (code !== undefined) {
    // To the page that began, whose origin was checked then. The code is worth nothing without the ticket that the page has.
    response.writeHead(303, {
      ...securityHeaders,
      location: `${mayBeElsewhere ? origin : ''}/#/signed-in/${code}`,
      'cache-control': 'no-store',
    });
    response.end();
    return;
  }
  if (error) throw error;
  sendPlainPage(response, 200, { language, title: t('signIn.title'), content: `<p>${t('signIn.done')}</p>` });
}

/** https://openid.net/specs/openid-connect-backchannel-1_0.html, 2.8. */
async function takeNotice(
  { chat }: Base,
  provider: string,
  body: URLSearchParams,
  response: ServerResponse,
): Promise<void> {
  const headers = { ...securityHeaders, 'cache-control': 'no-store' };
  try {
    await chat.signIns.notice(provider, body.get('logout_token') ?? '');
    response.writeHead(200, headers).end();
  } catch (error) {
    const { reason, message } = Refusal.from(error).error;
    const isWrong = reason === 'SIGN_IN_FAILED' || reason === 'SIGN_IN_PROVIDER_UNKNOWN';
    response.writeHead(isWrong ? 400 : 503, { ...headers, 'content-type': 'application/json' });
    response.end(
      JSON.stringify({ error: isWrong ? 'invalid_request' : 'server_error', error_description: message }),
    );
  }
}

function cookieOf({ headers }: IncomingMessage): string {
  return new RegExp(`(?:^|;\\s*)${cookieName}=([\\w-]{22})(?:;|$)`).exec(headers.cookie ?? '')?.[1] ?? '';
}

/** Browsers send it when a provider sends them back, but not with forms of other sites. */
function cookie(key: string, { webServers }: Base['addresses']): string {
  const secure = webServers.every((url) => url.startsWith('https:')) ? '; Secure' : '';
  return `${cookieName}=${key}; Path=${signInPath}; Max-Age=900; HttpOnly; SameSite=Lax${secure}`;
}

/** The address that the browser uses, so that it comes back there with its cookie. */
function originOf({ headers }: IncomingMessage, addresses: Base['addresses']): string | undefined {
  const host = String(headers[':authority'] ?? headers.host);
  return [headers.origin ?? '', `https://${host}`, `http://${host}`]
    .map((origin) => ownOrigin(addresses, origin))
    .find((origin) => origin !== undefined);
}

function statusOf({ code, reason }: ChatError): number {
  if (code === 'NOT_FOUND') return 404;
  return code === 'UNAVAILABLE' || code === 'INTERNAL' || reason === 'SERVER_OVERLOADED' ? 503 : 400;
}
