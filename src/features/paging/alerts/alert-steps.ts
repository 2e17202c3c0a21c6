import type { Core } from '../../../chat/chat-host.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { UnreadablePack } from '../../../chat/errors/unreadable-pack.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { AlertPages } from './alert-pages.js';
import { isUnfinished, type AlertRecord } from './alert-record.js';
import type { AlertSender } from './alert-sender.js';
import { unannounced } from './decide.js';
import type { HeldAlerts } from './held-alerts.js';
import type { OwnerNotices } from './owner-notices.js';
import type { AlertRow } from './tables.js';

export type StepDependencies = Pick<Core, 'context' | 'accesses' | 'messages' | 'changes'> & {
  readonly ownerNotices: OwnerNotices;
};

/** `change`: what the page has done to the record. */
type Sent = { readonly seq: number; readonly change?: Partial<AlertRecord> };

/** An edit that is refused for one of these becomes a new message. */
const unchangeable = ['EDIT_TOO_LATE', 'EDITS_TOO_MANY', 'MESSAGE_DELETED', 'MESSAGE_NOT_FOUND'];
/** A message that is refused for one of these is posted outside its thread: an unfinished step would block its key. */
const threadGone = ['MESSAGE_DELETED', 'THREAD_NOT_FOUND'];

/** Makes an alert's message and page match its record. Several nodes can carry out the same step at once. */
export class AlertSteps {
  constructor(
    private readonly parts: StepDependencies,
    private readonly pages: AlertPages,
    private readonly held: HeldAlerts,
  ) {}

  /** Returns the number of the message. */
  async finish(sender: AlertSender, row: AlertRow): Promise<number> {
    const { record } = row;
    const { text, reply, urgentAction, urgentSeq } = record;
    if (!isUnfinished(record)) return record.seq;
    if (urgentAction === 'resolve') {
      await this.pages.resolve(sender, urgentSeq);
      await this.held.remove(sender, row);
    }
    const id = `hook:${record.id}:${record.step}`;
    let done: Sent = { seq: record.seq };
    if (text !== '' && !(await this.edit(sender, row, id)))
      done = await this.send(sender, row, { text, clientMessageId: id });
    else if (reply !== '') {
      const words = { text: reply, clientMessageId: `${id}:reply`, replyTo: record.seq };
      done = { ...(await this.send(sender, row, words)), seq: record.seq };
    }
    const finished = {
      ...record,
      ...done.change,
      seq: done.seq,
      text: '',
      reply: '',
      urgentAction: '',
    } as const;
    await tryTransact(this.parts.context.store, (tx) => {
      tx.replace(row, finished, { erase: true });
      tx.useReserve();
    });
    return done.seq;
  }

  private async send(
    sender: AlertSender,
    row: AlertRow,
    words: { readonly text: string; readonly clientMessageId: string; readonly replyTo?: number },
  ): Promise<Sent> {
    const { accesses, messages } = this.parts;
    const { caller, groupId } = sender;
    const { knownSeq, thread, urgentAction, urgentSeq, urgentCount } = row.record;
    const into = async (threadSeq: number, instead = {}): Promise<Sent> => {
      const request = {
        target: { conversationId: groupId },
        replyTo: 0,
        ...words,
        knownSeq,
        threadSeq,
        usesReserve: true,
        ...instead,
      };
      if (urgentAction !== 'ring') return { seq: (await messages.send(caller, request)).seq };
      // A plain post announces no alert, and nothing will report its recovery.
      const { message, pages } = await this.held.send(sender, row, { ...request, isFiring: urgentCount > 0 });
      const { seq } = message;
      if (pages) {
        await this.pages.supersede(sender, urgentSeq);
        return { seq, change: { urgentSeq: seq } };
      }
      if (message.deleted) return { seq };
      await this.tellUnpaged(sender, row.record, seq);
      return { seq, change: unannounced };
    };
    return into(thread).catch(async (error: unknown) => {
      if (thread > 0 && error instanceof ChatError && threadGone.includes(error.reason)) return into(0);
      if (!(error instanceof UnreadablePack)) throw error;
      // The key's next page must not wait for this step, so a second copy is the smaller harm.
      const { head } = await accesses.require(caller, groupId);
      return into(0, { replyTo: 0, knownSeq: head.seq });
    });
  }

  private async tellUnpaged(
    { caller, groupId, monitorId }: AlertSender,
    { id }: AlertRecord,
    seq: number,
  ): Promise<void> {
    const { ownerNotices } = this.parts;
    if (monitorId) await ownerNotices.tell({ kind: 'monitor-unpaged', id, conversationId: groupId, seq });
    // The owners read the system channel, and a notice about it could cause another condition.
    else if (caller.accountId !== systemAccountId)
      await ownerNotices.tellRefused(caller.accountId, groupId, seq);
  }

  /** Returns false if there is no message that can be changed. */
  private async edit(sender: AlertSender, row: AlertRow, clientEditId: string): Promise<boolean> {
    const { seq } = row.record;
    if (seq === 0) return false;
    const text = await this.held.textOf(sender, row);
    try {
      await this.parts.changes.edit(sender.caller, {
        conversationId: sender.groupId,
        seq,
        text,
        clientEditId,
        usesReserve: true,
      });
      return true;
    } catch (error) {
      if (error instanceof UnreadablePack) return false;
      if (error instanceof ChatError && unchangeable.includes(error.reason)) return false;
      throw error;
    }
  }
}
