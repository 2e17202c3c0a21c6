import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { StoredTime } from './jump-detector.js';
import { ServiceClock } from './service-clock.js';

const [minute, hour, day, year] = [60_000, 3_600_000, 86_400_000, 365 * 86_400_000];
const begin = 1_800_000_000_000;

/** A machine whose clock is `offset` ahead of the true time, which is `begin + passed`. */
function machineWith(offset: number, alone = false, stored?: StoredTime) {
  const machine = { offset, passed: 0 };
  const clocks = { wall: () => begin + machine.passed + machine.offset, monotonic: () => machine.passed };
  const clock = new ServiceClock(clocks, alone, stored);
  const hear = (offsets: readonly number[], voters = 5) => clock.compare(offsets.map(sample), voters, true);
  return { machine, clock, hear };
}

const sample = (offset: number) => ({ wall: begin + offset, error: 0 });

describe('in a cluster (G13)', () => {
  it.each([year, -year, 5 * minute, -10_000])(
    "uses the majority's time if its clock is off by %d ms",
    (offset) => {
      const { clock, hear } = machineWith(offset);
      expect([clock.known, clock.confirmedNow()]).toEqual([false, undefined]);
      hear([0, offset, 0, 0]);
      expect(clock.read()).toEqual({ state: 'outvoted', time: begin, offset });
      expect(clock.confirmedNow()).toBe(begin);
    },
  );

  it('is not moved by a jump of its clock, even before the next comparison, or by an operator', () => {
    const { machine, clock, hear } = machineWith(0);
    hear([0, 0]);
    Object.assign(machine, { offset: year, passed: 1_000 });
    clock.confirmDate();
    expect(clock.confirmedNow()).toBe(begin + 1_000);
  });

  it('counts on without confirming anything while two are dead and one is wrong', () => {
    const { machine, clock, hear } = machineWith(0);
    hear([0, 0, 0, 0]);
    Object.assign(machine, { offset: -year, passed: day });
    hear([0, 0]);
    expect([clock.now(), clock.confirmedNow()]).toEqual([begin + day, undefined]);
    hear([0, 0, 0]);
    expect(clock.confirmedNow()).toBe(begin + day);
  });

  it('takes the last confirmed time of another node after a restart', () => {
    const { clock } = machineWith(year);
    clock.compare([sample(year), { ...sample(0), service: begin }], 5, true);
    expect(clock.read()).toEqual({ state: 'unconfirmed', time: begin, offset: year });
  });

  it.each([year, -year])(
    'goes by the stored time if all restart, and two of three clocks are off by %d ms',
    (offset) => {
      const { machine, clock, hear } = machineWith(offset, false, { time: begin - hour, jump: 0 });
      hear([offset, 0]);
      expect(clock.known).toBe(false);
      machine.passed = minute;
      hear([offset, 0]);
      expect([clock.known, clock.now(), clock.confirmedNow()]).toEqual([true, begin + minute, undefined]);
    },
  );

  it('keeps its time when the second voter has a wrong clock', () => {
    const { clock, hear } = machineWith(0, true);
    hear([year], 2);
    expect([clock.anchored, clock.now(), clock.confirmedNow()]).toEqual([true, begin, undefined]);
  });

  it('does not confirm a jump of all clocks by a restart', () => {
    const { clock, hear } = machineWith(year, false, { time: begin, jump: year });
    hear([year, year]);
    expect(clock.read().state).toBe('jumped');
  });

  it('needs no confirmation after a long time off', () => {
    const { clock, hear } = machineWith(0, false, { time: begin - year, jump: 0 });
    hear([0, 0]);
    expect(clock.confirmedNow()).toBe(begin);
  });

  it('postpones deleting if all clocks jump together, until one node trusts the new time', () => {
    const { machine, clock, hear } = machineWith(0);
    hear([0, 0]);
    machine.offset = year;
    clock.compare([sample(year), { ...sample(year), service: begin, confirmed: true }], 5, true);
    expect(clock.read().state).toBe('jumped');
    clock.compare([sample(year), { ...sample(year), service: begin + year, confirmed: true }], 5, true);
    expect(clock.confirmedNow()).toBe(begin + year);
  });

  it('keeps the true time, whichever minority is wrong and whoever is dead', () => {
    const offset = fc.oneof(fc.integer({ min: -2 * minute, max: 2 * minute }), fc.constantFrom(year, -year));
    const clocks = fc
      .tuple(offset, offset)
      .chain((wrong) => fc.shuffledSubarray([...wrong, 0, 0, 0], { minLength: 1 }));
    fc.assert(
      fc.property(fc.array(clocks, { minLength: 1 }), (rounds) => {
        const { machine, clock, hear } = machineWith(0);
        hear([0, 0]);
        for (const [own = 0, ...others] of rounds) {
          Object.assign(machine, { offset: own, passed: machine.passed + hour });
          hear(others);
          expect(Math.abs(clock.now() - begin - machine.passed)).toBeLessThanOrEqual(2_000);
          const agreeing = [own, ...others].filter((one) => Math.abs(one) <= minute);
          expect(clock.confirmedNow() !== undefined).toBe(agreeing.length >= 3);
        }
      }),
    );
  });
});

describe('on a single server (G13)', () => {
  const stored = { time: begin, jump: 0 };

  it.each([
    [3 * day, 'confirmed'],
    [8 * day, 'jumped'],
    [-minute, 'confirmed'],
    [-day, 'jumped'],
  ])('finds a start %d ms after the stored time %s', (offset, state) => {
    expect(machineWith(offset, true, stored).clock.read()).toMatchObject({ state, time: begin + offset });
  });

  it('postpones deleting after a jump until the clock returns, or the date is confirmed', () => {
    const { machine, clock } = machineWith(0, true, stored);
    const after = (offset: number) => {
      machine.offset = offset;
      return clock.confirmedNow();
    };
    expect([0, 2 * hour, 0, year].map(after)).toEqual([begin, undefined, begin, undefined]);
    clock.confirmDate();
    expect(clock.confirmedNow()).toBe(begin + year);
  });

  it('does not forget a jump at a restart', () => {
    const jumped = { time: begin, jump: 2 * day };
    expect(machineWith(2 * day, true, jumped).clock.confirmedNow()).toBeUndefined();
    expect(machineWith(minute, true, jumped).clock.confirmedNow()).toBe(begin + minute);
  });

  it('dates nothing in 1970', () => {
    const { machine, clock } = machineWith(-begin, true, stored);
    machine.passed = hour;
    expect(clock.read()).toEqual({ state: 'jumped', time: begin + hour, offset: -begin });
  });
});
