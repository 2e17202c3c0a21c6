import { createHash } from 'node:crypto';
import { isTeamReservation } from '../chat/people/team-reservation.js';
import { isCoreLine, type CoreLine, type Counts, type Line, type Trailer } from './export-line.js';

const messages: ReadonlySet<CoreLine['type']> = new Set(['message', 'group_message', 'group_event']);

/** Computes the last line of an export, which describes the lines before it. */
export class Tally {
  private readonly hash = createHash('sha256');
  private lines = 0;
  private readonly counts: Counts = {
    accounts: 0,
    entries: 0,
    hidden: 0,
    conversations: 0,
    messages: 0,
    deletions: 0,
  };

  /** `bytes`: the line as in the file, including its line end. */
  add(line: Line, bytes: string | Uint8Array): void {
    this.hash.update(bytes);
    this.lines += 1;
    if (!isCoreLine(line)) return;
    if (line.type === 'account') this.counts.accounts += isTeamReservation(line) ? 0 : 1;
    else if (line.type === 'entry' || line.type === 'group_entry') this.counts.entries += 1;
    else if (line.type === 'hidden') this.counts.hidden += line.seqs.length;
    else if (line.type === 'conversation' || line.type === 'group') this.counts.conversations += 1;
    else if (messages.has(line.type)) this.counts.messages += 1;
    else if (line.type === 'deletion') this.counts.deletions += 1;
  }

  /** The last line. Call this once, at the end. */
  trailer(): Trailer {
    return {
      type: 'trailer',
      lines: this.lines,
      counts: { ...this.counts },
      sha256: this.hash.digest('hex'),
    };
  }
}
