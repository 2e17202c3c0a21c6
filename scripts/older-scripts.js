// @ts-check
// Scripts are linted and type-checked like other source, except those that are older than these checks.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const names = `
  bed-tools bench build-web bundle-program catalogues check-page-size check
  cluster conda-node debian-archive debian-shell debian-tool docs/api/json-schema
  docs/api/openapi docs/api/public-api docs/api/reference docs/generate docs/generated-files
  docs/markdown docs/regions docs/source docs/tables/audit-actions docs/tables/chat-limits
  docs/tables/commands docs/tables/configuration docs/tables/error-reasons docs/tables/exit-statuses
  docs/tables/metrics docs/tables/terminal-keys docs/tables/web-shortcuts fast-spreads fuzz import-rules
  layers/chat layers/clients layers/server layers/src layers/web licences lint markup/benchmark
  markup/commonmark markup/differences minio package page-sources prepare record-release
  robustness screenshots/main screenshots/sample-data screenshots/scenes setup start suite test tests/helm
  tests/needs tests/tiers tests/tools
`;

/** From the project's root. Nothing is added to them. */
export const olderScripts = names
  .trim()
  .split(/\s+/)
  .map((name) => `scripts/${name}.js`);

/**
 * A line for each newer script that the type checker would leave out. It looks only at those that ask for it, because it
 * would otherwise follow their imports into the older ones.
 * @param {string} root
 * @returns {string[]}
 */
export function uncheckedScripts(root) {
  return readdirSync(join(root, 'scripts'), { recursive: true, encoding: 'utf8' })
    .map((name) => join('scripts', name))
    .filter((path) => path.endsWith('.js') && !olderScripts.includes(path))
    .filter((path) => !readFileSync(join(root, path), 'utf8').startsWith('// @ts-check\n'))
    .map((path) => `${path} must begin with "// @ts-check"`);
}
