// An alert that a maintenance window holds back is an ordinary, marked message with a `held` row. The row is written before
// the message, and stays until the alert has recovered, was acknowledged in its tool, or has paged. To page it, a step that
// rings is stored in its `post` row, as for any other news about the alert.

import type { Core } from '../../../chat/chat-host.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, transact } from '../../../chat/store-access/transaction.js';
import type { RefOf } from '../../../chat/tables/table.js';
import type { AlertRequest, AlertPages, SentAlert } from './alert-pages.js';
import { alertTables, type AlertRow } from './tables.js';
import { isCovered } from './window-cover.js';
import { markedAsHeld } from './alert-notes.js';
import type { AlertSender } from './alert-sender.js';

export class HeldAlerts {
  constructor(
    private readonly core: Pick<Core, 'context' | 'messages'>,
    private readonly pages: AlertPages,
  ) {}

  /** Sends the message of a step that rings: as a page, or held back. Can be repeated. */
  async send(sender: AlertSender, post: AlertRow, request: AlertRequest): Promise<SentAlert> {
    const page = async (): Promise<SentAlert> => {
      const sent = await this.pages.send(sender, request);
      await this.remove(sender, post);
      return sent;
    };
    const withMark = async (): Promise<SentAlert> => {
      const text = markedAsHeld(request.text);
      return { message: await this.core.messages.send(sender.caller, { ...request, text }), pages: true };
    };
    const isHeld = await this.hold(sender, post);
    try {
      return await (isHeld ? withMark() : page());
    } catch (error) {
      if (!isRefusal(error, 'CLIENT_MESSAGE_ID_REUSED')) throw error;
      // The window has started or ended since an earlier try, whose message counts.
      return isHeld ? page() : withMark();
    }
  }

  /** The text for the step's edit, which keeps the mark while the alert is held. */
  async textOf(sender: AlertSender, post: AlertRow): Promise<string> {
    const { text, urgentSeq, resolved } = post.record;
    return urgentSeq > 0 && !resolved && (await this.has(sender, post)) ? markedAsHeld(text) : text;
  }

  async has(sender: AlertSender, post: AlertRow): Promise<boolean> {
    return (await readRow(this.core.context.store, placeOf(sender, post))) !== undefined;
  }

  /** The alert no longer needs a page. Does nothing if a later step has begun, because that may have held it again. */
  async remove(sender: AlertSender, post: AlertRow): Promise<void> {
    const { store } = this.core.context;
    const held = await readRow(store, placeOf(sender, post));
    if (held && (await readRow(store, post))?.revision === post.revision)
      await deleteIfUnchanged(store, held);
  }

  /** False if the alert has to page, also after any failure. */
  private async hold(sender: AlertSender, post: AlertRow): Promise<boolean> {
    const { context } = this.core;
    const { caller, groupId, monitorId = '' } = sender;
    if (!(await isCovered(context, groupId, { botId: caller.accountId, monitorId }))) return false;
    try {
      await transact(context.store, (tx) => {
        tx.put(placeOf(sender, post), { monitorId });
        tx.useReserve();
      });
      return true;
    } catch (err) {
      context.logger.warn({ err }, 'an alert pages because it could not be held for a maintenance window');
      return false;
    }
  }
}

function placeOf({ groupId }: AlertSender, post: AlertRow): RefOf<typeof alertTables.held> {
  return alertTables.held.at(groupId, ...post.parts);
}
