// A backup can't know what was revoked after it was made. So a restore ends every link that would let a stranger in, and every
// maintenance window, which would keep an alert from paging. What people and alerts depend on stays, and the operator is told.
import type { Time } from '../../chat/context/types.js';
import type { AnyTable } from '../../chat/tables/table.js';
import { tables } from '../../chat/tables/tables.js';
import { allSecrets } from '../../features/features.js';
import type { RestoreRule } from '../../features/secrets/secret.js';
import { isBot } from '../../model/bots.js';
import type { Key } from '../../storage/kv/store.js';
import type { BackupHeader } from './backup-line.js';

type Entry = { readonly key: Key; readonly value: Uint8Array; readonly kind: { readonly table: AnyTable } };

/** In the order in which the operator is told. */
export const restoreRules: readonly (RestoreRule & { readonly id: string })[] = allSecrets.flatMap(
  ({ id, restore }) => (restore ? [{ ...restore, id }] : []),
);

/** The data of older schemas, up to release 0.4.0, always comes back whole. */
const firstSchemaWithEndedLinks = 7;

export function mayEndLinks({ schema }: Pick<BackupHeader, 'schema'>): boolean {
  return schema >= firstSchemaWithEndedLinks;
}

/** The counts of the rows that a restore ends, by the rule's id. */
export function endedCounts(header: BackupHeader, counts: RevocableRows['counts']): Record<string, number> {
  const rules = mayEndLinks(header) ? restoreRules.filter(({ advice }) => advice !== undefined) : [];
  return Object.fromEntries(rules.flatMap(({ id }) => (counts[id] ? [[id, counts[id]]] : [])));
}

/** The value to restore for an entry. Undefined: none. */
export function endedValue({ value, kind: { table } }: Entry): Uint8Array | undefined {
  const rule = restoreRules.find((one) => one.table === table && one.advice !== undefined);
  if (!rule) return value;
  return rule.end && table.encode(rule.end(table.decode(value)));
}

/** Counts the rows of a backup that may have been revoked since. */
export class RevocableRows {
  /** Has no zeros. */
  readonly counts: Partial<Record<string, number>> = {};
  private readonly botIds = new Set<string>();

  /** `time`: of the backup. Accounts have to come before their sessions. */
  add({ key, value, kind: { table } }: Entry, time: Time): void {
    if (table === tables.account) {
      const { id, username } = tables.account.decode(value);
      if (isBot(username)) this.botIds.add(id);
    }
    // The sessions of a bot are its tokens.
    if (table === tables.session && this.botIds.has(tables.session.partsOf(key)[0])) this.count('bot_tokens');
    for (const rule of restoreRules)
      if (rule.table === table && rule.isInForce?.(table.decode(value), time) !== false) this.count(rule.id);
  }

  private count(id: string): void {
    this.counts[id] = (this.counts[id] ?? 0) + 1;
  }
}
