import { expect, it } from 'vitest';
import { checkRaftPort } from './check-raft-port.js';
import type { PortState } from './raft-port-guard.js';

/** `cut`: neither direction responds in time. */
it.each<[(PortState | 'cut')[], boolean, PortState]>([
  [['blocked', 'blocked', 'blocked', 'open'], true, 'blocked'],
  [['blocked', 'blocked', 'cut', 'cut'], true, 'blocked'],
  [['blocked', 'cut'], true, 'blocked'],
  [['blocked', 'blocked', 'open', 'open'], true, 'open'],
  [['blocked', 'unknown', 'unknown', 'open'], true, 'unknown'],
  [['cut', 'cut'], true, 'unknown'],
  [['blocked', 'blocked'], false, 'unknown'],
])('witnesses %j, local response %s: %s', async (reports, isUp, expected) => {
  const witnesses = reports.map((report) => ({
    isReachable: () => Promise.resolve(report !== 'cut'),
    probe: () => Promise.resolve(report === 'cut' ? 'blocked' : report),
  }));
  expect(await checkRaftPort(witnesses, () => Promise.resolve(isUp))).toBe(expected);
});
