import { alertLimits } from '../../../model/content/alert-limits.js';
import { firstAcknowledgement } from '../../../model/content/urgent-actions.js';
import type { UrgentEventKind } from '../../../model/content/urgent-timeline.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { urgentIn } from '../../message-log/message-content.js';
import { historyOf, unresolvedSince, untracked, type PageRecord } from '../../tables/alert-tables.js';
import type { StoredUrgent } from '../../tables/stored-content.js';
import { tables } from '../../tables/tables.js';
import {
  eventRecord,
  timelinePosition,
  type StoredAction,
  type TimelineRecord,
} from '../../tables/timeline-records.js';
import { labelOf, type EscalationRecord, type StoredAttempt } from '../../tables/urgent-tables.js';
import type { MessageCommitBuilder } from './message-commit-builder.js';
import { acknowledgementName, type ReferencedMessages } from './referenced-messages.js';

export type UrgentBase = {
  readonly conversationId: string;
  readonly named: ReferencedMessages;
  readonly now: Time;
};

/** The fields of a summary that each change of its state replaces. */
const phaseFields = ['endedBy', 'endTime', 'snoozed', 'reopenTime'];
/** People whom one entry of the timeline names. */
const maxNamed = 10;

/** The rows of urgent messages as one commit sees them. Keeps the other rows in step with a message's summary. */
export class UrgentRows {
  /** Those that this commit has changed; undefined: ended. */
  private readonly escalations = new Map<number, EscalationRecord | undefined>();
  private readonly alerts = new Map<number, PageRecord>();
  private readonly firing = new Map<number, boolean>();
  /** The acknowledgements that this commit writes. */
  private readonly acknowledged = new Set<string>();

  constructor(
    private readonly base: UrgentBase,
    private readonly messages: MessageCommitBuilder,
    private readonly log: (seq: number) => void,
  ) {}

  /** Throws NOT_URGENT. */
  summary(seq: number): StoredUrgent {
    const urgent = urgentIn(this.messages.get(seq).record);
    if (!urgent) throw new ChatError('NOT_URGENT');
    return urgent;
  }

  update(seq: number, change: Partial<StoredUrgent>, before = this.summary(seq)): void {
    this.messages.rewrite(this.messages.get(seq), {
      content: { ...before, ...change, version: before.version + 1 },
    });
    this.log(seq);
  }

  /** Changes the state. The first acknowledgement stays in the summary. */
  enter(seq: number, phase: Partial<StoredUrgent> & Pick<StoredUrgent, 'state'>): void {
    const { base, messages } = this;
    const id = base.conversationId;
    const before = this.summary(seq);
    const kept = Object.fromEntries(Object.entries(before).filter(([name]) => !phaseFields.includes(name)));
    this.update(seq, { ...phase, ...firstAcknowledgement(before) }, kept as StoredUrgent);
    const alert = this.alert(seq);
    if (!alert) return;
    const after = this.summary(seq);
    this.putHistory(seq, messages.get(seq).record.createTime, after);
    this.unlist(seq, before);
    const [since, time] = [unresolvedSince(after), after.reopenTime];
    if (time !== undefined) messages.put(tables.reopening.key(id, seq), tables.reopening.encode({ time }));
    if (since === undefined) return;
    const seconds = alert.isPersonal ? alertLimits.personListedSeconds : alertLimits.botListedSeconds;
    messages.put(
      tables.unresolved.key(id, since, seq),
      tables.unresolved.encode({ until: since + seconds * 1_000 }),
    );
  }

  /** Stops the ringing. An acknowledged message pages again later if its policy says so. */
  end(seq: number, state: UrgentState, endedBy?: number, more: Partial<StoredUrgent> = {}): void {
    const { now } = this.base;
    const [alert, row] = [this.alert(seq), this.escalation(seq)];
    if (alert && row) this.setAlert(seq, { ...alert, lastAttempt: row.lastAttempt });
    const pagesAgain =
      alert && alert.pagesLeft > 0 && state === 'acknowledged' && this.summary(seq).mode === 'any';
    this.enter(seq, {
      state,
      endTime: now,
      ...(endedBy !== undefined && { endedBy }),
      ...(pagesAgain && { reopenTime: now + alert.pageAgainSeconds * 1_000 }),
      ...more,
    });
    this.setEscalation(seq, undefined);
  }

  /** Deletes the rows by which a message with this summary pages again, and is listed as unresolved. */
  unlist(seq: number, urgent: StoredUrgent): void {
    const id = this.base.conversationId;
    const since = unresolvedSince(urgent);
    if (since !== undefined) this.messages.remove(tables.unresolved.key(id, since, seq));
    if (urgent.reopenTime !== undefined) this.messages.remove(tables.reopening.key(id, seq));
  }

  isFiring(seq: number): boolean {
    return this.firing.get(seq) ?? this.base.named.firing.has(seq);
  }

  setFiring(seq: number, isSo: boolean): void {
    if (this.isFiring(seq) === isSo) return;
    const place = tables.firing.key(this.base.conversationId, seq);
    this.firing.set(seq, isSo);
    if (isSo) this.messages.put(place, tables.firing.encode({}));
    else this.messages.remove(place);
  }

  setReachedNobody(seq: number, isSo: boolean): void {
    const { reachedNobody = false, ...rest } = this.summary(seq);
    if (reachedNobody !== isSo) this.update(seq, isSo ? { reachedNobody: true } : {}, rest);
  }

  escalation(seq: number): EscalationRecord | undefined {
    return this.escalations.has(seq) ? this.escalations.get(seq) : this.base.named.escalations.get(seq);
  }

  setEscalation(seq: number, row: EscalationRecord | undefined): void {
    const key = tables.escalation.key(this.base.conversationId, seq);
    this.escalations.set(seq, row);
    if (row) this.messages.put(key, tables.escalation.encode(row));
    else this.messages.remove(key);
  }

  alert(seq: number): PageRecord | undefined {
    return this.alerts.get(seq) ?? this.base.named.alerts.get(seq);
  }

  /** Creates the message's `alert` row if it has none, and changes it. */
  changeAlert(seq: number, change: (before: PageRecord) => Partial<PageRecord> = () => ({})): void {
    const before = this.alert(seq) ?? untracked;
    this.setAlert(seq, { ...before, ...change(before) });
  }

  lastAttempt(seq: number): number {
    return (this.escalation(seq) ?? this.alert(seq) ?? untracked).lastAttempt;
  }

  putHistory(seq: number, createTime: Time, urgent?: StoredUrgent): void {
    const record = urgent ? historyOf(urgent) : { acknowledgeTime: 0, resolveTime: 0 };
    const key = tables.alertHistory.key(this.base.conversationId, createTime, seq);
    this.messages.put(key, tables.alertHistory.encode(record));
  }

  putRecipients(seq: number, step: number, numbers: readonly number[]): void {
    const key = tables.urgentRecipients.key(this.base.conversationId, seq, step);
    this.messages.put(key, tables.urgentRecipients.encode({ numbers }));
  }

  putEvent(seq: number, attempt: Omit<StoredAttempt, 'dueTime'>, event: UrgentEventKind): void {
    this.putEntry(seq, eventRecord(labelOf(attempt), event, this.base.now));
  }

  /** Also changes the summary's version, which orders the actions of one millisecond. */
  putAction(seq: number, action: StoredAction): void {
    this.update(seq, {});
    const label = { attempt: this.lastAttempt(seq), stage: 'again', step: 0 } as const;
    this.putEntry(seq, {
      ...eventRecord(label, null, this.base.now),
      recipient: this.summary(seq).version,
      action: { ...action, ...(action.people && { people: action.people.slice(0, maxNamed) }) },
    });
  }

  hasAcknowledged(seq: number, person: number): boolean {
    const name = acknowledgementName(seq, person);
    return this.acknowledged.has(name) || this.base.named.acknowledged.has(name);
  }

  /** Keeps the time of the person's first one. */
  putAcknowledgement(seq: number, person: number): void {
    this.setReachedNobody(seq, false);
    if (this.hasAcknowledged(seq, person)) return;
    const key = tables.acknowledgement.key(this.base.conversationId, seq, person);
    this.acknowledged.add(acknowledgementName(seq, person));
    this.messages.put(key, tables.acknowledgement.encode({ time: this.base.now }));
  }

  private setAlert(seq: number, record: PageRecord): void {
    this.alerts.set(seq, record);
    this.messages.put(tables.alert.key(this.base.conversationId, seq), tables.alert.encode(record));
  }

  private putEntry(seq: number, record: TimelineRecord): void {
    const key = tables.timelineEntry.key(this.base.conversationId, seq, ...timelinePosition(record));
    this.messages.put(key, tables.timelineEntry.encode(record));
  }
}

export function without(all: readonly number[], others: readonly number[]): readonly number[] {
  const dropped = new Set(others);
  return all.filter((one) => !dropped.has(one));
}
