import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Moment } from '../../src/storage/kv/moment.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { storeInFolder } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { GroupPeople, type GroupStep } from '../testkit/models/group-steps.js';
import { Pair, step, type Step } from '../testkit/models/pair.js';
import { howOften } from '../testkit/runner/how-often.js';
import { checkStore } from '../testkit/store/check-store.js';

/** A moment that is read while something happens in its store before each read. */
function busy(moment: Moment, happen: () => Promise<unknown>): Pick<Moment, 'read'> {
  return {
    read: async (requests) => {
      await happen();
      return moment.read(requests);
    },
  };
}

/** Compares an export of a store in a folder with one that is made while `happen` is called again and again. */
async function expectOneMoment(folder: string, pageSize: number, happen: () => Promise<unknown>) {
  const moment = await LmdbMoment.open(folder);
  try {
    const quiet = await exportText(moment, { pageSize });
    expect(bodyOf(await exportText(busy(moment, happen), { pageSize }))).toEqual(bodyOf(quiet));
    return quiet;
  } finally {
    await moment.close();
  }
}

it('an export of a server in use shows one moment, whatever happens meanwhile', async () => {
  const runs = howOften(5, 10);
  let happened = 0;
  const many = fc.array(step, { minLength: 30, maxLength: 60 });
  await fc.assert(
    fc.asyncProperty(many, many, fc.integer({ min: 1, max: 12 }), async (before, meanwhile, pageSize) => {
      const { store, folder } = await storeInFolder();
      const real = await startChat({ store });
      const pair = new Pair(real);
      const all: Step[] = (['ann', 'ben', 'cat'] as const).map((who) => ({ type: 'create', who }));
      await pair.run([...all, ...before]);
      const coming = [...meanwhile];
      const text = await expectOneMoment(folder, pageSize, async () => {
        const next = coming.splice(0, 2);
        happened += next.length;
        await pair.run(next);
      });
      await real.chat.close();
      const copy = await openStore();
      await importText(copy, text);
      await startChat({ store: copy });
      expect(await checkStore(copy)).toEqual([]);
    }),
    { numRuns: runs, endOnFailure: true },
  );
  expect(happened).toBeGreaterThan(runs * 10);
});

it('that holds for groups, too: whoever joins, leaves or is deleted, and a group that is deleted', async () => {
  const { store, folder } = await storeInFolder();
  const everybody = await GroupPeople.start(await startChat({ store }));
  const before: GroupStep[] = [
    { type: 'create', who: 'ann', at: 0, whom: 'ben', open: true },
    { type: 'create', who: 'ben', at: 1, whom: 'cat', open: true },
    ...([0, 1] as const).map(
      (at) => ({ type: 'send', who: 'ben', at, text: '@all', id: 0, count: 12 }) as const,
    ),
    { type: 'join', who: 'dan', at: 0 },
    { type: 'invite', who: 'ann', at: 0, all: true },
  ];
  await everybody.run(before);
  const meanwhile: GroupStep[] = [
    { type: 'join', who: 'eve', at: 0 },
    { type: 'send', who: 'ann', at: 0, text: '@ben', id: 0, count: 1 },
    { type: 'leave', who: 'dan', at: 0 },
    { type: 'deleteAccount', who: 'ben', at: 0 },
    { type: 'delete', who: 'ann', at: 0, seqs: [2, 9], forEveryone: true },
    { type: 'end', who: 'cat', at: 1 },
    { type: 'remove', who: 'ann', at: 0, whom: 'eve', ban: true },
    { type: 'deleteAccount', who: 'cat', at: 0 },
    { type: 'end', who: 'ann', at: 0 },
  ];
  const answers: unknown[] = [];
  await expectOneMoment(folder, 5, async () => {
    answers.push(...(await everybody.run(meanwhile.splice(0, 1))));
  });
  expect(meanwhile).toEqual([]);
  // All of it did happen.
  expect(answers.filter((answer) => typeof answer === 'string')).toEqual([]);
});
