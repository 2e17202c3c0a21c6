import { createHash } from 'node:crypto';

/** A short key for what a provider names, such as an issuer and a subject, whose texts can be long. */
export function externalIdHash(
  purpose: 'person' | 'session' | 'notice',
  ...parts: readonly string[]
): string {
  return createHash('sha256')
    .update(JSON.stringify([purpose, ...parts]))
    .digest('base64url');
}
