import { createHash } from 'node:crypto';
import { clientIdPattern } from '../../../model/limits.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Key, KeyRange, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { findProfile, profileCheck } from '../../../chat/people/account-lookup.js';
import type { Expiring } from './interaction-tables.js';
import type { RecordType } from '../../../chat/tables/record.js';
import { applied, optimistically, readRecord } from '../../../chat/store-access/optimistic.js';
import { readRange } from '../../../chat/store-access/read-all.js';
import { readPages } from '../../../chat/store-access/read-pages.js';
import { botReasons } from '../reasons.js';
import { interactionTables } from './interaction-tables.js';

const hour = 3_600_000;
const rowsPerCommit = 50;

type Row = Expiring & { readonly id: string };

type RowKind<T extends Row> = {
  readonly record: RecordType<T>;
  readonly key: (accountId: string, id: string) => Key;
  readonly range: (accountId: string) => KeyRange;
  /** Writing it wakes the account's streams. */
  readonly head: (accountId: string) => Key;
  readonly announcesRemovals: boolean;
};

/** The same for each retry. `scope`: within which the client's id is unique. */
export function rowId(clientId: string, scope: readonly (string | number)[]): string {
  if (!clientIdPattern.test(clientId)) throw new ChatError(botReasons.INTERACTION_ID_INVALID);
  return createHash('sha256')
    .update(JSON.stringify([clientId, ...scope]))
    .digest()
    .subarray(0, 16)
    .toString('base64url');
}

/** A short list in an account's partition. Each row is added once, and lasts until it is removed or expires. */
export class ExpiringRows<T extends Row> {
  constructor(
    private readonly context: ChatContext,
    private readonly kind: RowKind<T>,
  ) {}

  /** Oldest first. */
  async list(accountId: string): Promise<readonly T[]> {
    const entries = await readRange(this.context.store, this.kind.range(accountId));
    return entries
      .map(({ value, revision }) => ({ row: this.kind.record.decode(value), revision }))
      .filter(({ row }) => row.expireTime > this.context.now())
      .sort((a, b) => a.row.expireTime - b.row.expireTime || a.revision - b.revision)
      .map(({ row }) => row);
  }

  async get(accountId: string, id: string): Promise<T | undefined> {
    return (await this.read(accountId, id))?.record;
  }

  /** Also true if the row has been removed since. */
  async wasAdded(accountId: string, id: string): Promise<boolean> {
    const { results } = await this.context.store.read(this.keysOf(accountId, id).map((key) => ({ key })));
    return results.some((entries) => entries.length > 0);
  }

  /** Does nothing if it was added before. False if the account is not active. */
  async add(accountId: string, row: T, evicted: readonly T[] = []): Promise<boolean> {
    const { store } = this.context;
    // The timer comes first, so that no interruption leaves a row without one.
    const timer = interactionTables.timer.key(Math.ceil(row.expireTime / hour) * hour, accountId);
    if (!(await readRecord(store, timer, interactionTables.timer)))
      await store.commit({
        checks: [],
        writes: [{ type: 'put', key: timer, value: interactionTables.timer.encode({}) }],
      });
    return optimistically(async () => {
      const profile = await findProfile(store, accountId);
      if (!profile) return false;
      if (await this.wasAdded(accountId, row.id)) return true;
      const absent = this.keysOf(accountId, row.id).map((key) => ({ key, revision: null }));
      const writes = [
        ...this.puts(accountId, row),
        ...this.removals(accountId, evicted.slice(0, rowsPerCommit)),
      ];
      return applied(await store.commit({ checks: [profileCheck(accountId, profile), ...absent], writes }));
    });
  }

  /** False if the row is gone. */
  async replace(accountId: string, row: T): Promise<boolean> {
    const { store } = this.context;
    return optimistically(async () => {
      const [profile, stored] = await Promise.all([
        findProfile(store, accountId),
        this.read(accountId, row.id),
      ]);
      if (!profile || !stored) return false;
      const checks = [
        profileCheck(accountId, profile),
        { key: this.kind.key(accountId, row.id), revision: stored.revision },
      ];
      return applied(await store.commit({ checks, writes: this.puts(accountId, row) }));
    });
  }

  async remove(accountId: string, rows: readonly T[]): Promise<void> {
    const { store } = this.context;
    for (let at = 0; at < rows.length; at += rowsPerCommit) {
      const writes = this.removals(accountId, rows.slice(at, at + rowsPerCommit));
      if (this.kind.announcesRemovals) writes.push(this.headWrite(accountId));
      await optimistically(async () => {
        const profile = await findProfile(store, accountId);
        if (!profile) return false;
        return applied(
          await store.commit({ reserve: true, checks: [profileCheck(accountId, profile)], writes }),
        );
      });
    }
  }

  private async read(accountId: string, id: string) {
    if (!isId(accountId) || !isId(id)) return undefined;
    const stored = await readRecord(this.context.store, this.kind.key(accountId, id), this.kind.record);
    return stored && stored.record.expireTime > this.context.now() ? stored : undefined;
  }

  private keysOf(accountId: string, id: string): Key[] {
    return [this.kind.key(accountId, id), interactionTables.tombstone.key(accountId, id)];
  }

  private puts(accountId: string, row: T): Write[] {
    return [
      {
        type: 'put',
        key: this.kind.key(accountId, row.id),
        value: this.kind.record.encode(row),
        erase: true,
      },
      this.headWrite(accountId),
    ];
  }

  private removals(accountId: string, rows: readonly T[]): Write[] {
    return rows.flatMap(({ id, expireTime }): Write[] => [
      { type: 'delete', key: this.kind.key(accountId, id) },
      {
        type: 'put',
        key: interactionTables.tombstone.key(accountId, id),
        value: interactionTables.tombstone.encode({ expireTime }),
      },
    ]);
  }

  private headWrite(accountId: string): Write {
    return { type: 'put', key: this.kind.head(accountId), value: interactionTables.pressHead.encode({}) };
  }
}

/** Deletes the expired presses, replies and tombstones of all accounts. */
export async function sweepInteractions(context: ChatContext, signal: AbortSignal): Promise<void> {
  const { store } = context;
  for await (const { entries } of readPages(store, interactionTables.timer.range(), rowsPerCommit)) {
    for (const { key } of entries) {
      const [, , , time, accountId = ''] = decodeKey(key).map(String);
      if (signal.aborted || Number(time) > confirmedTime(context)) return;
      await deleteExpired(context, interactionTables.press.range(accountId), interactionTables.press);
      await deleteExpired(context, interactionTables.ephemeral.range(accountId), interactionTables.ephemeral);
      await deleteExpired(context, interactionTables.tombstone.range(accountId), interactionTables.tombstone);
      await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
    }
  }
}

async function deleteExpired<T extends Expiring>(
  context: ChatContext,
  range: KeyRange,
  type: RecordType<T>,
): Promise<void> {
  for await (const { entries } of readPages(context.store, range, rowsPerCommit)) {
    const writes = entries
      .filter(({ value }) => type.decode(value).expireTime <= confirmedTime(context))
      .map(({ key }): Write => ({ type: 'delete', key }));
    if (writes.length > 0) await context.store.commit({ reserve: true, checks: [], writes });
  }
}
