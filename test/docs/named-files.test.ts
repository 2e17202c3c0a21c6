import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pages, projectFiles } from './project-files.js';

/** What the pages for developers name in backticks. */
function named(pattern: RegExp) {
  return pages
    .filter((page) => /^(docs\/development|CONTRIBUTING|bench)/.test(page))
    .flatMap((page) =>
      [...readFileSync(page, 'utf8').matchAll(pattern)].map(([, name = '']) => ({ page, name })),
    );
}

it('every source file that a page names exists', () => {
  const files = named(/`(?!dist)(\w[\w./-]*\.(?:tsx?|js|css))`/g);
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter(({ name }) => !projectFiles.some((path) => `/${path}`.endsWith(`/${name}`)))).toEqual(
    [],
  );
});

it('every path from the root that a page names exists', () => {
  const paths = named(/`((?:src|web|test|scripts|harness|bench|robustness|simulation)\/[a-z\d./-]*)`/g);
  expect(paths.length).toBeGreaterThan(100);
  expect(paths.filter(({ name }) => !existsSync(name))).toEqual([]);
});
