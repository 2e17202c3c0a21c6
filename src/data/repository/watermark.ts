import { partitions } from '../../chat/tables/partitions.js';
import type { Moment } from '../../storage/kv/moment.js';
import type { Revision } from '../../storage/kv/store.js';
import type { BackupKind } from '../backup/backup-kind.js';

export type Lane = 'settled' | 'active';

/** `entries`: the size of the store at this revision. */
export type WatermarkState = { readonly revision: Revision; readonly entries: number };

/** The watermark moves up when this share of rows is above it. */
const maxRecent = 1 / 8;

/**
 * Divides rows into two lanes with segments of their own. In one sequence of segments, a new message in each conversation
 * would change nearly all of them. Lasting rows up to a revision are `settled`, so new rows only change `active` segments.
 */
export class Watermark {
  private settled = 0;
  private recent = 0;

  private constructor(
    private readonly state: WatermarkState,
    private readonly present: WatermarkState,
  ) {}

  static async at(
    moment: Moment,
    revision: Revision,
    before: WatermarkState | undefined,
  ): Promise<Watermark> {
    const entries =
      (await moment.count(partitions.conversation.all())) + (await moment.count(partitions.file.all()));
    const present = { revision, entries };
    const stays = before && before.revision <= revision && entries <= before.entries * (1 + maxRecent);
    return new Watermark(stays ? before : present, present);
  }

  assign(kind: BackupKind, revision: Revision): Lane {
    if (kind.table.options.backup !== 'lasting') return 'active';
    const isSettled = revision <= this.state.revision;
    if (isSettled) this.settled += 1;
    else this.recent += 1;
    return isSettled ? 'settled' : 'active';
  }

  /** For the next run. Where old rows are deleted or packed, the size of the store does not show the new ones. */
  next(): WatermarkState {
    return this.recent > this.settled * maxRecent ? this.present : this.state;
  }
}
