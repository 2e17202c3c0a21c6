import { decodeJwt } from 'jose';
import * as client from 'openid-client';
import { ChatError } from '../../chat/errors/chat-error.js';
import type {
  LogoutNotice,
  ExternalPerson,
  ProviderRequest,
  TokenCheck,
} from '../../features/identity/single-sign-on/identities/sign-in-provider.js';
import { namesTeams } from '../../features/identity/single-sign-on/identities/team-sync.js';
import { signOnReasons } from '../../features/identity/single-sign-on/reasons.js';
import { describePerson, hasTooMany, verifiedAddressIn } from './claims.js';
import type { Claims } from './claims.js';
import type { OidcSettings } from './oidc-settings.js';
import { ProviderKeys } from './provider-keys.js';

/** Milliseconds by which the provider's clock may be ahead. More would hide leavers behind short-lived tokens. */
const tolerance = 30_000;

type Fetch = (url: string, options: RequestInit) => Promise<Response>;

/** Seconds by which the provider's clock may differ: five minutes, and what a call takes. */
const clockTolerance = 330;
/** Seconds by which the library's time may differ from the service's. */
const maxDrift = 10;

/** What a provider has said that it offers, and the calls to it. They throw the errors of the library. */
export class OidcConnection {
  private constructor(
    private readonly settings: OidcSettings,
    private readonly config: client.Configuration,
    private readonly keys: ProviderKeys,
    private readonly now: () => number,
    private readonly skew: number,
  ) {}

  static async open(
    settings: OidcSettings,
    fetch: Fetch,
    now: () => number = Date.now,
  ): Promise<OidcConnection> {
    const { issuer, clientId, clientSecret } = settings;
    const isLocal = issuer.startsWith('http:');
    const options = {
      [client.customFetch]: async (url: string, request: client.CustomFetchOptions) =>
        fetch(url, request as RequestInit),
      // oxlint-disable-next-line typescript/no-deprecated -- so that it is noticed; only for this machine (sign-in-config.ts)
      ...(isLocal && { execute: [client.allowInsecureRequests] }),
    };
    const authenticate: client.ClientAuth = (server, ...rest) => {
      // A provider that names no methods takes the secret in the header (OpenID Connect Discovery, section 3).
      const isInBody = server.token_endpoint_auth_methods_supported?.includes('client_secret_post');
      const withSecret = isInBody ? client.ClientSecretPost : client.ClientSecretBasic;
      (clientSecret === undefined ? client.None() : withSecret(clientSecret))(server, ...rest);
    };
    const skew = skewOf(now);
    const metadata = { [client.clockSkew]: skew, [client.clockTolerance]: clockTolerance };
    const config = await client.discovery(new URL(issuer), clientId, metadata, authenticate, options);
    const { jwks_uri: keysUrl = '' } = config.serverMetadata();
    return new OidcConnection(settings, config, new ProviderKeys(new URL(keysUrl), fetch, now), now, skew);
  }

  /** The library adds a fixed skew to the machine's clock, so a jump of either clock needs a new connection. */
  get hasDrifted(): boolean {
    return Math.abs(skewOf(this.now) - this.skew) > maxDrift;
  }

  async begin({ redirect, state, nonce, verifier }: ProviderRequest): Promise<string> {
    const { parameters, scopes } = this.settings;
    const url = client.buildAuthorizationUrl(this.config, {
      ...parameters,
      ...{ redirect_uri: redirect, scope: scopes.join(' '), state, nonce },
      ...{
        code_challenge: await client.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
      },
    });
    return url.href;
  }

  /** `onMissing`: called with why the provider could not be asked for more about the person. */
  async finish(
    { redirect, state, nonce, verifier }: ProviderRequest,
    answer: URLSearchParams,
    onMissing: (error: unknown) => void,
  ): Promise<ExternalPerson> {
    const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
    const url = new URL(`${redirect}?${answer.toString()}`);
    const requestTime = this.now();
    const tokens = await client.authorizationCodeGrant(this.config, url, {
      ...checks,
      idTokenExpected: true,
    });
    return this.personOf(tokens, requestTime, onMissing);
  }

  private async personOf(
    tokens: client.TokenEndpointResponse & client.TokenEndpointResponseHelpers,
    requestTime: number,
    onMissing: (error: unknown) => void,
  ): Promise<ExternalPerson> {
    const { clientId, usernameClaim: username, groupsClaim: groups, missingGroups } = this.settings;
    const claims = tokens.claims();
    if (!claims || tokens.id_token === undefined) throw new ChatError(signOnReasons.SIGN_IN_FAILED);
    // The library trusts the connection instead.
    await this.keys.verify(tokens.id_token, { audience: clientId, clockTolerance }, true);
    const { iss: issuer, sub: subject, sid } = claims;
    const more = await this.moreClaims(claims, tokens.access_token, onMissing);
    // Only an answer can say that somebody is in no group. A call that failed says nothing.
    const isNone = more && groups !== undefined && missingGroups === 'none' && !hasTooMany(claims, groups);
    const noGroups = isNone && { [groups]: [] };
    return {
      ...{ issuer, subject, sid: typeof sid === 'string' ? sid : '' },
      ...describePerson({ ...noGroups, ...more, ...claims }, { username, groups }),
      verifiedAddress: verifiedAddressIn(claims) || verifiedAddressIn(more ?? {}),
      objectId: typeof claims.oid === 'string' ? claims.oid.slice(0, 256) : '',
      refreshToken: tokens.refresh_token ?? '',
      refreshExpireTime: refreshExpiry(tokens, requestTime),
    };
  }

  async check(refreshToken: string): Promise<TokenCheck> {
    try {
      const requestTime = this.now();
      const tokens = await client.refreshTokenGrant(this.config, refreshToken);
      // The old token may be used up, so a failure here must not lose the new one.
      const person = namesTeams(this.settings.rules)
        ? await this.personOf(tokens, requestTime, () => undefined).catch(() => undefined)
        : undefined;
      return {
        result: 'valid',
        ...(person?.groups && { groups: person.groups }),
        refreshToken: tokens.refresh_token,
        refreshExpireTime: refreshExpiry(tokens, requestTime),
      };
    } catch (error) {
      // Every other error may be the provider's, or a mistake in the configuration.
      if (refusalIn(error)?.code === 'invalid_grant' || isZitadelsRefusal(error))
        return { result: isExpiredJwt(refreshToken, this.now()) ? 'expired' : 'refused' };
      throw error;
    }
  }

  async readNotice(message: string): Promise<LogoutNotice> {
    const { issuer } = this.config.serverMetadata();
    const options = { issuer, audience: this.settings.clientId, clockTolerance };
    return readLogout(await this.keys.verify(message, options, false));
  }

  /** What the provider tells only when it is asked, if anything that is needed is missing. Undefined: it failed. */
  private async moreClaims(
    claims: Claims & { readonly sub: string },
    token: string,
    onMissing: (error: unknown) => void,
  ): Promise<Claims | undefined> {
    const { usernameClaim = 'preferred_username', groupsClaim = usernameClaim } = this.settings;
    const isWhole = [usernameClaim, groupsClaim, 'name'].every((name) => claims[name] !== undefined);
    if (isWhole || this.config.serverMetadata().userinfo_endpoint === undefined) return {};
    try {
      return await client.fetchUserInfo(this.config, token, claims.sub);
    } catch (error) {
      onMissing(error);
      return undefined;
    }
  }
}

/** Seconds by which `now` is ahead of the machine's clock. */
function skewOf(now: () => number): number {
  return Math.round((now() - Date.now()) / 1_000);
}

/** Errors about this service's registration (RFC 6749, section 5.2) or about the provider, not about one person. */
const aboutAll = new Set([
  ...['invalid_client', 'unauthorized_client', 'unsupported_grant_type'],
  ...['server_error', 'temporarily_unavailable', 'slow_down'],
]);
const tooManyRequests = 429;

/** Whether the provider works, and only does not take one token. Dex answers so for a person's earlier devices. */
export function isAboutToken(error: unknown): boolean {
  const refusal = refusalIn(error);
  return refusal !== undefined && refusal.status !== tooManyRequests && !aboutAll.has(refusal.code);
}

/** Many versions of Zitadel call every refusal `invalid_request`, and differ only in the description. */
const zitadelsRefusals = new Set([
  'Errors.OIDCSession.RefreshTokenInvalid',
  'Errors.User.RefreshToken.Invalid',
  'Errors.User.NotActive',
]);

function isZitadelsRefusal(error: unknown): boolean {
  return error instanceof client.ResponseBodyError && zitadelsRefusals.has(error.error_description ?? '');
}

/** GitLab repeats the code in the header `WWW-Authenticate`, and the library then does not read the body. */
function refusalIn(error: unknown): { readonly status: number; readonly code: string } | undefined {
  if (error instanceof client.ResponseBodyError) return { status: error.status, code: error.error };
  if (!(error instanceof client.WWWAuthenticateChallengeError)) return undefined;
  const [code] = error.cause.flatMap(({ parameters }) => parameters.error ?? []);
  return code === undefined ? undefined : { status: error.status, code };
}

/** Whether the provider says that the person may not, or has given up. */
export function isDenial(error: unknown): boolean {
  return error instanceof client.AuthorizationResponseError && error.error === 'access_denied';
}

/** https://openid.net/specs/openid-connect-backchannel-1_0.html, 2.6. The signature was checked. */
function readLogout(claims: Claims): LogoutNotice {
  const { iss, sub, sid, jti, iat, exp, events, nonce } = claims;
  const isLogout =
    typeof events === 'object' &&
    events !== null &&
    'http://schemas.openid.net/event/backchannel-logout' in events;
  const isAbout = typeof sub === 'string' || typeof sid === 'string';
  if (!isLogout || !isAbout || typeof jti !== 'string' || typeof iat !== 'number' || nonce !== undefined)
    throw new ChatError(signOnReasons.SIGN_IN_FAILED);
  return {
    issuer: String(iss),
    subject: typeof sub === 'string' ? sub : undefined,
    sid: typeof sid === 'string' ? sid : undefined,
    id: jti,
    expireTime: ((typeof exp === 'number' ? exp : iat + 600) + 2 * clockTolerance) * 1_000,
  };
}

/** When the refresh token of a response expires; 0: unknown. Keycloak sends 0 seconds for tokens without an end. */
function refreshExpiry(response: Readonly<Record<string, unknown>>, requestTime: number): number {
  const seconds = Number(response.refresh_expires_in ?? response.refresh_token_expires_in);
  const time = Math.floor(requestTime + seconds * 1_000);
  return seconds > 0 && Number.isSafeInteger(time) ? time : 0;
}

/** False for opaque tokens. The signature needs no check, because the token came from the provider directly. */
function isExpiredJwt(token: string, now: number): boolean {
  try {
    const { exp = 0 } = decodeJwt(token);
    return exp > 0 && now >= exp * 1_000 - tolerance;
  } catch {
    return false;
  }
}
