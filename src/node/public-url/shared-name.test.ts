import { expect, it } from 'vitest';
import { ownRecords } from './shared-name.js';

it.each([
  ['one of several records', 443, ['192.0.2.1', '192.0.2.2'], ['192.0.2.1']],
  ['the only record of its family', 443, ['192.0.2.1', '2001:db8::1'], []],
  ['behind a balancer', 443, ['192.0.2.8', '192.0.2.9'], []],
  ['behind a proxy', 8_080, ['192.0.2.1', '192.0.2.2'], []],
])('finds the records of a node that is %s', async (_, webPort, records, own) => {
  const config = { url: 'https://chat.example.org', webPort, cluster: undefined };
  expect(await ownRecords(config, '192.0.2.1', () => Promise.resolve(records))).toEqual(own);
});
