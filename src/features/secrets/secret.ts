// A backup can't know what was revoked after it was made, and a stolen copy of the data exposes the secrets in it. So a
// feature declares each kind of token, link or key, and `restore` and `admin rotate-secrets` work from these declarations.
import type { Core } from '../../chat/chat-host.js';
import type { Time } from '../../chat/context/types.js';
import { conversationIds } from '../../chat/store-access/conversation-ids.js';
import { readRowPages, readRow } from '../../chat/store-access/read-rows.js';
import { deleteRows } from '../../chat/store-access/transaction.js';
import { partitions } from '../../chat/tables/partitions.js';
import type { AnyTable, RowRef, Table } from '../../chat/tables/table.js';
import { tables } from '../../chat/tables/tables.js';
import { amount } from '../../platform/text/amount.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Store, KeyRange } from '../../storage/kv/store.js';

/** Accounts or devices that a rotation changes at the same time. */
export const rotationConcurrency = 50;

/** `Parts`: the core, and the services that the secret's rotation uses. */
export type Secret<Parts = Core> = {
  /** The name in `--json`, which can never change. */
  readonly id: string;
  /** Default: a restore silently brings the secret back. */
  readonly restore?: RestoreRule;
  /** Default: a rotation silently leaves the secret. */
  readonly rotation?: RotationRule<Parts>;
};

type Counted<T> = {
  /** In the singular, such as 'calendar link'. */
  readonly noun: string;
  /** Whether the operator is told about the row. `time` is when the backup was made. Default: always. */
  isInForce?(record: T, time: Time): boolean;
};

type Ending<T> = {
  /** What the operator has to do now. */
  readonly advice: string;
  /** The record to restore instead. Default: the row is left out. */
  end?(record: T): T;
};

/** Without `advice`, the rows are restored as they are. */
export type RestoreRule = Counted<unknown> & Partial<Ending<unknown>> & { readonly table: AnyTable };

export type RotationRun = {
  /** True if sessions are being ended. */
  readonly replacesKeys: boolean;
  readonly signal: AbortSignal | undefined;
};

type Step<Parts> = {
  /** Returns the number of secrets affected, or for a single one whether it was. */
  readonly run: (parts: Parts, run: RotationRun) => Promise<number | boolean>;
  /** For the operator. */
  readonly text: (count: number) => string;
};

export type RotationRule<Parts> = {
  /** Replaces or revokes the secret. Must be safe to repeat. */
  readonly replace?: Step<Parts>;
  /** Its steps run before the sessions end. Default: afterwards, so that no stolen session can make a new one. */
  readonly isKey?: true;
  /** Counts the secrets that the operator has to replace. */
  readonly remaining?: Step<Parts>;
};

/** For rows that grant access. A restore leaves them out, a rotation deletes them, and both tell the operator. */
export function revocableRows<K extends KeyPart[], T>(
  id: string,
  table: Table<K, T>,
  { noun, advice }: Pick<Counted<T> & Ending<T>, 'noun' | 'advice'>,
): Secret {
  return {
    id,
    restore: endedByRestore(table, { noun, advice }),
    rotation: deletedByRotation(table, (count) => `Revoked ${amount(count, noun)}. ${advice}`),
  };
}

export function endedByRestore<K extends KeyPart[], T>(
  table: Table<K, T>,
  rule: Counted<T> & Ending<T>,
): RestoreRule {
  return { table, ...rule };
}

/** For rows that people or alerts depend on. The operator is told to repeat later changes to them. */
export function keptByRestore<K extends KeyPart[], T>(table: Table<K, T>, rule: Counted<T>): RestoreRule {
  return { table, ...rule };
}

/** Throws unless the table is in the partition of a user or a conversation, or in a shared one, such as `service`. */
export function deletedByRotation(table: AnyTable, text: (count: number) => string): RotationRule<Core> {
  // Each of its rows is a partition of its own.
  if (table.options.key.constant.length === 0) throw needsOwnRule(table);
  return { replace: { text, run: overRows(table, async (store, rows) => deleteRows(store, [rows])) } };
}

/** For rows that a rotation must not touch. `text` says what the operator should do instead. */
export function keptByRotation(table: AnyTable, text: (count: number) => string): RotationRule<Core> {
  return { remaining: { text, run: overRows(table, async () => Promise.resolve()) } };
}

/** Deletes a secret that is created again when it is next needed. Returns whether it existed. */
export async function removeSecret<T>(store: Store, place: RowRef<[], T>): Promise<boolean> {
  const row = await readRow(store, place);
  await deleteRows(store, [place]);
  return row !== undefined;
}

/** Counts the table's rows, and calls `act` for each partition that has some. */
function overRows(table: AnyTable, act: (store: Store, rows: KeyRange) => Promise<void>): Step<Core>['run'] {
  const idsIn = partitionIds(table);
  return async ({ context: { store } }, { signal }) => {
    let total = 0;
    for await (const ids of idsIn(store)) {
      signal?.throwIfAborted();
      const each = ids.map(async (id) => {
        const rows = table.startingWith(...id);
        const count = await store.count(rows);
        if (count > 0) await act(store, rows);
        total += count;
      });
      await Promise.all(each);
    }
    return total;
  };
}

/** Yields the first part of the table's keys, page by page. It is empty for a partition without an id. */
function partitionIds({
  name,
  options: { key },
}: AnyTable): (store: Store) => AsyncIterable<KeyPart[][]> | KeyPart[][][] {
  if (!key.hasId) return () => [[[]]];
  if (key.partition === partitions.user)
    return async function* (store) {
      for await (const page of readRowPages(store, tables.account.range(), rotationConcurrency))
        yield page.map(({ record }) => [record.id]);
    };
  if (key.partition !== partitions.conversation) throw needsOwnRule({ name });
  return async function* (store) {
    for await (const id of conversationIds(store)) yield [[id]];
  };
}

function needsOwnRule({ name }: Pick<AnyTable, 'name'>): TypeError {
  return new TypeError(`the table '${name}' needs a custom rotation rule`);
}
