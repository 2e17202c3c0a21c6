import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { TimelineSnapshot } from '../../../../src/client/timeline.js';
import type { Message } from '../../../../src/client/types.js';
import { isEditable } from '../../model/messages/compose-target.js';
import type { RowActions } from '../../model/messages/row-actions.js';

/** Begins to edit the user's last message. Returns false if it can't be edited. */
export function editLastMessage(
  snapshot: TimelineSnapshot,
  messages: readonly Message[],
  accountId: string,
  actions: RowActions,
): boolean {
  const last = messages.findLast(({ senderId, event }) => senderId === accountId && !event);
  // What is still being sent comes after it.
  const isSending = snapshot.pending.some(({ state }) => state !== 'refused');
  if (!last || isSending || snapshot.hasNewer) return false;
  if (last.content?.type === 'call' || !isEditable(last, accountId, serverClock.time())) return false;
  actions.rewrite(last);
  return true;
}
