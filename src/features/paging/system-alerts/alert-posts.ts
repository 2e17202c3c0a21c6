import { systemAccountId } from '../../../chat/context/system-ids.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { hasSchema, requireSchema } from '../../../chat/store-access/schema.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { hour } from '../../../platform/time/durations.js';
import { hashOf } from '../alerts/post-steps.js';
import { TrackedPosts } from '../alerts/tracked-posts.js';
import type { Poster, WebhookDependencies } from '../alerts/tracked-posts.js';
import { alertTables } from '../alerts/tables.js';
import type { PostRecord, PostRow } from '../alerts/tables.js';
import { conditionText, resolvedText, resolvedWithoutText, testText } from './alert-texts.js';
import type { Condition } from './health.js';

/** Further critical conditions share one page. `within` is in milliseconds. */
const ownPages = { most: 3, within: 10 * 60_000 };
/** Milliseconds between edits of a new message. The interval grows with its age, so that it never runs out of edits. */
const editInterval = 60_000;
/** Milliseconds after which an unchanged condition is posted again, so that its row doesn't expire. */
const refreshInterval = 24 * hour;

const sender = { accountId: systemAccountId, sessionId: '' };

/** Whether the row belongs to a condition that has not ended. */
export function isOpen({ record }: PostRow): boolean {
  return !record.resolved && record.count > 0;
}

export function isRowOf({ record }: PostRow, condition: Pick<Condition, 'id' | 'nodeId'>): boolean {
  return record.labels.join() === labelsOf(condition).map(hashOf).join();
}

export function isAboutNode({ record }: PostRow, nodeId: string): boolean {
  return record.labels.includes(hashOf(`node ${nodeId}`));
}

/** Posts conditions as an incoming webhook posts alerts. Its rows make each step happen once, on whichever node. */
export class AlertPosts {
  private readonly tracked: TrackedPosts;

  constructor(private readonly parts: WebhookDependencies) {
    this.tracked = new TrackedPosts(parts, ownPages);
  }

  async rows(): Promise<readonly PostRow[]> {
    return readRows(this.parts.context.store, alertTables.post.range(systemAccountId));
  }

  /** Completes the step in which a node was interrupted, if any. */
  async resume(groupId: string, row: PostRow): Promise<void> {
    await this.tracked.finish(posterIn(groupId, false), row);
  }

  /** Posts a condition, or updates its message if that is due. `open`: the condition's row. */
  async show(groupId: string, condition: Condition, open: PostRecord | undefined): Promise<void> {
    const text = conditionText(condition);
    const quiet = condition.severity === 'warning';
    const hasPaged = (open?.urgentCount ?? 0) > 0;
    if (open && !this.isDue(open, text, quiet === hasPaged)) return;
    // A quiet alert never pages, but it lets the next critical one page again.
    const pages = quiet || (!hasPaged && (await this.hasRoomForPage(groupId)));
    const labels = labelsOf(condition);
    const alert = { subject: labels.join(), labels, resolved: false, quiet, count: 1, ids: [] };
    await this.tracked.post(posterIn(groupId, pages), { text, alert, thread: 0 }, { kind: 'alert', alert });
  }

  /** Marks a condition's message as resolved, and ends its page. `age`: milliseconds since the condition ended. */
  async resolve(groupId: string, row: PostRow, age: number): Promise<void> {
    const { changes, context } = this.parts;
    const request = { conversationId: groupId, seqs: [row.record.seq] };
    const [message] = (await unlessUnreadable(changes.get(sender, request))) ?? [];
    const text =
      message && !message.deleted
        ? resolvedText(message.text, context.now() - age - message.createTime)
        : resolvedWithoutText;
    const alert = { subject: '', labels: [], resolved: true, count: 0, ids: [] };
    const tracking = { kind: 'alert', alert, place: row } as const;
    await this.tracked.post(posterIn(groupId, false), { text, alert, thread: 0 }, tracking);
  }

  /** Reports an outage that is over, unless a node has reported one since it began. Times are in milliseconds. */
  async showOutage(groupId: string, outage: Condition, duration: number, age: number): Promise<void> {
    const post = { text: resolvedText(conditionText(outage), duration), thread: 0, monitoring: true };
    await this.tracked.post(posterIn(groupId, false), post, { kind: 'once', subject: 'outage', within: age });
  }

  /** Pages once for each ID. Returns the number of the message. */
  async test(groupId: string, id: string, requester: string): Promise<number> {
    await requireSchema(this.parts.context.store, tables.escalation.sinceSchema);
    const tracking = { kind: 'once', subject: `test ${id}`, within: hour } as const;
    return this.tracked.post(posterIn(groupId, true), { text: testText(requester), thread: 0 }, tracking);
  }

  /** Deletes the rows that no retry needs anymore. */
  async prune(rows: readonly PostRow[]): Promise<void> {
    const { store, now } = this.parts.context;
    for (const row of rows)
      if (!isOpen(row) && now() - row.record.time > hour) await deleteIfUnchanged(store, row);
  }

  private isDue({ hash, time, wakeTime }: PostRecord, text: string, isOtherSeverity: boolean): boolean {
    const now = this.parts.context.now();
    const wait = Math.max(editInterval, Math.abs(now - wakeTime) / 8);
    if (hashOf(text) === hash) return Math.abs(now - time) >= refreshInterval;
    return isOtherSeverity || Math.abs(now - time) >= Math.min(wait, refreshInterval);
  }

  /** Schema 6 can't merge pages, and older schemas have none. If there is no room, a critical condition is only posted. */
  private async hasRoomForPage(groupId: string): Promise<boolean> {
    const { store } = this.parts.context;
    if (await hasSchema(store, alertTables.storm.sinceSchema)) return true;
    if (!(await hasSchema(store, tables.escalation.sinceSchema))) return false;
    return (await store.count(tables.escalation.range(groupId))) < ownPages.most;
  }
}

function posterIn(groupId: string, pages: boolean): Poster {
  return { caller: sender, groupId, resolves: true, pages };
}

function labelsOf({ id, nodeId }: Pick<Condition, 'id' | 'nodeId'>): readonly string[] {
  return [`condition ${id}`, `node ${nodeId}`];
}
