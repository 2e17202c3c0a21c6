import { isGroupId } from '../../../chat/context/ids.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { AccountPart, Line, LineOf } from '../format/export-line.js';
import type { AccountLines } from '../format/export-part.js';
import { ascends } from '../format/line-fields.js';
import { PersonalOrder } from '../format/personal-line.js';
import { followsScheduled } from '../format/scheduled-line.js';
import type { ScheduledLine } from '../format/scheduled-line.js';
import { stickerProblem } from '../format/sticker-line.js';
import type { StickerLine } from '../format/sticker-line.js';
import { PartLines } from './part-lines.js';

/**
 * Checks the order of one account's lines: entries of direct conversations, then messages deleted there for
 * this account only; for each group its entry, then such messages in it, then its threads; then blocked people; then drafts and
 * saved messages; then scheduled messages; then stickers.
 */
export class AccountOrder {
  readonly id: string;
  readonly folded: string;
  private lastEntry = '';
  /** Conversation and message number of the last `hidden` line. */
  private lastHidden: readonly [string, number] = ['', 0];
  private group: LineOf<'group_entry'> | undefined;
  /** Root of the last thread of this group. */
  private lastThread = 0;
  private done = false;
  private readonly personal = new PersonalOrder();
  private scheduled: ScheduledLine | undefined;
  private sticker: StickerLine | undefined;
  private readonly parts = new Map<AccountLines, PartLines<AccountLines>>();

  constructor({ id, username }: LineOf<'account'>) {
    this.id = id;
    this.folded = foldUsername(username);
  }

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  accept(line: AccountPart): string | undefined {
    if (line.type === 'stickers' || line.type === 'sticker') {
      const problem = this.end() ?? stickerProblem(this.sticker, line);
      this.sticker = line;
      return problem;
    }
    if (this.sticker) return 'is out of order';
    if (line.type === 'scheduled') {
      const early = this.scheduled ? undefined : this.end();
      const follows = followsScheduled(this.scheduled, line);
      this.scheduled = line;
      return early ?? (follows ? undefined : 'is a scheduled message out of order');
    }
    if (this.scheduled) return 'is out of order';
    if (line.type === 'personal' || line.type === 'draft') {
      this.done = true;
      return this.end() ?? this.personal.accept(line);
    }
    if (this.done) return 'is out of order';
    if (line.type === 'hidden') return this.acceptHidden(line);
    const early = this.end();
    if (early !== undefined) return early;
    if (line.type === 'thread_positions') return this.acceptPositions(line);
    if (line.type === 'blocked') {
      this.done = true;
      const ids = line.people.map(({ id }) => id);
      const ordered = ids.every((id, i) => id > (ids[i - 1] ?? '') && id !== this.id);
      return ordered ? undefined : 'is of people out of order';
    }
    const last = line.type === 'entry' ? this.lastEntry : (this.group?.conversation_id ?? '');
    if (line.conversation_id <= last || (line.type === 'entry' && this.group))
      return 'is an entry out of order';
    if (line.type === 'entry') this.lastEntry = line.conversation_id;
    else {
      this.group = line;
      this.lastThread = 0;
      this.lastHidden = [line.conversation_id, 0];
    }
    return undefined;
  }

  /** Like `accept`, for a line of a declared part. */
  acceptPart(part: AccountLines, line: Line): string | undefined {
    const lines = this.parts.get(part) ?? new PartLines(part);
    this.parts.set(part, lines);
    return this.end() ?? lines.accept(line);
  }

  /** Returns a problem if the account's lines can't end here. */
  end(): string | undefined {
    if (this.scheduled?.last === false) return 'comes before all scheduled messages';
    const missing = this.group && this.group.last_hidden !== this.lastHidden[1];
    return missing ? 'comes before all hidden messages of a group' : undefined;
  }

  private acceptPositions({
    conversation_id: id,
    positions,
  }: LineOf<'thread_positions'>): string | undefined {
    const roots = [this.lastThread, ...positions.map(([root]) => root)];
    this.lastThread = roots.at(-1) ?? 0;
    return id === this.group?.conversation_id && ascends(roots) ? undefined : 'is of threads out of order';
  }

  private acceptHidden({ conversation_id: id, seqs, own }: LineOf<'hidden'>): string | undefined {
    const { group } = this;
    const known = group ? id === group.conversation_id : !isGroupId(id) && id <= this.lastEntry;
    if (!known) return 'hides messages of a conversation without an entry';
    const [lastId, lastSeq] = this.lastHidden;
    const from = id === lastId ? lastSeq : 0;
    if (id < lastId || !ascends([from, ...seqs])) return 'hides messages out of order';
    const listed = new Set(seqs);
    if (!ascends([0, ...own]) || own.some((seq) => !listed.has(seq)))
      return 'hides messages it does not list';
    this.lastHidden = [id, seqs.at(-1) ?? 0];
    return undefined;
  }
}
