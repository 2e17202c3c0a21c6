import { expect, it } from 'vitest';
import { PushoverQueue, type Lane } from './pushover-queue.js';

/** Each request moves the clock by `duration`. */
function queueOf(duration: number, status = 200) {
  const clock = { now: 0 };
  const queue = new PushoverQueue(() => clock.now);
  const begun: Lane[] = [];
  const run = async (lane: Lane, count = 1) =>
    Promise.all(
      Array.from({ length: count }, async () =>
        queue.run(lane, async () => {
          begun.push(lane);
          await Promise.resolve();
          clock.now += duration;
          return { status, body: '' };
        }),
      ),
    );
  return { run, begun };
}

it('sends a burst as long as Pushover responds, for up to a minute', async () => {
  const responses = await queueOf(150).run('send', 500);
  expect(responses.findIndex(({ status }) => status !== 200)).toBeGreaterThanOrEqual(400);
  expect(responses.at(-1)).toMatchObject({ status: 0 });
});

it('gives up on the waiting requests when Pushover hangs', async () => {
  const { run, begun } = queueOf(10_000, 0);
  await run('send', 300);
  expect(begun).toHaveLength(2);
});

it('lets a page overtake polls, and an acknowledgment overtake pages', async () => {
  const { run, begun } = queueOf(1);
  await Promise.all([run('poll', 300), run('send', 300), run('callback')]);
  expect(begun.slice(0, 4)).toEqual(['poll', 'send', 'send', 'callback']);
});
