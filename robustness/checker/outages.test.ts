import { expect, it } from 'vitest';
import { Story } from './story.js';

/** The network is down from 10 s to 50 s. Each node rejects messages until its second in `back`. */
function outage(back: number[], rang: number): Story {
  const story = new Story()
    .fault('outage', [0, 1, 2], 10_000, 50_000)
    .call('ann', 52_000, { op: 'pagePhone', page: 'first' }, {})
    .call('run', 90_000, { op: 'lookAtPhone' }, { rang: { first: rang } });
  for (const [node, from] of back.entries()) {
    for (let second = 51; second < 75; second += 4) {
      const request = { op: 'send', to: 'bob', text: 'hi', clientMessageId: `${node}-${second}` } as const;
      story.call('cat', second * 1_000, request, {}, { node, outcome: second < from ? 'refused' : 'ok' });
    }
  }
  return story;
}

const isSlow = (story: Story) => story.found.includes('G19 slow-return');

it.each([
  ['a quick return', [53, 53, 60], 54_000, false],
  ['a node that stays away', [53, 53, 70], 54_000, true],
  ['a page that rings late', [53, 53, 53], 70_000, true],
])('judges %s', (_, back, rang, expected) => {
  expect(isSlow(outage(back, rang))).toBe(expected);
});

it('excuses a return that another fault disturbs', () => {
  expect(isSlow(outage([53, 53, 70], 70_000).fault('kill', [2], 55_000, 69_000))).toBe(false);
});
