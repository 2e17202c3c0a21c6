// @ts-check
// The public part of the client library: what 0.4.0 exported, and what the manual lists. All else is internal.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The last release in which every export was public. */
const lastOpenRecord = new URL('../test/releases/0.4.0/client-exports.json', import.meta.url);

/** A row of a table that begins with exports and their module. */
const row = /^\| (`[^|]+)\| `(client(?:-node)?\/[\w/-]+\.js)` +\|/gm;

/**
 * @param {string} checkout Its docs/api/client.md is read.
 * @returns {Record<string, string[]>} The exported names, by path from `dist`.
 */
export function publicExports(checkout) {
  /** @type {unknown} */
  const record = JSON.parse(readFileSync(lastOpenRecord, 'utf8'));
  const names = /** @type {Record<string, string[]>} */ (record);
  const manual = readFileSync(join(checkout, 'docs', 'api', 'client.md'), 'utf8');
  for (const [, cell = '', path = ''] of manual.matchAll(row)) {
    const listed = cell.match(/\w+/g) ?? [];
    names[path] = [...new Set([...(names[path] ?? []), ...listed])].sort();
  }
  return names;
}
