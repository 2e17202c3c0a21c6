import { isGroupId } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import type { AccessQueries } from '../../../chat/membership/access.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { Results } from '../../../chat/store-access/read-rows.js';
import type { AccountExport, AnyRow, AnyTable, Table } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';

/** Whose account the file describes, and for whom it is made. */
export type FileSubject = {
  readonly accountId: string;
  /** As typed when the account was made. */
  readonly username: string;
  /** The person itself. Undefined: the file is for an administrator. */
  readonly caller: Caller | undefined;
};

export type DeclaredTable = { readonly table: Table<KeyPart[], unknown> } & AccountExport<KeyPart[], unknown>;

/** The tables that add to this file, each with its declaration. */
export function declaredTables(all: readonly AnyTable[], { caller }: FileSubject): readonly DeclaredTable[] {
  return all.flatMap((table: Table<KeyPart[], unknown>) => {
    const { accountExport } = table.options;
    return accountExport && (caller || !accountExport.ownOnly) ? { table, ...accountExport } : [];
  });
}

/** The fields that the declared tables add for these rows. */
export function addedFields(
  declared: readonly DeclaredTable[],
  rows: readonly (AnyRow | undefined)[],
): object {
  const fields = {};
  for (const one of declared)
    for (const row of rows)
      if ('fields' in one && row?.table === one.table) Object.assign(fields, one.fields(row));
  return fields;
}

/** The queries for `accessIn`, also for a person who has left the group. */
export function membership({ username }: FileSubject, id: string): AccessQueries {
  return isGroupId(id)
    ? [undefined, undefined, tables.member.at(id, foldUsername(username)), tables.groupHead.at(id), undefined]
    : [tables.info.at(id), tables.head.at(id), undefined, undefined, undefined];
}

/** The number by which messages refer to the person; -1 if it was never in the conversation. */
export function numberOf({ accountId }: FileSubject, [info, , member]: Results<AccessQueries>): number {
  if (info) return info.record.memberIds.indexOf(accountId);
  return member?.record.accountId === accountId ? member.record.number : -1;
}
