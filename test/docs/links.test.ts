import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { pages, projectFiles } from './project-files.js';

/** The fragments that GitHub gives the headings of a page. */
function fragments(page: string): readonly string[] {
  const headings = readFileSync(page, 'utf8')
    .replaceAll(/^```.*?^```/gms, '')
    .matchAll(/^#+ (.*)$/gm);
  return [...headings].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

const links = pages.flatMap((page) =>
  [...readFileSync(page, 'utf8').matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => {
    const [path = '', fragment] = link.split('#');
    return { page, link, target: path === '' ? page : join(dirname(page), path), fragment };
  }),
);

function isBroken({ target, fragment }: { target: string; fragment: string | undefined }) {
  return !existsSync(target) || (fragment !== undefined && !fragments(target).includes(fragment));
}

it('every link in the documentation leads to a page and a heading that exist', () => {
  expect(links.length).toBeGreaterThan(100);
  expect(links.filter(isBroken)).toEqual([]);
});

it('every page and heading that a message, a comment or a unit names exists', () => {
  const references = projectFiles
    .filter((file) => !/^test\/|\.(md|png|test\.ts)$/.test(file))
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(/\b(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)].map(
        ([, target = '', fragment]) => ({ file, target, fragment }),
      ),
    );
  expect(references.length).toBeGreaterThan(50);
  expect(references.filter(isBroken)).toEqual([]);
});

it('every section that a message quotes exists on the page that it names', () => {
  const references = projectFiles
    .filter((file) => /^(src|web|locales)\//.test(file) && !file.endsWith('.test.ts'))
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(/["“]([^"“”\n]+)["”] in (docs\/[\w/-]+\.md)/g)].map(
        ([, title = '', target = '']) => ({ file, title, target }),
      ),
    );
  expect(
    references.filter(({ title, target }) => !readFileSync(target, 'utf8').includes(`# ${title}\n`)),
  ).toEqual([]);
});

it('every page of the manual can be reached from the README', () => {
  const reached = new Set(['README.md']);
  for (const from of reached) for (const { page, target } of links) if (page === from) reached.add(target);
  expect(pages.filter((page) => page.startsWith('docs/') && !reached.has(page))).toEqual([]);
});

it('every picture is shown on a page', () => {
  const pictures = readdirSync('docs/images').map((name) => `docs/images/${name}`);
  const shown = new Set(links.map(({ target }) => target));
  expect(pictures.filter((picture) => !shown.has(picture))).toEqual([]);
});
