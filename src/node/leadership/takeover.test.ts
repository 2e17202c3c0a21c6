import { expect, it, vi } from 'vitest';
import type { Candidacy } from './leader-placement.js';
import { Takeover } from './takeover.js';
import { mapChecks } from './vitals.js';

const quick = { sound: true, appliedIndex: 7n, vitals: mapChecks(() => 2) } as Candidacy;
const loaded = { ...quick, vitals: mapChecks(() => 600) };
const leader = { ...quick, leads: true };

/** The steps in which a follower calls an election. The first of `others` leads. */
async function campaigns(
  others: (Candidacy | undefined)[],
  { own = quick, heldUp = 'xxxx', terms = '' } = {},
) {
  const steps: number[] = [];
  let step = 0;
  const takeover = new Takeover({
    askLeader: () => Promise.resolve(others[0]),
    askAll: () => Promise.resolve(new Map(others.map((one, i) => [String(i), one]))),
    ownVitals: () => own.vitals,
    ownIndex: () => Promise.resolve(Number(own.appliedIndex)),
    campaign: () => Promise.resolve(steps.push(step)),
    now: () => 1_000 * step,
    logger: { warn: vi.fn() },
  });
  for (; step < heldUp.length; step += 1) await takeover.step(Number(terms[step] ?? 1), heldUp[step] === 'x');
  return steps;
}

it('replaces a silent or unfit leader that holds up requests, even with another node dead (G19)', async () => {
  expect(await campaigns([undefined, quick, quick, undefined])).toEqual([2]);
  expect(await campaigns([{ ...leader, unfit: true }, quick])).toEqual([2]);
});

it('leaves a leader that responds, does no lasting harm, or is new', async () => {
  expect(await campaigns([leader, quick])).toEqual([]);
  expect(await campaigns([undefined, quick], { heldUp: 'xx..x.x.x' })).toEqual([]);
  expect(await campaigns([undefined, quick], { terms: '1122' })).toEqual([]);
});

it('calls no election without a quick majority (G19)', async () => {
  expect(await campaigns([undefined, quick, undefined, undefined])).toEqual([]);
  expect(await campaigns([undefined, loaded])).toEqual([]);
  expect(await campaigns([undefined, quick], { own: loaded })).toEqual([]);
});

it('calls no election that it would lose because the others are ahead', async () => {
  const ahead = { ...quick, appliedIndex: 8n };
  expect(await campaigns([undefined, ahead, ahead, quick])).toEqual([]);
  expect(await campaigns([undefined, ahead, quick, quick])).toEqual([2]);
});
