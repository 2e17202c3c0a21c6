import type { Core } from '../../../chat/chat-host.js';
import { disturb } from '../../../chat/conversations/group-handles.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readIntactRows, readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { linksTo } from './incident-index.js';
import { endPages, keepPageTimes } from './incident-pages.js';
import { incidentTables } from './tables.js';
import type { UpdateReminders } from './update-reminders.js';

const { incident, active, past } = incidentTables;

type ActiveRow = RowOf<typeof active>;

/** Milliseconds between two rounds. */
const interval = 10_000;
/** Milliseconds after which a declaration without an incident is given up. */
const declarationLife = 60_000;

/** Does what follows from the state of each active incident. Several nodes may do so at once. */
export class IncidentJob {
  readonly job: SingletonJob;

  constructor(
    private readonly core: Pick<Core, 'context' | 'writers' | 'isMyTurn'>,
    private readonly reminders: UpdateReminders,
  ) {
    this.job = new SingletonJob(core, { name: 'incidents', interval, run: async () => this.round() });
  }

  async round(): Promise<void> {
    const { store } = this.core.context;
    const rows = await readIntactRows(store, active.range());
    if (rows.length === 0 || (await importUnfinished(store))) return;
    const failures: unknown[] = [];
    for (const row of rows) {
      if (this.job.closed) break;
      // A problem with one incident must not hold up the others.
      await this.settle(row).catch((error: unknown) => failures.push(error));
    }
    if (failures.length > 0) throw failures[0];
  }

  /** Does at once what the next round would do. Never throws, because that round makes up for a failure. */
  async follow(id: string): Promise<void> {
    const { store, logger } = this.core.context;
    try {
      const row = await readRow(store, active.at(id));
      if (row) await this.settle(row);
    } catch (err) {
      logger.warn({ err, conversationId: id }, 'could not follow up a change of an incident; will retry');
    }
  }

  private async settle(row: ActiveRow): Promise<void> {
    const { store, now } = this.core.context;
    const [id] = row.parts;
    const [own, head] = await read(store, [incident.at(id), tables.groupHead.at(id)]);
    const isDeleted = head?.record.closed === true;
    const isResolved = own?.record.status === 'resolved';
    // First, because people are being woken for nothing.
    if (isResolved && !isDeleted) await endPages(this.core, id, own.record.resolveSeq);
    const after = await this.reminders.follow(row);
    if (!after) return;
    if (own && !isDeleted && (await keepPageTimes(store, own))) return this.settle(after);
    if (isDeleted || (!own && Math.abs(now() - row.record.time) > declarationLife)) await this.abandon(after);
    else if (isResolved) await this.retire(after, own);
  }

  /** A reopening writes `active` after it has read the incident. So rewriting that row makes it fail or keep `active`. */
  private async retire(row: ActiveRow, own: RowOf<typeof incident>): Promise<void> {
    const { store } = this.core.context;
    const { ok } = await tryTransact(store, (tx) => {
      tx.replace(own, own.record);
      tx.useReserve();
    });
    if (!ok) return;
    await tryTransact(store, (tx) => {
      tx.check(row, row);
      tx.put(past.at(own.record.declareTime, row.parts[0]), {});
      tx.delete(row);
      tx.useReserve();
    });
  }

  /** For a deleted channel, and for a declaration that has got no further than its reservation. */
  private async abandon(row: ActiveRow): Promise<void> {
    const { store } = this.core.context;
    const [id] = row.parts;
    const group = await disturb(store, id);
    const own = await readRow(store, incident.at(id));
    if (own && group) return;
    // The deletion of a channel removes the links of its incident, unless a legal hold keeps them.
    const links = own ? [] : await linksTo(store, id);
    await tryTransact(store, (tx) => {
      tx.check(row, row);
      for (const one of [row, ...links]) tx.delete(one);
      tx.useReserve();
    });
  }
}
