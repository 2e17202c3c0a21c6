import type { ImportMessages, ImportedAccount, MessagesOutcome } from '../../../model/imports.js';
import { DirectLog, type DirectState } from '../../../chat/commits/direct/direct-log.js';
import { DirectThreads, readDirectThreads } from '../../../chat/commits/direct/direct-threads.js';
import { noThreads, type ThreadBase } from '../../../chat/commits/threads/thread-base.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { noEntry } from '../../../chat/membership/conversation-entries.js';
import { emptyHead, isBlocking } from '../../../chat/membership/direct-heads.js';
import { othersUpTo, readDirect } from '../../../chat/membership/direct-records.js';
import { putMessage, readMessage } from '../../../chat/message-log/message-log.js';
import { tryTransact, type Transaction } from '../../../chat/store-access/transaction.js';
import { fileWrites } from '../../../chat/tables/attached-file.js';
import { isImported } from '../../../chat/tables/imported-id.js';
import { tables, type HeadRecord } from '../../../chat/tables/tables.js';
import { changeEntry, forEach } from './existing-profile.js';
import { requireValid } from './import-checks.js';
import { ImportedRows, readPins, type ReadyMessage } from './imported-rows.js';
import { importReasons } from './reasons.js';

const notStored: MessagesOutcome = { stored: false, unpinned: 0 };

/** Whether a direct conversation takes no history: an account is gone, or one of the two blocks the other. */
export function isShut({ closed, readable }: HeadRecord): boolean {
  return closed || readable.some(isBlocking);
}

/**
 * Appends history to direct conversations, as long as nobody has written in them. So the imported messages are the first
 * ones, and moving the read cursors past them hides no news. Like a writer on another node, it checks the head.
 */
export class ImportedDirects {
  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  /** Throws CONVERSATION_CLOSED, ACCOUNT_NOT_FOUND or IMPORT_TOO_LARGE. */
  async append(
    id: string,
    request: ImportMessages,
    messages: readonly ReadyMessage[],
  ): Promise<MessagesOutcome> {
    const { store, now } = this.context;
    const { place, afterSeq } = request;
    const pair = place.pair.toSorted((one, other) => (one.accountId < other.accountId ? -1 : 1));
    const memberIds = pair.map(({ accountId }) => accountId);
    const people = request.people.map((one) => ({ ...one, number: memberIds.indexOf(one.accountId) }));
    requireValid(people.every(({ number }) => number >= 0));
    const state = await new DirectLog(id, store).read(store);
    const before = state?.head ?? emptyHead(pair.length);
    if (isShut(before)) throw new ChatError('CONVERSATION_CLOSED');
    if (before.seq !== afterSeq) return notStored;
    const last = afterSeq > 0 ? await readMessage(store, id, afterSeq) : undefined;
    if (last && !isImported(last.record)) return notStored;
    // First the entries, so that the deletion of either account finds the conversation and closes its head.
    if (afterSeq === 0)
      await forEach(pair, async (one) =>
        changeEntry(store, one, tables.entry.at(one.accountId, id), noEntry),
      );
    const rows = new ImportedRows(id, people, now(), await readPins(store, id, messages));
    const threads = await this.threadsFor(id, state, request);
    const { ok } = await tryTransact(store, (tx) => {
      tx.check(tables.head.at(id), state);
      if (afterSeq === 0) {
        const memberNames = pair.map(({ username }) => username);
        tx.put(tables.info.at(id), { memberIds, memberNames, memberDeleted: pair.map(() => false) });
      }
      add(tx, id, before, messages, rows, threads);
      if (!tx.fits()) throw new ChatError(importReasons.IMPORT_TOO_LARGE);
    });
    if (!ok) return notStored;
    await this.markRead(id, pair, afterSeq + messages.length);
    return { stored: true, unpinned: rows.unpinned };
  }

  /** Moves both read cursors to this message, if it is an imported one. */
  async markRead(id: string, pair: readonly ImportedAccount[], seq: number): Promise<void> {
    const { store } = this.context;
    const [state, message] = await Promise.all([readDirect(store, id), readMessage(store, id, seq)]);
    if (!state || !message || !isImported(message.record)) return;
    await forEach(pair, async (one) =>
      changeEntry(store, one, tables.entry.at(one.accountId, id), noEntry, (entry) => {
        // Somebody who has hidden unread messages has seen the conversation, and its counts have to stay exact.
        if (entry.readSeq >= seq || entry.hiddenUnread > 0) return entry;
        const readOthers = othersUpTo(seq, message.record, state.info.record, one.accountId);
        return { ...entry, readSeq: seq, readOthers };
      }),
    );
  }

  /** The stored threads that these messages continue. Undefined: no message is a reply in a thread. */
  private async threadsFor(
    id: string,
    state: DirectState | undefined,
    { messages, afterSeq }: ImportMessages,
  ): Promise<ThreadBase | undefined> {
    const { store } = this.context;
    const named = new Set(messages.map(({ threadSeq }) => threadSeq).filter((seq) => seq > 0));
    if (named.size === 0) return undefined;
    const needs = [...named].filter((seq) => seq <= afterSeq).map((seq) => ({ seq }));
    return state ? readDirectThreads(store, id, state, needs, new Map()) : noThreads;
  }
}

function add(
  tx: Transaction,
  id: string,
  before: HeadRecord,
  messages: readonly ReadyMessage[],
  rows: ImportedRows,
  base: ThreadBase | undefined,
): void {
  const counts = [...before.counts];
  const threads = new DirectThreads(id, base ?? noThreads);
  /** The root of each new message that is a reply. */
  const roots = new Map<number, number>();
  const rootOf = (seq: number) => (roots.get(seq) ?? base?.messages.get(seq)?.record.thread ?? 0) || seq;
  let head = before;
  for (const ready of messages) {
    const { message } = ready;
    const plain = rows.record(ready, head.lastTime);
    const thread = rootOf(message.threadSeq);
    // Without threads, a reply quotes its root.
    const place = base
      ? { thread, alsoToGroup: thread > 0 && message.alsoToGroup }
      : { replyTo: message.threadSeq };
    const record = { ...plain, ordinal: (counts[plain.sender] ?? 0) + 1, ...place };
    const seq = head.seq + 1;
    counts[record.sender] = record.ordinal;
    roots.set(seq, record.thread);
    head = threads.add({ ...head, seq, lastTime: record.createTime }, record);
    tx.include({ writes: [putMessage(id, seq, record)] });
    if (message.fileIds.length > 0) tx.include({ writes: fileWrites(id, seq, message.fileIds) });
    rows.annotate(seq, message, record);
  }
  rows.finish(tx);
  tx.include({ writes: threads.writes });
  tx.put(tables.head.at(id), { ...head, counts });
}
