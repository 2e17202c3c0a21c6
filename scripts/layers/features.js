// @ts-check
// Features have no list of layers: each may import the features that its descriptor needs.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

const top = 'src/features';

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
