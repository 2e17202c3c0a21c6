import type { FeatureReason } from '../chat/errors/chat-error.js';
import { knownReasons } from '../chat/errors/chat-error.js';
import { packTables } from '../chat/packs/pack-tables.js';
import { TableIndex } from '../chat/tables/table-index.js';
import type { AnyTable } from '../chat/tables/table.js';
import { tables } from '../chat/tables/tables.js';
import type { AnyFeature } from './define-feature.js';
import * as registered from './registered.js';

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

/** Every reason for a refusal, as docs/api/errors.md lists them. */
export const allReasons: readonly FeatureReason[] = [...knownReasons.values()].sort((a, b) =>
  a.name < b.name ? -1 : 1,
);
