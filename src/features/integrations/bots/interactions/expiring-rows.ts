import { createHash } from 'node:crypto';
import type { Core } from '../../../../chat/chat-host.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../../chat/context/confirmed-time.js';
import { isId } from '../../../../chat/context/ids.js';
import type { Time } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { read, readRow, readRowPages, readRows } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, transact, type Transaction } from '../../../../chat/store-access/transaction.js';
import type { Row, RowRef, Table } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import { DurableTimers, type TimerOutcome } from '../../../../chat/tasks/durable-timers.js';
import { clientIdPattern } from '../../../../model/limits.js';
import { hour } from '../../../../platform/time/durations.js';
import { botReasons } from '../reasons.js';
import { interactionTables, type Expiring, type PressRecord } from './interaction-tables.js';

const rowsPerCommit = 50;

type Item = Expiring & { readonly id: string };

type ListKind<T extends Item> = {
  readonly table: Table<[accountId: string, id: string], T>;
  /** Writing it wakes the account's streams. */
  readonly head: Table<[accountId: string], object>;
  readonly announcesRemovals: boolean;
};

export type InteractionTimers = DurableTimers<[time: Time, accountId: string]>;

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
export class ExpiringRows<T extends Item> {
  constructor(
    private readonly context: ChatContext,
    private readonly timers: InteractionTimers,
    private readonly kind: ListKind<T>,
  ) {}

  /** Oldest first. */
  async list(accountId: string): Promise<readonly T[]> {
    return (await readRows(this.context.store, this.kind.table.range(accountId)))
      .filter(({ record }) => record.expireTime > this.context.now())
      .sort((a, b) => a.record.expireTime - b.record.expireTime || a.revision - b.revision)
      .map(({ record }) => record);
  }

  async get(accountId: string, id: string): Promise<T | undefined> {
    return (await this.find(accountId, id))?.record;
  }

  /** Also true if the row has been removed since. */
  async wasAdded(accountId: string, id: string): Promise<boolean> {
    return (await read(this.context.store, this.placesOf(accountId, id))).some(Boolean);
  }

  /** Does nothing if it was added before. False if the account is not active. */
  async add(accountId: string, item: T, evicted: readonly T[] = []): Promise<boolean> {
    await this.timers.setIfAbsent(Math.ceil(item.expireTime / hour) * hour, accountId);
    return transact(this.context.store, async (tx) => {
      if (!(await this.isActive(tx, accountId))) return false;
      if ((await tx.read(this.placesOf(accountId, item.id))).some(Boolean)) return true;
      this.put(tx, accountId, item);
      this.delete(tx, accountId, evicted.slice(0, rowsPerCommit));
      return true;
    });
  }

  /** False if the row is gone. */
  async replace(accountId: string, item: T): Promise<boolean> {
    return transact(this.context.store, async (tx) => {
      const [isActive, row] = await Promise.all([
        this.isActive(tx, accountId),
        this.find(accountId, item.id),
      ]);
      if (!isActive || !row) return false;
      tx.check(row, row);
      this.put(tx, accountId, item);
      return true;
    });
  }

  async remove(accountId: string, items: readonly T[]): Promise<void> {
    for (let at = 0; at < items.length; at += rowsPerCommit) {
      await transact(this.context.store, async (tx) => {
        if (!(await this.isActive(tx, accountId))) return;
        this.delete(tx, accountId, items.slice(at, at + rowsPerCommit));
        if (this.kind.announcesRemovals) tx.put(this.kind.head.at(accountId), {});
        tx.useReserve();
      });
    }
  }

  private async find(accountId: string, id: string): Promise<Row<[string, string], T> | undefined> {
    if (!isId(accountId) || !isId(id)) return undefined;
    const row = await readRow(this.context.store, this.kind.table.at(accountId, id));
    return row && row.record.expireTime > this.context.now() ? row : undefined;
  }

  private async isActive(tx: Transaction, accountId: string): Promise<boolean> {
    return (await tx.readRow(tables.profile.at(accountId)))?.record.state === 'active';
  }

  private placesOf(accountId: string, id: string): readonly RowRef<[string, string], Expiring>[] {
    return [this.kind.table.at(accountId, id), interactionTables.tombstone.at(accountId, id)];
  }

  private put(tx: Transaction, accountId: string, item: T): void {
    tx.put(this.kind.table.at(accountId, item.id), item, { erase: true });
    tx.put(this.kind.head.at(accountId), {});
  }

  private delete(tx: Transaction, accountId: string, items: readonly T[]): void {
    for (const { id, expireTime } of items) {
      tx.delete(this.kind.table.at(accountId, id));
      tx.put(interactionTables.tombstone.at(accountId, id), { expireTime });
    }
  }
}

export function pressRows(context: ChatContext, timers: InteractionTimers): ExpiringRows<PressRecord> {
  const { press: table, pressHead: head } = interactionTables;
  return new ExpiringRows(context, timers, { table, head, announcesRemovals: false });
}

/** Each deletes the expired presses, replies and tombstones of an account. `BotSweep` runs their rounds. */
export function interactionTimers(
  core: Pick<Core, 'context' | 'isMyTurn'>,
  onExpired?: (botId: string, presses: readonly PressRecord[]) => Promise<void>,
): InteractionTimers {
  const { context } = core;
  const { press, ephemeral, tombstone, timer } = interactionTables;
  const expiring: readonly Table<[accountId: string, id: string], Expiring>[] = [press, ephemeral, tombstone];
  const fire = async (time: Time, accountId: string): Promise<TimerOutcome> => {
    if (time > confirmedTime(context)) return 'later';
    const presses = (await readRows(context.store, press.range(accountId))).map(({ record }) => record);
    await onExpired?.(
      accountId,
      presses.filter(({ expireTime }) => expireTime <= confirmedTime(context)),
    );
    for (const table of expiring) {
      for await (const rows of readRowPages(context.store, table.range(accountId), rowsPerCommit)) {
        const expired = rows.filter(({ record }) => record.expireTime <= confirmedTime(context));
        await deleteRows(context.store, expired);
      }
    }
    return 'done';
  };
  return new DurableTimers({ ...core, name: 'interactions', table: timer, fire, inOrder: true });
}
