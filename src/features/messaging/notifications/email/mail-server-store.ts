import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import type { Core } from '../../../../chat/chat-host.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { staffReader } from '../../../../chat/service/staff-reader.js';
import type { Actor } from '../../../../chat/service/staff.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import {
  isLoopbackHost,
  isTokenUrl,
  loginOf,
  usualMailPorts,
  type MailServer,
  type MailServerState,
  type OAuth2Secrets,
} from '../../../../model/content/mail-server.js';
import { isSender } from './mail-address.js';
import { mailTables } from './mail-tables.js';
import type { Mailer } from './mailer.js';
import { mailReasons } from './reasons.js';

/** Characters in each field, and in the password, which can be a long API key. */
const maxField = 320;
const maxPassword = 4_096;
const control = /\p{Cc}/u;

const places = [mailTables.server.at(), mailTables.serverPassword.at()] as const;

/** Reads and changes the stored mail server. It sees every reset link, so only owners may choose it. */
export class MailServerStore {
  constructor(
    private readonly core: Pick<Core, 'context' | 'service'>,
    private readonly mailer: Mailer,
  ) {}

  /** Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<MailServerState> {
    const [row, secret] = await read(staffReader(this.core.context.store, actor), places);
    const server = row?.record;
    const passwordMissing = !!server?.user && secret?.record.login !== loginOf(server);
    return { server, inFile: this.mailer.isInFile, passwordMissing };
  }

  /** An empty secret keeps the stored one. Throws SERVICE_OWNERS_ONLY, or a reason that names the wrong field. */
  async set(
    actor: Actor,
    typed: MailServer,
    typedPassword: string,
    secrets: OAuth2Secrets = {},
  ): Promise<void> {
    const hasOAuth2 = typed.tokenUrl !== undefined;
    await this.core.service.change({
      reads: places,
      apply: (tx, [old, secret]) => {
        tx.staff.requireOwner(actor);
        if (this.mailer.isInFile) throw new ChatError(mailReasons.MAIL_SERVER_IN_FILE);
        const server = {
          ...cleanServer(typed, typedPassword),
          ...cleanOAuth2(typed, typedPassword, secrets),
        };
        const login = loginOf(server);
        const kept =
          secret?.record.login === login ? secret.record : { password: '', refreshToken: undefined };
        const password = (hasOAuth2 ? pasted(secrets.clientSecret) : typedPassword) || kept.password;
        const refreshToken = pasted(secrets.refreshToken) || kept.refreshToken;
        if (server.user !== '' && password === '' && refreshToken === undefined)
          throw new ChatError(mailReasons[hasOAuth2 ? 'MAIL_CLIENT_SECRET_NEEDED' : 'MAIL_PASSWORD_NEEDED']);
        const [before, after] = [old ? describe(old.record) : '', describe(server)];
        if (before === after && password === kept.password && refreshToken === kept.refreshToken) return;
        // Nodes watch only this row, so it is also written for a new password.
        tx.put(places[0], server);
        if (server.user !== '') tx.put(places[1], { login, password, refreshToken }, { erase: true });
        else if (secret) tx.delete(secret);
        tx.log(actor, { action: 'mail-server.change', subject: server.host, before, after });
      },
    });
  }

  /** Idempotent. Throws SERVICE_OWNERS_ONLY. */
  async remove(actor: Actor): Promise<void> {
    await this.core.service.change({
      reads: places,
      apply: (tx, [old, secret]) => {
        tx.staff.requireOwner(actor);
        if (secret) tx.delete(secret);
        if (!old) return;
        tx.delete(old);
        tx.log(actor, {
          action: 'mail-server.remove',
          subject: old.record.host,
          before: describe(old.record),
        });
      },
    });
  }
}

function cleanServer(typed: MailServer, password: string): MailServer {
  const { tls } = typed;
  const [user, from] = [typed.user.trim(), typed.from.trim()];
  const host = cleanHost(typed.host);
  const port = typed.port || usualMailPorts[tls];
  if (host === undefined || port < 1 || port > 65_535) throw new ChatError(mailReasons.MAIL_HOST_INVALID);
  const isTooLong = user.length > maxField || password.length > maxPassword;
  if (isTooLong || control.test(user + password) || (user === '' && password !== ''))
    throw new ChatError(mailReasons.MAIL_LOGIN_INVALID);
  if (user !== '' && tls === 'none' && !isLoopbackHost(host))
    throw new ChatError(mailReasons.MAIL_TLS_NEEDED);
  if (from.length > maxField || control.test(from) || !isSender(from))
    throw new ChatError(mailReasons.MAIL_SENDER_INVALID);
  const url = typed.page.length <= maxField && URL.canParse(typed.page) ? new URL(typed.page) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`)
    throw new ChatError(mailReasons.MAIL_LINK_URL_INVALID);
  return { host, port, tls, user, from, page: url.origin };
}

function cleanOAuth2(
  typed: MailServer,
  password: string,
  { clientSecret, refreshToken }: OAuth2Secrets,
): Partial<MailServer> {
  const secrets = [pasted(clientSecret), pasted(refreshToken)];
  if (typed.tokenUrl === undefined) {
    if (secrets.join('') !== '') throw new ChatError(mailReasons.MAIL_TOKEN_URL_INVALID);
    return {};
  }
  const [tokenUrl, clientId, scope] = [pasted(typed.tokenUrl), pasted(typed.clientId), pasted(typed.scope)];
  if (tokenUrl.length > maxField || control.test(tokenUrl) || !isTokenUrl(tokenUrl))
    throw new ChatError(mailReasons.MAIL_TOKEN_URL_INVALID);
  const isTooLong =
    clientId.length > maxField || scope.length > maxField || secrets.some((one) => one.length > maxPassword);
  const isIncomplete = clientId === '' || typed.user.trim() === '';
  if (isTooLong || isIncomplete || password !== '' || control.test(clientId + scope + secrets.join('')))
    throw new ChatError(mailReasons.MAIL_OAUTH_INVALID);
  return { tokenUrl, clientId, scope };
}

/** Copying often adds a space or a line break. */
function pasted(text = ''): string {
  return text.trim();
}

function cleanHost(typed: string): string | undefined {
  const text = typed.trim().replace(/^\[(.*)\]$/, '$1');
  if (isIP(text) !== 0) return text;
  if (text.length > maxField || !/^[\p{L}\p{M}\p{N}_.-]+$/u.test(text)) return undefined;
  const host = domainToASCII(text);
  return /^[\w-]+(\.[\w-]+)*\.?$/.test(host) ? host : undefined;
}

/** For the audit log. */
function describe({ host, port, tls, user, from, page, tokenUrl, clientId, scope }: MailServer): string {
  const oauth2 = tokenUrl === undefined ? '' : ` token_url=${tokenUrl} client_id=${clientId} scope=${scope}`;
  return `host=${host} port=${port} tls=${tls} user=${user} from=${from} page=${page}${oauth2}`;
}
