import { expect, it } from 'vitest';
import { endpoint, endpointLookup } from './endpoint.js';

const handle = async () => Promise.resolve();
const find = endpointLookup([
  endpoint('/hooks/', handle),
  endpoint('/hooks/heartbeat/', handle),
  endpoint('/sign-in', handle),
  endpoint('/v2/enqueue', handle, { isLeaf: true }),
]);

it.each([
  ['/hooks/abc', '/hooks/'],
  ['/hooks/heartbeat/abc', '/hooks/heartbeat/'],
  ['/hooks/heartbeats', '/hooks/'],
  ['/hooks', undefined],
  ['/sign-in', '/sign-in'],
  ['/sign-in/back/okta', '/sign-in'],
  ['/sign-ins', undefined],
  ['/v2/enqueue', '/v2/enqueue'],
  ['/v2/enqueue/', '/v2/enqueue'],
  ['/v2/enqueue/more', undefined],
])('gives %s to the endpoint %s', (path, expected) => {
  expect(find(path)?.path).toBe(expected);
});

it('refuses two endpoints with the same path', () => {
  expect(() => endpointLookup([endpoint('/a/', handle), endpoint('/a/', handle)])).toThrow('/a/');
});
