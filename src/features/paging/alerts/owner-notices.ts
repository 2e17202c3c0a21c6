import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { hour } from '../../../platform/time/durations.js';
import type { NoticeEvent } from '../notices/notice-rows.js';
import type { Notices } from '../notices/notices.js';

/** Tells the owners of a channel and of the workspace about alerts that couldn't page (G16). */
export class OwnerNotices {
  constructor(private readonly parts: { readonly context: ChatContext; readonly notices: Notices }) {}

  /** Idempotent by the event's ID. Does nothing for a deleted channel. */
  async tell(event: NoticeEvent): Promise<void> {
    const { context, notices } = this.parts;
    const { conversationId } = event;
    if ((await readRow(context.store, tables.groupHead.at(conversationId)))?.record.closed) return;
    const owners = [...(await notices.channelOwners(conversationId)), ...(await notices.workspaceOwners())];
    await notices.tell(owners, event);
  }

  /** Notifies once a day for each bot, however many of its alerts are refused. */
  async tellRefused(botId: string, conversationId: string, seq?: number): Promise<void> {
    const id = `${botId} ${Math.floor(this.parts.context.now() / (24 * hour))}`;
    await this.tell({ kind: 'alert-refused', id, conversationId, seq });
  }
}
