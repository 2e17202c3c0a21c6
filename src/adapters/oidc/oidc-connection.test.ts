import { UnsecuredJWT } from 'jose';
import { expect, it } from 'vitest';
import { OidcConnection, isAboutToken } from './oidc-connection.js';
import type { OidcSettings } from './oidc-settings.js';

const issuer = 'https://id.example';

/** `answer`: what the provider says to a request for tokens. */
async function connect(answer: (request: Request) => Promise<Response> | Response, methods?: string[]) {
  const addresses = { issuer, jwks_uri: `${issuer}/keys`, token_endpoint: `${issuer}/token` };
  const settings = { issuer, clientId: 'chat', clientSecret: 'secret', rules: {} } as OidcSettings;
  return OidcConnection.open(settings, async (url, options) =>
    url === addresses.token_endpoint
      ? answer(new Request(url, options))
      : Response.json({ ...addresses, token_endpoint_auth_methods_supported: methods }),
  );
}

it.each([
  [undefined, 'header'],
  [['client_secret_basic'], 'header'],
  [['client_secret_basic', 'client_secret_post'], 'body'],
])('a provider that names the methods %j gets the secret in the %s', async (methods, place) => {
  const places: string[] = [];
  const connection = await connect(async (request) => {
    if (request.headers.get('authorization') === `Basic ${btoa('chat:secret')}`) places.push('header');
    if (new URLSearchParams(await request.text()).get('client_secret') === 'secret') places.push('body');
    return Response.json({ access_token: 'a', token_type: 'bearer' });
  }, methods);
  expect(await connection.check('token')).toMatchObject({ result: 'valid' });
  expect(places).toEqual([place]);
});

it("understands a refusal that also stands in a header, as GitLab's does", async () => {
  const check = async (error: string, status: number) => {
    const headers = { 'www-authenticate': `Bearer realm="Doorkeeper", error="${error}"` };
    return (await connect(() => Response.json({ error }, { status, headers }))).check('token');
  };
  expect(await check('invalid_grant', 400)).toEqual({ result: 'refused' });
  // A wrong secret says nothing about the person.
  expect(await check('invalid_client', 401).catch(isAboutToken)).toBe(false);
});

it("understands Zitadel's refusals, and no other invalid request", async () => {
  const check = async (description: string) => {
    const body = { error: 'invalid_request', error_description: description };
    return (await connect(() => Response.json(body, { status: 400 }))).check('token');
  };
  expect(await check('Errors.OIDCSession.RefreshTokenInvalid')).toEqual({ result: 'refused' });
  await expect(check('client_id missing')).rejects.toThrow();
});

it('tells a JWT that has expired from one that is refused early', async () => {
  const connection = await connect(() => Response.json({ error: 'invalid_grant' }, { status: 400 }));
  const check = async (life: string) =>
    connection.check(new UnsecuredJWT({}).setExpirationTime(life).encode());
  expect([await check('0s'), await check('1h')]).toEqual([{ result: 'expired' }, { result: 'refused' }]);
});
