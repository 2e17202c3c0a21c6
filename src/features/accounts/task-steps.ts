import { SessionEnding } from '../../chat/auth/sessions/session-ending.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { GroupDeletion } from '../../chat/groups/group-deletion.js';
import type { GroupMembers } from '../../chat/groups/group-members.js';
import type { SentMessages } from '../../chat/messages/sent-messages.js';
import type { TaskRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import type { Stored } from '../../chat/store-access/optimistic.js';
import type { TaskRunner } from '../../chat/tasks/unfinished-tasks.js';
import { AccountDeletion } from './account-deletion.js';

/**
 * Carries out tasks on accounts and groups that span partitions. A task is removed from the store after its
 * last step, so that the next start continues an interrupted one.
 */
export class TaskSteps implements TaskRunner {
  private readonly deletion: AccountDeletion;
  private readonly ending: SessionEnding;

  constructor(
    private readonly context: ChatContext,
    sessions: SessionStore,
    members: GroupMembers,
    private readonly groups: GroupDeletion,
    sent: SentMessages,
  ) {
    this.deletion = new AccountDeletion(context, sessions, members, groups, sent);
    this.ending = new SessionEnding(context, sessions);
  }

  /** Interrupts a running deletion between two steps, with SHUTTING_DOWN. The next start continues it. */
  stop(): void {
    this.deletion.stop();
    this.groups.stop();
  }

  /**
   * Carries out the task of an account, or of a group (then `accountId` is the group's id). Safe if another
   * node has already completed the task.
   */
  async run(accountId: string, task: Stored<TaskRecord>): Promise<void> {
    const key = tables.task.key(accountId);
    this.deletion.requireGoing();
    if (task.record.kind === 'delete') await this.deletion.run(accountId, task.record);
    else if (task.record.kind === 'deleteGroup') await this.groups.run(accountId, task.record);
    else await this.ending.run(accountId, task.record);
    await this.context.store.commit({
      reserve: true,
      checks: [{ key, revision: task.revision }],
      writes: [{ type: 'delete', key }],
    });
  }
}
