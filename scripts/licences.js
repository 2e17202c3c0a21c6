import { noticesOf, npmComponent } from './licenses/components.js';

/**
 * Of the packages that these files belong to: whoever gets them has to get their licences. Throws if one is missing.
 * @param {readonly string[]} files
 * @returns {string}
 */
export function licencesOf(files) {
  /** @param {string} path */
  const packageOf = (path) => /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0];
  const folders = [...new Set(files.map(packageOf))].filter((path) => path !== undefined);
  return noticesOf(folders.sort().map(npmComponent));
}
