import fc from 'fast-check';
import { it } from 'vitest';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { Pair, step } from '../testkit/models/pair.js';
import { howOften } from '../testkit/runner/how-often.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Runs that go on side by side: most of the time they wait for the disk. */
const lanes = 8;
const seed = fc.readConfigureGlobal().seed ?? Date.now();

it('answers as the model does, whatever several people do in whatever order', async () => {
  const property = fc.asyncProperty(fc.array(step, { minLength: 20, maxLength: 80 }), async (steps) => {
    const store = await LmdbStore.open({ folder: await temporaryFolder() });
    const real = await startChat({ store });
    try {
      const pair = new Pair(real);
      await pair.run([
        { type: 'create', who: 'ann' },
        { type: 'create', who: 'ben' },
      ]);
      await pair.run(steps);
      await pair.compare();
    } finally {
      await real.chat.close();
      await store.close();
    }
  });
  const runs = await Promise.allSettled(
    Array.from({ length: lanes }, async (_, lane) =>
      fc.assert(property, { numRuns: howOften(10, 40), seed: seed + lane }),
    ),
  );
  for (const run of runs) if (run.status === 'rejected') throw run.reason;
}, 180_000);
