import { isGroupId } from '../../../chat/context/ids.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { EntryLine, Line, LineOf } from '../../../export-format/export-line.js';
import type { AccountLines } from '../../../export-format/export-part.js';
import { ascends } from '../../../export-format/line-fields.js';
import { PartLines } from './part-lines.js';

/**
 * Checks the order of one account's lines: entries of direct conversations with their threads, then messages deleted there for
 * this account only; for each group its entry, then such messages in it, then its threads; then the
 * declared parts.
 */
export class AccountOrder {
  readonly id: string;
  readonly folded: string;
  private lastEntry = '';
  /** Conversation and message number of the last `hidden` line. */
  private lastHidden: readonly [string, number] = ['', 0];
  private group: LineOf<'group_entry'> | undefined;
  /** Root of the last thread of this conversation. */
  private lastThread = 0;
  /** The position of the last declared part; 0 among the entries. */
  private position = 0;
  private readonly parts = new Map<AccountLines, PartLines<AccountLines>>();
  /** The part of the last line that had one. */
  private current: PartLines<AccountLines> | undefined;

  constructor({ id, username }: LineOf<'account'>) {
    this.id = id;
    this.folded = foldUsername(username);
  }

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  acceptEntry(line: EntryLine): string | undefined {
    if (this.position > 0) return 'is out of order';
    if (line.type === 'hidden') return this.acceptHidden(line);
    const early = this.end();
    if (early !== undefined) return early;
    if (line.type === 'thread_positions') return this.acceptPositions(line);
    const last = line.type === 'entry' ? this.lastEntry : (this.group?.conversation_id ?? '');
    if (line.conversation_id <= last || (line.type === 'entry' && this.group))
      return 'is a conversation entry out of order';
    this.lastThread = 0;
    if (line.type === 'entry') this.lastEntry = line.conversation_id;
    else {
      this.group = line;
      this.lastHidden = [line.conversation_id, 0];
    }
    return undefined;
  }

  /** Like `acceptEntry`, for a line of a declared part. */
  acceptPart(part: AccountLines, line: Line): string | undefined {
    if (!part.anywhere) {
      if (part.position < this.position) return 'is out of order';
      this.position = part.position;
    }
    const early = this.current?.part === part ? undefined : this.end();
    this.current = this.parts.get(part) ?? new PartLines(part);
    this.parts.set(part, this.current);
    return early ?? this.current.accept(line);
  }

  /** Returns a problem if the account's lines can't end here. */
  end(): string | undefined {
    const early = this.current?.last && this.current.part.endProblem?.(this.current.last);
    if (early !== undefined) return early;
    const missing = this.group && this.group.last_hidden !== this.lastHidden[1];
    return missing ? "comes before the end of a channel's hidden messages" : undefined;
  }

  private acceptPositions({
    conversation_id: id,
    positions,
  }: LineOf<'thread_positions'>): string | undefined {
    const roots = [this.lastThread, ...positions.map(([root]) => root)];
    this.lastThread = roots.at(-1) ?? 0;
    return id === (this.group?.conversation_id ?? this.lastEntry) && ascends(roots)
      ? undefined
      : 'lists threads out of order';
  }

  private acceptHidden({ conversation_id: id, seqs, own }: LineOf<'hidden'>): string | undefined {
    const { group } = this;
    const known = group ? id === group.conversation_id : !isGroupId(id) && id <= this.lastEntry;
    if (!known) return 'hides messages in a conversation that has no entry';
    const [lastId, lastSeq] = this.lastHidden;
    const from = id === lastId ? lastSeq : 0;
    if (id < lastId || !ascends([from, ...seqs])) return 'lists hidden messages out of order';
    const listed = new Set(seqs);
    if (!ascends([0, ...own]) || own.some((seq) => !listed.has(seq)))
      return 'hides messages that are not in its list';
    this.lastHidden = [id, seqs.at(-1) ?? 0];
    return undefined;
  }
}
