import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { retry } from './retry.js';

it('repeats an attempt after each wait, until it succeeds', async () => {
  const steps: string[] = [];
  const result = await retry(
    async (failures) => {
      steps.push(`attempt ${failures}`);
      return failures < 2 ? Promise.reject(new Error(`error ${failures}`)) : 'done';
    },
    async (error, failures) => {
      await setImmediate();
      steps.push(`wait ${failures} after ${(error as Error).message}`);
    },
  );
  expect(result).toBe('done');
  expect(steps).toEqual([
    'attempt 0',
    'wait 0 after error 0',
    'attempt 1',
    'wait 1 after error 1',
    'attempt 2',
  ]);
});

it('gives up with the error that is thrown in place of a wait', async () => {
  const failing = retry(
    async () => Promise.reject(new Error('refused')),
    async (cause, failures) => {
      if (failures === 2) throw new Error('given up', { cause });
      await setImmediate();
    },
  );
  await expect(failing).rejects.toMatchObject({ message: 'given up', cause: { message: 'refused' } });
});
