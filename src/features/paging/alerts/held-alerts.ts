// An alert that a maintenance window holds back is an ordinary, marked message with a `held` row. The row is written before
// the message, and stays until the alert has recovered, was acknowledged in its tool, or has paged. To page it, a step that
// rings is stored in its `post` row, as for any other news about the alert.

import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, transact, tryTransact } from '../../../chat/store-access/transaction.js';
import type { RefOf } from '../../../chat/tables/table.js';
import { fitText } from '../../integrations/bots/payloads/fit-text.js';
import type { AlertRequest, SentAlert, UrgentAlerts } from './alert-pages.js';
import { alertTables } from './tables.js';
import type { PostRow } from './tables.js';
import { isCovered } from './window-cover.js';

type Sender = { readonly caller: Caller; readonly groupId: string; readonly monitorId?: string | undefined };

const mark = "🔧 Not paged during maintenance. This alert will page if it's still firing afterward.\n";
const releaseHeading = '🔔 Maintenance is over, and this alert is still firing.';

export function withoutMark(text: string): string {
  return text.startsWith(mark) ? text.slice(mark.length) : text;
}

export class HeldAlerts {
  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'messages' | 'changes'>,
    private readonly urgent: UrgentAlerts,
  ) {}

  /** Sends the message of a step that rings: as a page, or held back. Can be repeated. */
  async send(sender: Sender, post: PostRow, request: AlertRequest): Promise<SentAlert> {
    const page = async (): Promise<SentAlert> => {
      const sent = await this.urgent.send(sender.caller, request);
      await this.remove(sender, post);
      return sent;
    };
    const withMark = async (): Promise<SentAlert> => {
      const text = fitText(mark + request.text);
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

  /** The text for an edit, which keeps the mark while the alert is held. */
  async marked(sender: Sender, post: PostRow, text: string): Promise<string> {
    const mayBeHeld = post.record.urgentAction !== undefined && !post.record.resolved;
    const isHeld = mayBeHeld && (await readRow(this.core.context.store, placeOf(sender, post)));
    return isHeld ? fitText(mark + text) : text;
  }

  /** The alert no longer needs a page. Does nothing if a later step has begun, because that may have held it again. */
  async remove(sender: Sender, post: PostRow): Promise<void> {
    const { store } = this.core.context;
    const held = await readRow(store, placeOf(sender, post));
    if (held && (await readRow(store, post))?.revision === post.revision)
      await deleteIfUnchanged(store, held);
  }

  /** Stores the step that pages a held alert. `post` has no unfinished step. Undefined if there is nothing to do now. */
  async planPage(sender: Sender, post: PostRow): Promise<PostRow | undefined> {
    const { context, accesses, changes } = this.core;
    const { caller, groupId } = sender;
    const before = post.record;
    if (!(await readRow(context.store, placeOf(sender, post)))) return undefined;
    // A slow node has repeated the hold after the recovery.
    if (before.resolved && before.urgentCount === 0) {
      await this.remove(sender, post);
      return undefined;
    }
    const seq = before.resolved ? (before.urgentSeq ?? 0) : before.seq;
    const [message] =
      (await unlessUnreadable(changes.get(caller, { conversationId: groupId, seqs: [seq] }))) ?? [];
    const words =
      message && !message.deleted
        ? { reply: fitText(`${releaseHeading}\n${withoutMark(message.text)}`) }
        : { text: `${releaseHeading} Its message is no longer available.`, seq: 0 };
    const knownSeq = (await accesses.require(caller, groupId)).head.seq;
    const step = { urgentAction: 'ring', step: before.step + 1, knownSeq, wakeTime: context.now() } as const;
    const record = { ...before, ...words, ...step, time: step.wakeTime };
    const result = await tryTransact(context.store, (tx) => tx.replace(post, record));
    return result.ok ? post.table.row({ ...post.with(record), revision: result.revision }) : undefined;
  }

  /** False if the alert has to page, also after any failure. */
  private async hold(sender: Sender, post: PostRow): Promise<boolean> {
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

function placeOf({ groupId }: Sender, post: PostRow): RefOf<typeof alertTables.held> {
  return alertTables.held.at(groupId, ...post.parts);
}
