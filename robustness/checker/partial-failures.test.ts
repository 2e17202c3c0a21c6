import { expect, it } from 'vitest';
import { checkPartialFailures } from './partial-failures.js';
import { Story } from './story.js';
import { Findings } from './violation.js';

/** node5 has a fault from 10 s to 50 s, and the others must work from 25 s. Pages are sent at 12 s and 30 s. */
function faulty(
  rang: Record<string, number> = { early: 13_000, late: 31_000 },
  outcome: 'ok' | 'unknown' = 'ok',
): Story {
  return new Story()
    .fault('mtu-hole', [4], 10_000, 50_000, { recovery: 15_000 })
    .call('ann', 12_000, { op: 'pagePhone', page: 'early' }, {}, { node: 4 })
    .call('ann', 30_000, { op: 'pagePhone', page: 'late' }, {}, { outcome })
    .call('run', 90_000, { op: 'lookAtPhone' }, { rang });
}

/** Adds a send through each node in each second. `duration`: milliseconds, or Infinity for a rejection. */
function found(
  story: Story,
  duration: (second: number, node: number) => number = () => 50,
  seconds = 50,
): string[] {
  for (let i = 0; i < 5 * seconds; i += 1) {
    const [second, node] = [Math.floor(i / 5), i % 5];
    const time = duration(second, node);
    const request = { op: 'send', to: 'bob', text: 'hi', clientMessageId: `${i}` } as const;
    const [outcome, taken] = time < Infinity ? (['ok', time] as const) : (['refused', 1] as const);
    story.call('cat', [second * 1_000, second * 1_000 + taken], request, {}, { node, outcome });
  }
  const findings = new Findings();
  checkPartialFailures(story.history, 5, findings);
  return [...new Set(findings.all.map(({ kind }) => kind))];
}

it('is part of the whole check', () => {
  expect(faulty({}).found).toContain('G19 never-rang');
});

it.each<[string, Record<string, number>, string[]]>([
  ['waits for the recovery', { early: 34_000, late: 39_000 }, []],
  ['waits for the end of the fault', { early: 51_000, late: 31_000 }, ['rang-late']],
  ['is slow after the recovery', { early: 13_000, late: 41_000 }, ['rang-late']],
  ['the faulty node confirms and loses', { late: 31_000 }, ['never-rang']],
])('judges a page that %s', (_, rang, findings) => {
  expect(found(faulty(rang))).toEqual(findings);
});

it.each<[string, (second: number, node: number) => number, string[]]>([
  ['fail until the recovery', (second) => (second >= 10 && second < 25 ? Infinity : 50), []],
  ['fail on the faulty node', (_, node) => (node === 4 ? Infinity : 50), []],
  ['fail on a healthy node', (_, node) => (node === 1 ? Infinity : 50), ['not-recovered']],
  ['stay slow', (second) => (second < 10 ? 50 : 700), ['not-recovered']],
  ['were slow before', (second) => (second < 10 ? 400 : 700), []],
])('judges sends that %s', (_, duration, findings) => {
  expect(found(faulty(), duration)).toEqual(findings);
});

it('gives two faults the longer time, and asks nothing of either node', () => {
  const story = faulty({ early: 38_000, late: 38_000 }).fault('slow-syncs', [3], 10_500, 50_000, {
    recovery: 19_000,
  });
  expect(found(story, (_, node) => (node >= 3 ? Infinity : 50))).toEqual([]);
});

it('needs sends and a confirmed page after the recovery', () => {
  expect(found(faulty({ early: 13_000 }, 'unknown'))).toEqual(['no-page']);
  expect(found(faulty(), undefined, 25)).toEqual(['recovery-unproven']);
});
