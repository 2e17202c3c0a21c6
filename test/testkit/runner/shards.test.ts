import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { filesOfShard } from '../../../scripts/tests/shards.js';
import { isInTier, testFiles } from '../../../scripts/tests/tiers.js';

const files = testFiles().filter((file) => isInTier('long', file));

it('puts every file into exactly one shard, and spreads the slowest files', () => {
  const shards = [1, 2, 3].map((index) => filesOfShard(files, `${index}/3`));
  expect(shards.flat().sort()).toEqual(files);
  const countSlow = (some: string[]) => some.filter((file) => file.startsWith('test/long/')).length;
  for (const shard of shards) expect(countSlow(shard)).toBeLessThan(countSlow(files) / 2);
});

it('chooses the same files whatever their order', () => {
  expect(filesOfShard(files.toReversed(), '2/6')).toEqual(filesOfShard(files, '2/6'));
});

it.each(['', '2', '0/6', '7/6', '1/0', '-1/6', '1.5/6', '1/2/3', 'a/b'])(
  'rejects the shard "%s"',
  (shard) => {
    expect(() => filesOfShard(files, shard)).toThrow('--shard needs I/N');
  },
);

it.each(['--shard 1/2', '--shard=1/2'])('rejects %s for a single file', (option) => {
  const args = ['scripts/test.js', 'src/chat/pagination/wildcard.test.ts', ...option.split(' ')];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toContain('holdfast: --shard 1/2 asks for more shards than there are test files (1)');
  expect(status).toBe(1);
});
