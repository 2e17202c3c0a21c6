import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { membersNumbered } from '../../../chat/urgent/recipients.js';
import type { Notices } from '../notices/notices.js';
import { updateDueTime } from './incident-reader.js';
import { incidentTables, type ActiveRecord } from './tables.js';

const { incident, active } = incidentTables;

type ActiveRow = RowOf<typeof active>;

/** `time`: the end of the latest interval without an update. `people`: account ids. */
type Overdue = { readonly time: Time; readonly people: readonly string[] };

const nobody: Overdue = { time: 0, people: [] };
/** Without a lead and an owner, so many of the first members are reminded. */
const firstMembers = Array.from({ length: 20 }, (_, i) => i + 1);

/** Gives the lead a notice for each interval without an update, and withdraws it when its cause is gone. */
export class UpdateReminders {
  constructor(private readonly parts: Pick<Core, 'context'> & { readonly notices: Notices }) {}

  /** Returns the row as it is afterward, or undefined if somebody else has changed it. */
  async follow(before: ActiveRow): Promise<ActiveRow | undefined> {
    const { notices } = this.parts;
    const [id] = before.parts;
    const subject = { kind: 'update-overdue', conversationId: id } as const;
    const { reminded, remindTime } = before.record;
    const { time, people } = await this.overdue(id);
    const stale = reminded.filter((one) => !people.includes(one));
    if (stale.length > 0) await notices.withdraw(stale, subject);
    if (people.every((one) => time <= remindTime && reminded.includes(one)))
      return stale.length > 0 ? this.replace(before, { reminded: people }) : before;
    // First, so that the notice is withdrawn or repeated even if this node dies.
    const row = await this.replace(before, { reminded: people, remindTime: 0 });
    if (!row) return undefined;
    await notices.tell(people, { ...subject, id: `${id} ${time}`, isPersonal: true });
    // A change in the meantime has found no notice to withdraw.
    const now = await this.overdue(id);
    const late = people.filter((one) => !now.people.includes(one));
    if (late.length > 0) await notices.withdraw(late, subject);
    return this.replace(row, { reminded: people.filter((one) => !late.includes(one)), remindTime: time });
  }

  private async overdue(id: string): Promise<Overdue> {
    const { store, now } = this.parts.context;
    const [own, group, head] = await read(store, [
      incident.at(id),
      tables.group.at(id),
      tables.groupHead.at(id),
    ]);
    if (!own || !group || head?.record.closed) return nobody;
    const dueTime = updateDueTime(own.record, group.record) ?? Infinity;
    const present = now();
    if (dueTime > present) return nobody;
    const time = present - ((present - dueTime) % (own.record.intervalSeconds * 1_000));
    for (const numbers of [[own.record.lead], group.record.owners, firstMembers]) {
      const ids = (await membersNumbered(store, id, numbers)).map(({ accountId }) => accountId);
      const suspended = await readSuspensions(store, ids);
      const people = ids.filter((one) => !suspended.has(one));
      if (people.length > 0) return { time, people };
    }
    return nobody;
  }

  private async replace(row: ActiveRow, change: Partial<ActiveRecord>): Promise<ActiveRow | undefined> {
    const record = { ...row.record, ...change };
    const result = await tryTransact(this.parts.context.store, (tx) => {
      tx.replace(row, record);
      tx.useReserve();
    });
    return result.ok ? active.row({ ...row.with(record), revision: result.revision }) : undefined;
  }
}
