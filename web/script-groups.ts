// Joins the parts that load later into a few scripts (docs/development/design/clients.md#loading-quickly).
import type { Rolldown } from 'vite';

/** Large, and fetched only by those who need them. */
const onDemand = /\/(encryption-chunk|all-emoji|pasted-markup|typed-reminder)\./;

/** By script, the parts in it. A module that several parts need goes into the first of their scripts. */
const parts: Readonly<Record<string, RegExp>> = {
  welcome: /\/web\/src\/login\//,
  everyday:
    /\/web\/src\/(app\/background-tasks|connection|conversation(?!\/details|.*paged-screen)|notifications|search\/|sidebar|ui)/,
  'paged-screen': /\/paged-screen\./,
  files: /\/web\/src\/files\//,
  pages: /\/web\/src\//,
};

export const scriptGroups: Rolldown.CodeSplittingGroup[] = [
  { name: 'first', tags: ['$initial'] },
  ...Object.entries(parts).map(([name, test]): Rolldown.CodeSplittingGroup => ({
    test,
    debugName: name,
    name(id, build) {
      const isPart = (build.getModuleInfo(id)?.dynamicImporters.length ?? 0) > 0;
      return isPart && !onDemand.test(id) ? name : null;
    },
  })),
];
