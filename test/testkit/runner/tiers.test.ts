import { readFileSync, readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { longFiles } from '../../../scripts/tests/long-files.js';
import { needsOf, users } from '../../../scripts/tests/needs.js';
import { isInTier, stagesOf, testFiles, tierOf } from '../../../scripts/tests/tiers.js';

const inCi = () => testFiles().filter((file) => tierOf(file) !== 'long');

it('runs every file that is not long exactly once in CI', () => {
  const all = testFiles();
  const stages = (['default', 'system'] as const).flatMap((tier) =>
    stagesOf(all.filter((file) => isInTier(tier, file))),
  );
  expect(stages.flatMap(({ files }) => files).sort()).toEqual(
    all.filter((file) => !file.startsWith('test/long/') && !longFiles.includes(file)),
  );
});

it('runs each test that depends on timing alone', () => {
  const timed = ['cluster-faults/files', 'etcd-store/failover', 'hosts/on-call', 'browser/calls'];
  const others = ['browser/newcomers', 'domain/stickers'];
  const paths = (names: string[]) => names.map((name) => `test/${name}.test.ts`);
  expect(stagesOf(paths([...timed, ...others]))).toEqual([
    { files: paths(others), workers: 3 },
    { files: paths(timed), workers: 1 },
  ]);
});

it('runs every browser case in CI', () => {
  const files = testFiles().filter((file) => file.startsWith('test/browser/'));
  const isLeftOut = (file: string) =>
    tierOf(file) === 'long' || readFileSync(file, 'utf8').includes('itLong');
  expect(files.filter(isLeftOut)).toEqual([]);
});

it.each([
  ['src/chat/pagination/wildcard.test.ts', 'unit', []],
  ['test/integration/durability.test.ts', 'system', ['build', 'strace']],
  ['test/browser/newcomers.test.ts', 'default', ['build', 'chromium']],
  ['test/cluster-faults/files.test.ts', 'default', ['build', 'etcd']],
  ['test/browser/webkit.test.ts', 'system', ['build', 'webkit']],
  ['src/storage/blobs/s3/s3-blobs.test.ts', 'system', ['minio']],
])('puts %s into the tier %s', (file, tier, needs) => {
  expect([tierOf(file), needsOf(file)]).toEqual([tier, needs]);
});

it('runs domain tests in test:unit and test:system, but not in npm test', () => {
  const files = testFiles().filter((file) => file.startsWith('test/domain/') && isInTier('unit', file));
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter((file) => isInTier('default', file) || !isInTier('system', file))).toEqual([]);
});

it('keeps in CI a file for each outside program, but those that release, install or upgrade', () => {
  const used = new Set(inCi().flatMap(needsOf));
  expect(Object.keys(users).filter((tool) => !used.has(tool))).toEqual([
    'etcd 3.6',
    'debootstrap',
    'gpg',
    'actionlint',
    'helm',
  ]);
});

it('keeps in CI a file of each guarantee', () => {
  const files = inCi();
  const rows = readFileSync('docs/development/guarantees.md', 'utf8').match(/^\| G\d+ .*/gm) ?? [];
  expect(rows.length).toBeGreaterThan(10);
  expect(rows.filter((row) => !files.some((file) => row.includes(`\`${file}\``)))).toEqual([]);
});

it('leaves to the long run only files that exist, and has those with long tests in it', () => {
  expect(testFiles()).toEqual(expect.arrayContaining(longFiles));
  const files = testFiles().filter((file) => /^ *itLong\b/m.test(readFileSync(file, 'utf8')));
  expect(files.length).toBeGreaterThan(0);
  expect([...files, ...longFiles].filter((file) => !isInTier('long', file))).toEqual([]);
});

it('names only modules that exist', () => {
  const stale = Object.values(users)
    .flat()
    .filter((prefix) => {
      const folder = dirname(`${prefix}x`);
      return !readdirSync(folder).some((name) => `${folder}/${name}`.startsWith(prefix));
    });
  expect(stale).toEqual([]);
});
