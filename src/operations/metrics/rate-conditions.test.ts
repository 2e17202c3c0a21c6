import { pino } from 'pino';
import { Counter } from 'prom-client';
import { expect, it } from 'vitest';
import { ChatError } from '../../chat/errors/chat-error.js';
import { conditionKinds } from '../../node/conditions/condition-kinds.js';
import { RequestLog } from '../../rpc/request-log.js';
import { RateConditions, readCounts } from './rate-conditions.js';
import { rateRules } from './rate-rules.js';
import { StoreMetrics } from './store-metrics.js';

const calm = {
  commitsWaiting: 0,
  feedLagSeconds: 0,
  loopDelaySeconds: 0,
  memoryBytes: 0,
  connectionShare: 0,
};

function start() {
  const [log, store] = [new RequestLog(pino({ level: 'silent' })), new StoreMetrics()];
  store.addTo(log.registry);
  new Counter({ name: 'holdfast_leader_changes_total', help: 'Elections', registers: [log.registry] });
  const rates = new RateConditions('beta');
  let now = 0;
  /** Takes a sample each minute, after `act`. Returns the ids of the conditions. */
  const pass = async (minutes: number, act: () => void = () => undefined): Promise<string[]> => {
    for (let i = 0; i < minutes; i += 1) {
      act();
      now += 60_000;
      rates.add(now, await readCounts(log.registry), calm);
    }
    return rates.conditions.map(({ id }) => id);
  };
  const fail = (count: number, error: Error) => () => {
    for (let i = 0; i < count; i += 1) log.begin('SendMessage').fail(error);
  };
  return { store, rates, pass, fail };
}

it('reports an internal error for five minutes', async () => {
  const { pass, fail } = start();
  expect(await pass(1)).toEqual([]);
  expect(await pass(1, fail(1, new Error('a bug')))).toEqual(['INTERNAL_ERRORS']);
  expect([await pass(4), await pass(1)]).toEqual([['INTERNAL_ERRORS'], []]);
});

it('ignores the failures of one election, but not failures that go on', async () => {
  const { pass, fail, rates } = start();
  const unavailable = fail(100, new ChatError('STORE_UNAVAILABLE'));
  await pass(1);
  await pass(1, unavailable);
  for (let i = 0; i < 10; i += 1) expect(await pass(1)).toEqual([]);
  expect(await pass(7, unavailable)).toEqual(['REQUESTS_FAILING']);
  rates.restart();
  expect(await pass(1)).toEqual([]);
});

it('reads slow writes from the histogram', async () => {
  const { pass, store } = start();
  expect(await pass(20, () => store.observe({ commits: 1, milliseconds: 400 }))).toEqual([]);
  expect(await pass(20, () => store.observe({ commits: 1, milliseconds: 600 }))).toEqual(['SLOW_STORE']);
});

it('adds no second delay to that of a rule', () => {
  expect(rateRules.filter(({ id }) => conditionKinds[id]?.delay !== 0)).toEqual([]);
});
