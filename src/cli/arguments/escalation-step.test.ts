import { expect, it } from 'vitest';
import { formatStep, parseStep, separateTeams } from './escalation-step.js';

it('tells teams from people, and reads what it prints', () => {
  const read = (text: string) => separateTeams(parseStep(text), [{ name: 'oncall' }]);
  const step = read('5m @OnCall,@ann +email hook:5f');
  expect(step).toEqual({ afterSeconds: 300, people: ['ann'], teams: ['OnCall'], email: true, hookId: '5f' });
  expect(read(formatStep(step))).toEqual(step);
});
