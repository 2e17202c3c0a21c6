import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Announcements, type Sighting } from './announcements.js';

type Phase = readonly [seconds: number, sighting?: Partial<Sighting>];

const down = {};

/** Plays the phases second by second, and returns the seconds at which the announcement begins or ends. */
function changes(...phases: readonly Phase[]): number[] {
  const announcements = new Announcements();
  const base: Sighting = { key: 'A', variant: '', delay: 60_000, state: 'open', isOverdue: false };
  const times: number[] = [];
  let now = 0;
  for (const [seconds, sighting] of phases)
    for (const end = now + seconds; now < end; now += 1) {
      announcements.update(now * 1_000, sighting ? [{ ...base, ...sighting }] : []);
      if (announcements.has('A') !== (times.length % 2 === 1)) times.push(now);
    }
  return times;
}

function repeat(times: number, ...phases: readonly Phase[]): Phase[] {
  return Array.from({ length: times }, () => phases).flat();
}

it('announces one outage after its delay, and its end within a minute', () => {
  expect(changes([200, down], [600])).toEqual([60, 244]);
  expect(changes([59, down], [600])).toEqual([]);
  expect(changes([5_000, { delay: Infinity, isOverdue: true }])).toEqual([]);
});

it('announces nothing for three rolling restarts in a row, although some node is always down', () => {
  const restart = ['a', 'b', 'c'].map((variant): Phase => [45, { variant }]);
  expect(changes(...repeat(3, ...restart), [600])).toEqual([]);
});

it('announces a flapping link once, and ends it after five quiet minutes', () => {
  expect(changes(...repeat(30, [10, down], [110]), [600])).toEqual([360, 29 * 120 + 9 + 300]);
});

it('waits longer for the end after a relapse, but not once that has become one long outage', () => {
  expect(changes([70, down], [20], [10, down], [600])).toEqual([60, 399]);
  expect(changes([70, down], [20], [1_000, down], [600])).toEqual([60, 1_134]);
});

it('neither begins nor ends an announcement while it is held', () => {
  const held = { state: 'held' } as const;
  expect(changes([600, held], [61, down])).toEqual([660]);
  expect(changes([61, down], [600, held], [100])).toEqual([60, 705]);
});

it('announces what outlasts a silence at once, and never what has ended during it', () => {
  const silenced = { state: 'silenced' } as const;
  expect(changes([600, silenced], [1, down])).toEqual([600]);
  expect(changes([600, silenced], [600])).toEqual([]);
});

it('does not wait again for what another node has announced', () => {
  expect(changes([1, { delay: 3_600_000, isOverdue: true }], [600, { delay: 3_600_000 }])).toEqual([0]);
});

it('keeps its promises for any sequence of outages', () => {
  const length = fc.integer({ min: 1, max: 400 });
  fc.assert(
    fc.property(fc.array(fc.tuple(length, length), { minLength: 1, maxLength: 12 }), (outages) => {
      const phases = outages.flatMap(([bad, good]): Phase[] => [[bad, down], [good]]);
      const isDown = phases.flatMap(([seconds, sighting]) => Array<boolean>(seconds).fill(Boolean(sighting)));
      const times = changes(...phases, [300]);
      const isAnnounced = (time: number): boolean => times.filter((one) => one <= time).length % 2 === 1;
      const lastDown = (time: number): number => isDown.lastIndexOf(true, time);
      // Every announcement begins during an outage, and ends after 45 to 300 quiet seconds.
      expect(times.length % 2).toBe(0);
      for (const [i, time] of times.entries())
        expect(i % 2 === 0 ? [0] : [45, 300]).toContain(time - lastDown(time));
      // No outage lasts over a minute untold, and up to three short ones are never told.
      let begin = 0;
      for (const [bad, good] of outages) {
        if (bad > 60) expect(isAnnounced(begin + 60)).toBe(true);
        begin += bad + good;
      }
      if (outages.length < 4 && outages.every(([bad]) => bad <= 60)) expect(times).toEqual([]);
    }),
  );
});
