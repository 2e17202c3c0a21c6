import { describe, expect, it } from 'vitest';
import type { Outcome } from '../history/record.js';
import type { SeenUrgent, UrgentPush } from '../history/urgent-record.js';
import { checkEscalations } from './escalations.js';
import { Story } from './story.js';
import { Findings } from './violation.js';

const urgent = 'u';
const sending = { op: 'sendUrgent', urgent, delays: [3_000] } as const;
const open = { isAcknowledged: false, endedBy: '', stepsBegun: 1 };
const taken = { isAcknowledged: true, endedBy: 'ben', stepsBegun: 0 };
const first = { step: 0, attempt: 'a', at: 200 };
const step = (at: number, attempt = 'b'): UrgentPush => ({ step: 1, attempt, at });

function sent(pushes: readonly UrgentPush[], urgency: SeenUrgent = open): Story {
  return new Story()
    .call('ann', [0, 100], sending)
    .call('ann', 90_000, { op: 'lookAtUrgent', urgent }, { urgency, pushes });
}

function acknowledged(story: Story, urgency: SeenUrgent = taken, outcome: Outcome = 'ok'): Story {
  return story.call('ben', 2_900, { op: 'acknowledge', urgent }, outcome === 'ok' ? { urgency } : {}, {
    outcome,
  });
}

/** The findings if, in each second, another send takes `duration` milliseconds. */
function found(story: Story, duration = 50): string[] {
  for (let i = 0; i < 60; i += 1) story.send('cat', [i * 1_000, i * 1_000 + duration], i + 1);
  const findings = new Findings();
  checkEscalations(story.history, findings);
  return findings.all.map(({ kind }) => kind);
}

describe('assumptions', () => {
  it('needs a push and a successful send', () => {
    expect(found(sent([]))[0]).toBe('urgent-unproven');
    const story = new Story();
    for (let i = 0; i < 10; i += 1) story.call('ann', i, sending, {}, { outcome: 'refused' });
    expect(found(story)).toEqual(['urgent-unproven']);
  });

  it('needs neither while the service is down, or all is acknowledged at once', () => {
    expect(found(acknowledged(sent([], taken)))).toEqual([]);
    const story = new Story();
    for (let i = 0; i < 10; i += 1) story.call('ann', 70_000 + i, sending, {}, { outcome: 'refused' });
    expect(found(story)).toEqual([]);
  });

  it('is part of the whole check, and disturbs no other', () => {
    expect(acknowledged(sent([first], taken)).found).toEqual([]);
    expect(sent([first]).found).toEqual(['G14 step-missing']);
  });
});

describe('steps', () => {
  it.each([
    [1_000, ['step-early']],
    [3_000, []],
    [13_000, []],
    [16_000, ['step-late']],
  ])('judges a step at %i ms', (at, kinds) => {
    expect(found(sent([first, step(at)]))).toEqual(kinds);
  });

  it('excuses a delay while sends are slow, but not for a dead node', () => {
    const late = () => sent([first, step(20_000)]);
    expect(found(late(), 2_000)).toEqual([]);
    expect(found(late().fault('slow', [0], 2_000, 15_000))).toEqual([]);
    expect(found(late().fault('kill', [0], 2_000, 15_000))).toEqual(['step-late']);
  });

  it('takes no single quick send as proof that the machine keeps pace', () => {
    const story = sent([first, step(20_000)]);
    for (let i = 0; i < 60; i += 1) story.send('dan', [i * 1_000, i * 1_000 + 900], 100 + i);
    expect(found(story)).toEqual([]);
  });

  it('judges no times while most clocks may be wrong', () => {
    for (const pushes of [[first], [first, step(500), step(600, 'c')], [first, step(40_000)]])
      expect(found(sent(pushes).fault('clock', [0], 0, 5_000))).toEqual([]);
    expect(found(sent([first]).fault('clock', [0], 50_000, 55_000))).toEqual(['step-missing']);
  });

  it('allows a second delivery only under the same id', () => {
    expect(found(sent([first, step(3_100), step(8_000)]))).toEqual([]);
    expect(found(sent([first, step(3_100), step(8_000, 'c')]))).toEqual(['attempt-id']);
  });
});

describe('acknowledgements', () => {
  it('allows the late arrival of a step that had begun', () => {
    const raced = { ...taken, stepsBegun: 1 };
    expect(found(acknowledged(sent([first, step(30_000)], raced), raced))).toEqual([]);
  });

  it('finds a later step by its push or by the summary', () => {
    expect(found(acknowledged(sent([first, step(3_100)], taken)))).toEqual(['step-after-end']);
    expect(found(acknowledged(sent([first], { ...taken, stepsBegun: 1 })))).toEqual(['step-after-end']);
  });

  it('finds one that is lost or replaced', () => {
    for (const last of [
      { ...open, stepsBegun: 0 },
      { ...taken, endedBy: 'cat' },
    ])
      expect(found(acknowledged(sent([first], last)))).toEqual(['acknowledgement-lost']);
  });

  it('lets an unknown outcome take effect, but no refusal', () => {
    const story = () => sent([first, step(3_100)], taken);
    expect(found(acknowledged(story(), taken, 'unknown'))).toEqual([]);
    expect(found(acknowledged(story(), taken, 'refused'))).toEqual(['acknowledgement-invented']);
  });
});
