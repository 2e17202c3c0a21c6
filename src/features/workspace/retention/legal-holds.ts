import type { Core } from '../../../chat/chat-host.js';
import { shownName } from '../admin/group-name.js';
import type { GroupCommitBuilder } from '../../../chat/commits/groups/group-commit-builder.js';
import { eraseHeldCopies } from '../../../chat/commits/messages/held-messages.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { LegalHold } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { validateRetention } from '../../../chat/groups/group-settings.js';
import { readEntryPages } from '../../../chat/membership/conversation-entries.js';
import { validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { staffReader, requireAdministrator } from '../../../chat/service/staff-reader.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { findGroupId, type GroupSubject } from '../admin/group-subject.js';
import { readAccount } from '../admin/managed-accounts.js';
import { retentionReasons } from './reasons.js';

const maxHolds = 100;

/** An account, or a group by its id or handle. */
export type HoldSubject = { readonly username: string } | GroupSubject;

type Subject = { readonly id: string; readonly name: string };

/** Lets administrators begin and end legal holds, and set how long groups keep their messages. */
export class LegalHolds {
  constructor(
    private readonly parts: Pick<Core, 'context' | 'service' | 'writers' | 'handles' | 'groupDeletion'>,
  ) {}

  /** Throws ADMINISTRATORS_ONLY. */
  async list(actor: Actor): Promise<readonly LegalHold[]> {
    const holds = await LegalHoldList.read(staffReader(this.parts.context.store, actor));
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
    const { ids, ending } = (await LegalHoldList.read(this.parts.context.store)).record;
    for (const id of ids.filter((_, i) => ending[i])) {
      if (isGroupId(id)) await this.release(id);
      else {
        for (const range of [tables.entry.range(id), tables.groupEntry.range(id)]) {
          for await (const page of readEntryPages<unknown>(this.parts.context.store, range))
            for (const one of page.ids) await this.release(one);
        }
      }
      await this.parts.service.change({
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
    const before = (await readRow(this.parts.context.store, tables.group.at(id)))?.record;
    const values = { before: String(before?.retentionDays ?? 0), after: String(days) };
    await this.parts.service.logAsAdministrator(actor, {
      action: 'group.retention',
      subjectId: id,
      subject: name,
      ...values,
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
    await afterCommit(async () => changeGroup(this.parts.writers.group(id), change));
  }

  /** Returns false if nothing has to change. */
  private async change(
    actor: Actor,
    { id, name }: Subject,
    next: (holds: LegalHoldList, now: number) => LegalHoldList['record'] | undefined,
  ): Promise<boolean> {
    return this.parts.service.change({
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
    const { store } = this.parts.context;
    await requireAdministrator(store, actor);
    if ('username' in wanted) {
      validateUsername(wanted.username);
      const { id = '', username = '', state } = (await readAccount(store, wanted.username)) ?? {};
      if (state !== 'active' && state !== 'disabled') throw new ChatError('ACCOUNT_NOT_FOUND');
      return { id, name: username };
    }
    const id = await findGroupId(this.parts.handles, wanted);
    const group = await readRow(store, tables.group.at(id));
    if (!group) throw new ChatError('CONVERSATION_NOT_FOUND');
    return { id, name: shownName(group.record) };
  }

  private async release(id: string): Promise<void> {
    const { store } = this.parts.context;
    await eraseHeldCopies(store, id);
    if (!isGroupId(id)) return;
    const head = await readRow(store, tables.groupHead.at(id));
    // The group was deleted during the hold. Complete the deletion now.
    if (head?.record.closed) await this.parts.groupDeletion.erase(id);
  }

  private async touch(id: string): Promise<void> {
    await changeGroup(this.parts.writers.group(id), {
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
