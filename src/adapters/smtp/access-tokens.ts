import type { OAuth2Settings } from '../../features/messaging/notifications/email/mail-service.js';
import type { Detour } from '../outbound-http/dial.js';
import { requestUrl, type UrlResponse } from '../outbound-http/request-url.js';
import type { SavedTokens } from './token-file.js';

const maxResponseLength = 65_536;
/** Seconds for which a token counts as valid if the response does not say. */
const defaultLifetime = 600;
/** Part of its lifetime after which a token is renewed. */
const renewAfter = 0.9;

/** What an operator can do about the errors of RFC 6749, section 5.2. */
const remedies: ReadonlyMap<unknown, string> = new Map([
  ['invalid_client', 'check client_id, and check that client_secret is correct and has not expired'],
  ['unauthorized_client', "check client_id and the application's permissions"],
  ['invalid_grant', 'the refresh token has expired or was revoked; get a new one'],
  ['unsupported_grant_type', 'this provider needs a refresh token, or token_url is wrong'],
  ['invalid_scope', 'check scope'],
]);

type Fields = Readonly<Record<string, unknown>>;

/**
 * Gets and caches access tokens for a mail server (RFC 6749, sections 4.4 and 6). nodemailer's own requests lack the client
 * credentials grant, and measure lifetimes with the machine's clock.
 */
export class AccessTokens {
  private cached: { readonly token: string; readonly renewAt: number } | undefined;
  private pending: Promise<string> | undefined;
  private refreshToken: string | undefined;
  /** The saved token as last seen. */
  private seen: string | undefined;

  /** `elapsed`: milliseconds of a monotonic clock. */
  constructor(
    private readonly settings: OAuth2Settings,
    private readonly elapsed: () => number,
    private readonly signal: AbortSignal,
    private readonly detour?: Detour,
    private readonly saved?: SavedTokens,
  ) {
    this.refreshToken = settings.refreshToken;
  }

  /** `rejected`: a token that the mail server has refused. Throws an error for operators, without secrets. */
  async get(rejected?: string): Promise<string> {
    const { cached } = this;
    if (cached && cached.token !== rejected && this.elapsed() < cached.renewAt) return cached.token;
    this.cached = undefined;
    this.pending ??= this.renew().finally(() => (this.pending = undefined));
    return this.pending;
  }

  private async renew(): Promise<string> {
    const began = this.elapsed();
    const { refreshToken: entered } = this.settings;
    const stored = entered && (await this.saved?.read(entered));
    // Another sender of this process may have saved it. After a failure to save, the one in memory is newer.
    if (stored && stored !== this.seen) this.refreshToken = this.seen = stored;
    const { status, body, problem = '' } = await this.request();
    if (status === 0) throw this.failure(problem);
    const fields = fieldsOf(body);
    const { access_token: token, refresh_token: next, expires_in: seconds, error } = fields;
    if (status !== 200 || typeof token !== 'string' || token === '') {
      const remedy = remedies.get(error) ?? (error === undefined && status < 500 && 'check token_url');
      const details = [`status ${status}`, error, remedy, fields.error_description];
      throw this.failure(details.filter((one) => typeof one === 'string').join('; '));
    }
    if (entered !== undefined && typeof next === 'string' && next !== '' && next !== this.refreshToken) {
      this.refreshToken = next;
      await this.saved?.save?.(entered, next);
    }
    const lifetime = Number(seconds) > 0 ? Number(seconds) : defaultLifetime;
    this.cached = { token, renewAt: began + lifetime * 1_000 * renewAfter };
    return token;
  }

  private async request(): Promise<UrlResponse> {
    const { tokenUrl, clientId, clientSecret, scope } = this.settings;
    const { refreshToken } = this;
    const form = {
      grant_type: refreshToken === undefined ? 'client_credentials' : 'refresh_token',
      client_id: clientId,
      ...(clientSecret !== undefined && { client_secret: clientSecret }),
      ...(refreshToken !== undefined && { refresh_token: refreshToken }),
      ...(scope !== undefined && { scope }),
    };
    return requestUrl(tokenUrl, {
      form,
      signal: this.signal,
      detour: this.detour,
      maxLength: maxResponseLength,
    });
  }

  private failure(reason: string): Error {
    const { tokenUrl, clientSecret } = this.settings;
    let text = reason;
    for (const secret of [clientSecret, this.refreshToken]) if (secret) text = text.replaceAll(secret, '…');
    const line = text.replace(/\p{Cc}+/gu, ' ').slice(0, 500);
    const message = `mail.oauth2: could not get an access token from ${new URL(tokenUrl).origin}: ${line}`;
    // The code of the library's errors at this step.
    return Object.assign(new Error(message), { code: 'EAUTH' });
  }
}

/** Empty if the body is not JSON. */
function fieldsOf(body: string): Fields {
  try {
    return (JSON.parse(body) as Fields | null) ?? {};
  } catch {
    return {};
  }
}
