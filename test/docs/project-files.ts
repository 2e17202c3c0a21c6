import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const folders =
  'bench bin docs examples harness locales ops proto robustness simulation scripts src test web'.split(' ');

/** Paths from the project's root. */
export const projectFiles = ['.', ...folders].flatMap((folder) =>
  readdirSync(folder, { recursive: folder !== '.', withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.parentPath.includes('node_modules'))
    .map(({ parentPath, name }) => join(parentPath, name)),
);

export const pages = projectFiles.filter((path) => path.endsWith('.md'));
