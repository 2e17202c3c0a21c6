import type { ChatContext } from '../../context/chat-context.js';
import { encodeAccount } from '../../people/account-lookup.js';
import type { TaskRecord } from '../../tables/tables.js';
import { tables } from '../../tables/tables.js';
import { applied, optimistically, readRecord } from '../../store-access/optimistic.js';
import type { SessionStore } from './session-store.js';

/** Ends an account's sessions after its password has changed, in idempotent steps. */
export class SessionEnding {
  constructor(
    private readonly context: ChatContext,
    private readonly sessions: SessionStore,
  ) {}

  async run(accountId: string, task: TaskRecord): Promise<void> {
    const { store } = this.context;
    if (!(await this.passwordChanged(accountId, task))) return;
    // Rewrite the profile record, so that a concurrent login with the old password fails at its check.
    const profile = await readRecord(store, tables.profile.key(accountId), tables.profile);
    if (profile) {
      const key = tables.profile.key(accountId);
      await store.commit({
        reserve: true,
        checks: [{ key, revision: profile.revision }],
        writes: [{ type: 'put', key, value: tables.profile.encode(profile.record) }],
      });
    }
    await this.sessions.endAll(accountId, task.keepSession);
  }

  /** Whether the task's password change was made. If not, prevents it from being made later. */
  private async passwordChanged(accountId: string, task: TaskRecord): Promise<boolean> {
    const outcome = await optimistically(async () => {
      const key = tables.account.key(task.folded);
      const account = await readRecord(this.context.store, key, tables.account);
      if (account?.record.id !== accountId) return { changed: false };
      if (account.record.passwordHash === task.passwordHash) return { changed: true };
      // Rewrite the account, so that a delayed password change fails at its check.
      const result = await this.context.store.commit({
        reserve: true,
        checks: [{ key, revision: account.revision }],
        writes: [{ type: 'put', key, value: encodeAccount(account.record) }],
      });
      return applied(result) && { changed: false };
    });
    return outcome.changed;
  }
}
