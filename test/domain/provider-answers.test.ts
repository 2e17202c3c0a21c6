import { expect, it } from 'vitest';
import { OidcProvider } from '../../src/adapters/oidc/oidc-provider.js';
import { silentLogger } from '../testkit/domain/test-chat.js';

const issuer = 'https://sso.example';

/** A provider that answers each refresh token with the status and the error that it names, and accepts all others. */
function providerOf(metadata: object = {}): OidcProvider {
  const settings = {
    id: 'work',
    name: 'Example',
    issuer,
    clientId: 'holdfast',
    clientSecret: 'secret',
    scopes: ['openid'],
    parameters: {},
    usernameClaim: undefined,
    groupsClaim: undefined,
    rules: {},
    admits: [],
    addsOfflineAccess: true,
    missingGroups: 'none' as const,
    mostLeavers: 20,
    newAccounts: true,
    isExclusive: true,
    suspends: true,
  };
  return new OidcProvider(settings, silentLogger, Date.now, async (url, { body }) => {
    await Promise.resolve();
    if (!url.endsWith('/token'))
      return Response.json({
        issuer,
        token_endpoint: `${issuer}/token`,
        jwks_uri: `${issuer}/keys`,
        authorization_endpoint: `${issuer}/auth`,
        ...metadata,
      });
    const token = (body as URLSearchParams).get('refresh_token') ?? '';
    const [status, error] = token.split(' ');
    return error === undefined
      ? Response.json({ access_token: 'a', token_type: 'bearer' })
      : Response.json({ error }, { status: Number(status) });
  });
}

it('a token that a provider does not take is no outage, but a refused client is', async () => {
  const provider = providerOf();
  expect(await provider.check('400 invalid_request')).toEqual({ result: 'unknown' });
  expect(provider.health.down).toBe(false);
  expect(await provider.check('401 invalid_client')).toEqual({ result: 'unknown' });
  expect(provider.health.down).toBe(true);
});

it('asks for offline_access where it is offered and needed, until the provider refuses it', async () => {
  const request = { redirect: 'https://chat.example/back', state: 'a', nonce: 'b', verifier: 'c' };
  const scopeOf = async (provider: OidcProvider) =>
    new URL(await provider.begin(request)).searchParams.get('scope');
  const offer = { scopes_supported: ['openid', 'offline_access'] };
  const keycloak = { ...offer, token_endpoint: `${issuer}/protocol/openid-connect/token` };
  for (const metadata of [{}, keycloak]) expect(await scopeOf(providerOf(metadata))).toBe('openid');
  const provider = providerOf(offer);
  expect(await scopeOf(provider)).toBe('openid offline_access');
  await expect(
    provider.finish(request, new URLSearchParams('state=a&error=invalid_scope')),
  ).rejects.toThrow();
  expect(await scopeOf(provider)).toBe('openid');
});

it.each(['429 too_many_requests', '400 temporarily_unavailable'])('%s is an outage', async (answer) => {
  const provider = providerOf();
  expect(await provider.check(answer)).toEqual({ result: 'unknown' });
  expect(provider.health.down).toBe(true);
});
