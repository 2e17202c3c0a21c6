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
  'src/features/integrations/bots': [
    ['audit-actions.ts', 'reasons.ts', 'tables.ts'],
    ['accounts'],
    ['interactions', 'payloads'],
    ['event-queue'],
    ['outgoing-hooks'],
    ['bot-administration.ts', 'bots.ts', 'secrets.ts'],
    ['account-file.ts', 'admin-routes.ts', 'bot-routes.ts', 'export-lines.ts', 'interaction-routes.ts'],
    ['feature.ts'],
  ],
  'src/features/integrations/webhooks': [
    ['formats', 'reasons.ts', 'tables.ts'],
    ['request-log.ts', 'rules.ts', 'token-settings.ts'],
    ['export-lines.ts', 'refusals.ts'],
    ['webhooks.ts'],
    ['integrations.ts'],
    ['http', 'routes.ts'],
    ['feature.ts'],
  ],
  'src/features/messaging/notifications': [['content', 'quiet-hours'], ['email', 'push'], ['outbox'], ['.']],
  'src/features/identity/single-sign-on': [
    ['audit-actions.ts', 'reasons.ts', 'tables.ts'],
    ['identities'],
    ['break-glass'],
    ['ldap', 'oidc'],
    ['http'],
    ['break-glass-routes.ts', 'export-lines.ts', 'secrets.ts', 'sign-in-routes.ts'],
    ['feature.ts'],
  ],
};

/**
 * @param {string} folder
 * @returns {string | undefined} The folder of the feature that it belongs to, which is in the folder of a subject.
 */
export function featureOf(folder) {
  return /^src\/features\/[\w-]+\/[\w-]+/.exec(folder)?.[0];
}

/**
 * @param {string} feature Its folder.
 * @returns {string[]} The features that this one needs, directly or through others. A cycle is another rule's error.
 */
function needsOf(feature, seen = new Set([feature])) {
  const descriptor = readFileSync(new URL(`../../${feature}/feature.ts`, import.meta.url), 'utf8');
  for (const [, path = ''] of descriptor.matchAll(/from '([\w./-]+)\/feature\.js'/g)) {
    const other = posix.join(feature, path);
    if (!seen.has(other)) needsOf(other, seen.add(other));
  }
  return [...seen];
}

/**
 * @param {string} folder
 * @param {string[]} folders All folders of the project.
 * @returns {string[]} The features that files in this folder must not import.
 */
export function unneededFeatures(folder, folders) {
  if (!folder.startsWith(`${top}/`)) return [];
  const own = featureOf(folder);
  const needed = own === undefined ? [] : needsOf(own);
  return folders.filter((other) => featureOf(other) === other && !needed.includes(other));
}
