// @ts-check
// Features have no order among themselves: each may import the features that its descriptor needs.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

const top = 'src/features';

/**
 * For the features that have subfolders, as `Layers` in import-rules.js.
 * @type {Record<string, string[][]>}
 */
export const layers = {
  'src/features/bots': [
    ['reasons.ts', 'tables.ts'],
    ['accounts'],
    ['incoming-webhooks', 'interactions'],
    ['event-queue'],
    ['outgoing-hooks'],
    ['bot-administration.ts', 'bots.ts'],
    ['account-file.ts', 'admin-routes.ts', 'bot-routes.ts', 'export-lines.ts', 'interaction-routes.ts'],
    ['feature.ts'],
  ],
  'src/features/notifications': [['content', 'quiet-hours'], ['email', 'push'], ['.']],
  'src/features/single-sign-on': [
    ['reasons.ts', 'tables.ts'],
    ['identities'],
    ['break-glass'],
    ['ldap', 'oidc'],
    ['sign-in-requests.ts'],
    ['break-glass-routes.ts', 'export-lines.ts', 'sign-in-routes.ts'],
    ['feature.ts'],
  ],
};

/**
 * @param {string} name
 * @returns {string[]} The features that this one needs, directly or through others. A cycle is another rule's error.
 */
function needsOf(name, seen = new Set([name])) {
  const descriptor = readFileSync(new URL(`../../${top}/${name}/feature.ts`, import.meta.url), 'utf8');
  for (const [, other = ''] of descriptor.matchAll(/from '\.\.\/([\w-]+)\/feature\.js'/g))
    if (!seen.has(other)) needsOf(other, seen.add(other));
  return [...seen];
}

/**
 * @param {string} folder
 * @param {string[]} folders All folders of the project.
 * @returns {string[]} The features that files in this folder must not import.
 */
export function unneededFeatures(folder, folders) {
  if (!folder.startsWith(`${top}/`)) return [];
  const needed = needsOf(posix.relative(top, folder).split('/')[0] ?? '');
  return folders.filter((other) => posix.dirname(other) === top && !needed.includes(posix.basename(other)));
}
