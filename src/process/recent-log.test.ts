import { expect, it } from 'vitest';
import { RecentLog } from './recent-log.js';

it('keeps only the newest lines, and none of the debug level', () => {
  const log = new RecentLog();
  for (let i = 0; i < 3_000; i += 1) log.add(`{"level":30,"msg":"${i}"}`);
  log.add('{"level":20,"msg":"call"}');
  expect([log.lines.length, log.lines.at(-1)]).toEqual([2_000, '{"level":30,"msg":"2999"}']);
  for (let i = 0; i < 100; i += 1) log.add('x'.repeat(50_000));
  expect(log.lines.join('').length).toBeLessThanOrEqual(512 * 1_024);
});
