import { works } from '../../chat/commits/groups/invitation-use.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { isGroupId } from '../../chat/context/ids.js';
import { conversationIds, groupRange } from '../../chat/store-access/conversation-ids.js';
import { read } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { changeGroup } from '../../chat/writer/change-group.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';

/** Ends the invitation links of all groups, whose codes are stored in clear. Returns how many were still valid. */
export async function revokeGroupInvitations(
  { store, now }: Pick<ChatContext, 'store' | 'now'>,
  writers: Pick<ConversationWriters, 'group'>,
  signal: AbortSignal | undefined,
): Promise<number> {
  let count = 0;
  for await (const groupId of conversationIds(store, groupRange())) {
    signal?.throwIfAborted();
    if (!isGroupId(groupId)) continue;
    const [rows] = await read(store, [tables.invitation.range(groupId)]);
    if (rows.length === 0) continue;
    let exists = false;
    count += await changeGroup(writers.group(groupId), {
      names: [],
      weight: 6 + rows.length,
      frees: true,
      prepare: (state) => {
        exists = state?.group !== undefined && !state.head.closed;
        return Promise.resolve();
      },
      apply: (draft) => {
        if (!exists) return 0;
        for (const { key, parts } of rows) {
          draft.deleteRow(key);
          draft.invitations.set(parts[1], undefined);
        }
        draft.changeHead({});
        return rows.filter(({ record }) => works(record, now())).length;
      },
    });
  }
  return count;
}
