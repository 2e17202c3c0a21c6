import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { SignJWT, decodeJwt, type JWTPayload } from 'jose';
import { Provider, type KoaContextWithOIDC } from 'oidc-provider';
import { lifetime } from '../lifetime.js';

type Person = {
  readonly groups?: readonly string[];
  readonly username?: string;

  /** The part before the @ of a verified address. */
  readonly verified?: string;
  readonly disabled?: boolean;
};
type Key = ReturnType<typeof newKey>;

/** Making a key takes longer than most tests. */
let firstKey: Key | undefined;

export const clientId = 'holdfast';
export const clientSecret = 'a secret that both know';

/** An organisation's OpenID Connect provider on this machine, which signs in whoever `next` names without asking. */
export class IdentityProvider {
  readonly server = createServer((request, response) => void this.answer(request, response));
  private provider: Provider | undefined;
  private key = (firstKey ??= newKey());
  issuer = '';
  readonly people: Record<string, Person> = {};
  /** Who uses the browser. */
  next = '';
  /** What happens to calls of the server; undefined: they are answered. */
  fault: 'down' | 'silent' | 'nonsense' | 'endless' | 'no userinfo' | undefined;
  /** Changes what the next ID tokens say. */
  twist: (claims: JWTPayload) => JWTPayload = (claims) => claims;
  /** Seconds for `refresh_expires_in`; undefined: the responses have none. */
  refreshLife: number | undefined;
  issuesRefreshTokens = true;
  /** Whether the response to a refresh has an ID token. */
  refreshesIdTokens = true;
  /** Calls of each path. */
  readonly calls: string[] = [];

  /** `redirects`: as for `permit`. */
  static async start(redirects: readonly string[] = []): Promise<IdentityProvider> {
    const ends = lifetime();
    const identity = new IdentityProvider();
    identity.server.listen(0, '127.0.0.1');
    await once(identity.server, 'listening');
    ends(() => {
      identity.server.closeAllConnections();
      identity.server.close();
    });
    identity.issuer = `http://127.0.0.1:${(identity.server.address() as AddressInfo).port}`;
    identity.permit(redirects);
    return identity;
  }

  /** `redirects`: where browsers may be sent back to. */
  permit(redirects: readonly string[]): void {
    this.provider = this.create(redirects);
  }

  /** The setting `sign_in.providers` of a server. */
  get settings() {
    const client = { client_id: clientId, client_secret: clientSecret };
    const scopes = ['openid', 'profile', 'email', 'offline_access', 'groups'];
    const names = { id: 'work', name: 'Example', issuer: this.issuer, groups_claim: 'groups', scopes };
    return { ...names, ...client, parameters: { prompt: 'consent' } };
  }

  /** From now on, it signs with another key. */
  changeKey(): void {
    this.key = newKey();
  }

  /** A message that somebody has signed out. */
  async notice(claims: JWTPayload, key = this.key): Promise<string> {
    const events = { 'http://schemas.openid.net/event/backchannel-logout': {} };
    const usual = { iss: this.issuer, aud: clientId, jti: randomUUID(), events };
    return sign({ ...usual, iat: now(), exp: now() + 120, ...claims }, key);
  }

  foreignKey(): Key {
    return { ...newKey(), kid: this.key.kid };
  }

  /** Goes through the provider's pages as a browser does. Returns the address to which it is sent back. */
  async visit(url: string): Promise<URL> {
    const cookies = new Map<string, string>();
    for (let next = new URL(url); ;) {
      if (next.origin !== this.issuer) return next;
      const header = [...cookies].map(([name, value]) => `${name}=${value}`).join('; ');
      const answer = await fetch(next, { redirect: 'manual', headers: { cookie: header } });
      for (const cookie of answer.headers.getSetCookie()) {
        const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(cookie) ?? [];
        cookies.set(name, value);
      }
      const location = answer.headers.get('location');
      if (location === null) throw new Error(`the provider stops at ${next.href}: ${await answer.text()}`);
      next = new URL(location, next);
    }
  }

  private create(redirects: readonly string[]): Provider {
    const provider = new Provider(this.issuer, {
      clients: [
        {
          client_id: clientId,
          client_secret: clientSecret,
          redirect_uris: [...redirects],
          grant_types: ['authorization_code', 'refresh_token'],
          response_types: ['code'],
          token_endpoint_auth_method: 'client_secret_post',
        },
      ],
      claims: {
        openid: ['sub', 'sid'],
        profile: ['name', 'preferred_username'],
        email: ['email', 'email_verified'],
        groups: ['groups'],
      },
      scopes: ['openid', 'offline_access', 'profile', 'email', 'groups'],
      conformIdTokenClaims: false,
      cookies: { keys: ['a test'] },
      features: { devInteractions: { enabled: false } },
      interactions: { url: (_, { uid }) => `/interaction/${uid}` },
      issueRefreshToken: () => Promise.resolve(this.issuesRefreshTokens),
      rotateRefreshToken: true,
      findAccount: (_, id) => {
        const { disabled = false, username, groups } = this.people[id] ?? {};
        if (disabled) return undefined;
        const names = {
          preferred_username: username ?? id,
          name: `${id} of Example`,
          email: `${this.people[id]?.verified ?? id}@example.org`,
          email_verified: this.people[id]?.verified !== undefined,
        };
        return {
          accountId: id,
          claims: () => ({ sub: id, ...names, ...(groups && { groups: [...groups] }) }),
        };
      },
    });
    provider.use(async (context, next) => {
      await next();
      const body = context.body as { id_token?: string } | undefined;
      if (context.path !== '/token' || body?.id_token === undefined) return;
      Object.assign(body, { refresh_expires_in: this.refreshLife });
      body.id_token = await sign(this.twist(decodeJwt(body.id_token)), this.key);
      const { oidc } = context as KoaContextWithOIDC;
      if (!this.refreshesIdTokens && oidc.params?.grant_type === 'refresh_token') delete body.id_token;
    });
    return provider;
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { provider, fault } = this;
    const path = request.url?.split('?')[0] ?? '';
    this.calls.push(path);
    const isPage = path.startsWith('/interaction') || path.startsWith('/auth');
    if (!provider) return;
    if (fault === 'no userinfo' && path === '/me') response.writeHead(503).end();
    else if (fault && fault !== 'no userinfo' && !isPage) {
      if (fault === 'down') request.socket.destroy();
      if (fault === 'nonsense') response.writeHead(200, { 'content-type': 'application/json' }).end('{"a": ');
      if (fault === 'endless') {
        response.writeHead(200, { 'content-type': 'application/json' });
        const more = () => {
          while (!response.destroyed && response.write(' '.repeat(65_536)));
        };
        response.on('drain', more);
        more();
      }
    } else if (path === '/jwks') {
      const { publicKey, kid } = this.key;
      const jwk = { ...publicKey.export({ format: 'jwk' }), kid, alg: 'RS256', use: 'sig' };
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ keys: [jwk] }));
    } else if (path.startsWith('/interaction/')) await this.agree(provider, request, response);
    else await provider.callback()(request, response);
  }

  private async agree(provider: Provider, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { prompt, params } = await provider.interactionDetails(request, response);
    if (prompt.name === 'login') {
      const login = { accountId: this.next };
      await provider.interactionFinished(
        request,
        response,
        this.next === '' ? { error: 'access_denied' } : { login },
      );
      return;
    }
    const grant = new provider.Grant({ accountId: this.next, clientId: String(params.client_id) });
    grant.addOIDCScope(String(params.scope));
    const consent = { grantId: await grant.save() };
    await provider.interactionFinished(request, response, { consent }, { mergeWithLastSubmission: true });
  }
}

function newKey() {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
  return { kid: randomUUID(), key: privateKey, publicKey };
}

async function sign(claims: JWTPayload, { kid, key }: Pick<Key, 'kid' | 'key'>): Promise<string> {
  return new SignJWT(claims).setProtectedHeader({ alg: 'RS256', kid }).sign(key);
}

function now(): number {
  return Math.floor(Date.now() / 1_000);
}
