import type { Core } from '../../../chat/chat-host.js';
import { isId, newAccountId } from '../../../chat/context/ids.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { isTeamReservation, reserveTeamName } from '../../../chat/people/team-reservation.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import type { StoredTeamMember } from '../../../chat/tables/team-tables.js';
import { maxTeamMembers, maxTeams } from '../../../model/teams.js';
import { adminTables } from '../../workspace/admin/tables.js';
import { usernamesFrom } from '../single-sign-on/identities/usernames-from.js';
import { putTeam, withoutMembers } from '../../workspace/teams/team-members.js';
import { numberedNames } from './numbered-names.js';
import type { Attributes, Collection, GroupAttributes, Lookup, Resource } from './resources.js';
import { ScimError, groupTooLarge } from './scim-error.js';
import { hashOf, scimSource, scimTables, type GroupRecord } from './tables.js';

type GroupRow = RowOf<typeof scimTables.group>;

export function groupNameRow(displayName: string) {
  return scimTables.name.at(hashOf('group', displayName));
}

export function groupTeamRow(team: string) {
  return scimTables.name.at(hashOf('team', team));
}

/**
 * Each group keeps one team up to date. Like single sign-on and LDAP, it removes only the members that it has added. A
 * renamed group keeps its team's name, because escalation policies and scripts use that name.
 */
export class ScimGroups implements Collection<GroupAttributes> {
  readonly indexed = ['id', 'displayName'];

  constructor(private readonly parts: Pick<Core, 'context' | 'service'>) {}

  async get(id: string): Promise<Resource> {
    return toResource(id, (await this.require(id)).record);
  }

  async page(offset: number, count: number) {
    const all = await this.candidates(undefined);
    return { total: all.length, items: all.slice(offset, offset + count) };
  }

  /** There are no more groups than teams, so any filter can read them all. */
  async candidates(lookups: readonly Lookup[] | undefined): Promise<readonly Resource[]> {
    const { store } = this.parts.context;
    const names = await read(
      store,
      (lookups ?? []).map(([, value]) => groupNameRow(value)),
    );
    const ids = lookups?.map(([path, value], i) => (path === 'id' ? value : (names[i]?.record.id ?? '')));
    const rows = ids
      ? await read(
          store,
          [...new Set(ids)]
            .filter(isId)
            .sort()
            .map((id) => scimTables.group.at(id)),
        )
      : await readRows(store, scimTables.group.range());
    return rows.flatMap((row) => (row ? [toResource(row.parts[0], row.record)] : []));
  }

  async create(attributes: GroupAttributes): Promise<Resource> {
    const id = newAccountId(this.parts.context.random);
    return optimistically(async () => this.write(id, undefined, attributes));
  }

  async update(id: string, change: (stored: Attributes) => GroupAttributes): Promise<Resource> {
    return optimistically(async () => {
      const row = await this.require(id);
      return this.write(id, row, change(toResource(id, row.record).attributes));
    });
  }

  /** The team goes too, if the group has created it and nobody else is in it. */
  async delete(id: string): Promise<void> {
    await optimistically(async () => {
      const row = await this.require(id);
      const { team: name, displayName, ownsTeam } = row.record;
      return this.parts.service.change({
        reads: [row, tables.team.at(name)],
        apply: (tx, [current, team]) => {
          if (current?.revision !== row.revision) return undefined;
          for (const place of [row, groupNameRow(displayName), groupTeamRow(name)]) tx.delete(place);
          if (team && ownsTeam && team.record.members.every(([, , source]) => source === scimSource)) {
            tx.delete(team);
            tx.log(undefined, { action: 'team.delete', actor: scimSource, subject: name });
          } else if (team) syncTeam(tx, name, team.record.members, []);
          return true;
        },
      });
    });
  }

  /** For an account that is being deleted. */
  async forget(accountId: string): Promise<void> {
    const { context, service } = this.parts;
    for (const row of await readRows(context.store, scimTables.group.range())) {
      if (!row.record.members.includes(accountId)) continue;
      await service.change({
        reads: [row, tables.team.at(row.record.team)],
        apply: (tx, [group, team]) => {
          if (group)
            tx.put(group, {
              ...group.record,
              members: group.record.members.filter((id) => id !== accountId),
            });
          const members = team?.record.members ?? [];
          const staying = members.filter(([id, , source]) => id !== accountId && source === scimSource);
          if (team) syncTeam(tx, team.record.name, members, staying);
        },
      });
    }
  }

  private async require(id: string): Promise<GroupRow> {
    const row = isId(id) ? await readRow(this.parts.context.store, scimTables.group.at(id)) : undefined;
    if (!row) throw new ScimError(404, 'There is no group with this id.');
    return row;
  }

  /** Undefined after a concurrent change. */
  private async write(
    id: string,
    row: GroupRow | undefined,
    wanted: GroupAttributes,
  ): Promise<Resource | undefined> {
    const { context, service } = this.parts;
    const { displayName, externalId = '' } = wanted;
    const before = row?.record;
    const requireFree = (holder: RowOf<typeof scimTables.name> | undefined) => {
      if (holder && holder.record.id !== id)
        throw new ScimError('uniqueness', 'Another group has this displayName.');
    };
    requireFree(await readRow(context.store, groupNameRow(displayName)));
    const members = await this.membersOf(wanted);
    const hasTeam = before && (await readRow(context.store, tables.team.at(before.team)));
    const name = hasTeam ? before.team : await this.chooseTeam(id, displayName, !before);
    return service.change({
      reads: [
        ...([
          scimTables.group.at(id),
          groupNameRow(displayName),
          groupTeamRow(name),
          tables.team.at(name),
        ] as const),
        ...([tables.account.at(name), adminTables.order.at(name), tables.schedule.at(name)] as const),
        tables.scheduleCreator.at(name),
      ],
      adds: !hasTeam,
      apply: (tx, [current, holder, bound, team, reservation, order, schedule, creator]) => {
        if (current?.revision !== row?.revision || (bound && bound.record.id !== id)) return undefined;
        requireFree(holder);
        if (!team) {
          if (!reservation || !isTeamReservation(reservation.record) || order || schedule) return undefined;
          if (creator) tx.delete(creator);
          tx.log(undefined, { action: 'team.create', actor: scimSource, subject: name });
        }
        syncTeam(tx, name, team?.record.members, members);
        if (before && !holder) tx.delete(groupNameRow(before.displayName));
        if (before && before.team !== name) tx.delete(groupTeamRow(before.team));
        const record: GroupRecord = {
          displayName,
          externalId,
          members: members.map(([accountId]) => accountId),
          team: name,
          ownsTeam: !team || (before?.team === name && before.ownsTeam),
          createTime: before?.createTime ?? tx.now,
          updateTime: tx.now,
        };
        tx.put(scimTables.group.at(id), record);
        tx.put(groupNameRow(displayName), { id });
        tx.put(groupTeamRow(name), { id });
        return toResource(id, record);
      },
    });
  }

  /** Skips unknown ids, such as nested groups and deleted users. Otherwise one of them would block every later change. */
  private async membersOf({ members = [] }: GroupAttributes): Promise<readonly StoredTeamMember[]> {
    const ids = [...new Set(members.map(({ value = '' }) => value))].filter(isId);
    if (ids.length > maxTeamMembers) throw groupTooLarge();
    const users = await read(
      this.parts.context.store,
      ids.map((id) => scimTables.user.at(id)),
    );
    return users.flatMap((user) =>
      user ? [[user.parts[0], user.record.username, scimSource] as const] : [],
    );
  }

  /** The team with the group's name if no other group has it, or else a free name, which is reserved. */
  private async chooseTeam(id: string, displayName: string, isNew: boolean): Promise<string> {
    const { context } = this.parts;
    const { store } = context;
    const full = new ScimError(
      'invalidValue',
      `A workspace can have up to ${maxTeams} teams. Provision fewer groups.`,
    );
    if (isNew && (await store.count(scimTables.group.range())) >= maxTeams) throw full;
    const [plain = ''] = usernamesFrom([displayName.replace(/[\s@/]+/g, '-')]);
    const own = plain
      .toLowerCase()
      .replace(/-+/g, '-')
      .replace(/[._-]+$/, '');
    for (const name of numberedNames(own || 'team', '-')) {
      if (!isTeamName(name)) continue;
      const [bound, team, schedule, holder] = await read(store, [
        groupTeamRow(name),
        tables.team.at(name),
        tables.schedule.at(name),
        tables.account.at(name),
      ]);
      if ((bound && bound.record.id !== id) || schedule || (holder && !isTeamReservation(holder.record)))
        continue;
      if (team && name === own) return name;
      if (team) continue;
      if ((await store.count(tables.team.range())) >= maxTeams) throw full;
      await reserveTeamName(context, name);
      return name;
    }
    throw full;
  }
}

/** `present` undefined: the team is new. */
function syncTeam(
  tx: ServiceTransaction,
  name: string,
  present: readonly StoredTeamMember[] | undefined,
  wanted: readonly StoredTeamMember[],
): void {
  const added = withoutMembers(wanted, present ?? []);
  const removed = withoutMembers(present ?? [], wanted).filter(([, , source]) => source === scimSource);
  if (present && added.length + removed.length === 0) return;
  const members = [...withoutMembers(present ?? [], removed), ...added];
  if (members.length > maxTeamMembers) throw groupTooLarge();
  putTeam(tx, name, members);
  const note = { actor: scimSource, subject: name };
  const namesOf = (some: readonly StoredTeamMember[]) => some.map(([, username]) => username).join(', ');
  if (added.length > 0) tx.log(undefined, { ...note, action: 'team.add', after: namesOf(added) });
  if (removed.length > 0) tx.log(undefined, { ...note, action: 'team.remove', before: namesOf(removed) });
}

function toResource(
  id: string,
  { displayName, externalId, members, createTime, updateTime }: GroupRecord,
): Resource {
  const attributes = {
    displayName,
    ...(externalId && { externalId }),
    members: members.map((value) => ({ value })),
  };
  return { id, attributes, createTime, updateTime };
}
