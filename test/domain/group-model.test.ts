import fc from 'fast-check';
import { it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { groupStep } from '../testkit/models/group-actions.js';
import { GroupPair } from '../testkit/models/group-pair.js';
import { howOften } from '../testkit/runner/how-often.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** HOLDFAST_MODEL_RUNS: more of them, with other steps. */
const runs = Number(process.env.HOLDFAST_MODEL_RUNS ?? 0);

it('answers as the model of groups does, on two nodes by turns', { timeout: 600_000 }, async () => {
  const property = fc.asyncProperty(fc.array(groupStep, { minLength: 20, maxLength: 80 }), async (steps) => {
    const store = new MemoryStore();
    await raiseSchema(store);
    const first = await startChat({ store });
    const second = await startChat({ store, clock: first.clock });
    const pair = new GroupPair([first.chat, second.chat], first.clock);
    try {
      await pair.start(['ann', 'ben', 'cleo']);
      await pair.run([
        {
          type: 'create',
          who: 'ann',
          group: 0,
          node: 0,
          names: ['ben'],
          handle: 'a',
          join: 'open',
          history: 'sinceJoining',
        },
      ]);
      await pair.run(steps);
      await pair.compare();
    } finally {
      await pair.close();
      await Promise.all([first.chat.close(), second.chat.close()]);
    }
  });
  await fc.assert(property, runs > 0 ? { numRuns: runs } : { numRuns: howOften(25, 60), seed: 1 });
});
