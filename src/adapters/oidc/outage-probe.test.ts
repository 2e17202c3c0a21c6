import { expect, it } from 'vitest';
import { boundedFetch } from './bounded-fetch.js';
import { OidcProvider } from './oidc-provider.js';
import type { OidcSettings } from './oidc-settings.js';

const settings = { id: 'work', issuer: 'https://id.example' } as OidcSettings;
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
