import { existsSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import type { Plugin } from 'vitest/config';

/** Gives tests the modules of `folder` in place of those of `src/`, which the test runner would have to translate first. */
export function compiledSources(root: string, folder: string): Plugin {
  const sources = join(root, 'src', sep);
  return {
    // The name is part of the key under which translated tests are cached.
    name: `compiled-sources:${folder}`,
    enforce: 'pre',
    resolveId(specifier, importer) {
      if (importer === undefined || !/^\..*\.js$/.test(specifier)) return undefined;
      const path = resolve(dirname(importer), specifier);
      if (!path.startsWith(sources)) return undefined;
      const compiled = resolve(root, folder, path.slice(sources.length));
      return existsSync(compiled) ? compiled : undefined;
    },
  };
}
