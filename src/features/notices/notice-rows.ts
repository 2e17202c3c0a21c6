import { createHash } from 'node:crypto';
import { isNoticeKind, maxNotices, noticeKinds } from '../../model/notice.js';
import type { NoticeKind } from '../../model/notice.js';
import { outsideRequest } from '../../storage/kv/read-barrier.js';
import type { Write } from '../../storage/kv/store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Time } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { activeProfile } from '../../chat/people/account-lookup.js';
import type { NoticeRecord } from './tables.js';
import { tables } from '../../chat/tables/tables.js';
import { applied, optimistically } from '../../chat/store-access/optimistic.js';
import { readRange } from '../../chat/store-access/read-all.js';
import { noticeTables } from './tables.js';

export type NoticeSubject = {
  readonly kind: NoticeKind;
  readonly conversationId: string;
  /** The step of the escalation policy, from 1. */
  readonly step?: number | undefined;
};

export type NoticeEvent = NoticeSubject & {
  /** The same for each repetition of the event, on every node. */
  readonly id: string;
  readonly seq?: number | undefined;
  /** It concerns only two people, so operators are not told if it notifies nobody. */
  readonly isPersonal?: boolean;
};

/** Events of one subject whose repetition is recognized. A conversation has at most 100 open urgent messages. */
const maxIds = 200;

export function isUrgentKind(kind: string): boolean {
  return isNoticeKind(kind) && noticeKinds[kind].urgent;
}

/** Events with the same subject share a notice. Only warnings about steps have one for each step. */
export function subjectOf({ kind, conversationId, step }: NoticeSubject | NoticeRecord): string {
  return hashOf(`${kind} ${conversationId} ${kind === 'step-emptied' ? (step ?? 0) : 0}`);
}

export function isShown({ total, dismissed }: NoticeRecord): boolean {
  return total > dismissed;
}

/** Returns `before` if it has the event already. */
export function withEvent(before: NoticeRecord | undefined, event: NoticeEvent, time: Time): NoticeRecord {
  const { kind, conversationId, step = 0, seq = 0 } = event;
  const id = hashOf(event.id);
  if (before?.ids.includes(id)) return before;
  return {
    ...{ dismissed: 0, push: 0, email: 0, pushTime: 0, emailTime: 0, ...before },
    ...{ kind, conversationId, step, seq, time },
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
    const entries = await readRange(this.context.store, noticeTables.notice.range(accountId));
    return entries.map(({ value }) => noticeTables.notice.decode(value)).sort(byImportance);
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
    return optimistically(async () => this.commit(accountId, [change], true));
  }

  private begin(accountId: string): Batch {
    const changes: Batch['changes'] = [];
    const done = (this.last.get(accountId) ?? Promise.resolve()).then(async () => {
      this.open.delete(accountId);
      return optimistically(async () => this.commit(accountId, changes));
    });
    const end: Promise<unknown> = done
      .catch(() => undefined)
      .then(() => this.last.get(accountId) === end && this.last.delete(accountId));
    this.last.set(accountId, end);
    this.open.set(accountId, { changes, done });
    return { changes, done };
  }

  private async commit(
    accountId: string,
    changes: Batch['changes'],
    isCaller = false,
  ): Promise<Rows | undefined> {
    const { store } = this.context;
    const [profileKey, headKey] = [tables.profile.key(accountId), noticeTables.head.key(accountId)];
    const { results } = await store.read([
      { key: profileKey },
      { key: headKey },
      noticeTables.notice.range(accountId),
    ]);
    const [[profile] = [], [head] = [], entries = []] = results;
    if (!profile || !activeProfile(profile)) {
      if (isCaller) throw new ChatError('SESSION_ENDED');
      return new Map();
    }
    const stored = entries.map(({ value }) => noticeTables.notice.decode(value));
    const before: Rows = new Map(stored.map((row) => [subjectOf(row), row]));
    const changed = new Map(before);
    for (const change of changes) change(changed);
    const after = new Map([...changed].sort(([, a], [, b]) => byImportance(a, b)).slice(0, maxNotices));
    const writes = [...changed.keys()].flatMap((subject): Write[] => {
      const [key, row] = [noticeTables.notice.key(accountId, subject), after.get(subject)];
      if (row === before.get(subject)) return [];
      return [row ? { type: 'put', key, value: noticeTables.notice.encode(row) } : { type: 'delete', key }];
    });
    if (writes.length === 0) return after;
    writes.push({ type: 'put', key: headKey, value: noticeTables.head.encode({}) });
    const checks = [
      { key: profileKey, revision: profile.revision },
      { key: headKey, revision: head?.revision ?? null },
    ];
    return applied(await store.commit({ reserve: true, checks, writes })) && after;
  }
}

function byImportance(a: NoticeRecord, b: NoticeRecord): number {
  const rank = (row: NoticeRecord) => (isShown(row) ? 1 + Number(isUrgentKind(row.kind)) : 0);
  return rank(b) - rank(a) || b.time - a.time || a.step - b.step;
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}
