import { readFileSync } from 'node:fs';

export type GuideBlock = { readonly heading: string; readonly language: string; readonly text: string };

/** The pages of docs/admin whose configurations run on the test bed. */
const pages = [
  'README',
  'install',
  'cluster',
  'tls',
  'monitoring',
  'backup',
  'scheduled-backups',
  'recovery',
  'upgrade',
  'failures',
  'storage',
  'people',
];
const sections = pages
  .map((page) => readFileSync(new URL(`../../../docs/admin/${page}.md`, import.meta.url), 'utf8'))
  .flatMap((page) => page.split(/^## /m))
  .map((text) => [text.slice(0, text.indexOf('\n')), text] as const);

/** All code blocks of these pages, without the indentation that they have inside a list. */
export const guideBlocks: readonly GuideBlock[] = sections.flatMap(([heading, section]) =>
  [...section.matchAll(/^( *)```(\w*)\n(.*?)^ *```/gms)].map(([, indent = '', language = '', text = '']) => ({
    heading,
    language,
    text: text.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
  })),
);

/** Throws if the section has no such block. */
export function guideBlock(heading: string, language: string, index = 0): string {
  const block = guideBlocks.filter((one) => one.heading === heading && one.language === language)[index];
  if (!block) throw new Error(`"${heading}" has no ${language} block ${index}`);
  return block.text;
}

export function guideConfig(heading: string): Record<string, unknown> {
  return JSON.parse(guideBlock(heading, 'json')) as Record<string, unknown>;
}

/** The keys that a section lists as "- `"key": value`". A list that ends with "…" is continued for all host names. */
export function guideKeys(heading: string, names: readonly string[]): Record<string, unknown> {
  const keys = [...(new Map(sections).get(heading) ?? '').matchAll(/^- `("\w+": [^`]+)`/gm)].map(
    ([, key = '']) =>
      key.replace(
        /\[("[^"]+"),.*…\]/,
        (_, first: string) => `[${names.map((name) => first.replace('alpha', name)).join()}]`,
      ),
  );
  return JSON.parse(`{${keys.join()}}`) as Record<string, unknown>;
}
