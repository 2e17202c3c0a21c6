import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Of the packages that these files belong to: whoever gets them has to get their licences.
 * @param {readonly string[]} files
 * @returns {string}
 */
export function licencesOf(files) {
  /** @param {string} path */
  const packageOf = (path) => /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0];
  const folders = [...new Set(files.map(packageOf))].filter((path) => path !== undefined);
  const texts = folders.sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
    return [
      `${name} ${version} (${license})`,
      ...files.map((file) => readFileSync(join(folder, file), 'utf8')),
    ];
  });
  return texts.map((parts) => parts.join('\n\n')).join(`\n\n${'-'.repeat(80)}\n\n`);
}
