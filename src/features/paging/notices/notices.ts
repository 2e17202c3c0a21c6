import type { Core } from '../../../chat/chat-host.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { Staff } from '../../../chat/service/staff.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { activePeople, membersNumbered } from '../../../chat/urgent/recipients.js';
import type { Notice } from '../../../model/notice.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import { NoticeJob, isUnsent } from './notice-job.js';
import { NoticeOutcomes, type UnreachedKinds } from './notice-outcomes.js';
import {
  NoticeRows,
  isShown,
  isUrgentKind,
  subjectOf,
  withEvent,
  type NoticeEvent,
  type NoticeSubject,
} from './notice-rows.js';
import { NoticeSender, type NoticePager, type NoticeSenderDependencies } from './notice-sender.js';
import { NoticeViews } from './notice-views.js';
import { noticeMethods, noticeTables } from './tables.js';

type NoticesDependencies = Pick<Core, 'views' | 'blockCache'> &
  NoticeSenderDependencies & { readonly isMyTurn: () => boolean; readonly outbox: Outbox };

/** Tells people of problems that they are responsible for: by push, by email, and in their clients until they dismiss it. */
export class Notices {
  readonly job: NoticeJob;
  private readonly context: ChatContext;
  private readonly rows: NoticeRows;
  private readonly views: NoticeViews;
  private readonly sender: NoticeSender;
  private readonly outcomes: NoticeOutcomes;

  constructor(dependencies: NoticesDependencies) {
    const { context, isMyTurn, outbox } = dependencies;
    this.context = context;
    this.rows = new NoticeRows(context);
    this.views = new NoticeViews(dependencies);
    this.sender = new NoticeSender(dependencies, this.views);
    this.outcomes = new NoticeOutcomes(context);
    const { rows, sender, outcomes } = this;
    this.job = new NoticeJob({ context, outbox, rows, sender, outcomes, isMyTurn });
  }

  /** Call it while the features are created. */
  pageBy(pager: NoticePager): void {
    this.sender.pager = pager;
  }

  /** For the health conditions. */
  get unreached(): UnreachedKinds {
    return this.job.unreached;
  }

  /**
   * Stores the notice for these people, and the leader sends it. Idempotent by the event's id: repeat the call if it throws.
   * Returns whether any of them can be notified now. If none can, or the list is empty, operators see a health condition.
   */
  async tell(accountIds: readonly string[], event: NoticeEvent): Promise<boolean> {
    const { store, now } = this.context;
    const subject = subjectOf(event);
    const people = await Promise.all(
      [...new Set(accountIds)].map(async (id) => {
        const rows = await this.rows.update(id, (all) =>
          all.set(subject, withEvent(all.get(subject), event, now())),
        );
        const row = rows.get(subject);
        const methods = noticeMethods.filter((method) => row && isUnsent(row, method));
        return row ? [{ id, methods, canNotify: await this.sender.canNotify(id, event.kind) }] : [];
      }),
    );
    const told = people.flat();
    const canNotify = told.some((one) => one.canNotify);
    const unsent = told.filter(({ methods }) => methods.length > 0);
    if (!event.isPersonal && (told.length === 0 || (unsent.length > 0 && isUrgentKind(event.kind))))
      await this.outcomes.begin(event, canNotify);
    await Promise.all(
      unsent.map(async ({ id, methods }) =>
        transact(store, (tx) => {
          for (const method of methods) tx.put(noticeTables.pointer.at(id, method), {});
          tx.useReserve();
        }),
      ),
    );
    return canNotify;
  }

  /** Ends a notice whose cause is gone. Its events can be told again. Idempotent. */
  async withdraw(accountIds: readonly string[], about: NoticeSubject): Promise<void> {
    const subject = subjectOf(about);
    for (const id of accountIds)
      await this.rows.update(id, (all) => {
        const row = all.get(subject);
        if (row && row.ids.length > 0) all.set(subject, { ...row, ids: [], dismissed: row.total });
      });
    await this.outcomes.forget(about);
  }

  /** Account ids of a channel's owners who can sign in. Empty for a direct conversation. */
  async channelOwners(conversationId: string): Promise<readonly string[]> {
    const { store } = this.context;
    const group = await readRow(store, tables.group.at(conversationId));
    return this.notSuspended(await membersNumbered(store, conversationId, group?.record.owners ?? []));
  }

  /** Account ids of the workspace's owners who can sign in. */
  async workspaceOwners(): Promise<readonly string[]> {
    const { store } = this.context;
    const staff = Staff.from(await readRow(store, tables.staff.at()));
    const owners = staff.activeOwners.map((accountId) => ({ accountId, username: staff.nameOf(accountId) }));
    return this.notSuspended(await activePeople(store, owners));
  }

  /** Urgent ones first, then the latest first. */
  async list({ accountId }: Caller): Promise<readonly Notice[]> {
    await callerProfile(this.context.store, accountId);
    const rows = (await this.rows.of(accountId)).filter(isShown);
    return Promise.all(rows.map(async (row) => this.views.show(accountId, row)));
  }

  async has(accountId: string, kind: NoticeSubject['kind']): Promise<boolean> {
    return (await this.rows.of(accountId)).some((row) => row.kind === kind && isShown(row));
  }

  /** Ignores ids that name no notice. Returns the number of notices that it has changed. */
  async dismiss({ accountId }: Caller, ids: readonly string[]): Promise<number> {
    const seen = new Map(ids.map((id) => [id.split('-')[0], Number(/^\w+-(\d{1,15})$/.exec(id)?.[1] ?? 0)]));
    let changed: string[] = [];
    const after = await this.rows.updateAlone(accountId, (all) => {
      changed = [];
      for (const [subject, row] of all) {
        const dismissed = Math.min(seen.get(subject) ?? 0, row.total);
        if (dismissed <= row.dismissed) continue;
        all.set(subject, { ...row, dismissed });
        changed.push(subject);
      }
    });
    const ended = changed.flatMap((subject) => after.get(subject) ?? []).filter((row) => !isShown(row));
    const shownKinds = new Set([...after.values()].filter(isShown).map(({ kind }) => kind));
    for (const kind of new Set(ended.map((row) => row.kind)))
      if (isUrgentKind(kind) && !shownKinds.has(kind)) this.sender.pager?.cancel(accountId, kind);
    await afterCommit(async () => this.outcomes.reach(ended));
    return changed.length;
  }

  private async notSuspended(people: readonly { readonly accountId: string }[]): Promise<readonly string[]> {
    const ids = people.map(({ accountId }) => accountId);
    const suspended = await readSuspensions(this.context.store, ids);
    return ids.filter((id) => !suspended.has(id));
  }
}
