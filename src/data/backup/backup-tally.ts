import { createHash } from 'node:crypto';
import { rowsOf } from '../../chat/packs/pack-keys.js';
import { packTables } from '../../chat/packs/pack-tables.js';
import { isTeamReservation } from '../../chat/people/team-reservation.js';
import type { AnyTable } from '../../chat/tables/table.js';
import { tables } from '../../chat/tables/tables.js';
import type { Key } from '../../storage/kv/store.js';
import type { BackupKind } from './backup-kind.js';
import type { BackupCounts, BackupTrailer } from './backup-line.js';

/** The total in the last line that includes each table's rows. */
const totals = new Map<AnyTable, keyof BackupCounts>([
  [tables.account, 'accounts'],
  [tables.head, 'conversations'],
  [tables.groupHead, 'conversations'],
  [tables.message, 'messages'],
  [tables.file, 'files'],
  [tables.session, 'sessions'],
]);

/** An entry of a backup. */
export type Tallied = { readonly key: Key; readonly value: Uint8Array; readonly kind: BackupKind };

/** Computes the last line of a backup, which describes the lines before it. */
export class BackupTally {
  private readonly hash = createHash('sha256');
  private lines = 0;
  private readonly counts: BackupCounts = { accounts: 0, conversations: 0, messages: 0, sessions: 0 };
  /** The conversation of the last pack, and its last packed message. Packs come before the messages in the store. */
  private packed = { id: '', last: 0 };

  /** `bytes`: the line as in the file, including its line end. `entry`: its entry, if it has one. */
  add(bytes: string | Uint8Array, entry?: Tallied): void {
    this.hash.update(bytes);
    this.lines += 1;
    if (entry?.kind.table === packTables.pack) this.addPack(entry);
    const counted = entry && totals.get(entry.kind.table);
    if (!counted) return;
    if (counted === 'accounts' && isTeamReservation(tables.account.decode(entry.value))) return;
    // A message that has changed since it was packed is in both places.
    const rows = counted === 'messages' ? rowsOf(entry) : undefined;
    if (rows?.id === this.packed.id && rows.from <= this.packed.last) return;
    this.counts[counted] = (this.counts[counted] ?? 0) + 1;
  }

  private addPack({ key, value }: Tallied): void {
    const [id] = packTables.pack.partsOf(key);
    const { last } = packTables.pack.decode(value);
    this.counts.messages += last - (id === this.packed.id ? this.packed.last : 0);
    this.packed = { id, last };
  }

  /** Counts a piece or a pack whose content could not be read. */
  addUnreadable(): void {
    this.counts.unreadable = (this.counts.unreadable ?? 0) + 1;
  }

  /** The last line. Call this once, at the end. */
  trailer(): BackupTrailer {
    return { lines: this.lines, counts: { ...this.counts }, sha256: this.hash.digest('hex') };
  }
}
