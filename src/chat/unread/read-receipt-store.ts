import type { Store } from '../../storage/kv/store.js';
import { readBlocked } from '../blocking/ignored-senders.js';
import { checkConversationId } from '../context/ids.js';
import type { Caller, Member, Readers, MessageRequest } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses, DirectAccess, GroupAccess } from '../membership/access.js';
import { isBlocking } from '../membership/direct-heads.js';
import { memberPages } from '../membership/member-pages.js';
import { receiptsFor } from '../membership/read-receipt-settings.js';
import { decodePositions, positionQueries } from '../message-log/thread-positions.js';
import type { ScanLimiter } from '../pagination/scan-limiter.js';
import { foldUsername } from '../people/username.js';
import { read, readRow } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { isReadable } from '../tables/readable-ranges.js';
import { isAside } from '../tables/sender-blocks.js';
import type { RowOf } from '../tables/table.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables } from '../tables/tables.js';

/** Number of readers whose names are returned. */
const named = 50;
/**
 * Groups with up to this many members are searched at once. For larger ones, only a few searches run at the
 * same time.
 */
const fewMembers = 1_000;

const nobody: Readers = { members: [], count: 0, readSeq: 0, withheld: false };
const withheld: Readers = { ...nobody, withheld: true };

/**
 * Tells who has read a message: everybody whose read cursor is at the message or after it. There are no
 * separate records, so reading costs nothing extra, and the time of reading is unknown.
 */
export class ReadReceiptStore {
  constructor(
    private readonly store: Store,
    private readonly accesses: Accesses,
    private readonly searches: ScanLimiter,
  ) {}

  async list(caller: Caller, { conversationId: id, seq }: MessageRequest): Promise<Readers> {
    checkConversationId(id);
    const { access, rows } = await this.accesses.read(caller, id, [
      tables.message.at(id, seq),
      tables.group.at(id),
    ]);
    const [stored, settings] = rows;
    if (!stored || !isReadable(access.readable, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    const message = stored.record;
    if (access.kind === 'direct') {
      const { readSeq, inThread = 0, hidesOwn, other } = await this.other(caller, access, message.thread);
      if (hidesOwn) return withheld;
      // An answer is read where it is shown.
      const reached = Math.max(inThread, isAside(message) ? 0 : readSeq);
      const isReader = reached >= seq && message.sender === access.self && message.text !== null;
      return { ...nobody, readSeq, ...(isReader && other && { members: [other], count: 1 }) };
    }
    if (message.text === null || message.event !== '') return nobody;
    const receipts = settings ? receiptsFor(settings.record, seq) : 'off';
    const isRequired = receipts === 'required';
    if (receipts === 'off' || (!isRequired && (await this.hides(access.member)))) return withheld;
    const find = async () => this.inGroup(access, { seq, record: message, isRequired });
    const found = await (access.head.memberCount > fewMembers ? this.searches.run(find) : find());
    // The caller may have been removed during the search, and must not see who has read since.
    await this.accesses.require(caller, id);
    return found;
  }

  /** How far the other person in a direct conversation has read, if the caller may know it; 0: unknown. */
  async position(caller: Caller, id: string): Promise<number> {
    // An entry can exist shortly before its conversation.
    const { access } = await this.accesses.find(caller.accountId, id);
    return access?.kind === 'direct' ? (await this.other(caller, access)).readSeq : 0;
  }

  /** `inThread`: the position in the thread of `root`, if there is one. */
  private async other({ accountId }: Caller, { id, info, head, self }: DirectAccess, root = 0) {
    const at = info.memberIds.findIndex((member) => member !== accountId);
    const [other = '', username = ''] = [info.memberIds[at], info.memberNames[at]];
    if (at < 0 || info.memberDeleted[at]) return { readSeq: 0, hidesOwn: false };
    const names = [info.memberNames[self] ?? '', username];
    // Use one snapshot: a person who starts to hide what it reads, and then reads, must not be seen.
    const [entry, [own, others], positions] = await read(this.store, [
      tables.entry.at(other, id),
      names.map((name) => tables.account.at(foldUsername(name))),
      positionQueries(other, id, root > 0 ? [root] : []),
    ]);
    const hidesOwn = isHiding(own);
    // Hide the position during a block. After it, the messages sent meanwhile count as read, so that the
    // person who was blocked does not learn of it.
    const isShown = entry && !hidesOwn && !isHiding(others) && !head.readable.some(isBlocking);
    return {
      readSeq: isShown ? entry.record.readSeq : 0,
      inThread: isShown ? Math.max(entry.record.answersRead, decodePositions(positions).get(root) ?? 0) : 0,
      hidesOwn,
      other: { accountId: other, username, deleted: false },
    };
  }

  private async hides({ username }: MemberRecord): Promise<boolean> {
    return isHiding(await readRow(this.store, tables.account.at(foldUsername(username))));
  }

  private async inGroup(
    access: GroupAccess,
    message: { readonly seq: number; readonly record: MessageRecord; readonly isRequired: boolean },
  ): Promise<Readers> {
    const { id, self } = access;
    const { seq, record, isRequired } = message;
    const { accountId } = access.member;
    const blocked = await readBlocked(this.store, accountId);
    const members: Member[] = [];
    let count = 0;
    for await (const found of memberPages(this.store, id)) {
      // Messages from before a member joined were not addressed to it, even if it may read them. An earlier membership
      // counts if the member had read the message then.
      const others = found.filter(
        ({ number, since, readable, readBefore }) =>
          number !== self &&
          number !== record.sender &&
          (since < seq || isReadable(readBefore, seq)) &&
          isReadable(readable, seq),
      );
      const have = await this.haveRead(id, others, seq, record);
      // Show everybody here: a missing person would reveal a block.
      const shown = isRequired ? have : await this.shown(accountId, have, blocked);
      count += shown.length;
      for (const { accountId: reader, username, role } of shown.slice(0, named - members.length)) {
        members.push({ accountId: reader, username, deleted: false, role });
      }
    }
    return { ...nobody, members, count };
  }

  private async haveRead(
    id: string,
    members: readonly MemberRecord[],
    seq: number,
    { thread, alsoToGroup }: MessageRecord,
  ): Promise<readonly MemberRecord[]> {
    const entries = await read(
      this.store,
      members.map(({ accountId }) => tables.groupEntry.at(accountId, id)),
    );
    const positions = await read(
      this.store,
      thread === 0 ? [] : members.map(({ accountId }) => positionQueries(accountId, id, [thread])),
    );
    return members.filter((_, i) => {
      const entry = entries[i];
      if (!entry) return false;
      const { readSeq, answersRead } = entry.record;
      // An answer is read where it is shown.
      if ((thread === 0 || alsoToGroup ? readSeq : answersRead) >= seq) return true;
      return (decodePositions(positions[i] ?? [[], []]).get(thread) ?? 0) >= seq;
    });
  }

  /** Leaves out people who hide what they read, and people who block the caller or are blocked by it. */
  private async shown(
    accountId: string,
    readers: readonly MemberRecord[],
    blocked: ReadonlySet<string>,
  ): Promise<readonly MemberRecord[]> {
    const rows = await read(
      this.store,
      readers.map(
        (reader) =>
          [
            tables.account.at(foldUsername(reader.username)),
            tables.block.at(reader.accountId, accountId),
          ] as const,
      ),
    );
    return readers.filter((reader, i) => {
      const [account, block] = rows[i] ?? [];
      return !blocked.has(reader.accountId) && !isHiding(account) && !block;
    });
  }
}

function isHiding(account: RowOf<typeof tables.account> | undefined): boolean {
  return account?.record.hidesReading ?? true;
}
