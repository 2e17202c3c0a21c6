import fc from 'fast-check';
import { expect, it } from 'vitest';
import { inTurn, type TimedFile } from './file-order.js';

/** Runs files as vitest does: whoever is free takes the next. */
function run(files: readonly TimedFile[], workers: number) {
  const ends = Array.from({ length: workers }, () => 0);
  const spans = files.map((file) => {
    const start = Math.min(...ends);
    ends[ends.indexOf(start)] = start + file.seconds;
    return { ...file, start, end: start + file.seconds };
  });
  return { spans, end: Math.max(...ends) };
}

const file = fc.record({ seconds: fc.integer({ min: 1, max: 100 }), demanding: fc.boolean() });

it('leaves no process idle for longer than a file takes, and forgets none', () => {
  fc.assert(
    fc.property(fc.array(file), fc.integer({ min: 1, max: 5 }), (files, workers) => {
      const order = inTurn(files, workers);
      expect(new Set(order)).toEqual(new Set(files));
      const sum = (some: readonly TimedFile[]) => some.reduce((all, { seconds }) => all + seconds, 0);
      const needed = Math.max(sum(files) / workers, sum(files.filter(({ demanding }) => demanding)));
      const longest = Math.max(0, ...files.map(({ seconds }) => seconds));
      expect(run(order, workers).end).toBeLessThanOrEqual(needed + longest);
    }),
    { seed: 1, numRuns: 200 },
  );
});

it('runs demanding files one after the other, beside the others', () => {
  const files = Array.from({ length: 60 }, (_, i) => ({ seconds: 5 + (i % 7), demanding: i % 4 === 0 }));
  const { spans } = run(inTurn(files, 4), 4);
  const demanding = spans.filter((span) => span.demanding);
  for (const [i, { end }] of demanding.entries()) {
    expect(demanding[i + 1]?.start ?? Infinity).toBeGreaterThanOrEqual(end);
  }
});
