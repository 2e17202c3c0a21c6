import { knownReasons, type FeatureReason } from '../chat/errors/chat-error.js';
import { packTables } from '../chat/packs/pack-tables.js';
import { coreActions } from '../chat/service/audit-actions.js';
import { TableIndex } from '../chat/tables/table-index.js';
import type { AnyTable } from '../chat/tables/table.js';
import { tables } from '../chat/tables/tables.js';
import type { AnyFeature } from './define-feature.js';
import * as registered from './registered.js';
import { rotationActions } from './secrets/audit-actions.js';
import { coreSecrets } from './secrets/core-secrets.js';
import type { Secret } from './secrets/secret.js';

export type RegisteredFeature = (typeof registered)[keyof typeof registered];

function withNeeds(feature: AnyFeature): AnyFeature[] {
  return [...(feature.needs ?? []).flatMap(withNeeds), feature];
}

/** Each comes after those that it needs. */
export const features: readonly AnyFeature[] = [...new Set(Object.values(registered).flatMap(withNeeds))];

/** Every kind of row that the chat stores. The index refuses two tables with the same keys. */
export const allTables: readonly AnyTable[] = new TableIndex(
  [tables, packTables, ...features.map((feature) => feature.tables ?? {})].flatMap((some) =>
    Object.values<AnyTable>(some),
  ),
).all;

/** Throws if two have the same id. */
export const allSecrets: readonly Secret<never>[] = unique(
  [...coreSecrets, ...features.flatMap((feature) => feature.secrets ?? [])],
  ({ id }) => `the secret ${id}`,
);

/** Every action in the audit log with its meaning, as docs/admin/audit-log.md lists them. */
export const allAuditActions: readonly (readonly [action: string, meaning: string])[] = unique(
  [coreActions, rotationActions, ...features.map((feature) => feature.auditActions ?? {})].flatMap((some) =>
    Object.entries<string>(some),
  ),
  ([action]) => `the audit action ${action}`,
);

/** Every reason for a refusal, as docs/api/errors.md lists them. */
export const allReasons: readonly FeatureReason[] = [...knownReasons.values()].sort((a, b) =>
  a.name < b.name ? -1 : 1,
);

function unique<T>(items: T[], nameOf: (item: T) => string): T[] {
  const twice = items.map(nameOf).find((name, i, names) => names.indexOf(name) !== i);
  if (twice) throw new TypeError(`${twice} is declared twice`);
  return items;
}
