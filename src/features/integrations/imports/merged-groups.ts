import { requireUnencrypted } from '../../../chat/context/ids.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import type { ImportGroup, ImportPlace } from '../../../model/imports.js';
import { readGroup } from '../../../chat/commits/groups/group-state.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isSystemGroup } from '../../../chat/context/system-ids.js';
import type { GroupHandles } from '../../../chat/conversations/group-handles.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { memberPages } from '../../../chat/membership/member-pages.js';
import { readMessages } from '../../../chat/message-log/message-log.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import type { ConversationWriters } from '../../../chat/writer/conversation-writers.js';
import { conversationOf, hashOfKey, requireValid } from './import-checks.js';
import { importTables } from './tables.js';

/** The conversation that gets the history of a place. `merged`: it was not created for this history. */
export type Destination = { readonly id: string; readonly merged: boolean };

/** Messages of one read, and of one commit. */
const page = 200;

/** Lets an existing group take the history of another chat's channel, and remembers that for later imports. */
export class MergedGroups {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly writers: ConversationWriters,
    private readonly handles: GroupHandles,
  ) {}

  /** `isTrial`: `place.mergeInto` counts, although `merge` may not have stored it. */
  async destinationOf(place: ImportPlace, isTrial: boolean): Promise<Destination> {
    const own = { id: conversationOf(place), merged: false };
    // With enough attempts, somebody could find a key whose hash looks encrypted.
    requireUnencrypted(own.id);
    if (place.key === '') return own;
    const { store } = this.context;
    const stored = await readRow(store, importTables.merge.at(hashOfKey(place.source, place.key)));
    if (stored) return { id: stored.record.groupId, merged: true };
    if (!isTrial || !place.mergeInto || (await readGroup(store, own.id))) return own;
    const id = await this.handles.require(place.mergeInto).catch((error: unknown) => {
      if (isRefusal(error, 'GROUP_NOT_FOUND')) return undefined;
      throw error;
    });
    if (id === undefined || isSystemGroup(id) || isEncrypted(id)) return own;
    // A group without an owner is still being imported.
    return (await this.handles.summary(id))?.owners.length ? { id, merged: true } : own;
  }

  /** Throws GROUP_ARCHIVED or CONVERSATION_NOT_FOUND. */
  async merge(groupId: string, { place, createTime }: ImportGroup): Promise<void> {
    const { store } = this.context;
    const row = importTables.merge.at(hashOfKey(place.source, place.key));
    await transact(store, async (tx) => {
      const stored = await tx.readRow(row);
      requireValid(!stored || stored.record.groupId === groupId);
      if (!stored) tx.put(row, { groupId });
    });
    await this.backdate(groupId, Math.max(0, createTime));
  }

  /** The usernames of the members who are not among these accounts. */
  async others(groupId: string, accountIds: ReadonlySet<string>): Promise<readonly string[]> {
    const usernames: string[] = [];
    for await (const members of memberPages(this.context.store, groupId))
      for (const { accountId, username } of members) if (!accountIds.has(accountId)) usernames.push(username);
    return usernames;
  }

  /**
   * Times never go backwards in a log. So if the group has only notices, such as who created it, these get the time at
   * which the history begins, and the history keeps its times. Going from the first to the last keeps the order at each step.
   */
  private async backdate(id: string, time: number): Promise<void> {
    const { store } = this.context;
    const state = await readGroup(store, id);
    if (!state?.group) throw new ChatError('CONVERSATION_NOT_FOUND');
    const { seq: last, lastTime } = state.head;
    if (lastTime <= time) return;
    const pageFrom = async (from: number) =>
      (await readMessages(store, [{ id, from, to: Math.min(from + page, last + 1) }])).messages[0] ?? [];
    for (let from = 1; from <= last; from += page)
      if ((await pageFrom(from)).some(({ record }) => record.event === '')) return;
    for (let from = 1; from <= last; from += page) {
      let notices: Awaited<ReturnType<typeof pageFrom>> = [];
      await changeGroup(this.writers.group(id), {
        names: [],
        weight: page + 2,
        prepare: async () => {
          notices = await pageFrom(from);
        },
        apply: (draft) => {
          const { group } = draft;
          requireWritable(group);
          for (const notice of notices)
            if (notice.record.createTime > time) draft.messages.rewrite(notice, { createTime: time });
          draft.setGroup({ ...group, createTime: Math.min(group.createTime, time) });
          if (from + page > last && draft.head?.seq === last) draft.changeHead({ lastTime: time });
        },
      });
    }
  }
}
