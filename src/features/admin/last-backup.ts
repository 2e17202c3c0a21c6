import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Time } from '../../chat/context/types.js';
import { adminReader } from '../../chat/service/admin-reader.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { Actor } from '../../chat/service/staff.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import { adminTables } from './tables.js';

/** Remembers when the data was last backed up. Another program makes the backups and reports them. */
export class LastBackup {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly service: ServiceStore,
  ) {}

  /** Undefined if no backup is known. Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<Time | undefined> {
    const store = adminReader(this.context.store, actor);
    return (await readRecord(store, adminTables.lastBackup.key(), adminTables.lastBackup))?.record.time;
  }

  /** Records a backup of the data as of `time`. Throws ADMINISTRATORS_ONLY. */
  async note(actor: Actor, time: Time): Promise<void> {
    await this.service.change({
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
