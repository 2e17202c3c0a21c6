import type { ImportMessages, ImportedAccount, MessagesOutcome } from '../../model/imports.js';
import type { Write } from '../../storage/kv/store.js';
import { fitsInCommit } from '../../storage/kv/validate.js';
import { DirectLog } from '../../chat/commits/direct/direct-log.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { encodeEntry } from '../../chat/membership/conversation-entries.js';
import { emptyHead, encodeHead, isBlocking } from '../../chat/membership/direct-heads.js';
import { othersUpTo, readDirect } from '../../chat/membership/direct-records.js';
import { neverMoved } from '../../chat/membership/sections.js';
import { putMessage, readMessage } from '../../chat/message-log/message-log.js';
import { profileCheck } from '../../chat/people/account-lookup.js';
import { fileWrites } from '../../chat/tables/attached-file.js';
import { isImported } from '../../chat/tables/imported-id.js';
import type { EntryRecord, HeadRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { forEach, existingProfile } from './existing-profile.js';
import { requireValid } from './import-checks.js';
import { ImportedRows, readPins } from './imported-rows.js';
import type { ReadyMessage } from './imported-rows.js';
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
    const state = await new DirectLog(id).read(store);
    const before = state?.head ?? emptyHead(pair.length);
    if (isShut(before)) throw new ChatError('CONVERSATION_CLOSED');
    if (before.seq !== afterSeq) return notStored;
    const last = afterSeq > 0 ? await readMessage(store, id, afterSeq) : undefined;
    if (last && !isImported(last.record)) return notStored;
    const writes: Write[] = [];
    if (afterSeq === 0) {
      // First the entries, so that the deletion of either account finds the conversation and closes its head.
      await forEach(pair, async (one) => this.changeEntry(one, id, (entry) => entry));
      const memberNames = pair.map(({ username }) => username);
      const info = { memberIds, memberNames, memberDeleted: pair.map(() => false) };
      writes.push({ type: 'put', key: tables.info.key(id), value: tables.info.encode(info) });
    }
    const rows = new ImportedRows(id, people, now(), await readPins(store, id, messages));
    const counts = [...before.counts];
    let { seq, lastTime } = before;
    for (const ready of messages) {
      const { message } = ready;
      const plain = rows.record(ready, lastTime);
      const record = { ...plain, ordinal: (counts[plain.sender] ?? 0) + 1, replyTo: message.threadSeq };
      counts[record.sender] = record.ordinal;
      seq += 1;
      lastTime = record.createTime;
      writes.push(putMessage(id, seq, record));
      if (message.fileIds.length > 0) writes.push(...fileWrites(id, seq, message.fileIds));
      rows.annotate(seq, message, record);
    }
    const key = tables.head.key(id);
    writes.push(...rows.finish(), {
      type: 'put',
      key,
      value: encodeHead({ ...before, seq, lastTime, counts }),
    });
    const commit = { checks: [{ key, revision: state?.revision ?? null }], writes };
    if (!fitsInCommit(commit)) throw new ChatError(importReasons.IMPORT_TOO_LARGE);
    const result = await store.commit(commit);
    if (!result.ok) return notStored;
    await this.markRead(id, pair, seq);
    return { stored: true, unpinned: rows.unpinned };
  }

  /** Moves both read cursors to this message, if it is an imported one. */
  async markRead(id: string, pair: readonly ImportedAccount[], seq: number): Promise<void> {
    const { store } = this.context;
    const [state, message] = await Promise.all([readDirect(store, id), readMessage(store, id, seq)]);
    if (!state || !message || !isImported(message.record)) return;
    await forEach(pair, async (one) =>
      this.changeEntry(one, id, (entry) => {
        // Somebody who has hidden unread messages has seen the conversation, and its counts have to stay exact.
        if (entry.readSeq >= seq || entry.hiddenUnread > 0) return entry;
        const readOthers = othersUpTo(seq, message.record, state.info.record, one.accountId);
        return { ...entry, readSeq: seq, readOthers };
      }),
    );
  }

  /** Creates the entry if it is missing. */
  private async changeEntry(
    person: ImportedAccount,
    id: string,
    change: (entry: EntryRecord) => EntryRecord,
  ) {
    const { store } = this.context;
    const key = tables.entry.key(person.accountId, id);
    await optimistically(async () => {
      const [profile, stored] = await Promise.all([
        existingProfile(store, person),
        readRecord(store, key, tables.entry),
      ]);
      const entry = change(stored?.record ?? noEntry);
      if (entry === stored?.record) return true;
      const checks = [profileCheck(person.accountId, profile), { key, revision: stored?.revision ?? null }];
      return applied(
        await store.commit({ checks, writes: [{ type: 'put', key, value: encodeEntry(entry) }] }),
      );
    });
  }
}

const noEntry: EntryRecord = {
  ...{ readSeq: 0, readOthers: 0, hiddenUnread: 0 },
  ...{ notifications: '', notificationsUntil: 0, marked: '', markedAt: 0, ...neverMoved },
};
