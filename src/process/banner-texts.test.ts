import { expect, it } from 'vitest';
import { bannerTexts } from './banner-texts.js';

function nodeLines(isTerminal: boolean): string[] {
  const { starting, cluster, tolerance } = bannerTexts(isTerminal);
  return [starting('a', '2 of a, b, c are up'), cluster('a', '3 nodes'), tolerance('1 failed node', 0)];
}

it("keeps a node's released banner when it is piped", () => {
  expect(nodeLines(false)).toEqual([
    'Holdfast a is starting; it serves once 2 of a, b, c are up.',
    'Holdfast a is running, in a cluster of 3 nodes.',
    'tolerates 1 failed node when all are up, 0 more now',
  ]);
});

it('words the banner for people on a terminal', () => {
  expect(nodeLines(true)).toContain('Holdfast a is running in a cluster of 3 nodes.');
});
