import { findHeir, heirOf, promote, type Heir } from '../commits/groups/group-roster.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import { readEntryPages } from '../membership/conversation-entries.js';
import { foldUsername } from '../people/username.js';
import { tables } from '../tables/tables.js';
import { importUnfinished } from '../store-access/import-state.js';
import { read, readRow } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import type { RowOf } from '../tables/table.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';

/** Ensures that somebody can run the groups of a person whose account is disabled. */
export class GroupOwners {
  private isStopped = false;

  constructor(
    private readonly context: ChatContext,
    private readonly writers: ConversationWriters,
  ) {}

  /**
   * Adds an owner to each group that only this person could run. The person stays an owner, for the time when
   * the account is enabled again. `isCurrent`: whether it is still to be disabled. Idempotent.
   */
  async provide(accountId: string, folded: string, isCurrent: () => Promise<boolean>): Promise<void> {
    const { store } = this.context;
    for await (const { ids } of readEntryPages(store, tables.groupEntry.range(accountId))) {
      const rows = await read(
        store,
        ids.map((id) => tables.member.at(id, folded)),
      );
      const owned = ids.filter((_, i) => {
        const member = rows[i]?.record;
        return member?.accountId === accountId && member.state === 'in' && member.role === 'owner';
      });
      for (const id of owned) if (await isCurrent()) await this.provideIn(id, accountId, folded);
    }
  }

  /**
   * Does the same for all accounts that were disabled before programs did it, once for a store. Repeat this until it
   * succeeds. Throws StoreError.
   */
  async catchUp(): Promise<void> {
    const { store, now, logger } = this.context;
    const done = tables.ownersProvided.at();
    if ((await importUnfinished(store)) || (await readRow(store, done))) return;
    let isWhole = true;
    for (let range = tables.account.range(); ;) {
      const [accounts] = await read(store, [range]);
      for (const account of accounts) {
        try {
          await this.provideForAccount(account);
        } catch (error) {
          isWhole = false;
          logger.warn({ err: error }, "could not assign new owners to a disabled account's channels yet");
        }
      }
      if (this.isStopped) return;
      if (accounts.length === 0) break;
      range = range.after(accounts.at(-1));
      await yieldToEventLoop();
    }
    if (!isWhole) return;
    await tryTransact(store, (tx) => {
      tx.put(done, { time: now() });
      tx.useReserve();
    });
  }

  /** Ends `catchUp` soon. */
  stop(): void {
    this.isStopped = true;
  }

  private async provideForAccount(row: RowOf<typeof tables.account>): Promise<void> {
    const { id, username, state } = row.record;
    if (state !== 'disabled') return;
    await this.provide(id, foldUsername(username), async () => {
      if (this.isStopped) return false;
      const account = await readRow(this.context.store, row);
      return account?.record.id === id && account.record.state === 'disabled';
    });
  }

  private async provideIn(groupId: string, accountId: string, folded: string): Promise<void> {
    let heir: Heir | undefined;
    await changeGroup(this.writers.group(groupId), {
      names: [folded],
      frees: true,
      prepare: async (state) => {
        heir = await findHeir(this.context.store, groupId, state, folded, { orAnybody: false });
      },
      apply: (draft) => {
        const member = draft.head && !draft.head.closed ? draft.member(folded) : undefined;
        if (member?.accountId !== accountId || member.state !== 'in') return;
        promote(draft, member.number, heirOf(draft, member, heir));
      },
    });
  }
}
