import {
  TeamService,
  type Team as ApiTeam,
  type TeamSummary as ApiSummary,
} from '../../api/holdfast/v1/team_pb.js';
import { isEncrypted } from '../../model/content/encryption.js';
import type { Team, TeamChange, TeamSummary } from '../../model/teams.js';
import { hasReason } from '../client-error.js';
import { pick, pickIfSet } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { allPages } from './all-pages.js';
import { GroupClient } from './group-client.js';
import { unless } from '../async/unless.js';
import { ServiceClient } from './service-client.js';

export { maxTeamMembers, maxTeams } from '../../model/teams.js';
export type { Team, TeamChange, TeamMember, TeamMention, TeamSummary } from '../../model/teams.js';

type TeamInGroup = { readonly name: string; readonly conversationId: string };

const rpc = TeamService.method;

/** Teams such as `@oncall`, named without `@`. Methods throw the same errors as those of `ChatClient`. */
export class TeamClient extends ServiceClient {
  static of(client: ExtensibleClient): TeamClient {
    return client.extend((failover) => new TeamClient(failover));
  }

  /** Ordered by name. Empty for guests. */
  async list(options: RequestOptions = {}): Promise<readonly TeamSummary[]> {
    const reply = await unless(isForMembers, this.repeat(rpc.listTeams, {}, options));
    return reply?.teams.map(decodeSummary) ?? [];
  }

  /** A person's teams, and the schedules they're on call for. Empty for guests. */
  async listOf(memberId: string, options: RequestOptions = {}): Promise<readonly TeamSummary[]> {
    const reply = await unless(isForMembers, this.repeat(rpc.listTeams, { memberId }, options));
    return reply?.teams.filter(({ hasMember }) => hasMember).map(decodeSummary) ?? [];
  }

  async get(name: string, options: RequestOptions = {}): Promise<Team> {
    return decodeTeam(await this.repeat(rpc.getTeam, { name }, options));
  }

  /** For administrators, like `update` and `delete`. */
  async create(name: string, usernames: readonly string[], options: RequestOptions = {}): Promise<Team> {
    return decodeTeam(await this.once(rpc.createTeam, { name, usernames }, options));
  }

  async update(
    name: string,
    change: TeamChange,
    usernames: readonly string[],
    options: RequestOptions = {},
  ): Promise<Team> {
    const query = { name, change, usernames };
    return decodeTeam(await this.repeat(rpc.updateTeam, query, options));
  }

  async delete(name: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.deleteTeam, { name }, options);
  }

  /** Usernames of the team's members who are not in the group. `onCallOnly`: leaves out a schedule's other participants. */
  async listAbsent(
    request: TeamInGroup & { readonly onCallOnly?: boolean },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    return (await this.repeat(rpc.listAbsentMembers, request, options)).usernames;
  }

  /** Returns the usernames of the group's new members. */
  async addToGroup(
    request: TeamInGroup & { readonly allHistory?: boolean },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    if (isEncrypted(request.conversationId)) return this.addToEncrypted(request, options);
    return (await this.repeat(rpc.addTeamToGroup, request, { deadline: 60_000, ...options })).usernames;
  }

  /** Replaces the names of teams by the usernames of their active members, and schedules by their participants. Other names stay. */
  async expand(names: readonly string[], options: RequestOptions = {}): Promise<readonly string[]> {
    const teams = new Set(names.length === 0 ? [] : (await this.list(options)).map(({ name }) => name));
    const usernames: string[] = [];
    for (const name of names) {
      const team = teams.has(name.toLowerCase()) ? await this.get(name, options) : undefined;
      usernames.push(
        ...(team?.participants ??
          team?.members.flatMap((one) => (one.disabled ? [] : [one.username])) ?? [name]),
      );
    }
    return [...new Set(usernames)];
  }

  /** A server can't add anybody there. Like a server, this leaves out banned people, whom adding would let back in. */
  private async addToEncrypted(
    { name, ...request }: TeamInGroup & { readonly allHistory?: boolean },
    options: RequestOptions,
  ): Promise<readonly string[]> {
    const { conversationId } = request;
    const groups = new GroupClient(this.failover);
    const absent = await this.listAbsent({ name, conversationId }, options);
    const listBanned = allPages(async (page) =>
      groups.listMembers({ conversationId, banned: true, ...page }, options),
    );
    const banned = (await unless(isForModerators, listBanned))?.map(({ username }) => username) ?? [];
    const usernames = absent.filter((one) => !banned.includes(one));
    if (usernames.length > 0) await groups.addMembers({ ...request, usernames }, options);
    return usernames;
  }
}

function decodeSummary(team: ApiSummary): TeamSummary {
  return { ...pick(team, 'name', 'memberCount'), ...pickIfSet(team, 'isSchedule') };
}

function decodeTeam({ team }: { readonly team?: ApiTeam | undefined }): Team {
  const members = team?.members.map((member) => pick(member, 'accountId', 'username', 'synced', 'disabled'));
  return {
    name: team?.name ?? '',
    members: members ?? [],
    ...(team?.isSchedule && { isSchedule: true, participants: team.participants }),
  };
}

function isForMembers(error: unknown): boolean {
  return hasReason(error, 'MEMBERS_ONLY');
}

function isForModerators(error: unknown): boolean {
  return hasReason(error, 'MODERATORS_ONLY');
}
