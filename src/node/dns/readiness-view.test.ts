import { expect, it } from 'vitest';
import { ReadinessView, patience, type Readiness } from './readiness-view.js';

const ids = ['a', 'b', 'c', 'd', 'e'];
const words: Readonly<Record<string, Readiness>> = { r: 'ready', w: 'waiting', l: 'leaving' };

/** `said`: a letter of `words` for each node, or `-` for silence. Returns the listed nodes after each round. */
function cluster(): (said: string, rounds?: number) => string[] {
  const view = new ReadinessView();
  const run = (said: string, rounds = 1): string[] =>
    Array.from({ length: rounds }, () => {
      view.advance(ids.slice(0, said.length).map((id) => ({ id, votes: true })));
      for (const [index, id] of ids.entries()) {
        const word = words[said[index] ?? ''];
        if (word) view.hear(id, word);
      }
      return ids.filter((id) => view.isListed(id)).join('');
    });
  run('rrrrr');
  return run;
}

it('drops a silent node in the sixth round, which is after three seconds', () => {
  expect(cluster()('rrr-r', 6)).toEqual([...Array<string>(5).fill('abcde'), 'abce']);
});

it('keeps a busy node that responds now and then', () => {
  const run = cluster();
  const seen = [1, 2, 3].flatMap(() => [...run('rrrr-', 4), ...run('rrrrr')]);
  expect(new Set(seen)).toEqual(new Set(['abcde']));
});

it('takes a node back only once it has been ready for a while', () => {
  const run = cluster();
  run('rrrr-', patience.silent);
  const unsteady = [1, 2, 3].flatMap(() => [...run('rrrrr'), ...run('rrrr-', patience.silent)]);
  expect(new Set(unsteady)).toEqual(new Set(['abcd']));
  expect(run('rrrrr', patience.steady + 1).at(-1)).toBe('abcde');
});

it('keeps the survivors through an election after the leader and another node fell silent', () => {
  const run = cluster();
  const seen = [...run('rrr--', 2), ...run('www--', 10), ...run('rww--', 2), ...run('rrr--', 2)];
  expect([...new Set(seen)]).toEqual(['abcde', 'abc']);
});

it('keeps the nodes that learn late of a new leader', () => {
  const run = cluster();
  expect([...new Set([...run('wwww-', 8), ...run('wwwr-', 2), ...run('rrrr-')])]).toEqual(['abcde', 'abcd']);
});

it('lists nobody when an election does not end', () => {
  expect(cluster()('wwwww', patience.election + 2).at(-1)).toBe('');
});

it('lists nobody on the small side of a partition', () => {
  expect(cluster()('ww---', patience.silent).at(-1)).toBe('');
});

it('drops a node that responds but cannot serve', () => {
  expect(cluster()('rrwrr', patience.silent).at(-1)).toBe('abde');
});

it('drops a node at once that is leaving or was removed', () => {
  expect(cluster()('rlrr')).toEqual(['acd']);
});

it('lists all nodes at once when the majority returns', () => {
  const run = cluster();
  run('ww---', patience.silent);
  expect(run('rrr--')).toEqual(['abc']);
});
