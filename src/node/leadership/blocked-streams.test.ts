import { expect, it } from 'vitest';
import { BlockedStreams } from './blocked-streams.js';

it('closes the streams to a silent member once in each outage, and leaves those to a responding one', async () => {
  let missing: string[] = [];
  const closed: string[] = [];
  const streams = new BlockedStreams({
    missing: () => missing.map((id) => ({ id })),
    isSilent: ({ id }) => Promise.resolve(id !== 'busy'),
    closeStreams: ({ id }) => Promise.resolve(void closed.push(id)),
  });
  for (missing of [['a', 'busy'], ['a', 'b'], ['a', 'b'], ['b'], ['a', 'b']]) await streams.step();
  expect(closed).toEqual(['a', 'b', 'a']);
});

it('closes them if a stopped member falls silent later', async () => {
  const closed: boolean[] = [];
  let isSilent = false;
  const streams = new BlockedStreams({
    missing: () => [{ id: 'a' }],
    isSilent: () => Promise.resolve(isSilent),
    closeStreams: () => Promise.resolve(void closed.push(isSilent)),
  });
  for (isSilent of [false, true, true]) await streams.step();
  expect(closed).toEqual([true]);
});
