import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { PromiseContext } from './promise-context.js';

let context: PromiseContext<string>;
beforeEach(() => void (context = new PromiseContext()));
afterEach(() => context.disable());

test('work that waits for a shared promise keeps its own value', async () => {
  const shared = context.run('owner', () => nextTurn());
  const awaiting = async () => {
    await shared;
    return context.current;
  };
  const seen = ['a', undefined, 'b'].map((value) => context.run(value, awaiting));
  seen.push(context.run('c', () => shared.then(() => context.current)));
  expect(await Promise.all(seen)).toEqual(['a', undefined, 'b', 'c']);
});

test('a callback has no value', async () => {
  const seen = context.run('a', async () => {
    await nextTurn();
    return new Promise((resolve) => setImmediate(() => resolve(context.current)));
  });
  expect(await seen).toBeUndefined();
});

test('the outer value returns after an error', () => {
  context.run('outer', () => {
    expect(() => context.run('inner', () => BigInt('x'))).toThrow(SyntaxError);
    expect(context.current).toBe('outer');
  });
});
