import { createHash } from 'node:crypto';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { isNoticeKind, maxNotices, noticeKinds, type NoticeKind } from '../../../model/notice.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import { noticeTables, type NoticeRecord } from './tables.js';

export type NoticeSubject = {
  readonly kind: NoticeKind;
  readonly conversationId: string;
  /** The step of the escalation policy, from 1. */
  readonly step?: number | undefined;
  /** The name of an on-call schedule, and the id of the participant whom the notice is about. */
  readonly schedule?: string;
  readonly personId?: string;
};

export type NoticeEvent = NoticeSubject & {
  /** The same for each repetition of the event, on every node. */
  readonly id: string;
  readonly seq?: number | undefined;
  readonly startTime?: Time;
  /** It concerns only two people, so operators are not told if it notifies nobody. */
  readonly isPersonal?: boolean;
};

/** Events of one subject whose repetition is recognized. A conversation has at most 100 open urgent messages. */
const maxIds = 200;

export function isUrgentKind(kind: string): boolean {
  return isNoticeKind(kind) && noticeKinds[kind].urgent;
}

/** Events with the same subject share a notice. Only warnings about steps have one for each step. */
export function subjectOf(about: NoticeSubject | NoticeRecord): string {
  const { kind, conversationId, step = 0, schedule, personId = '' } = about;
  if (schedule) return hashOf(`${kind} @${schedule} ${personId}`);
  return hashOf(
    `${kind} ${conversationId} ${kind === 'step-emptied' || kind === 'step-incomplete' ? step : 0}`,
  );
}

export function isShown({ total, dismissed }: NoticeRecord): boolean {
  return total > dismissed;
}

/** Returns `before` if it has the event already. */
export function withEvent(before: NoticeRecord | undefined, event: NoticeEvent, time: Time): NoticeRecord {
  const { kind, conversationId, step = 0, seq = 0, schedule = '', personId = '', startTime = 0 } = event;
  const id = hashOf(event.id);
  if (before?.ids.includes(id)) return before;
  return {
    dismissed: 0,
    push: 0,
    email: 0,
    pushTime: 0,
    emailTime: 0,
    ...before,
    kind,
    conversationId,
    step,
    seq,
    time,
    schedule,
    personId,
    startTime,
    ids: [...(before?.ids ?? []), id].slice(-maxIds),
    total: (before?.total ?? 0) + 1,
  };
}

type Rows = Map<string, NoticeRecord>;
type Batch = { readonly changes: ((rows: Rows) => void)[]; readonly done: Promise<Rows> };

/** The stored notices of people. All commits may use the space that a full store reserves. */
export class NoticeRows {
  /** By account id: the batch that still takes changes, and the end of the last batch. */
  private readonly open = new Map<string, Batch>();
  private readonly last = new Map<string, Promise<unknown>>();

  constructor(private readonly context: ChatContext) {}

  /** The most important first, dismissed ones last. */
  async of(accountId: string): Promise<readonly NoticeRecord[]> {
    const rows = await readRows(this.context.store, noticeTables.notice.range(accountId));
    return rows.map(({ record }) => record).sort(byImportance);
  }

  /**
   * `change` replaces rows, by subject, and can be called several times. Returns the rows afterwards; none if the account is
   * not active. The changes of a storm share commits, because they would fail each other's checks.
   */
  async update(accountId: string, change: (rows: Rows) => void): Promise<ReadonlyMap<string, NoticeRecord>> {
    const batch = this.open.get(accountId) ?? outsideRequest(() => this.begin(accountId));
    batch.changes.push(change);
    return batch.done;
  }

  /**
   * Like `update`, with a commit of its own, so that a request's read barrier applies. Throws SESSION_ENDED if the account is
   * not active.
   */
  async updateAlone(
    accountId: string,
    change: (rows: Rows) => void,
  ): Promise<ReadonlyMap<string, NoticeRecord>> {
    return this.write(accountId, [change], true);
  }

  private begin(accountId: string): Batch {
    const changes: Batch['changes'] = [];
    const done = (this.last.get(accountId) ?? Promise.resolve()).then(async () => {
      this.open.delete(accountId);
      return this.write(accountId, changes);
    });
    const end: Promise<unknown> = done
      .catch(() => undefined)
      .then(() => this.last.get(accountId) === end && this.last.delete(accountId));
    this.last.set(accountId, end);
    this.open.set(accountId, { changes, done });
    return { changes, done };
  }

  private async write(accountId: string, changes: Batch['changes'], isCaller = false): Promise<Rows> {
    const { notice, head } = noticeTables;
    return transact(this.context.store, async (tx): Promise<Rows> => {
      const [profile, stored] = await tx.read([
        tables.profile.at(accountId),
        notice.range(accountId),
        head.at(accountId),
      ]);
      if (profile?.record.state !== 'active') {
        if (isCaller) throw new ChatError('SESSION_ENDED');
        return new Map();
      }
      const before: Rows = new Map(stored.map(({ record }) => [subjectOf(record), record]));
      const all = new Map(before);
      for (const change of changes) change(all);
      const after = new Map([...all].sort(([, a], [, b]) => byImportance(a, b)).slice(0, maxNotices));
      const changed = [...all.keys()].filter((subject) => after.get(subject) !== before.get(subject));
      for (const subject of changed) {
        const record = after.get(subject);
        if (record) tx.put(notice.at(accountId, subject), record);
        else tx.delete(notice.at(accountId, subject));
      }
      if (changed.length > 0) tx.put(head.at(accountId), {});
      tx.useReserve();
      return after;
    });
  }
}

function byImportance(a: NoticeRecord, b: NoticeRecord): number {
  const rank = (row: NoticeRecord) => (isShown(row) ? 1 + Number(isUrgentKind(row.kind)) : 0);
  return rank(b) - rank(a) || b.time - a.time || a.step - b.step;
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}
