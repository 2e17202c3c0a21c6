// @ts-check
/** The files that the manual's site is built from. When one of them changes, the setup rebuilds the site. */
export const manualSources = [
  'docs',
  'CHANGELOG.md',
  'SECURITY.md',
  'examples',
  'proto/holdfast/v1',
  'scripts/manual',
  'web/help',
  'web/public/appearance.js',
  'web/public/icon.svg',
  'web/src/ui/styles/tokens.css',
  'package-lock.json',
];
