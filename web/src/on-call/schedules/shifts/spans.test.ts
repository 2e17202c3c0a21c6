import { expect, it } from 'vitest';
import type { Shift } from '../../../../../src/client/rpc/on-call-client.js';
import { inLanes } from './lanes.js';
import { swapsFor } from './spans.js';

function shift(username: string, start: number, end: number, more: Partial<Shift> = { layer: 1 }): Shift {
  return { accountId: username, username, start, end, ...more };
}

const lanesOf = (shifts: readonly Shift[]) =>
  inLanes(shifts).map(({ span, lane, members }) => `${members?.length ?? span.username} ${lane}`);

it('keeps each layer in its lane, and puts an override where the replaced person was', () => {
  const shifts = [
    shift('cat', 0, 3, { layer: 2 }),
    shift('ann', 1, 7),
    shift('eve', 3, 5, { overrideId: 1 }),
    shift('cat', 5, 9, { layer: 2 }),
    shift('ben', 7, 14),
  ];
  expect(lanesOf(shifts)).toEqual(['cat 1', 'ann 0', 'eve 1', 'cat 1', 'ben 0']);
  const covered = [shift('cat', 3, 4, { layer: 2 }), shift('eve', 3, 5, { overrideId: 1 })];
  expect(lanesOf(covered)).toEqual(['eve 0', 'cat 1']);
});

it('gives each member of a small team a lane, and a large team one bar', () => {
  const turn = (names: string, start: number) =>
    names.split(' ').map((name) => shift(name, start, start + 7, { layer: 1, team: 'ops' }));
  expect(lanesOf([...turn('ann ben', 0), ...turn('ann ben cat dan', 7)])).toEqual(['ann 0', 'ben 1', '4 0']);
});

it('offers every shift for a swap, unless one of the two people is on call then already', () => {
  const own = shift('ann', 0, 7);
  const known = [
    own,
    shift('cat', 0, 7, { layer: 2 }),
    shift('ben', 7, 14),
    shift('dan', 7, 14, { layer: 2 }),
    shift('ann', 14, 21),
    shift('eve', 14, 21, { layer: 2 }),
    shift('cat', 21, 28, { layer: 2 }),
  ];
  expect(swapsFor(own, known, 'ann', 1).map(({ username }) => username)).toEqual(['ben', 'dan']);
});
