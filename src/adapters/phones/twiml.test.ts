import { expect, it } from 'vitest';
import { callTwiml } from './twiml.js';

it.each([
  ['Disk full, see https://grafana.example.org/d/abc?x=1&y=2. Call Ann.', 'Disk full, see. Call Ann.'],
  ['Runbook (http://wiki.example.org/a_(b)) says restart', 'Runbook says restart'],
  ['db1.example.org is down', 'db1.example.org is down'],
])('a call reads %s as %s', (text, spoken) => {
  expect(/<Say[^>]*>(.*)<\/Say>/.exec(callTwiml(text, 'en'))?.[1]).toBe(spoken);
});
