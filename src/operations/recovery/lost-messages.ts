// Finds the messages that only one of two forked histories has.
// 1. A log only grows, so both have the same messages up to the fork. A deleted message keeps its sender, time and client id,
//    and so still counts as shared.
// 2. After the fork, the same numbers mean other messages. A message is lost unless its sender has sent it again.
import { isGroupId } from '../../chat/context/ids.js';
import { decodeLogEnd, logEndRows } from '../../chat/message-log/log-ends.js';
import { readMessages, type StoredMessage } from '../../chat/message-log/message-log.js';
import { PackFiles } from '../../chat/packs/pack-files.js';
import type { AttachedFile } from '../../chat/tables/attached-file.js';
import type { PersonRecord } from '../../chat/tables/group-tables.js';
import { tables } from '../../chat/tables/tables.js';
import { conversationIds } from '../../chat/store-access/conversation-ids.js';
import { read, readRow } from '../../chat/store-access/read-rows.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import { wait } from '../backup/export-import.js';
import { conversationName } from './inventory.js';
import type { Data } from '../backup/lost-packs.js';

/** `page`: messages per read. `window`: messages whose ids are in memory together. */
const defaultSizes = { page: 500, window: 50_000 };

export type LostMessage = {
  readonly conversationId: string;
  /** Its name for people. */
  readonly conversation: string;
  /** In the preserved copy. The cluster may have given the number to another message. */
  readonly seq: number;
  /** The first message of its thread; 0: none. */
  readonly threadSeq: number;
  /** A username; '' if the account was deleted. */
  readonly sender: string;
  readonly createTime: number;
  readonly text: string;
  readonly files: readonly AttachedFile[];
};

/** Conversation by conversation, oldest first. Leaves out conversations that either side has deleted. Throws StoreError. */
export async function* lostMessages(
  preserved: Data,
  current: Data,
  sizes = defaultSizes,
): AsyncGenerator<LostMessage> {
  const readerOf = ({ moment, blobs }: Data) =>
    new MomentReader(moment, wait, sizes.page, new PackFiles(blobs));
  const [oldReader, newReader] = [readerOf(preserved), readerOf(current)];
  for await (const id of conversationIds(oldReader)) {
    const [old, now] = await Promise.all([Log.open(oldReader, id), Log.open(newReader, id)]);
    if (old.isDeleted || now.isDeleted) continue;
    const fork = await findFork(old, now);
    if (fork > old.last) continue;
    const conversation = await conversationName(preserved.moment, id);
    for (let from = fork; from <= old.last; from += sizes.window) {
      const to = from + sizes.window;
      const missing = new Set<string>();
      for await (const message of old.messages(from, to)) missing.add(await old.idOf(message));
      for await (const message of now.messages(fork, Infinity)) missing.delete(await now.idOf(message));
      for await (const message of old.messages(from, to)) {
        const { text, event, createTime, files, thread, sender } = message.record;
        if (text === null || event !== '' || !missing.has(await old.idOf(message))) continue;
        yield {
          conversationId: id,
          conversation,
          seq: message.seq,
          threadSeq: thread,
          sender: (await old.person(sender)).username,
          createTime,
          text,
          files,
        };
      }
    }
  }
}

/** The first number at which the logs differ, or one ends. Reads backward, so that old packs stay unread. */
async function findFork(old: Log, now: Log): Promise<number> {
  let fork = Math.min(old.last, now.last) + 1;
  while (fork > 1) {
    const from = Math.max(1, fork - old.pageSize);
    const [ours, theirs] = await Promise.all([old.page(from, fork), now.page(from, fork)]);
    const first = ours.find(({ record }, i) => {
      const other = theirs[i]?.record;
      return (
        record.sender !== other?.sender ||
        record.createTime !== other.createTime ||
        record.clientMessageId !== other.clientMessageId
      );
    });
    if (!first) break;
    fork = first.seq;
  }
  return fork;
}

/** The messages of a conversation in one history. */
class Log {
  private readonly people = new Map<number, PersonRecord>();

  private constructor(
    private readonly reader: MomentReader,
    private readonly id: string,
    /** 0 if this history doesn't have the conversation. */
    readonly last: number,
    readonly isDeleted: boolean,
  ) {}

  static async open(reader: MomentReader, id: string): Promise<Log> {
    const [about, head] = await read(reader, logEndRows(id));
    const end = decodeLogEnd(id, about, head);
    return new Log(reader, id, end?.head.seq ?? 0, end?.over ?? false);
  }

  get pageSize(): number {
    return this.reader.pageSize;
  }

  async page(from: number, to: number): Promise<readonly StoredMessage[]> {
    return (await readMessages(this.reader, [{ id: this.id, from, to }])).messages[0] ?? [];
  }

  async *messages(from: number, to: number): AsyncGenerator<StoredMessage> {
    const end = Math.min(to, this.last + 1);
    for (let at = from; at < end; at += this.pageSize)
      yield* await this.page(at, Math.min(end, at + this.pageSize));
  }

  /** The same in both histories, unlike the numbers of messages and of members. */
  async idOf({ record }: StoredMessage): Promise<string> {
    return `${(await this.person(record.sender)).accountId} ${record.clientMessageId}`;
  }

  async person(number: number): Promise<PersonRecord> {
    const person = this.people.get(number) ?? (await this.readPerson(number));
    this.people.set(number, person);
    return person;
  }

  private async readPerson(number: number): Promise<PersonRecord> {
    const { reader, id } = this;
    if (isGroupId(id)) {
      const stored = await readRow(reader, tables.person.at(id, number));
      return stored?.record ?? { accountId: '', username: '' };
    }
    const info = (await readRow(reader, tables.info.at(id)))?.record;
    return { accountId: info?.memberIds[number] ?? '', username: info?.memberNames[number] ?? '' };
  }
}
