import { expect, it } from 'vitest';
import { acmeConditions } from './certificate-conditions.js';

it.each([
  ['waits during a switch', { shared: false, failures: 3 }, false],
  ['alerts after a day of hourly attempts', { shared: false, failures: 24 }, true],
  ['alerts if the public URL has no other certificate', { shared: true, failures: 1 }, true],
])('a missing wildcard %s', (_, state, alerts) => {
  const missing = {
    name: '*.chat.test',
    expireTime: 0,
    renewTime: 0,
    requested: false,
    error: '',
    retryTime: 0,
  };
  const conditions = acmeConditions('alpha', [{ ...missing, ...state }], 0);
  expect(conditions.map(({ id, isExpected }) => [id, !isExpected])).toEqual([['ACME_NOT_ISSUED', alerts]]);
});
