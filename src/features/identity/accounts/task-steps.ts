import { SessionEnding } from '../../../chat/auth/sessions/session-ending.js';
import type { Core } from '../../../chat/chat-host.js';
import { tables } from '../../../chat/tables/tables.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import type { StoredTask, TaskRunner } from '../../../chat/tasks/unfinished-tasks.js';
import { AccountDeletion } from './account-deletion.js';

/**
 * Carries out tasks on accounts and groups that span partitions. A task is removed from the store after its
 * last step, so that the next start continues an interrupted one.
 */
export class TaskSteps implements TaskRunner {
  private readonly deletion: AccountDeletion;
  private readonly ending: SessionEnding;

  constructor(
    private readonly parts: Pick<
      Core,
      'context' | 'sessions' | 'members' | 'groupDeletion' | 'sent' | 'hooks'
    >,
  ) {
    this.deletion = new AccountDeletion(parts);
    this.ending = new SessionEnding(parts.context, parts.sessions);
  }

  /** Interrupts a running deletion between two steps, with SHUTTING_DOWN. The next start continues it. */
  stop(): void {
    this.deletion.stop();
    this.parts.groupDeletion.stop();
  }

  /**
   * Carries out the task of an account, or of a group (then `accountId` is the group's id). Safe if another
   * node has already completed the task.
   */
  async run(accountId: string, task: StoredTask): Promise<void> {
    this.deletion.requireGoing();
    if (task.record.kind === 'delete') await this.deletion.run(accountId, task.record);
    else if (task.record.kind === 'deleteGroup') await this.parts.groupDeletion.run(accountId, task.record);
    else await this.ending.run(accountId, task.record, task.revision);
    const { key } = tables.task.at(accountId);
    await deleteIfUnchanged(this.parts.context.store, { key, revision: task.revision });
  }
}
