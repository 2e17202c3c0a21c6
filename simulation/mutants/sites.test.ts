import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findSites, sampleOf, storeDecision } from './sites.js';

const sites = findSites('.');

it("finds the writer's check, the checks of transactions, and the store's decision", () => {
  expect(sites.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['chat/writer/commit-queue#1', 'chat/keywords/keyword-store#1']),
  );
  expect(readFileSync('src/storage/lmdb/batch.ts', 'utf8')).toContain(storeDecision);
});

it('draws a sample that depends on the seed, and not on the sites outside it', () => {
  const sample = sampleOf(sites, 1, 60);
  const others = sites.filter((site, i) => sample.includes(site) || i % 2 === 0);
  expect(sample).toHaveLength(60);
  expect(sampleOf(others, 1, 60)).toEqual(sample);
  expect(sampleOf(sites, 2, 60)).not.toEqual(sample);
});
