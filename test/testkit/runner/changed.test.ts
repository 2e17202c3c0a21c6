import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { changedFiles, testsFor } from '../../../scripts/tests/changed.js';
import { temporaryFolder } from '../temporary-folder.js';

const tests = {
  wildcard: 'src/chat/pagination/wildcard.test.ts',
  hasher: 'src/adapters/passwords/argon2-hasher.test.ts',
  pasting: 'test/browser/pasting.test.ts',
  polls: 'test/browser/poll-changes.test.ts',
  links: 'test/docs/links.test.ts',
  clocks: 'test/hosts/clocks.test.ts',
  pairs: 'test/long/all-pairs.test.ts',
  chart: 'test/long/helm-chart.test.ts',
};

it.each([
  ['a module: the unit tests that load it', 'src/chat/pagination/wildcard.ts', [tests.wildcard]],
  ['a module: the test beside it, of any tier', 'src/adapters/passwords/hash-threads.ts', [tests.hasher]],
  ['a test: itself', tests.pairs, [tests.pairs]],
  [
    'a part of the page: the tests of its subject',
    'web/src/conversation/composer/use-paste.ts',
    [tests.pasting],
  ],
  ['the page: no test without a browser', 'web/src/clocks/paste.ts', [tests.pasting]],
  ['a part without such tests: its whole area', 'web/src/main.tsx', [tests.pasting, tests.polls]],
  [
    'the server: tests of its subject, which do not import it',
    'src/node/clock/service-clock.ts',
    [tests.clocks],
  ],
  ['a helper: the tests that load it', 'test/testkit/cluster/test-cluster.ts', [tests.clocks]],
  ['the manual: its tests', 'docs/user/cli.md', [tests.links]],
  ['the dependencies: the everyday tests', 'package-lock.json', [tests.wildcard, tests.hasher, tests.links]],
  ['a file that no test knows: none', '.editorconfig', []],
])('chooses for %s', (_, changed, chosen) => {
  expect(testsFor([changed], Object.values(tests))).toEqual(chosen);
});

it('finds edited, deleted and new files, and refuses an unknown commit', async () => {
  const cwd = await temporaryFolder();
  const settings = ['user.name=Ann', 'user.email=ann@example.org', 'commit.gpgsign=false'].flatMap((one) => [
    '-c',
    one,
  ]);
  const git = (...words: string[]) => execFileSync('git', [...settings, ...words], { cwd, stdio: 'ignore' });
  for (const name of ['same', 'edited', 'deleted', '.gitignore']) writeFileSync(join(cwd, name), 'ignored');
  git('init');
  git('add', '.');
  git('commit', '-m', 'first');
  for (const name of ['edited', 'nëw file', 'ignored']) writeFileSync(join(cwd, name), 'new');
  rmSync(join(cwd, 'deleted'));
  expect(changedFiles('HEAD', cwd).sort()).toEqual(['deleted', 'edited', 'nëw file']);
  git('commit', '-am', 'second');
  expect(changedFiles('HEAD', cwd)).toEqual(['nëw file']);
  expect(changedFiles('HEAD~', cwd)).toHaveLength(3);
  expect(() => changedFiles('nonsense', cwd)).toThrow('nonsense');
});
