import { expect, it, onTestFinished } from 'vitest';
import { Conditions } from './conditions.js';
import type { Condition } from './conditions.js';

it('logs a condition once when it begins and once when it ends, also that of another node', () => {
  const lines: string[] = [];
  const write = (level: string) => (_: unknown, text?: string) => void lines.push(`${level} ${text ?? ''}`);
  const own: Condition[] = [
    { id: 'A', nodeId: 'one', severity: 'critical', message: 'Broken.', remedy: 'Fix it.' },
  ];
  const others: Condition[] = [
    { id: 'A', nodeId: 'two', severity: 'warning', message: 'Slow.', remedy: 'Wait.' },
  ];
  const conditions = new Conditions(
    { info: write('info'), warn: write('warn'), error: write('error') },
    () => others,
  );
  onTestFinished(() => conditions.close());
  conditions.watch(() => own);
  conditions.log();
  conditions.log();
  expect(conditions.own).toEqual(own);
  own.pop();
  conditions.log();
  conditions.log();
  expect(lines).toEqual(['error Broken. Fix it.', 'warn Slow. Wait.', 'info A is resolved on one']);
});
