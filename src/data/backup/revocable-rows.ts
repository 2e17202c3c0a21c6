// A backup can't know what was revoked after it was made. So a restore ends every link that would let a stranger in, and every
// maintenance window, which would keep an alert from paging. What people and alerts depend on stays, and the operator is told.
import { works } from '../../chat/commits/groups/invitation-use.js';
import type { Time } from '../../chat/context/types.js';
import { firstSchemaWith } from '../../chat/store-access/schema.js';
import type { AnyTable, Table } from '../../chat/tables/table.js';
import { tables } from '../../chat/tables/tables.js';
import { webhookTables } from '../../features/integrations/bots/incoming-webhooks/webhook-tables.js';
import { botTables } from '../../features/integrations/bots/tables.js';
import { givesAccess, withoutAccess } from '../../features/identity/email-invitations/invitee-rows.js';
import { inviteeTables } from '../../features/identity/email-invitations/tables.js';
import { monitorTables } from '../../features/paging/monitors/tables.js';
import { onCallTables } from '../../features/paging/on-call/tables.js';
import { scimTables } from '../../features/identity/scim/tables.js';
import { breakGlassTables } from '../../features/identity/single-sign-on/break-glass/break-glass-tables.js';
import { isBot } from '../../model/bots.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Key } from '../../storage/kv/store.js';
import type { BackupHeader } from './backup-line.js';

export type EndedId =
  | 'workspace_invitations'
  | 'channel_invitations'
  | 'email_invitations'
  | 'password_links'
  | 'scim_token'
  | 'calendar_feeds'
  | 'maintenance_windows';
export type KeptId = 'bot_tokens' | 'hooks' | 'heartbeat_urls' | 'paused_monitors' | 'break_glass';
export type RevocableId = EndedId | KeptId;

type Entry = { readonly key: Key; readonly value: Uint8Array; readonly kind: { readonly table: AnyTable } };

type Rule<T> = {
  readonly id: RevocableId;
  /** Default: every row is. */
  isInForce?(record: T, time: Time): boolean;
  /** Undefined: the row is left out. Default: the row stays as it is. */
  end?(record: T): T | undefined;
};

function rule<K extends KeyPart[], T>(table: Table<K, T>, one: Rule<T>): readonly [AnyTable, Rule<unknown>] {
  return [table, one];
}

const leaveOut = (): undefined => undefined;

const rules = [
  rule(tables.serviceInvitation, { id: 'workspace_invitations', isInForce: works, end: leaveOut }),
  rule(tables.invitation, { id: 'channel_invitations', isInForce: works, end: leaveOut }),
  rule(inviteeTables.invitee, {
    id: 'email_invitations',
    isInForce: givesAccess,
    // The sender deletes the row that this leaves in its queue.
    end: (record) => (givesAccess(record) ? withoutAccess(record) : record),
  }),
  rule(tables.reset, {
    id: 'password_links',
    isInForce: ({ expireTime }, time) => expireTime > time,
    end: leaveOut,
  }),
  rule(scimTables.token, {
    id: 'scim_token',
    isInForce: ({ hash }) => hash !== '',
    // A provider that still sends the former token raises SCIM_FAILING.
    end: (record) => ({ ...record, hash: '', formerHash: record.hash || record.formerHash }),
  }),
  rule(onCallTables.feed, { id: 'calendar_feeds', end: leaveOut }),
  rule(webhookTables.window, {
    id: 'maintenance_windows',
    isInForce: ({ endTime }, time) => endTime > time,
    // As if it was ended early, so that the alerts that it has held back or snoozed page.
    end: (record) => ({ ...record, endTime: 0, reason: '' }),
  }),
  rule(botTables.hook, { id: 'hooks' }),
  rule(monitorTables.heartbeat, { id: 'heartbeat_urls', isInForce: ({ state }) => state !== 'deleted' }),
  rule(monitorTables.heartbeat, { id: 'paused_monitors', isInForce: ({ state }) => state === 'paused' }),
  rule(breakGlassTables.grant, { id: 'break_glass', isInForce: ({ withdrawn }) => !withdrawn }),
];

/** The data of releases up to 0.4.0 always comes back whole. */
export function mayEndLinks({ schema }: Pick<BackupHeader, 'schema'>): boolean {
  return schema >= firstSchemaWith.endedLinks;
}

/** The value to restore for an entry. Undefined: none. */
export function endedValue({ value, kind: { table } }: Entry): Uint8Array | undefined {
  const found = rules.find(([one]) => one === table)?.[1];
  if (!found?.end) return value;
  const record = found.end(table.decode(value));
  return record === undefined ? undefined : table.encode(record);
}

/** Counts the rows of a backup that may have been revoked since. */
export class RevocableRows {
  /** Has no zeros. */
  readonly counts: Partial<Record<RevocableId, number>> = {};
  private readonly botIds = new Set<string>();

  /** `time`: of the backup. Accounts have to come before their sessions. */
  add({ key, value, kind: { table } }: Entry, time: Time): void {
    if (table === tables.account) {
      const { id, username } = tables.account.decode(value);
      if (isBot(username)) this.botIds.add(id);
    }
    // The sessions of a bot are its tokens.
    if (table === tables.session && this.botIds.has(tables.session.partsOf(key)[0])) this.count('bot_tokens');
    for (const [one, found] of rules)
      if (one === table && found.isInForce?.(table.decode(value), time) !== false) this.count(found.id);
  }

  private count(id: RevocableId): void {
    this.counts[id] = (this.counts[id] ?? 0) + 1;
  }
}
