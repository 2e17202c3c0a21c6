import { afterEach, beforeEach } from 'vitest';
import type { Plan } from './domain-tests.js';
import { probe } from './probe.js';

const plans = JSON.parse(process.env.HOLDFAST_TEST_MUTANTS ?? '[]') as readonly Plan[];

beforeEach(({ task }) => {
  let { name } = task;
  for (let { suite } = task; suite; { suite } = suite) name = `${suite.name} ${name}`;
  probe.removed = plans.find((plan) => plan.file === task.file.name && plan.name === name)?.removed;
  probe.reached.clear();
  probe.decisive.clear();
});

afterEach(({ task }) => {
  const { removed, reached, decisive } = probe;
  Object.assign(task.meta, { removed, reached: [...reached], decisive: [...decisive] });
  probe.removed = undefined;
});
