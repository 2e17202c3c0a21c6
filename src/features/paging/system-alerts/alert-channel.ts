import type { Core } from '../../../chat/chat-host.js';
import { admit, dismiss, setRole } from '../../../chat/commits/groups/group-roster.js';
import { systemAccountId, systemGroupId } from '../../../chat/context/system-ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { newGroup } from '../../../chat/groups/group-settings.js';
import type { Newcomer } from '../../../chat/membership/group-entries.js';
import { memberPages } from '../../../chat/membership/member-pages.js';
import { foldUsername } from '../../../chat/people/username.js';
import { readStaff } from '../../../chat/service/staff.js';
import { clearRange } from '../../../chat/store-access/clear-range.js';
import { requireWhole } from '../../../chat/store-access/import-state.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { GroupRecord, MemberRecord } from '../../../chat/tables/group-tables.js';
import { everything } from '../../../chat/tables/readable-ranges.js';
import { tables } from '../../../chat/tables/tables.js';
import { activePeople } from '../../../chat/urgent/recipients.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { isBot } from '../../../model/bots.js';
import { alertTables } from '../alerts/tables.js';
import { provideSender } from './provide-sender.js';
import { systemAlertReasons } from './reasons.js';

export type Person = { readonly accountId: string; readonly username: string };

const settings = {
  title: 'System alerts',
  topic:
    "Holdfast posts its own problems here, for the workspace's owners and admins. Critical problems are urgent, and follow this channel's escalation policy.",
  history: 'all',
  usernames: [],
  clientGroupId: '',
} as const;

/** The settings that can't be changed. The data of 0.4.0 may have others. */
const fixedSettings = { join: 'invited', preview: false, readOnly: false } as const;

/** The system channel and its members. Any node can repeat every step. */
export class AlertChannel {
  constructor(private readonly core: Pick<Core, 'context' | 'handles' | 'members' | 'writers'>) {}

  /** The channel's ID, if it exists. */
  async find(): Promise<string | undefined> {
    const { id, exists } = await this.locate();
    return exists ? id : undefined;
  }

  /** The workspace's owners and admins. */
  async staff(): Promise<readonly Person[]> {
    const { store } = this.core.context;
    return activePeople(store, (await readStaff(store)).people);
  }

  /**
   * Creates or repairs the channel, and returns its ID. Writes nothing if all is in order. Throws SYSTEM_CHANNEL_NO_OWNER,
   * IMPORT_UNFINISHED.
   */
  async provide(): Promise<string> {
    const { context, handles } = this.core;
    const { store } = context;
    await requireWhole(store);
    const [staff, { id, exists }] = await Promise.all([this.staff(), this.locate()]);
    // A store without accounts must stay empty, so that a backup can be restored into it.
    if (staff.length === 0) throw new ChatError(systemAlertReasons.SYSTEM_CHANNEL_NO_OWNER);
    const sender = { accountId: systemAccountId, username: await provideSender(context) };
    // These rows refer to messages in the deleted channel.
    if (!exists && id !== systemGroupId(1)) await clearRange(store, alertTables.post.range(systemAccountId));
    const members = new Map<string, MemberRecord>();
    for await (const page of memberPages(store, id)) for (const one of page) members.set(one.accountId, one);
    // The channel has room for only as many owners as the workspace has for staff, so former staff leave first.
    for (const member of members.values())
      if (!isBot(member.username) && !staff.some(({ accountId }) => accountId === member.accountId))
        await this.remove(id, member);
    const missing = staff.filter(({ accountId }) => members.get(accountId)?.role !== 'owner');
    const group = await handles.summary(id);
    if (missing.length > 0 || !members.has(systemAccountId) || !group || isAltered(group))
      await this.complete(id, sender, missing, members);
    return id;
  }

  private async locate(): Promise<{ readonly id: string; readonly exists: boolean }> {
    for (let generation = 1; ; generation += 1) {
      const id = systemGroupId(generation);
      const head = await readRow(this.core.context.store, tables.groupHead.at(id));
      if (!head?.record.closed) return { id, exists: head !== undefined };
    }
  }

  /** Creates the channel or restores its settings, adds the sender, and makes the `missing` people owners. */
  private async complete(
    id: string,
    sender: Person,
    missing: readonly Person[],
    present: ReadonlyMap<string, MemberRecord>,
  ): Promise<void> {
    const { members, writers } = this.core;
    const newcomers = present.has(systemAccountId) ? [] : [...(await members.enter([systemAccountId], id))];
    for (const { accountId } of missing)
      if (!present.has(accountId)) newcomers.push(...(await this.enter(id, accountId)));
    await changeGroup(writers.group(id), {
      names: [sender, ...missing].map(({ username }) => foldUsername(username)),
      weight: 8 + 3 * missing.length,
      prepare: async () => members.requireActive(newcomers),
      apply: (draft) => {
        const isNew = !draft.head;
        if (isNew) draft.create({ ...newGroup(settings, 0, draft.now), owners: [] });
        if (isAltered(draft.group)) draft.setGroup({ ...draft.group, ...fixedSettings });
        const added = admit(draft, newcomers, everything);
        for (const { accountId, username } of missing) {
          const member = draft.member(foldUsername(username));
          if (member?.accountId === accountId && member.state === 'in' && member.role !== 'owner')
            setRole(draft, member, 'owner');
        }
        const own = draft.member(foldUsername(sender.username))?.number ?? 0;
        const subjects = added.filter((number) => number !== own);
        if (isNew) draft.announce(own, 'created', { subjects });
        else if (subjects.length > 0) draft.announce(own, 'added', { subjects });
        else if (added.length > 0) draft.announce(own, 'joined');
      },
    });
  }

  /** Empty if the person can't join. That must not keep the others from being alerted. */
  private async enter(id: string, accountId: string): Promise<readonly Newcomer[]> {
    const { context, members } = this.core;
    try {
      const newcomers = await members.enter([accountId], id);
      // By default, a large channel notifies only of mentions.
      await transact(context.store, async (tx) => {
        const entry = await tx.readRow(tables.groupEntry.at(accountId, id));
        if (entry) tx.put(entry, { ...entry.record, notifications: 'all', notificationsUntil: 0 });
        tx.useReserve();
      });
      return newcomers;
    } catch (err) {
      if (!(err instanceof ChatError && ['GROUPS_TOO_MANY', 'ACCOUNT_NOT_FOUND'].includes(err.reason)))
        throw err;
      context.logger.warn({ err, accountId }, 'could not add an admin to the system channel');
      return [];
    }
  }

  private async remove(id: string, { accountId, username }: Person): Promise<void> {
    const { members, writers } = this.core;
    const folded = foldUsername(username);
    const gone = await changeGroup(writers.group(id), {
      names: [folded],
      apply: (draft) => {
        const member = draft.member(folded);
        if (member?.accountId !== accountId || member.state !== 'in') return undefined;
        const dismissed = dismiss(draft, member, 'removed');
        draft.announce(member.number, 'left');
        return dismissed;
      },
    });
    if (gone) await members.noteLeft(gone, id);
  }
}

function isAltered({ join, preview, readOnly }: GroupRecord): boolean {
  return join !== fixedSettings.join || preview || readOnly;
}
