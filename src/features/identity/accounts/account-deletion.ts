import { keyAfter } from '../../../storage/kv/key-codec.js';
import type { KeyRange } from '../../../storage/kv/store.js';
import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { emptyHead, withoutBlocker } from '../../../chat/membership/direct-heads.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { tables, type InfoRecord } from '../../../chat/tables/tables.js';
import { forgetSuspension } from '../../../chat/service/suspension.js';
import { clearRange } from '../../../chat/store-access/clear-range.js';
import { read, readRowPages } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import {
  noProfileDetails,
  plainAccount,
  type AccountRecord,
  type TaskRecord,
} from '../../../chat/tables/account-tables.js';

/** Deletes an account, which spans partitions, in idempotent steps. */
export class AccountDeletion {
  private stopped = false;

  constructor(
    private readonly parts: Pick<
      Core,
      'context' | 'sessions' | 'members' | 'groupDeletion' | 'sent' | 'hooks'
    >,
  ) {}

  /** Interrupts a running deletion between two steps, with SHUTTING_DOWN. The next start continues it. */
  stop(): void {
    this.stopped = true;
  }

  /** Throws SHUTTING_DOWN after `stop`. */
  requireGoing(): void {
    if (this.stopped) throw new ChatError('SHUTTING_DOWN');
  }

  async run(accountId: string, task: TaskRecord): Promise<void> {
    const { context, sessions, members, groupDeletion, hooks } = this.parts;
    const { store } = context;
    await this.close(accountId, task.folded);
    await sessions.endAll(accountId, '');
    const directs = tables.entry.range(accountId).first(200);
    for (let rest = directs; ;) {
      const [page] = await read(store, [rest]);
      if (page.length === 0) break;
      rest = directs.after(page.at(-1));
      for (const entry of page) {
        this.requireGoing();
        const [, conversationId] = entry.parts;
        await this.leave(accountId, conversationId);
        if (task.erase) await this.eraseSent(accountId, task.folded, conversationId);
      }
    }
    for await (const page of readRowPages(store, tables.groupEntry.range(accountId), 250)) {
      for (const entry of page) {
        this.requireGoing();
        const [, groupId] = entry.parts;
        if (task.erase) await this.eraseSent(accountId, task.folded, groupId);
        const emptied = await members.erase(accountId, task.folded, groupId);
        if (emptied) await groupDeletion.run(groupId);
      }
    }
    for (const forget of hooks.all('forgetAccount')) {
      this.requireGoing();
      await forget(accountId);
    }
    await forgetSuspension(store, accountId);
    await this.clear(partitions.user.of(accountId));
    await this.freeName(accountId, task);
  }

  private async eraseSent(accountId: string, folded: string, id: string): Promise<void> {
    const number = await this.parts.sent.numberOf(accountId, folded, id);
    if (number !== undefined) await this.parts.sent.erase(id, number, () => this.requireGoing());
  }

  /** Marks the account and its profile as deleting. From here on, no commit adds to the user's partition. */
  private async close(accountId: string, folded: string): Promise<void> {
    const { store } = this.parts.context;
    await transact(store, async (tx) => {
      const account = await tx.readRow(tables.account.at(folded));
      if (account?.record.id !== accountId || isClosed(account.record)) return;
      const erased = { passwordHash: '', displayName: '', status: '', picture: '', ...noProfileDetails };
      tx.put(account, { ...account.record, state: 'deleting', ...erased }, { erase: true });
      tx.useReserve();
    });
    await transact(store, async (tx) => {
      const profile = await tx.readRow(tables.profile.at(accountId));
      if (!profile || profile.record.state === 'deleting') return;
      tx.put(profile, { ...profile.record, state: 'deleting' });
      tx.useReserve();
    });
  }

  /**
   * Closes a conversation and removes the member's name. When the last member is gone, the messages are
   * deleted too. The closed head stays for ever, so that a concurrent send finds it. The members' ids stay
   * too, so that a running export can tell who has gone.
   */
  private async leave(accountId: string, conversationId: string): Promise<void> {
    const [head, info] = [tables.head.at(conversationId), tables.info.at(conversationId)];
    const isEverybodyGone = await transact(this.parts.context.store, async (tx) => {
      const [oldHead, oldInfo] = await tx.read([head, info]);
      tx.put(head, { ...withoutBlocker(oldHead?.record ?? emptyHead(0), accountId), closed: true });
      tx.useReserve();
      if (!oldInfo) return true;
      const record = withoutMember(oldInfo.record, accountId);
      tx.put(info, record, { erase: true });
      return record.memberDeleted.every(Boolean);
    });
    if (!isEverybodyGone) return;
    for (const forget of this.parts.hooks.all('forgetConversation')) await forget(conversationId);
    const { start, end } = partitions.conversation.of(conversationId);
    await this.clear({ start, end: head.key });
    await this.clear({ start: keyAfter(head.key), end: info.key });
    await this.clear({ start: keyAfter(info.key), end });
  }

  private async clear(range: KeyRange): Promise<void> {
    await clearRange(this.parts.context.store, range, () => this.requireGoing());
  }

  /** Releases the username, or with `keepName` reserves it and deletes everything else. */
  private async freeName(accountId: string, { folded, keepName }: TaskRecord): Promise<void> {
    await transact(this.parts.context.store, async (tx) => {
      const account = await tx.readRow(tables.account.at(folded));
      if (account?.record.id !== accountId || account.record.state === 'reserved') return;
      const { id, username, createTime } = account.record;
      const reservation = { id, username, createTime, passwordHash: '' };
      if (keepName) tx.put(account, { ...plainAccount, ...reservation, state: 'reserved' }, { erase: true });
      else tx.delete(account);
      tx.useReserve();
    });
  }
}

function isClosed({ state }: AccountRecord): boolean {
  return state === 'deleting' || state === 'reserved';
}

function withoutMember(info: InfoRecord, accountId: string): InfoRecord {
  const at = info.memberIds.indexOf(accountId);
  return {
    memberIds: info.memberIds,
    memberNames: info.memberNames.map((name, i) => (i === at ? '' : name)),
    memberDeleted: info.memberDeleted.map((deleted, i) => deleted || i === at),
  };
}
