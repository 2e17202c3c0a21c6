import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { VitalsWindow, checks, compareVitals, mapChecks, type Vitals } from './vitals.js';

const quick = mapChecks(() => 2);
const times = <T>(count: number, one: T) => Array.from({ length: count }, () => one);

function windowOf(rounds: Vitals[]) {
  const window = new VitalsWindow();
  for (const round of rounds) window.add({ ...quick, ...round }, { ...quick, ...round });
  return window;
}

/** If this node does not lead, the first of the others does. */
function blame(
  rounds: Vitals[],
  others = times<Vitals>(4, {}),
  { leads = true, roundTrip = 1, isUnfit = false } = {},
) {
  const peers = others.map((one, i) => ({
    vitals: { ...quick, ...one },
    sound: true,
    leads: !leads && i === 0,
  }));
  return compareVitals({ own: windowOf(rounds), others: peers, voters: 5, leads, isUnfit, roundTrip })?.check;
}

describe('a node is to blame (G19)', () => {
  it.each(checks)('if it alone is slow: %s', (check) => {
    for (const leads of [true, false])
      expect(blame(times(12, { [check]: 800 }), undefined, { leads })).toBe(check);
  });

  it('after three rounds if its work stalls', () => {
    const rounds = [{ member: 1_000 }, { member: 2_000 }, { member: 3_000 }];
    expect([blame(rounds.slice(0, 2)), blame(rounds)]).toEqual([undefined, 'member']);
  });

  it('for its slow disk, and not for the commits that wait for that disk', () => {
    const round = { sync: 500, commit: 2_000 };
    expect([blame(times(4, round)), blame(times(8, round))]).toEqual([undefined, 'sync']);
  });

  it('beside one other slow node, or with two nodes dead', () => {
    expect(blame(times(12, { sync: 500 }), [{ sync: 500 }, {}, {}, {}])).toBe('sync');
    expect(blame(times(12, { sync: 500 }), [{}, {}])).toBe('sync');
  });

  it("if it leads and commits stall, even if everyone's reads wait or no node responds", () => {
    const stalled = { read: 3_000, commit: 3_000 };
    expect(blame(times(3, stalled), times(4, stalled))).toBe('commit');
    expect(blame(times(3, stalled), [])).toBe('commit');
  });

  it('although the others have harmless peaks', () => {
    const { reported } = windowOf([{}, { member: 45 }, {}, {}, { member: 40 }]);
    expect(blame(times(6, { member: 120 }), times(4, reported))).toBe('member');
  });

  it('until it is well below the limit again', () => {
    const verdicts = [false, true].map((isUnfit) =>
      blame(times(6, { member: 120 }), times(4, { member: 30 }), { isUnfit }),
    );
    expect(verdicts).toEqual([undefined, 'member']);
  });

  it('if it cannot open files, whatever the others can', () => {
    expect(blame(times(3, { files: Infinity }), times(4, { files: Infinity }))).toBe('files');
  });
});

describe('a node is not to blame', () => {
  it('if a majority is about as slow', () => {
    const local = fc.constantFrom('sync', 'files', 'process', 'member');
    fc.assert(
      fc.property(local, fc.integer({ min: 1, max: 60_000 }), fc.boolean(), (check, time, leads) => {
        const own = { [check]: time, read: time, commit: 3 * time };
        const others = [{}, {}, { [check]: time / 3 }, { [check]: time / 3 }];
        expect(blame(times(12, own), others, { leads })).toBeUndefined();
      }),
    );
  });

  it('for a hiccup, or for times that do no harm', () => {
    expect(
      blame([
        ...times(10, {}),
        ...times(
          2,
          mapChecks(() => 5_000),
        ),
      ]),
    ).toBeUndefined();
    expect(
      blame(
        times(
          12,
          mapChecks(() => 30),
        ),
      ),
    ).toBeUndefined();
  });

  it('for long links, or for a slow leader', () => {
    const rounds = times(12, { read: 700, commit: 1_000 });
    expect(blame(rounds, undefined, { roundTrip: 300 })).toBeUndefined();
    expect(blame(rounds, [{ sync: 500 }, {}, {}, {}], { leads: false })).toBeUndefined();
  });

  it('if it is too overloaded to hear the others', () => {
    expect(blame(times(12, { process: 900, commit: 6_000 }), [])).toBeUndefined();
  });

  it('beside a single quick node, or beside unfit nodes that have no work', () => {
    const rounds = times(12, { files: 2_000 });
    expect(blame(rounds, [{}])).toBeUndefined();
    const others = [true, true, false, false].map((sound) => ({ vitals: quick, sound, leads: false }));
    expect(
      compareVitals({ own: windowOf(rounds), others, voters: 5, leads: true, isUnfit: false, roundTrip: 1 }),
    ).toBeUndefined();
  });

  it("for slow reads while the leader's commits are stuck", () => {
    expect(
      blame(times(12, { read: 2_000 }), [{ commit: 1_000 }, {}, {}, {}], { leads: false }),
    ).toBeUndefined();
  });

  it('beside nodes that report no times yet', () => {
    const own = windowOf(times(12, { commit: 9_000 }));
    const others = times(2, { vitals: {}, sound: false, leads: false });
    expect(
      compareVitals({ own, others, voters: 3, leads: true, isUnfit: false, roundTrip: 1 }),
    ).toBeUndefined();
  });
});

it('reports a slowdown from its first round, also if load explains it', () => {
  const window = windowOf(times(12, {}));
  window.add({ process: 400 }, {});
  expect([window.reported.process, window.isInDoubt]).toEqual([400, false]);
});

it('has no doubts for a while once it knows that all disks are slow', () => {
  const slow = { ...quick, sync: 200, commit: 900 };
  const own = windowOf([slow]);
  const doubtsBeside = (vitals: Vitals) => {
    const others = times(2, { vitals, sound: true, leads: false });
    own.learn({ own, others, voters: 3, leads: true, isUnfit: false, roundTrip: 1 });
    return own.isInDoubt;
  };
  expect([doubtsBeside(quick), doubtsBeside(slow)]).toEqual([true, false]);
  for (const round of times(20, slow)) own.add(round, round);
  expect(own.isInDoubt).toBe(true);
});
