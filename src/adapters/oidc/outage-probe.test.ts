import { expect, it } from 'vitest';
import { boundedFetch } from './bounded-fetch.js';
import { OidcProvider } from './oidc-provider.js';
import type { OidcSettings } from './oidc-settings.js';
import { tokenProbeInterval } from './outage-probe.js';

const settings = { id: 'work', clientId: 'holdfast', issuer: 'https://id.example' } as OidcSettings;
const logger = { info: () => undefined, warn: () => undefined };

it.each([
  [200, false],
  [403, false],
  [404, false],
  [429, false],
  [500, true],
  [503, true],
])('a provider that answers %i is down: %s', async (status, isDown) => {
  const fetch = boundedFetch({ time: 10_000, bytes: 100 }, () =>
    Promise.resolve(new Response('', { status })),
  );
  expect(await new OidcProvider(settings, logger, Date.now, fetch).probeOutage()).toBe(isDown);
});

/** A provider that always serves its discovery document. */
function startProvider() {
  const { issuer } = settings;
  const discovery = { issuer, token_endpoint: `${issuer}/token`, jwks_uri: `${issuer}/keys` };
  const endpoint = { status: 400, error: 'invalid_grant', calls: 0 };
  let now = Date.now();
  const fetch = boundedFetch({ time: 10_000, bytes: 1_000 }, (url) => {
    if (url !== discovery.token_endpoint) return Promise.resolve(Response.json(discovery));
    endpoint.calls += 1;
    const { status, error } = endpoint;
    return status === 0
      ? Promise.reject(new Error('no connection'))
      : Promise.resolve(Response.json({ error }, { status }));
  });
  const provider = new OidcProvider(settings, logger, () => now, fetch);
  const isDownWith = async (status: number, delay = tokenProbeInterval) => {
    endpoint.status = status;
    now += delay;
    return provider.probeOutage();
  };
  return { endpoint, isDownWith };
}

it.each([0, 502, 503])(
  'a token endpoint with status %i is down, until the first probe that it answers',
  async (status) => {
    const { isDownWith } = startProvider();
    expect([await isDownWith(status), await isDownWith(status, 0), await isDownWith(400, 0)]).toEqual([
      true,
      true,
      false,
    ]);
  },
);

it.each(['invalid_grant', 'invalid_request'])(
  'status 500 counts only after the probe has got %s',
  async (error) => {
    const { endpoint, isDownWith } = startProvider();
    endpoint.error = error;
    expect([await isDownWith(500), await isDownWith(400), await isDownWith(500)]).toEqual([
      false,
      false,
      true,
    ]);
  },
);

it('a token endpoint that throttles or refuses the client is up, and is rarely asked', async () => {
  const { endpoint, isDownWith } = startProvider();
  endpoint.error = 'invalid_client';
  expect([await isDownWith(429), await isDownWith(401), await isDownWith(401, 5_000)]).toEqual([
    false,
    false,
    false,
  ]);
  expect(endpoint.calls).toBe(2);
});
