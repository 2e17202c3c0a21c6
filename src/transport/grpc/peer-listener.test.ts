import { expect, it } from 'vitest';
import { uncoveredAddresses } from './peer-listener.js';

it.each([
  ['127.0.0.1', '127.0.0.1', []],
  ['0.0.0.0', '192.0.2.1', []],
  ['0.0.0.0', '0.0.0.0', []],
  ['::', '0.0.0.0', []],
  ['127.0.0.1', '192.0.2.1', ['192.0.2.1']],
  ['0.0.0.0', '2001:db8::1', ['2001:db8::1']],
  ['127.0.0.1', '0.0.0.0', ['192.0.2.1', '192.0.2.2']],
  ['192.0.2.2', '::', ['192.0.2.1', '2001:db8::1']],
])('with clients at %s and Raft at %s, also listens on %j', (host, raftHost, expected) => {
  expect(uncoveredAddresses(host, raftHost, () => ['192.0.2.1', '192.0.2.2', '2001:db8::1'])).toEqual(
    expected,
  );
});
