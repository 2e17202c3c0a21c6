// @ts-check
// The public part of the client library: what the manual's tables list and its examples import. All else is internal.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const libraryPages = ['client', 'client-state', 'encryption', 'exchange'].map((name) =>
  join('docs', 'api', `${name}.md`),
);

/** A row of a table that begins with exports and their module. */
const row = /^\| (`[^|]+)\| `([\w/-]+\.js)` +\|/gm;
const importLine = /^import \{([^}]+)\} from '(?:\.|holdfast)\/dist\/(.+)';$/gm;

/**
 * @param {string} checkout Its manual is read.
 * @returns {Record<string, string[]>} The exported names, by path from `dist`.
 */
export function publicExports(checkout) {
  const manual = libraryPages.map((page) => readFileSync(join(checkout, page), 'utf8')).join('\n');
  /** @type {Record<string, string[]>} */
  const names = {};
  for (const [, list = '', path = ''] of [...manual.matchAll(row), ...manual.matchAll(importLine)])
    names[path] = [...new Set([...(names[path] ?? []), ...(list.match(/\w+/g) ?? [])])].sort();
  return names;
}
