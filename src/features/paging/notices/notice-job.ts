import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { readIntactRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import type { Notification, Outbox } from '../../messaging/notifications/outbox/outbox.js';
import { mergePeriod, type NoticeOutcomes, type UnreachedKinds } from './notice-outcomes.js';
import { subjectOf, type NoticeRows } from './notice-rows.js';
import { digestId, notificationKindOf, type NoticeSender, type SameKind } from './notice-sender.js';
import { noticeTables, type NoticeMethod, type NoticeRecord } from './tables.js';

/** Milliseconds. */
const interval = 5_000;
/** Milliseconds between two notifications of one kind to one person, whatever their subjects. */
const minGap = 10_000;

type NoticeJobDependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly outbox: Outbox;
  readonly rows: NoticeRows;
  readonly sender: NoticeSender;
  readonly outcomes: NoticeOutcomes;
};

export function isUnsent(row: NoticeRecord, method: NoticeMethod): boolean {
  return row.total > Math.max(row.dismissed, row[method]);
}

/** Hands notices to the outbox, marks them as sent, and then deletes their pointer, so the next leader can repeat each step. */
export class NoticeJob {
  readonly ignoresMessages = true;
  /** Empty unless this node leads. */
  unreached: UnreachedKinds = new Set();
  private readonly job: SingletonJob;
  /** The id of the notification in the outbox, by person, method and kind. */
  private readonly open = new Map<string, string>();

  constructor(private readonly dependencies: NoticeJobDependencies) {
    this.job = new SingletonJob(dependencies, {
      name: 'notices',
      interval,
      cooldown: 200,
      run: async () => this.round(),
      onSkip: () => (this.unreached = new Set()),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch || batch.changes.some(({ type, key }) => type === 'put' && noticeTables.pointer.has(key)))
      this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Adds the due notices to the outbox. */
  async round(): Promise<void> {
    const { context, outcomes } = this.dependencies;
    const pointers = await readIntactRows(context.store, noticeTables.pointer.range());
    const warn = (err: unknown): void => context.logger.warn({ err }, 'could not read a notice; will retry');
    await Promise.all(pointers.map(async (pointer) => this.follow(pointer).catch(warn)));
    this.unreached = await outcomes.survey();
  }

  private async follow(pointer: RowOf<typeof noticeTables.pointer>): Promise<void> {
    const { context, rows, outbox } = this.dependencies;
    const [accountId, method] = pointer.parts;
    const all = await rows.of(accountId);
    for (const kind of new Set(all.map((row) => row.kind))) {
      const name = `${accountId} ${method} ${kind}`;
      const [id, due] = [this.open.get(name), this.dueAmong(all, method, kind)];
      if (id !== undefined) outbox.review(id);
      else if (due) {
        const notification = this.notificationOf(accountId, method, due);
        this.open.set(name, notification.id);
        void outbox.add(notification).then((hasEnded) => {
          this.open.delete(name);
          if (hasEnded) this.job.wake();
        });
      }
    }
    if (all.some((row) => isUnsent(row, method))) return;
    if (!(await deleteIfUnchanged(context.store, pointer))) this.job.wake();
  }

  /** The notices of this kind that need a notification now. */
  private dueAmong(rows: readonly NoticeRecord[], method: NoticeMethod, kind: string): SameKind | undefined {
    const all = rows.filter((row) => row.kind === kind);
    const age = (row: NoticeRecord): number =>
      Math.abs(this.dependencies.context.now() - row[`${method}Time`]);
    // After a dismissal, the next event is news again.
    const [first, ...others] = all.filter(
      (row) => isUnsent(row, method) && (row[method] <= row.dismissed || age(row) >= mergePeriod),
    );
    return first && all.every((row) => age(row) >= minGap) ? [first, ...others] : undefined;
  }

  /**
   * Until something accepts it, the notification takes in further events. From then on its content is fixed, and it is retried
   * for the other destinations until it is dismissed or the next one is due.
   */
  private notificationOf(accountId: string, method: NoticeMethod, first: SameKind): Notification {
    const { context, rows, sender, outcomes } = this.dependencies;
    const { kind } = first[0];
    let sent = first;
    let reachTime: Time | undefined;
    let isNoted = false;
    const marked = (row: NoticeRecord): NoticeRecord => {
      const { total = 0 } = sent.find((one) => subjectOf(one) === subjectOf(row)) ?? {};
      const time = reachTime !== undefined && { [`${method}Time`]: reachTime };
      return row[method] < total ? { ...row, [method]: total, ...time } : row;
    };
    const isOutdated = (all: readonly NoticeRecord[]): boolean =>
      all.every((row) => marked(row)[method] <= Math.max(row[method], row.dismissed)) ||
      this.dueAmong(all.map(marked), method, kind) !== undefined;
    return {
      kind: notificationKindOf(kind),
      id: `notice ${method} ${digestId(accountId, first)}`,
      send: async (dispatch) => {
        const all = await rows.of(accountId);
        if (reachTime === undefined) sent = this.dueAmong(all, method, kind) ?? sent;
        if (!isOutdated(all)) await sender.send(dispatch, accountId, method, sent);
        if (dispatch.isReached) reachTime ??= context.now();
        if (reachTime !== undefined && !isNoted) await outcomes.reach(sent);
        isNoted = reachTime !== undefined;
      },
      async onEnd() {
        await rows.update(accountId, (stored) => {
          for (const [subject, row] of stored) stored.set(subject, marked(row));
        });
      },
    };
  }
}
