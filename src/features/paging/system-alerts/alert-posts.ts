import { systemAccountId } from '../../../chat/context/system-ids.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import { hour } from '../../../platform/time/durations.js';
import { hashOf, isUnfinished, type AlertRecord } from '../alerts/alert-record.js';
import { alertTables, type AlertRow } from '../alerts/tables.js';
import { conditionText, resolvedText, resolvedWithoutText, testText } from './alert-texts.js';
import type { Condition } from './health.js';
import type { Core } from '../../../chat/chat-host.js';
import type { Alerts } from '../alerts/alerts.js';
import { singleAlert } from '../alerts/alert-event.js';
import type { AlertSender } from '../alerts/alert-sender.js';

/** Further critical conditions share one page. `within` is in milliseconds. */
const ownPages = { most: 3, within: 10 * 60_000 };
/** Milliseconds between edits of a new message. The interval grows with its age, so that it never runs out of edits. */
const editInterval = 60_000;
/** Milliseconds after which an unchanged condition is posted again, so that its row doesn't expire. */
const refreshInterval = 24 * hour;

const sender = { accountId: systemAccountId, sessionId: '' };

/** Whether the row belongs to a condition that has not ended. */
export function isOpen({ record }: AlertRow): boolean {
  return !record.resolved && record.count > 0;
}

export function isRowOf({ record }: AlertRow, condition: Pick<Condition, 'id' | 'nodeId'>): boolean {
  return record.labels.join() === labelsOf(condition).map(hashOf).join();
}

export function isAboutNode({ record }: AlertRow, nodeId: string): boolean {
  return record.labels.includes(hashOf(`node ${nodeId}`));
}

/** Turns conditions into the events of alerts, whose records make each step happen once, on whichever node. */
export class AlertPosts {
  constructor(private readonly parts: Pick<Core, 'context' | 'changes'> & { readonly alerts: Alerts }) {}

  async rows(): Promise<readonly AlertRow[]> {
    return readRows(this.parts.context.store, alertTables.post.range(systemAccountId));
  }

  /** Completes the step in which a node was interrupted, if any. */
  async resume(groupId: string, row: AlertRow): Promise<void> {
    if (isUnfinished(row.record)) await this.parts.alerts.reconcile(senderIn(groupId), row);
  }

  /** Posts a condition, or updates its message if that is due. `open`: the condition's row. */
  async show(groupId: string, condition: Condition, open: AlertRecord | undefined): Promise<void> {
    const text = conditionText(condition);
    const quiet = condition.severity === 'warning';
    const hasPaged = (open?.urgentCount ?? 0) > 0;
    if (open && !this.isDue(open, text, quiet === hasPaged)) return;
    const page = quiet ? 'quiet' : hasPaged ? 'unchanged' : 0;
    const sharedLabels = labelsOf(condition);
    const event = { action: 'trigger', key: sharedLabels.join(), sharedLabels } as const;
    await this.parts.alerts.report(senderIn(groupId), { event, text, plan: { page } });
  }

  /** Marks a condition's message as resolved, and ends its page. `age`: milliseconds since the condition ended. */
  async resolve(groupId: string, row: AlertRow, age: number): Promise<void> {
    const { changes, context } = this.parts;
    const request = { conversationId: groupId, seqs: [row.record.seq] };
    const [message] = (await unlessUnreadable(changes.get(sender, request))) ?? [];
    const text =
      message && !message.deleted
        ? resolvedText(message.text, context.now() - age - message.createTime)
        : resolvedWithoutText;
    const report = { event: singleAlert('', true), text, plan: { page: 'unchanged' } } as const;
    await this.parts.alerts.report(senderIn(groupId), report, { place: row });
  }

  /** Reports an outage that is over, unless a node has reported one since it began. Times are in milliseconds. */
  async showOutage(groupId: string, outage: Condition, duration: number, age: number): Promise<void> {
    const text = resolvedText(conditionText(outage), duration);
    const messageKey = { key: 'outage', once: age };
    await this.parts.alerts.report(senderIn(groupId), { text, messageKey, plan: { page: 'unchanged' } });
  }

  /** Pages once for each ID. Returns the number of the message. */
  async test(groupId: string, id: string, requester: string): Promise<number> {
    const report = {
      text: testText(requester),
      messageKey: { key: `test ${id}`, once: hour },
      plan: { page: 0 },
    };
    return this.parts.alerts.report(senderIn(groupId), report);
  }

  /** Deletes the rows that no retry needs anymore. */
  async prune(rows: readonly AlertRow[]): Promise<void> {
    const { store, now } = this.parts.context;
    for (const row of rows)
      if (!isOpen(row) && now() - row.record.time > hour) await deleteIfUnchanged(store, row);
  }

  private isDue({ hash, time, wakeTime }: AlertRecord, text: string, isOtherSeverity: boolean): boolean {
    const now = this.parts.context.now();
    const wait = Math.max(editInterval, Math.abs(now - wakeTime) / 8);
    if (hashOf(text) === hash) return Math.abs(now - time) >= refreshInterval;
    return isOtherSeverity || Math.abs(now - time) >= Math.min(wait, refreshInterval);
  }
}

function senderIn(groupId: string): AlertSender {
  return { caller: sender, groupId, ownPages };
}

function labelsOf({ id, nodeId }: Pick<Condition, 'id' | 'nodeId'>): readonly string[] {
  return [`condition ${id}`, `node ${nodeId}`];
}
