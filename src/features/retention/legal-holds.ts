import { shownName } from '../admin/group-name.js';
import type { GroupCommitBuilder } from '../../chat/commits/groups/group-commit-builder.js';
import { eraseHeldCopies } from '../../chat/commits/messages/held-messages.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { checkConversationId, isGroupId } from '../../chat/context/ids.js';
import type { LegalHold } from '../../chat/context/types.js';
import type { GroupHandles } from '../../chat/conversations/group-handles.js';
import { afterCommit } from '../../chat/errors/after-commit.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { GroupDeletion } from '../../chat/groups/group-deletion.js';
import { validateRetention } from '../../chat/groups/group-settings.js';
import { readEntryPages } from '../../chat/membership/conversation-entries.js';
import { foldUsername, validateUsername } from '../../chat/people/username.js';
import { tables } from '../../chat/tables/tables.js';
import { adminReader } from '../../chat/service/admin-reader.js';
import { LegalHoldList } from '../../chat/service/legal-hold-list.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import { Staff } from '../../chat/service/staff.js';
import type { Actor } from '../../chat/service/staff.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import { changeGroup } from '../../chat/writer/change-group.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { retentionReasons } from './reasons.js';

const maxHolds = 100;

/** An account, or a group by its id or handle. */
export type HoldSubject =
  | { readonly username: string }
  | { readonly conversationId: string }
  | { readonly handle: string };

type Subject = { readonly id: string; readonly name: string };

/** Lets administrators begin and end legal holds, and set how long groups keep their messages. */
export class LegalHolds {
  constructor(
    private readonly context: ChatContext,
    private readonly service: ServiceStore,
    private readonly writers: ConversationWriters,
    private readonly handles: GroupHandles,
    private readonly deletion: GroupDeletion,
  ) {}

  /** Throws ADMINISTRATORS_ONLY. */
  async list(actor: Actor): Promise<readonly LegalHold[]> {
    const holds = await LegalHoldList.read(adminReader(this.context.store, actor));
    const { ids, names, times } = holds.record;
    return ids.flatMap((id, i) =>
      holds.has(id)
        ? [{ kind: isGroupId(id) ? 'group' : 'account', id, name: names[i] ?? '', createTime: times[i] ?? 0 }]
        : [],
    );
  }

  /**
   * Returns false if there is such a hold already. Throws ADMINISTRATORS_ONLY, SERVICE_OWNERS_ONLY, HOLDS_TOO_MANY, or an
   * error if the account or group does not exist.
   */
  async begin(actor: Actor, wanted: HoldSubject): Promise<boolean> {
    const subject = await this.find(actor, wanted);
    const changed = await this.change(actor, subject, (holds, now) => {
      if (holds.has(subject.id)) return undefined;
      const { ids, names, times, ending } = without(holds, subject.id);
      if (ids.length >= maxHolds) throw new ChatError(retentionReasons.HOLDS_TOO_MANY);
      const added = { ids: [...ids, subject.id], names: [...names, subject.name] };
      return { ...added, times: [...times, now], ending: [...ending, false] };
    });
    // Makes concurrent deletions on other nodes fail, so that they read the holds again.
    if (isGroupId(subject.id)) await afterCommit(async () => this.touch(subject.id));
    return changed;
  }

  /** Ends a hold, and erases what was only kept because of it. Returns false if there is no hold. */
  async end(actor: Actor, wanted: HoldSubject): Promise<boolean> {
    const subject = await this.find(actor, wanted);
    const changed = await this.change(actor, subject, (holds) => {
      if (!holds.has(subject.id)) return undefined;
      const { record } = holds;
      return { ...record, ending: record.ending.map((one, i) => one || record.ids[i] === subject.id) };
    });
    await afterCommit(async () => this.finish());
    return changed;
  }

  /** Erases what was kept for ended holds. Also completes an interrupted attempt. */
  async finish(): Promise<void> {
    const { ids, ending } = (await LegalHoldList.read(this.context.store)).record;
    for (const id of ids.filter((_, i) => ending[i])) {
      if (isGroupId(id)) await this.release(id);
      else {
        for (const range of [tables.entry.range(id), tables.groupEntry.range(id)]) {
          for await (const page of readEntryPages(this.context.store, range))
            for (const one of page.ids) await this.release(one);
        }
      }
      await this.service.change({
        reads: [tables.holds.at()],
        apply: (tx, [stored]) => {
          const holds = new LegalHoldList(stored?.record);
          // A new hold may have begun in the meantime.
          if (holds.record.ids.includes(id) && !holds.has(id)) tx.put(tables.holds.at(), without(holds, id));
        },
      });
    }
  }

  /**
   * Sets after how many days a group's messages are deleted. Its owners can't change this then. 0 restores
   * the service's limit and lets owners decide again. Also throws RETENTION_INVALID.
   */
  async setRetention(actor: Actor, wanted: HoldSubject, days: number): Promise<void> {
    validateRetention(days);
    const { id, name } = await this.find(actor, wanted);
    if (!isGroupId(id)) throw new ChatError('NOT_A_GROUP');
    const before = (await readRecord(this.context.store, tables.group.key(id), tables.group))?.record;
    await this.service.change({
      apply: (tx) => {
        tx.staff.requireAdministrator(actor);
        const [from, after] = [String(before?.retentionDays ?? 0), String(days)];
        tx.log(actor, { action: 'group.retention', subjectId: id, subject: name, before: from, after });
      },
    });
    const change = {
      names: [],
      apply: (draft: GroupCommitBuilder) => {
        const { group } = draft;
        const retentionFixed = days > 0;
        if (group.retentionDays === days && group.retentionFixed === retentionFixed) return;
        // Sender 0 stands for nobody in the group.
        draft.announce(0, 'settings');
        draft.setGroup({ ...group, retentionDays: days, retentionFixed });
      },
    };
    await afterCommit(async () => changeGroup(this.writers.group(id), change));
  }

  /** Returns false if nothing has to change. */
  private async change(
    actor: Actor,
    { id, name }: Subject,
    next: (holds: LegalHoldList, now: number) => LegalHoldList['record'] | undefined,
  ): Promise<boolean> {
    return this.service.change({
      reads: [tables.holds.at()],
      apply: (tx, [stored]) => {
        if (isGroupId(id)) tx.staff.requireAdministrator(actor);
        else tx.staff.requirePower(actor, id);
        const holds = new LegalHoldList(stored?.record);
        const record = next(holds, tx.now);
        if (!record) return false;
        const action = holds.has(id) ? 'hold.end' : 'hold.begin';
        tx.log(actor, { action, subjectId: id, subject: name });
        tx.put(tables.holds.at(), record);
        return true;
      },
    });
  }

  /** Check the permission first: only administrators may learn which accounts and groups exist. */
  private async find(actor: Actor, wanted: HoldSubject): Promise<Subject> {
    const { store } = this.context;
    Staff.from((await store.read([{ key: tables.staff.key() }])).results[0]?.[0]).requireAdministrator(actor);
    if ('username' in wanted) {
      validateUsername(wanted.username);
      const account = await readRecord(
        store,
        tables.account.key(foldUsername(wanted.username)),
        tables.account,
      );
      const { id = '', username = '', state } = account?.record ?? {};
      if (state !== 'active' && state !== 'disabled') throw new ChatError('ACCOUNT_NOT_FOUND');
      return { id, name: username };
    }
    const id = 'handle' in wanted ? await this.handles.require(wanted.handle) : wanted.conversationId;
    checkConversationId(id);
    if (!isGroupId(id)) throw new ChatError('NOT_A_GROUP');
    const group = await readRecord(store, tables.group.key(id), tables.group);
    if (!group) throw new ChatError('CONVERSATION_NOT_FOUND');
    return { id, name: shownName(group.record) };
  }

  private async release(id: string): Promise<void> {
    const { store } = this.context;
    await eraseHeldCopies(store, id);
    if (!isGroupId(id)) return;
    const head = await readRecord(store, tables.groupHead.key(id), tables.groupHead);
    // The group was deleted during the hold. Complete the deletion now.
    if (head?.record.closed) await this.deletion.run(id);
  }

  private async touch(id: string): Promise<void> {
    await changeGroup(this.writers.group(id), {
      names: [],
      frees: true,
      apply: (draft) => {
        if (draft.head) draft.changeHead({});
      },
    });
  }
}

function without({ record }: LegalHoldList, id: string): LegalHoldList['record'] {
  const isOther = (_: unknown, i: number) => record.ids[i] !== id;
  return {
    ids: record.ids.filter(isOther),
    names: record.names.filter(isOther),
    times: record.times.filter(isOther),
    ending: record.ending.filter(isOther),
  };
}
