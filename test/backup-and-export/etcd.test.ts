import { setTimeout as delay } from 'node:timers/promises';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { EtcdMoment } from '../../src/storage/etcd/etcd-moment.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import type { Commit, Store } from '../../src/storage/kv/store.js';
import { answersOf, bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { EtcdCluster } from '../testkit/etcd/etcd-cluster.js';
import { GroupPeople } from '../testkit/models/group-steps.js';
import { Pair, step } from '../testkit/models/pair.js';
import { howOften, itLong } from '../testkit/runner/how-often.js';
import { checkStore } from '../testkit/store/check-store.js';
import { storeOver } from '../testkit/store/store-over.js';

let cluster: EtcdCluster;
let stores = 0;

beforeAll(async () => {
  cluster = await EtcdCluster.start(3);
});
afterAll(() => cluster.stop());

/** An empty store of the cluster, through one of its members. */
async function clusterStore(): Promise<Store> {
  stores += 1;
  const { client } = cluster.member(stores % 3);
  const store = await EtcdStore.open({ client, prefix: `transfer${stores}/` });
  onTestFinished(() => store.close());
  await raiseSchema(store);
  return store;
}

describe('between a server alone and a cluster', () => {
  it('everything moves, there and back, and goes on in between', async () => {
    const steps = fc.array(step, { minLength: 20, maxLength: 50 });
    await fc.assert(
      fc.asyncProperty(steps, steps, async (before, after) => {
        const alone = await startChat({ store: await openStore() });
        const pair = new Pair(alone);
        await pair.run([{ type: 'create', who: 'ann' }, { type: 'create', who: 'ben' }, ...before]);
        const there = await exportText(alone.store);
        const store = await clusterStore();
        await importText(store, there);
        expect(await checkStore(store)).toEqual([]);
        expect(bodyOf(await exportText(store))).toEqual(bodyOf(there));
        const clustered = await startChat({ store });
        expect(await answersOf(clustered.chat, pair.names())).toEqual(
          await answersOf(alone.chat, pair.names()),
        );
        await pair.moveTo(clustered);
        await pair.run(after);
        await pair.compare();
        const back = await openStore();
        await importText(back, await exportText(store));
        expect(await checkStore(back)).toEqual([]);
        const again = await startChat({ store: back });
        await pair.moveTo(again);
        await pair.compare();
        for (const { chat } of [alone, clustered, again]) await chat.close();
      }),
      { numRuns: howOften(4, 8), endOnFailure: true },
    );
  });

  itLong('an export of a cluster in use shows one moment', async () => {
    const { client } = cluster.member(0);
    const prefix = 'moment/';
    const store = await EtcdStore.open({ client, prefix });
    onTestFinished(() => store.close());
    await raiseSchema(store);
    const everybody = await GroupPeople.start(await startChat({ store }));
    const common = { who: 'ann', at: 0 } as const;
    await everybody.run([{ type: 'create', ...common, whom: 'ben', open: true }]);
    await everybody.run([{ type: 'send', ...common, text: '@all', id: 0, count: 12 }]);
    const moment = await EtcdMoment.open({ client, prefix });
    onTestFinished(() => moment.close());
    const quiet = await exportText(moment, { pageSize: 4 });
    let reads = 0;
    const busy = {
      read: async (requests: Parameters<typeof moment.read>[0]) => {
        reads += 1;
        await everybody.run([
          { type: 'send', ...common, text: 'hi', id: 12 + reads, count: 1 },
          { type: reads % 2 ? 'join' : 'leave', who: 'cat', at: 0 },
          { type: 'delete', ...common, seqs: [2], forEveryone: true },
        ]);
        if (reads === 5) await everybody.run([{ type: 'deleteAccount', who: 'ben', at: 0 }]);
        return moment.read(requests);
      },
    };
    expect(bodyOf(await exportText(busy, { pageSize: 4 }))).toEqual(bodyOf(quiet));
    expect(reads).toBeGreaterThan(10);
    expect(bodyOf(await exportText(store))).not.toEqual(bodyOf(quiet));
  });

  itLong('everything arrives while members die and come back', async () => {
    const alone = await startChat();
    const ann = await alone.join('ann');
    const names = Array.from({ length: 30 }, (_, i) => `friend${i}`);
    await Promise.all(names.map(alone.join));
    await Promise.all(
      names.flatMap((name) => Array.from({ length: 80 }, (_, i) => say(alone.chat, ann, name, `${i}`))),
    );
    const text = await exportText(alone.store);

    const store = await clusterStore();
    let commits = 0;
    let interrupted = 0;
    let shaking: Promise<unknown> = Promise.resolve();
    /** A member dies under the commit, once the one before it is back. Otherwise no majority might ever be up. */
    const shake = (number: number, commit: Commit) => {
      const outcome = shaking.then(async () => {
        await cluster.healthy();
        const member = cluster.member(number);
        const [settled] = await Promise.allSettled([store.commit(commit), member.kill()]);
        member.start();
        return settled;
      });
      shaking = outcome;
      return outcome;
    };
    const shaken = storeOver(store, {
      commit: async (commit) => {
        commits += 1;
        const outcome =
          commits % 15 === 0 && commits <= 90
            ? await shake((commits / 15) % 3, commit)
            : (await Promise.allSettled([store.commit(commit)]))[0];
        if (outcome.status === 'fulfilled') return outcome.value;
        interrupted += 1;
        throw outcome.reason;
      },
    });
    await importText(shaken, text, { wait: (milliseconds) => delay(milliseconds), width: 4 });
    // Members really went away under commits.
    expect(interrupted).toBeGreaterThan(0);
    await cluster.healthy();
    // The store learns a moment later that its member is back, and this export does not wait.
    await expect.poll(() => store.read([])).toBeDefined();
    expect(bodyOf(await exportText(store))).toEqual(bodyOf(text));
  });
});
