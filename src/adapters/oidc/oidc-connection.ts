import { decodeJwt } from 'jose';
import * as client from 'openid-client';
import { ChatError } from '../../chat/errors/chat-error.js';
import type {
  LogoutNotice,
  ExternalPerson,
  ProviderRequest,
  TokenCheck,
} from '../../features/identity/single-sign-on/identities/sign-in-provider.js';
import { signOnReasons } from '../../features/identity/single-sign-on/reasons.js';
import { describePerson, groupsIn, hasTooMany, verifiedAddressIn, type Claims } from './claims.js';
import type { OidcSettings } from './oidc-settings.js';
import { ProviderKeys } from './provider-keys.js';

/** Milliseconds by which the provider's clock may be ahead. More would hide leavers behind short-lived tokens. */
const tolerance = 30_000;

type Tokens = client.TokenEndpointResponse & client.TokenEndpointResponseHelpers;
type Fetch = (url: string, options: RequestInit) => Promise<Response>;

/** Seconds by which the provider's clock may differ: five minutes, and what a call takes. */
const clockTolerance = 330;
/** Seconds by which the library's time may differ from the service's. */
const maxDrift = 10;

/** What a provider has said that it offers, and the calls to it. They throw the errors of the library. */
export class OidcConnection {
  /** Whether userinfo has listed anyone's groups. Entra's never does, so its silence says nothing. */
  private hasGroupsInUserinfo = false;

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

  /** Keycloak issues refresh tokens without the scope, and fails the sign-in of people who lack a role for it. */
  private get needsOfflineAccess(): boolean {
    const { scopes_supported: scopes, token_endpoint: endpoint } = this.config.serverMetadata();
    return (
      scopes?.includes('offline_access') === true && !endpoint?.endsWith('/protocol/openid-connect/token')
    );
  }

  async begin(
    { redirect, state, nonce, verifier }: ProviderRequest,
    addsOfflineAccess: boolean,
  ): Promise<string> {
    const { parameters } = this.settings;
    const scopes = [
      ...this.settings.scopes,
      ...(addsOfflineAccess && this.needsOfflineAccess ? ['offline_access'] : []),
    ];
    const url = client.buildAuthorizationUrl(this.config, {
      ...parameters,
      redirect_uri: redirect,
      scope: scopes.join(' '),
      state,
      nonce,

      code_challenge: await client.calculatePKCECodeChallenge(verifier),
      code_challenge_method: 'S256',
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
    const claims = await this.verifiedClaims(tokens);
    if (!claims) throw new ChatError(signOnReasons.SIGN_IN_FAILED);
    const { iss: issuer, sub: subject, sid } = claims;
    const { usernameClaim, groupsClaim = 'name' } = this.settings;
    const needed = [usernameClaim ?? 'preferred_username', groupsClaim, 'name'];
    const more = await this.userinfo(tokens, claims, needed).catch((error: unknown) => {
      onMissing(error);
      return undefined;
    });
    return {
      issuer,
      subject,
      sid: typeof sid === 'string' ? sid : '',
      ...describePerson({ ...more, ...claims }, usernameClaim),
      groups: this.groupsOf(claims, more),
      verifiedAddress: verifiedAddressIn(claims) || verifiedAddressIn(more ?? {}),
      objectId: typeof claims.oid === 'string' ? claims.oid.slice(0, 256) : '',
      refreshToken: tokens.refresh_token ?? '',
      refreshExpireTime: refreshExpiry(tokens, requestTime),
    };
  }

  /** `subject`: whose token it is. Without it, the groups stay unknown. */
  async check(refreshToken: string, subject?: string): Promise<TokenCheck> {
    try {
      const requestTime = this.now();
      const tokens = await client.refreshTokenGrant(this.config, refreshToken);
      // The old token may be used up, so a failure here must not lose the new one.
      const groups =
        subject === undefined
          ? undefined
          : await this.refreshedGroups(tokens, subject).catch(() => undefined);
      return {
        result: 'valid',
        ...(groups && { groups }),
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

  /** Undefined without an ID token, which a refresh need not return (OpenID Connect Core, section 12.2). */
  private async verifiedClaims(tokens: Tokens): Promise<client.IDToken | undefined> {
    if (tokens.id_token === undefined) return undefined;
    // The library trusts the connection instead.
    await this.keys.verify(tokens.id_token, { audience: this.settings.clientId, clockTolerance }, true);
    return tokens.claims();
  }

  private async refreshedGroups(tokens: Tokens, subject: string): Promise<readonly string[] | undefined> {
    const { groupsClaim, rules, admits } = this.settings;
    if (groupsClaim === undefined || (Object.keys(rules).length === 0 && admits.length === 0))
      return undefined;
    const claims = await this.verifiedClaims(tokens);
    if (
      claims &&
      (claims.sub !== subject || (isMissing(claims[groupsClaim]) && hasTooMany(claims, groupsClaim)))
    )
      return undefined;
    return this.groupsOf(claims, await this.userinfo(tokens, claims ?? { sub: subject }, [groupsClaim]));
  }

  /** Undefined: unknown. `claims` undefined: there is no ID token. `more` undefined: the request for userinfo failed. */
  private groupsOf(claims: Claims | undefined, more: Claims | undefined): readonly string[] | undefined {
    const { groupsClaim: name, missingGroups } = this.settings;
    if (name === undefined) return undefined;
    this.hasGroupsInUserinfo ||= !isMissing(more?.[name]);
    const claim = claims?.[name] ?? more?.[name];
    if (!isMissing(claim)) return groupsIn(claim);
    // Many providers leave out an empty list, but only a complete answer shows that they have.
    const isComplete = more !== undefined && (claims !== undefined || this.hasGroupsInUserinfo);
    return isComplete && missingGroups === 'none' && !hasTooMany({ ...more, ...claims }, name)
      ? []
      : undefined;
  }

  /** Asks for it only if the provider offers it, and `claims` lacks something that is needed. */
  private async userinfo(
    tokens: Tokens,
    claims: Claims & { readonly sub: string },
    needed: readonly string[],
  ): Promise<Claims> {
    const isOffered = this.config.serverMetadata().userinfo_endpoint !== undefined;
    if (!isOffered || !needed.some((name) => isMissing(claims[name]))) return {};
    return client.fetchUserInfo(this.config, tokens.access_token, claims.sub);
  }
}

function isMissing(claim: unknown): boolean {
  return claim === undefined || claim === null;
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

export function isScopeRefusal(error: unknown): boolean {
  return error instanceof client.AuthorizationResponseError && error.error === 'invalid_scope';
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
