// Joins the lazy modules into a few scripts (docs/development/design/clients.md#loading-quickly).
import type { Rolldown } from 'vite';

/** Large modules that keep their own scripts. */
const separate = /\/(encryption-chunk|all-emoji|pasted-markup|typed-reminder)\./;

/** What the workspace renders at once, and the tools of a conversation. */
const everyday = [
  'app/background-tasks',
  'calls/',
  'connection/',
  'conversation/(?!details|.*paged-screen)',
  'encryption/encryption-notes',
  'notifications/',
  'search/',
  'sidebar/',
  'two-factor/reauthentication-dialog',
  'ui/',
];

/** By script, its lazy modules. What several of them import goes into the first of their scripts. */
const scripts: Readonly<Record<string, RegExp>> = {
  welcome: /\/web\/src\/login\//,
  everyday: new RegExp(`/web/src/(${everyday.join('|')})`),
  'paged-screen': /\/paged-screen\./,
  files: /\/web\/src\/files\//,
  pages: /\/web\/src\//,
};

export const scriptGroups: Rolldown.CodeSplittingGroup[] = [
  { name: 'first', tags: ['$initial'] },
  ...Object.entries(scripts).map(([name, test]): Rolldown.CodeSplittingGroup => ({
    test,
    debugName: name,
    name(id, build) {
      const isLazy = (build.getModuleInfo(id)?.dynamicImporters.length ?? 0) > 0;
      return isLazy && !separate.test(id) ? name : null;
    },
  })),
];
