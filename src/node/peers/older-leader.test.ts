import { expect, it } from 'vitest';
import { standsInForOlder } from './older-leader.js';

it('lets one newer node stand in while an older one leads', () => {
  const schemas: Record<string, number> = { a: 6, b: 7, c: 7, d: 7 };
  const standIns = (leaderId: string | undefined, running = ['b', 'c', 'd']) =>
    running.filter((nodeId) =>
      standsInForOlder({ nodeId, leaderId, healthy: ['a', ...running], schemaOf: (id) => schemas[id] }),
    );
  expect(standIns('a')).toEqual(['b']);
  expect(standIns('a', ['c', 'd'])).toEqual(['c']);
  expect([standIns('c'), standIns('unknown'), standIns(undefined)]).toEqual([[], [], []]);
});
