import { setImmediate } from 'node:timers/promises';
import { storeContract } from '../../src/storage/kv/contract/store-contract.js';
import { Replica, type StoreLink } from './replica.js';
import { Revisions } from './revisions.js';

const stalest: StoreLink = {
  request: async (_, execute) => setImmediate().then(execute),
  lag: () => Infinity,
  follow: async () => setImmediate(),
};

storeContract({
  name: 'simulated',
  capabilities: { feedSurvivesReopen: true },
  createLocation: () => {
    const data = new Revisions();
    return Promise.resolve({
      open: () => Promise.resolve(new Replica(data, stalest)),
      remove: () => Promise.resolve(),
    });
  },
});
