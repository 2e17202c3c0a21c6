import { readIntactRows, readRows } from '../../../chat/store-access/read-rows.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import type { RefOf } from '../../../chat/tables/table.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import type { Store } from '../../../storage/kv/store.js';
import { escalationTables } from './tables.js';

const rowsPerCommit = 50;

/** Whose devices may show an urgent message. The rows outlive the escalation, so that the next leader can silence them. */
export class NotifiedPeople {
  constructor(private readonly store: Store) {}

  async targets(): Promise<readonly UrgentTarget[]> {
    const rows = await readIntactRows(this.store, escalationTables.notified.range());
    return rows.map(({ parts: [conversationId, seq] }) => ({ conversationId, seq }));
  }

  async of({ conversationId, seq }: UrgentTarget): Promise<readonly string[]> {
    const rows = await readRows(this.store, escalationTables.notified.range(conversationId, seq));
    return rows.map(({ parts: [, , accountId] }) => accountId);
  }

  async add(target: UrgentTarget, accountIds: readonly string[]): Promise<void> {
    const known = new Set(await this.of(target));
    await this.write(
      target,
      accountIds.filter((id) => !known.has(id)),
      (tx, places) => {
        for (const place of places) tx.put(place, {});
      },
    );
  }

  /** Keeps those for whom the message waits again. A former leader can get here after the next one has rung them anew. */
  async remove(
    target: UrgentTarget,
    accountIds: readonly string[],
    readWaiting: () => Promise<ReadonlySet<string>>,
  ): Promise<void> {
    await this.write(target, accountIds, async (tx, places) => {
      const rows = await tx.read(places);
      const waiting = await readWaiting();
      for (const row of rows) if (row && !waiting.has(row.parts[2])) tx.delete(row);
    });
  }

  /** All commits run at once, because pushes wait for them. */
  private async write(
    { conversationId, seq }: UrgentTarget,
    accountIds: readonly string[],
    change: (
      tx: Transaction,
      places: readonly RefOf<typeof escalationTables.notified>[],
    ) => void | Promise<void>,
  ): Promise<void> {
    const commits: Promise<void>[] = [];
    for (let at = 0; at < accountIds.length; at += rowsPerCommit) {
      const places = accountIds
        .slice(at, at + rowsPerCommit)
        .map((id) => escalationTables.notified.at(conversationId, seq, id));
      const commit = transact(this.store, async (tx) => {
        await change(tx, places);
        tx.useReserve();
      });
      commits.push(commit);
    }
    await Promise.all(commits);
  }
}
