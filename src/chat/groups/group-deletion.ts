import { keyAfter } from '../../storage/kv/key-codec.js';
import type { KeyRange } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import type { GroupHandles } from '../conversations/group-handles.js';
import { ChatError } from '../errors/chat-error.js';
import { requireWritable } from '../membership/group-permissions.js';
import { GroupEntries, type MemberRows } from '../membership/group-entries.js';
import type { Writer } from '../people/usernames.js';
import { partitions } from '../tables/partitions.js';
import { tables } from '../tables/tables.js';
import { LegalHoldList } from '../service/legal-hold-list.js';
import { clearRange } from '../store-access/clear-range.js';
import { read, readRow } from '../store-access/read-rows.js';
import { deleteRows } from '../store-access/transaction.js';
import { changeGroup } from '../writer/change-group.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';

/** Number of members whose entries are updated at the same time. */
const width = 50;

/** The rows of features in a current or former member's partition that last as long as the group's messages. */
export type DeletedGroupRows = (accountId: string, groupId: string) => readonly KeyRange[];

/** Deletes a group, which spans partitions, in idempotent steps. */
export class GroupDeletion {
  private readonly entries: GroupEntries;
  private stopped = false;

  constructor(
    private readonly context: ChatContext,
    private readonly writers: ConversationWriters,
    private readonly handles: GroupHandles,
    private readonly memberRows: MemberRows,
    private readonly deletedGroupRows: DeletedGroupRows,
    private readonly groupClosed: (groupId: string) => Promise<void>,
    private readonly forgetConversation: (groupId: string) => Promise<void>,
  ) {
    this.entries = new GroupEntries(context.store);
  }

  /** Interrupts running deletions between two steps, with SHUTTING_DOWN. The next start continues them. */
  stop(): void {
    this.stopped = true;
  }

  /**
   * Closes the group, so that nobody can read or write in it any more. The closed head stays for ever, so
   * that concurrent operations find it. `by`: the owner who deletes the group. Returns the reason if that
   * person may not do so.
   */
  async close(groupId: string, by?: Writer): Promise<ChatError | undefined> {
    try {
      await changeGroup(this.writers.group(groupId), {
        names: by ? [by.folded] : [],
        frees: true,
        apply: (draft) => {
          if (draft.head?.closed) return;
          if (by) draft.actor(by, 'own');
          // The last member cannot leave in another way.
          if (by && draft.head?.memberCount !== 1) requireWritable(draft.group);
          draft.changeHead({ closed: true });
        },
      });
      return undefined;
    } catch (error) {
      const refused =
        error instanceof ChatError &&
        (error.code === 'PERMISSION_DENIED' ||
          error.code === 'NOT_FOUND' ||
          error.reason === 'GROUP_ARCHIVED');
      if (refused) return error;
      throw error;
    }
  }

  /** `by`: as in `close`. */
  async run(groupId: string, by?: Writer): Promise<void> {
    if (await this.close(groupId, by)) return;
    await this.groupClosed(groupId);
    await this.erase(groupId);
  }

  /** Deletes the data of a closed group. */
  async erase(groupId: string): Promise<void> {
    const { store } = this.context;
    const group = await readRow(store, tables.group.at(groupId));
    if (group) await this.handles.release(group.record.handle, groupId);
    // A legal hold keeps the data out of sight. The end of the hold deletes it.
    const isHeld = (await (await LegalHoldList.read(store)).inConversation(store, groupId)) !== undefined;
    await this.tellMembers(groupId, isHeld);
    if (isHeld) return;
    await this.forgetConversation(groupId);
    const { start, end } = partitions.conversation.of(groupId);
    const head = tables.groupHead.key(groupId);
    await this.clear({ start, end: head });
    await this.clear({ start: keyAfter(head), end });
  }

  /** Marks the group as left in all members' partitions. Deletes the members' rows unless `keep` is set. */
  private async tellMembers(groupId: string, keep: boolean): Promise<void> {
    const { store } = this.context;
    for (let range = tables.member.range(groupId).first(width); ;) {
      this.requireGoing();
      const [rows] = await read(store, [range]);
      if (rows.length === 0) return;
      await Promise.all(
        rows.map(async ({ record: { accountId } }) => {
          await this.entries.markLeft(accountId, groupId, Number.MAX_SAFE_INTEGER, this.memberRows);
          if (!keep) await deleteRows(store, this.deletedGroupRows(accountId, groupId));
        }),
      );
      if (!keep) await deleteRows(store, rows);
      range = range.after(rows.at(-1));
    }
  }

  private async clear(range: Parameters<typeof clearRange>[1]): Promise<void> {
    await clearRange(this.context.store, range, () => {
      this.requireGoing();
    });
  }

  private requireGoing(): void {
    if (this.stopped) throw new ChatError('SHUTTING_DOWN');
  }
}
