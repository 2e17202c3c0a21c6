import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { adminTables } from './tables.js';

/** Remembers when the data was last backed up. Another program makes the backups and reports them. */
export class LastBackup {
  constructor(private readonly parts: Pick<Core, 'context' | 'service'>) {}

  /** Undefined if no backup is known. Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<Time | undefined> {
    const store = staffReader(this.parts.context.store, actor);
    return (await readRow(store, adminTables.lastBackup.at()))?.record.time;
  }

  /** Records a backup of the data as of `time`. Throws ADMINISTRATORS_ONLY. */
  async note(actor: Actor, time: Time): Promise<void> {
    await this.parts.service.change({
      reads: [adminTables.lastBackup.at()],
      apply: (tx, [last]) => {
        tx.staff.requireAdministrator(actor);
        const known = last?.record.time ?? 0;
        // A time in the future would hide all backups until then.
        const made = Math.min(time, tx.now);
        if (made <= known && known <= tx.now) return;
        tx.put(adminTables.lastBackup.at(), { time: made });
        tx.log(actor, { action: 'backup.create' });
      },
    });
  }
}
