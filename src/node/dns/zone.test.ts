import { expect, it } from 'vitest';
import { nodeLabel } from './zone.js';

it('gives each node ID a valid label of its own', () => {
  const ids = ['a-b', 'a.b', 'a_b', 'A-b', '-a', 'a-', '_', 'xn--a', 'ab_', 'a'.repeat(64), 'a'.repeat(65)];
  const labels = ids.map((id) => nodeLabel(id));
  expect(new Set(labels).size).toBe(ids.length);
  for (const label of labels) expect(label).toMatch(/^(?!..--)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/);
});

it('keeps the labels that operators have copied', () => {
  expect(['node1', 'a.b'].map((id) => nodeLabel(id))).toEqual(['node1', 'a-b-2e7336']);
});
