import { expect, it } from 'vitest';
import { readUserAgent } from '../../../src/client/login/user-agent.js';
import { userAgent } from './user-agent.js';

const mac =
  'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15';

it.each([
  [mac, 0, 'Mac'],
  [mac, 5, 'iPad'],
  ['Mozilla/5.0 (Windows NT 10.0) Chrome/150.0.0.0', 10, 'Windows'],
])('takes %s with %i touch points for %s', (sent, maxTouchPoints, system) => {
  expect(readUserAgent(userAgent({ userAgent: sent, maxTouchPoints })).system).toBe(system);
});
