import { expect, it } from 'vitest';
import type { SeenPushes } from '../history/page-record.js';
import { checkSilentPages } from './silent-pages.js';
import { Story } from './story.js';
import { Findings } from './violation.js';

const look = { op: 'lookAtNotices' } as const;
const pageOf = (page: string, channel = 'ops') => ({ op: 'page', page, channel }) as const;

/** The page `a` is sent at the start. `count`: of the notice about its channel at the end. */
function paged(pushes: Partial<SeenPushes>, count = 0): Story {
  const seenPushes = { pages: {}, refused: 1, ...pushes };
  return new Story()
    .call('ann', [0, 100], pageOf('a'))
    .call('owner', 90_000, look, { unreached: { ops: count }, seenPushes });
}

/** The findings if, in each second, another send takes `duration` milliseconds. */
function found(story: Story, duration = 50): string[] {
  for (let i = 0; i < 60; i += 1) story.send('cat', [i * 1_000, i * 1_000 + duration], i + 1);
  const findings = new Findings();
  checkSilentPages(story.history, findings);
  return findings.all.map(({ kind }) => kind);
}

it('is part of the whole check, and disturbs no other', () => {
  expect(paged({ pages: { a: 500 } }).found).toEqual([]);
  expect(paged({}).found).toEqual(['G16 page-silent']);
});

it.each<[string, Partial<SeenPushes>, number, string[]]>([
  ['a push in time', { pages: { a: 21_000 } }, 0, []],
  ['a late push', { pages: { a: 22_000 } }, 0, ['page-late']],
  ['a push of another page', { pages: { b: 500 } }, 0, ['page-silent']],
  ['a notice in time', { notice: 2_000 }, 1, []],
  ['a notice in time, and a late push', { pages: { a: 40_000 }, notice: 2_000 }, 1, []],
  ['a late notice', { notice: 30_000 }, 1, ['page-late']],
  ['a notice that no device got', {}, 1, ['page-silent']],
  ['a notice of another channel', { notice: 2_000 }, 0, ['page-silent']],
])('judges %s', (_, pushes, count, findings) => {
  expect(found(paged(pushes, count))).toEqual(findings);
});

it('needs a count for each page without a push, in time', () => {
  const two = (count: number) => paged({ notice: 2_000 }, count).call('ann', 5_000, pageOf('b'));
  const seenAt = (time: number) => two(2).call('owner', time, look, { unreached: { ops: 1 } });
  expect([found(two(1)), found(seenAt(20_000)), found(seenAt(40_000))]).toEqual([
    ['page-silent'],
    [],
    ['page-late'],
  ]);
});

it('asks nothing of a send that was not acknowledged, and learns nothing from a look that failed', () => {
  const story = paged({ notice: 2_000 }, 1)
    .call('ann', 5_000, pageOf('b'), {}, { outcome: 'unknown' })
    .call('owner', 40_000, look, {}, { outcome: 'refused' });
  expect(found(story)).toEqual([]);
});

it('counts only the time in which the service works, but never accepts silence', () => {
  expect(found(paged({ pages: { a: 50_000 } }), 900)).toEqual([]);
  expect(found(paged({}), 900)).toEqual(['page-silent']);
});

it('judges no page that is due after most clocks may have gone wrong', () => {
  expect(found(paged({}).fault('clock', [0], 5_000, 6_000))).toEqual([]);
  expect(found(paged({}).fault('clock', [0], 40_000, 41_000))).toEqual(['page-silent']);
});

it('needs a refused push and a successful page', () => {
  expect(found(paged({ pages: { a: 500 }, refused: 0 }))).toEqual(['pages-unproven']);
  const story = new Story().call('owner', 90_000, look, { seenPushes: { pages: {}, refused: 0 } });
  for (let i = 0; i < 5; i += 1) story.call('ann', i, pageOf(`${i}`), {}, { outcome: 'refused' });
  expect(found(story)).toEqual(['pages-unproven']);
});
