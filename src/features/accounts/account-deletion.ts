import { decodeKey, keyAfter } from '../../storage/kv/key-codec.js';
import type { KeyRange, Write } from '../../storage/kv/store.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { forgetDrills } from '../drills/drill-rows.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { GroupDeletion } from '../../chat/groups/group-deletion.js';
import type { GroupMembers } from '../../chat/groups/group-members.js';
import { readEntryPages } from '../../chat/membership/conversation-entries.js';
import { emptyHead, encodeHead, withoutBlocker } from '../../chat/membership/direct-heads.js';
import type { SentMessages } from '../../chat/messages/sent-messages.js';
import { endSubscriptions } from '../notifications/push/push-store.js';
import { encodeAccount } from '../../chat/people/account-lookup.js';
import { partitions } from '../../chat/tables/partitions.js';
import type { AccountRecord, InfoRecord, TaskRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import { forgetBreakGlass } from '../single-sign-on/break-glass/break-glass-grants.js';
import { forgetSuspension } from '../../chat/service/suspension.js';
import { forgetIdentities } from '../single-sign-on/identities/identity-links.js';
import { clearRange } from '../../chat/store-access/clear-range.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { mailKeys } from '../notifications/email/mail-keys.js';
import { signInTables } from '../single-sign-on/tables.js';
import { leaveTeams } from '../teams/team-members.js';

/** Deletes an account, which spans partitions, in idempotent steps. */
export class AccountDeletion {
  private stopped = false;

  constructor(
    private readonly context: ChatContext,
    private readonly sessions: SessionStore,
    private readonly members: GroupMembers,
    private readonly groups: GroupDeletion,
    private readonly sent: SentMessages,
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
    await this.close(accountId, task.folded);
    await this.sessions.endAll(accountId, '');
    const range = tables.entry.range(accountId);
    for (let start = range.start; ;) {
      const [entries] = (await this.context.store.read([{ start, end: range.end, limit: 200 }])).results;
      if (!entries || entries.length === 0) break;
      for (const entry of entries) {
        this.requireGoing();
        const conversationId = decodeKey(entry.key)[3];
        if (typeof conversationId === 'string') {
          await this.leave(accountId, conversationId);
          if (task.erase) await this.eraseSent(accountId, task.folded, conversationId);
        }
        start = keyAfter(entry.key);
      }
    }
    for await (const { ids } of readEntryPages(this.context.store, tables.groupEntry.range(accountId))) {
      for (const groupId of ids) {
        this.requireGoing();
        if (task.erase) await this.eraseSent(accountId, task.folded, groupId);
        const emptied = await this.members.erase(accountId, task.folded, groupId);
        if (emptied) await this.groups.run(groupId);
      }
    }
    await endSubscriptions(this.context.store, accountId);
    for (const range of [...mailKeys.of(accountId), signInTables.given.range(accountId)])
      await this.clear(range);
    await forgetIdentities(this.context.store, accountId);
    await leaveTeams(this.context.store, accountId);
    await forgetDrills(this.context.store, accountId);
    await forgetBreakGlass(this.context.store, accountId);
    await forgetSuspension(this.context.store, accountId);
    await this.clear(partitions.user.of(accountId));
    await this.freeName(accountId, task);
  }

  private async eraseSent(accountId: string, folded: string, id: string): Promise<void> {
    const number = await this.sent.numberOf(accountId, folded, id);
    if (number !== undefined) await this.sent.erase(id, number, () => this.requireGoing());
  }

  /** Marks the account and its profile as deleting. From here on, no commit adds to the user's partition. */
  private async close(accountId: string, folded: string): Promise<void> {
    const { store } = this.context;
    await optimistically(async () => {
      const key = tables.account.key(folded);
      const account = await readRecord(store, key, tables.account);
      if (account?.record.id !== accountId || isClosed(account.record)) return true;
      const erased = { passwordHash: '', displayName: '', status: '', picture: '' };
      const value = encodeAccount({ ...account.record, state: 'deleting', ...erased });
      return applied(
        await store.commit({
          reserve: true,
          checks: [{ key, revision: account.revision }],
          writes: [{ type: 'put', key, value, erase: true }],
        }),
      );
    });
    await optimistically(async () => {
      const key = tables.profile.key(accountId);
      const profile = await readRecord(store, key, tables.profile);
      if (!profile || profile.record.state === 'deleting') return true;
      const value = tables.profile.encode({ ...profile.record, state: 'deleting' });
      return applied(
        await store.commit({
          reserve: true,
          checks: [{ key, revision: profile.revision }],
          writes: [{ type: 'put', key, value }],
        }),
      );
    });
  }

  /**
   * Closes a conversation and removes the member's name. When the last member is gone, the messages are
   * deleted too. The closed head stays for ever, so that a concurrent send finds it. The members' ids stay
   * too, so that a running export can tell who has gone.
   */
  private async leave(accountId: string, conversationId: string): Promise<void> {
    const { store } = this.context;
    const everyoneGone = await optimistically(async () => {
      const infoKey = tables.info.key(conversationId);
      const headKey = tables.head.key(conversationId);
      const [infos, heads] = (await store.read([{ key: infoKey }, { key: headKey }])).results;
      const infoEntry = infos?.[0];
      const headEntry = heads?.[0];
      const before = headEntry ? tables.head.decode(headEntry.value) : emptyHead(0);
      const head = { ...withoutBlocker(before, accountId), closed: true };
      const writes: Write[] = [{ type: 'put', key: headKey, value: encodeHead(head) }];
      let gone = true;
      if (infoEntry) {
        const info = withoutMember(tables.info.decode(infoEntry.value), accountId);
        gone = info.memberDeleted.every(Boolean);
        writes.push({ type: 'put', key: infoKey, value: tables.info.encode(info), erase: true });
      }
      const result = await store.commit({
        reserve: true,
        checks: [
          { key: headKey, revision: headEntry?.revision ?? null },
          { key: infoKey, revision: infoEntry?.revision ?? null },
        ],
        writes,
      });
      return result.ok ? { gone } : undefined;
    });
    if (!everyoneGone.gone) return;
    const { start, end } = partitions.conversation.of(conversationId);
    const [head, info] = [tables.head.key(conversationId), tables.info.key(conversationId)];
    await this.clear({ start, end: head });
    await this.clear({ start: keyAfter(head), end: info });
    await this.clear({ start: keyAfter(info), end });
  }

  private async clear(range: KeyRange): Promise<void> {
    await clearRange(this.context.store, range, () => this.requireGoing());
  }

  /** Releases the username, or with `keepName` reserves it and deletes everything else. */
  private async freeName(accountId: string, { folded, keepName }: TaskRecord): Promise<void> {
    await optimistically(async () => {
      const key = tables.account.key(folded);
      const account = await readRecord(this.context.store, key, tables.account);
      if (account?.record.id !== accountId || account.record.state === 'reserved') return true;
      const { id, username, createTime } = account.record;
      const value = encodeAccount({ id, username, createTime, passwordHash: '', state: 'reserved' });
      return applied(
        await this.context.store.commit({
          reserve: true,
          checks: [{ key, revision: account.revision }],
          writes: [keepName ? { type: 'put', key, value, erase: true } : { type: 'delete', key }],
        }),
      );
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
