// How many connected people a single server carries, and what it does at twice that load.
import type { Figure } from '../figure.js';
import { measureSizing } from '../sizing/measure-sizing.js';
import { withSingleServer } from '../sizing/services.js';

/** `single` and `cluster`: people in the organisation, which bound the search. */
export const plans = {
  full: { single: 19_200, cluster: 9_600, steps: 4, seconds: 15 },
  medium: { single: 9_600, cluster: 4_800, steps: 2, seconds: 10 },
  small: { single: 200, cluster: 200, steps: 1, seconds: 4 },
};

export const sizing: Figure = {
  id: 'sizing',
  title: 'People on a single server',
  about: 'the most at a busy-hour mix with 99 % delivered in 250 ms, then twice that load',
  onlyWhenNamed: true,

  async measure(_, { size }) {
    const plan = plans[size];
    return withSingleServer(plan.single, (members, service) => measureSizing(members, service, plan));
  },
};
