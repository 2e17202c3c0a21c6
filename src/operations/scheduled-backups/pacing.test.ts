import { expect, it, onTestFinished, vi } from 'vitest';
import { createPacer, watchWriting } from './pacing.js';

const { rests } = vi.hoisted(() => ({ rests: [] as number[] }));
vi.mock('node:timers/promises', () => ({
  setTimeout: async (time: number) => Promise.resolve(rests.push(time)),
}));

it('rests for as long as the work has taken, and three times as long while people write', async () => {
  let [now, isBusy] = [0, false];
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const rest = createPacer(() => isBusy);
  now += 20;
  await rest();
  [now, isBusy] = [now + 20, true];
  await rest();
  expect(rests).toEqual([20, 60]);
});

it("tells people's writing from the backup's own", async () => {
  let [now, revision] = [1_000, 7];
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const isWriting = watchWriting({ read: async () => Promise.resolve({ revision, results: [] }) });
  const after = async (commits: number) => {
    [now, revision] = [now + 500, revision + commits];
    return isWriting();
  };
  expect([await after(0), await after(2), await after(20), await after(0)]).toEqual([
    false,
    false,
    true,
    false,
  ]);
});
