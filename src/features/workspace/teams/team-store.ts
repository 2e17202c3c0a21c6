import type { Core } from '../../../chat/chat-host.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import { addedAtOnce } from '../../../model/limits.js';
import {
  maxTeamMembers,
  maxTeams,
  type Team,
  type TeamChange,
  type TeamSummary,
} from '../../../model/teams.js';
import type { Caller } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireMember } from '../../../chat/people/restrictions.js';
import { readAllSchedules } from '../../../chat/people/schedule-lookup.js';
import {
  checkedTeamName,
  readAllTeams,
  readTeams,
  readWholeTeams,
  teamInGroup,
  toTeam,
  type FoundTeam,
} from '../../../chat/people/team-lookup.js';
import { reserveTeamName } from '../../../chat/people/team-reservation.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { StoredTeamMember } from '../../../chat/tables/team-tables.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { requireWhole } from '../../../chat/store-access/import-state.js';
import { readSnapshot } from '../../../chat/store-access/read-rows.js';
import { adminTables } from '../admin/tables.js';
import { teamReasons } from './reasons.js';
import { putTeam, withoutMembers } from './team-members.js';

type TeamRequest = { readonly name: string; readonly usernames: readonly string[] };
type GroupRequest = { readonly name: string; readonly conversationId: string };

/**
 * Keeps the teams. A team holds its name with a reserved account record, so one key decides between a team and an
 * account. The reservation outlasts the team, because scripts may still mention it.
 */
export class TeamStore {
  constructor(private readonly parts: Pick<Core, 'context' | 'service' | 'accesses' | 'groups'>) {}

  /** `memberId`: marks the teams of this account. */
  async list(
    reader: Caller | 'operator',
    memberId = '',
  ): Promise<readonly (TeamSummary & { readonly hasMember?: boolean })[]> {
    if (reader !== 'operator') requireMember(reader);
    const { store, now } = this.parts.context;
    const schedules = (await readAllSchedules(store)).map(({ name }) => name);
    const teams: FoundTeam[] = [
      ...(await readAllTeams(store)),
      ...(await readTeams(store, schedules, now())),
    ];
    return teams
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, members, isSchedule }) => ({
        name,
        ...(isSchedule && { isSchedule }),
        memberCount: members.length,
        ...(members.some(([id]) => id === memberId) && { hasMember: true }),
      }));
  }

  async get(reader: Caller | 'operator', name: string): Promise<Team> {
    const team = await this.find(reader, name, readTeams);
    if (!team.isSchedule) return team;
    const { members } = await this.find(reader, name, readWholeTeams);
    return { ...team, participants: members.map(({ username }) => username) };
  }

  async create(actor: Actor, request: TeamRequest): Promise<Team> {
    const { store } = this.parts.context;
    const members = await this.findPeople(actor, request.usernames);
    const name = checkedTeamName(request.name);
    await requireWhole(store);
    if ((await store.count(tables.team.range())) >= maxTeams) throw new ChatError(teamReasons.TEAMS_TOO_MANY);
    const id = await reserveTeamName(this.parts.context, name);
    const record = await this.parts.service.change({
      reads: [
        tables.team.at(name),
        tables.account.at(name),
        adminTables.order.at(name),
        tables.schedule.at(name),
        tables.scheduleCreator.at(name),
        ...members.map(accountOf),
      ],
      adds: true,
      apply: (tx, [team, holder, order, schedule, creator, ...accounts]) => {
        tx.staff.requireAdministrator(actor);
        requireAccounts(members, accounts);
        if (team || schedule || (holder && holder.record.id !== id)) throw new ChatError('TEAM_NAME_TAKEN');
        // An administrator may be releasing the name.
        if (!holder || order) throw new ChatError('CONTENDED');
        if (creator) tx.delete(creator);
        tx.log(actor, { action: 'team.create', subject: name });
        if (members.length > 0) tx.log(actor, { action: 'team.add', subject: name, after: namesOf(members) });
        return putTeam(tx, name, members);
      },
    });
    return afterCommit(async () => toTeam(store, record));
  }

  async update(
    actor: Actor,
    request: TeamRequest & { readonly change: TeamChange | undefined },
  ): Promise<Team> {
    const { change } = request;
    const given = await this.findPeople(actor, request.usernames);
    if (!change) throw new ChatError(teamReasons.TEAM_CHANGE_MISSING);
    const name = checkedTeamName(request.name);
    const record = await this.parts.service.change({
      reads: [tables.team.at(name), tables.schedule.at(name), ...given.map(accountOf)],
      apply: (tx, [row, schedule, ...accounts]) => {
        tx.staff.requireAdministrator(actor);
        requireAccounts(given, accounts);
        if (schedule) throw new ChatError(teamReasons.TEAM_IS_SCHEDULE);
        const team = row?.record;
        if (!team) throw new ChatError('TEAM_NOT_FOUND');
        const others = withoutMembers(team.members, given);
        const added = change === 'remove' ? [] : withoutMembers(given, team.members);
        const removed = { add: [], remove: withoutMembers(team.members, others), set: others }[change];
        if (added.length + removed.length === 0) return team;
        if (added.length > 0) tx.log(actor, { action: 'team.add', subject: name, after: namesOf(added) });
        if (removed.length > 0)
          tx.log(actor, { action: 'team.remove', subject: name, before: namesOf(removed) });
        return putTeam(tx, name, [...withoutMembers(team.members, removed), ...added]);
      },
    });
    return afterCommit(async () => toTeam(this.parts.context.store, record));
  }

  async delete(actor: Actor, given: string): Promise<void> {
    const name = checkedTeamName(given);
    await this.parts.service.change({
      reads: [tables.team.at(name), tables.schedule.at(name)],
      apply: (tx, [team, schedule]) => {
        tx.staff.requireAdministrator(actor);
        if (schedule) throw new ChatError(teamReasons.TEAM_IS_SCHEDULE);
        if (!team) throw new ChatError('TEAM_NOT_FOUND');
        tx.delete(team);
        tx.log(actor, { action: 'team.delete', subject: name });
      },
    });
  }

  /** Usernames of the team's members who are not in a group of the caller. */
  async listAbsent(
    caller: Caller,
    request: GroupRequest & { readonly onCallOnly?: boolean },
  ): Promise<readonly string[]> {
    const lookUp = request.onCallOnly ? readTeams : readWholeTeams;
    const { absent, banned } = await this.inGroup(caller, request, lookUp);
    return [...absent, ...banned].map(({ username }) => username);
  }

  /** Returns the usernames of the new members. `admit` gets their number first, and throws to refuse. */
  async addToGroup(
    caller: Caller,
    request: GroupRequest & { readonly allHistory: boolean },
    admit?: (count: number) => void,
  ): Promise<readonly string[]> {
    const { conversationId, allHistory } = request;
    requireUnencrypted(conversationId);
    const names = (await this.inGroup(caller, request)).absent.map(({ username }) => username);
    admit?.(names.length);
    for (let at = 0; at < names.length; at += addedAtOnce) {
      const usernames = names.slice(at, at + addedAtOnce);
      const add = async () => this.parts.groups.addMembers(caller, { conversationId, usernames, allHistory });
      await (at === 0 ? add() : afterCommit(add));
    }
    return names;
  }

  private async inGroup(
    caller: Caller,
    { name, conversationId }: GroupRequest,
    lookUp = readWholeTeams,
  ): ReturnType<typeof teamInGroup> {
    const team = await this.find(caller, name, lookUp);
    await this.parts.accesses.requireGroup(caller, conversationId);
    return teamInGroup(this.parts.context.store, team, conversationId);
  }

  /** Throws MEMBERS_ONLY, TEAM_NAME_INVALID or TEAM_NOT_FOUND. */
  private async find(reader: Caller | 'operator', name: string, lookUp: typeof readTeams): Promise<Team> {
    if (reader !== 'operator') requireMember(reader);
    const { store, now } = this.parts.context;
    const [team] = await lookUp(store, [checkedTeamName(name)], now());
    if (!team) throw new ChatError('TEAM_NOT_FOUND');
    return toTeam(store, team);
  }

  /** Throws ADMINISTRATORS_ONLY, TEAM_FULL, ACCOUNT_NOT_FOUND, or an error about a username. */
  private async findPeople(actor: Actor, usernames: readonly string[]): Promise<readonly StoredTeamMember[]> {
    if (usernames.length > maxTeamMembers) throw new ChatError(teamReasons.TEAM_FULL);
    for (const name of usernames) validateUsername(name, true);
    const names = [...new Set(usernames.map(foldUsername))];
    // Unlike `read`, this checks the role even if there are no names.
    const { rows } = await readSnapshot(
      staffReader(this.parts.context.store, actor),
      names.map((name) => tables.account.at(name)),
    );
    return names.map((about, i): StoredTeamMember => {
      const account = rows[i]?.record;
      if (!exists(account)) throw new ChatError('ACCOUNT_NOT_FOUND', { about });
      return [account.id, account.username, ''];
    });
  }
}

function accountOf([, username]: StoredTeamMember): ReturnType<typeof tables.account.at> {
  return tables.account.at(foldUsername(username));
}

function exists(account: AccountRecord | undefined): account is AccountRecord {
  return account !== undefined && account.state !== 'deleting' && account.state !== 'reserved';
}

/** A deletion that begins after these rows were read makes the commit fail (see `leaveTeams`). */
function requireAccounts(
  members: readonly StoredTeamMember[],
  rows: readonly (RowOf<typeof tables.account> | undefined)[],
): void {
  for (const [i, [id, about]] of members.entries()) {
    const account = rows[i]?.record;
    if (!exists(account) || account.id !== id) throw new ChatError('ACCOUNT_NOT_FOUND', { about });
  }
}

function namesOf(members: readonly StoredTeamMember[]): string {
  return members.map(([, username]) => username).join(', ');
}
