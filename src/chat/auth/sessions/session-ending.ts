import type { ChatContext } from '../../context/chat-context.js';
import { readRow } from '../../store-access/read-rows.js';
import { transact, tryTransact } from '../../store-access/transaction.js';
import type { TaskRecord } from '../../tables/account-tables.js';
import { tables } from '../../tables/tables.js';
import type { SessionStore } from './session-store.js';

/** Ends an account's sessions after its password has changed, in idempotent steps. */
export class SessionEnding {
  constructor(
    private readonly context: ChatContext,
    private readonly sessions: SessionStore,
  ) {}

  async run(accountId: string, task: TaskRecord, revision: number): Promise<void> {
    const { store } = this.context;
    if (!(await this.passwordChanged(accountId, task))) return;
    // Rewrite the profile record, so that a concurrent login with the old password fails at its check.
    await tryTransact(store, async (tx) => {
      const profile = await tx.readRow(tables.profile.at(accountId));
      if (profile) tx.put(profile, profile.record);
      tx.useReserve();
    });
    const isCurrent = async () => (await readRow(store, tables.task.at(accountId)))?.revision === revision;
    await this.sessions.endAll(accountId, task.keepSession, isCurrent);
  }

  /** Whether the task's password change was made. If not, prevents it from being made later. */
  private async passwordChanged(accountId: string, task: TaskRecord): Promise<boolean> {
    return transact(this.context.store, async (tx) => {
      const account = await tx.readRow(tables.account.at(task.folded));
      if (account?.record.id !== accountId) return false;
      if (account.record.passwordHash === task.passwordHash) return true;
      // Rewrite the account, so that a delayed password change fails at its check.
      tx.put(account, account.record);
      tx.useReserve();
      return false;
    });
  }
}
