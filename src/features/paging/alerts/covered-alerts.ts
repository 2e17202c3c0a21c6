import type { ChatContext } from '../../../chat/context/chat-context.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { mergedBetween, type Storm } from './merged-alerts.js';
import { alertLifetime } from './alert-record.js';
import { alertTables, type StormId } from './tables.js';
import { tables } from '../../../chat/tables/tables.js';

const { covered, merged } = alertTables;
const rowsPerCommit = 100;

/**
 * The alerts of a storm's page that no longer rings. Their recovery resolves the page, so that it doesn't page again. Each
 * method can be repeated.
 */
export class CoveredAlerts {
  constructor(private readonly context: ChatContext) {}

  /** Remembers the alerts of the storm's page, and forgets some that no request can concern anymore. False if all have recovered. */
  async add({ parts: id, record: { pageSeq, lastSeq } }: Storm): Promise<boolean> {
    const { store, now } = this.context;
    const [oldest] = await read(store, [covered.range(...id)]);
    const old = oldest.filter(({ record }) => now() - record.time > alertLifetime);
    const listed = await this.listedPages(id, old);
    await deleteRows(
      store,
      old.filter(({ record }) => !listed.has(record.pageSeq)),
    );
    const seqs = (await readRows(store, mergedBetween(id, 0, lastSeq))).map(({ parts }) => parts[3]);
    const record = { pageSeq, firstSeq: seqs[0] ?? 0, lastSeq, time: now() };
    for (let at = 0; at < seqs.length; at += rowsPerCommit)
      await transact(store, async (tx) => {
        const rows = await tx.read(seqs.slice(at, at + rowsPerCommit).map((seq) => merged.at(...id, seq)));
        for (const row of rows) if (row) tx.put(covered.at(...row.parts), record);
        tx.useReserve();
      });
    return (await readRows(store, covered.range(...id))).some((row) => row.record.pageSeq === pageSeq);
  }

  /** Whether one of the storm's pages is still listed as firing. */
  async hasListed({ parts: id }: Storm): Promise<boolean> {
    return (await this.listedPages(id, await readRows(this.context.store, covered.range(...id)))).size > 0;
  }

  async find(groupId: string, botId: string, seq: number): Promise<RowOf<typeof covered> | undefined> {
    const { store } = this.context;
    const storms = await readRows(store, alertTables.storm.range(groupId, botId));
    return (
      await read(
        store,
        storms.map(({ parts }) => covered.at(...parts, seq)),
      )
    ).find((row) => row !== undefined);
  }

  /** For a page's last alert, calls `endPage` first. Without the row, a retry would not find the page. */
  async remove(
    groupId: string,
    botId: string,
    seq: number,
    endPage: (pageSeq: number) => Promise<void>,
  ): Promise<void> {
    const { store } = this.context;
    const row = await this.find(groupId, botId, seq);
    if (!row) return;
    const { pageSeq, firstSeq, lastSeq } = row.record;
    const id = [groupId, botId, row.parts[2]] as const;
    await transact(store, async (tx) => {
      // While `add` is at work, some of the page's alerts are still only merged.
      const [waiting, rows] = await read(store, [
        mergedBetween([...id], firstSeq - 1, lastSeq).first(1),
        covered.between([...id, firstSeq], [...id, lastSeq + 1]).first(100),
      ]);
      // Alerts tend to recover in their order, so a late one is the least likely to make this commit fail.
      const other = rows.findLast(({ parts }) => parts[3] !== seq) ?? waiting[0];
      if (other) tx.check(other, other);
      else await endPage(pageSeq);
      tx.delete(row);
      tx.useReserve();
    });
  }

  private async listedPages(
    [groupId]: StormId,
    rows: readonly RowOf<typeof covered>[],
  ): Promise<ReadonlySet<number>> {
    const places = [...new Set(rows.map(({ record }) => record.pageSeq))].map((seq) =>
      tables.firing.at(groupId, seq),
    );
    return new Set((await read(this.context.store, places)).flatMap((row) => row?.parts[1] ?? []));
  }
}
