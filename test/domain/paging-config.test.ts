import { expect, it } from 'vitest';
import { sharedSettings } from '../../src/node/status/shared-settings.js';
import { redactSettings } from '../../src/operations/support/redact-settings.js';
import { pagingConfig } from '../testkit/server/paging-node.js';

const url = 'http://127.0.0.1:1';
const twilio = { url, account_sid: `AC${'0'.repeat(32)}`, auth_token: 'MARK', from: '+15005550006' };

it.each([
  [{ ntfy: {} }, 'paging.ntfy.url is missing'],
  [{ ntfy: { url: 'http://ntfy.example.org' } }, 'paging.ntfy.url must use https'],
  [{ ntfy: { url: 'https://a:b@ntfy.example.org' } }, 'without a password'],
  [{ ntfy: { url, user: 'a' } }, 'HOLDFAST_NTFY_PASSWORD'],
  [{ ntfy: { url, user: 'a', token: 'b' } }, 'together with a token'],
  [{ pushover: { url } }, 'HOLDFAST_PUSHOVER_TOKEN'],
  [{ twilio: { ...twilio, from: '0170 123' } }, 'paging.twilio.from must be a phone number'],
  [{ twillio: twilio }, 'Did you mean "twilio"?'],
])('refuses %j', (paging, message) => {
  expect(() => pagingConfig(paging)).toThrow(message);
});

it('compares the secret that verifies callbacks, and hides all secrets from support bundles', () => {
  const env = { HOLDFAST_TWILIO_AUTH_TOKEN: 'other' };
  expect(sharedSettings(pagingConfig({ twilio }, {}, env))).not.toEqual(
    sharedSettings(pagingConfig({ twilio })),
  );
  const paging = { twilio, pushover: { token: 'MARK' }, ntfy: { url, token: 'MARK', password: 'MARK' } };
  const { settings, secrets } = redactSettings({ paging }, env);
  expect(JSON.stringify(settings)).not.toMatch(/MARK|AC0|\+1500/);
  expect(secrets).toEqual(expect.arrayContaining(['MARK', 'other']));
});
