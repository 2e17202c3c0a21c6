import { foldUsername } from '../../../chat/people/username.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import {
  isChangeLine,
  type ChangeLine,
  type ConversationPart,
  type LineOf,
} from '../../../export-format/export-line.js';
import { ChangeOrder, contentNumbersIn } from './change-order.js';
import { ThreadOrder } from './thread-order.js';

/** The parts of a group in their order. */
const parts = [
  'member',
  'deleted_member',
  'invitation',
  'roster',
  'message',
  'change',
  'thread',
  'report',
  'deletion',
  'end',
] as const;

type Part = (typeof parts)[number];

const partOf: Partial<Record<ConversationPart['type'], Part>> = {
  member: 'member',
  deleted_member: 'deleted_member',
  invitation: 'invitation',
  roster_entry: 'roster',
  group_message: 'message',
  group_event: 'message',
  thread: 'thread',
  followers: 'thread',
  report: 'report',
  deletion: 'deletion',
  group_head: 'end',
};

/**
 * Checks the order of the lines of a group. Members come in the order of their names, so their numbers are
 * not sorted. One bit for each number, at most 2 MiB, detects duplicates.
 */
export class GroupOrder {
  readonly id: string;
  private part: Part = 'member';
  private readonly numbers: Uint8Array;
  private readonly lastNumber: number;
  /** Number of people so far. */
  private people = 0;
  private members = 0;
  private lastName = '';
  private lastDeleted = 0;
  private lastInvitation = '';
  private invitations = 0;
  private rosterEntries = 0;
  /** Highest message number that the lines before the messages refer to. */
  private reach: number;
  private seq = 0;
  private lastTime = '';
  private reported = 0;
  private deletion = 0;
  private readonly changes = new ChangeOrder();
  private readonly threads = new ThreadOrder();

  constructor({ id, last_number, newcomers }: LineOf<'group'>) {
    this.id = id;
    this.lastNumber = last_number;
    this.numbers = new Uint8Array((last_number >> 3) + 1);
    this.reach = newcomers.at(-1) ?? 0;
  }

  get closed(): boolean {
    return this.part === 'end';
  }

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  accept(line: ConversationPart): string | undefined {
    const part = isChangeLine(line) ? 'change' : partOf[line.type];
    if (!part || this.closed || parts.indexOf(part) < parts.indexOf(this.part)) return 'is out of order';
    this.part = part;
    if (!this.knows(contentNumbersIn(line))) return 'refers to people who do not exist';
    if (isChangeLine(line)) return this.acceptChange(line);
    if (!this.changes.complete) return "comes before the end of a message's changes";
    if (line.type === 'member') return this.acceptMember(line);
    if (line.type === 'deleted_member') return this.acceptDeletedMember(line);
    if (line.type === 'invitation') return this.acceptInvitation(line);
    if (line.type === 'roster_entry') return this.acceptRosterEntry(line);
    if (line.type === 'group_message' || line.type === 'group_event')
      return this.acceptMessage(line) ?? this.threads.message(line);
    if (line.type === 'thread' || line.type === 'followers')
      return this.threads.accept(line, this.seq, this.lastNumber);
    if (line.type === 'report') return this.acceptReport(line);
    if (line.type === 'deletion') return this.acceptDeletion(line);
    return line.type === 'group_head' ? this.end(line) : undefined;
  }

  private acceptMember(line: LineOf<'member'>): string | undefined {
    const { username, number, state, since, readable, read_before: readBefore = [] } = line;
    const folded = foldUsername(username);
    if (folded <= this.lastName) return 'is a member out of order';
    this.lastName = folded;
    if (state === 'in') this.members += 1;
    this.reach = Math.max(this.reach, since, readable.at(-1) ?? 0, readBefore.at(-1) ?? 0);
    return this.takeNumber(number);
  }

  private acceptDeletedMember({ number }: LineOf<'deleted_member'>): string | undefined {
    if (number <= this.lastDeleted) return 'is a member out of order';
    this.lastDeleted = number;
    return this.takeNumber(number);
  }

  private takeNumber(number: number): string | undefined {
    const bit = 1 << (number & 7);
    const byte = this.numbers[number >> 3] ?? 0;
    if (number > this.lastNumber || byte & bit)
      return 'has a member number that is already used or was never assigned';
    this.numbers[number >> 3] = byte | bit;
    this.people += 1;
    return undefined;
  }

  private acceptInvitation({ id, creator, readable }: LineOf<'invitation'>): string | undefined {
    if (id <= this.lastInvitation) return 'is an invitation out of order';
    this.lastInvitation = id;
    this.invitations += 1;
    this.reach = Math.max(this.reach, readable.at(-1) ?? 0);
    return this.knows([creator]) ? undefined : 'refers to an unknown person';
  }

  private acceptRosterEntry({ position }: LineOf<'roster_entry'>): string | undefined {
    if (!isEncrypted(this.id)) return "is a roster entry of a channel that isn't encrypted";
    if (position !== this.rosterEntries) return 'is a roster entry out of order';
    this.rosterEntries += 1;
    return undefined;
  }

  private acceptMessage(line: LineOf<'group_message' | 'group_event'>): string | undefined {
    if (line.seq !== this.seq + 1) return 'is a message out of order';
    this.seq = line.seq;
    this.lastTime = line.create_time;
    if (!this.knows([line.sender])) return 'is a message from an unknown person';
    const named = line.type === 'group_event' ? line.members : line.mentions;
    if (
      line.type === 'group_message' &&
      line.teams?.some(({ members }) => members.some((one) => !named.includes(one)))
    )
      return 'lists team members that the message does not mention';
    if (line.type === 'group_message' && !line.teams && named.length > 100) return 'mentions too many people';
    return this.knows(named) && new Set(named).size === named.length
      ? undefined
      : 'refers to people who do not exist';
  }

  private acceptChange(line: ChangeLine): string | undefined {
    const pinner = line.type === 'changed_message' && line.pinned ? [line.pinned.by] : [];
    const people = line.type === 'reaction' ? [line.number] : pinner;
    return this.knows(people) ? this.changes.accept(line, this.seq) : 'refers to people who do not exist';
  }

  private acceptReport({ seq, reports }: LineOf<'report'>): string | undefined {
    if (seq <= this.reported || seq > this.seq) return 'is a report out of order';
    this.reported = seq;
    const reporters = reports.map(({ reporter }) => reporter);
    const known = this.knows(reporters) && new Set(reporters).size === reporters.length;
    return known ? undefined : 'is a report from an unknown person';
  }

  private acceptDeletion({ number, seqs }: LineOf<'deletion'>): string | undefined {
    if (seqs.some((seq) => seq > this.seq)) return 'deletes a message that does not exist';
    if (this.deletion > 0 && number !== this.deletion + 1) return 'is a deletion out of order';
    this.deletion = number;
    return undefined;
  }

  private end(line: LineOf<'group_head'>): string | undefined {
    if (isEncrypted(this.id) && this.rosterEntries === 0)
      return 'ends an encrypted channel that has no roster';
    const same =
      line.head_seq === this.seq &&
      line.last_time === this.lastTime &&
      line.deletions === this.deletion &&
      line.member_count === this.members &&
      line.invitations === this.invitations &&
      this.people === this.lastNumber &&
      this.threads.complete &&
      // Lines before the messages may not refer to messages that do not exist yet. Otherwise they could
      // reveal or hide future ones.
      this.reach <= this.seq;
    return same ? undefined : "does not match the channel's content";
  }

  private knows(numbers: readonly number[]): boolean {
    return numbers.every((number) => number <= this.lastNumber);
  }
}
