import { Code, createClient } from '@connectrpc/connect';
import type { CallOptions, Client } from '@connectrpc/connect';
import { TeamChange as ApiChange, TeamService } from '../../api/holdfast/v1/team_pb.js';
import type { Team as ApiTeam } from '../../api/holdfast/v1/team_pb.js';
import type { Team, TeamChange, TeamSummary } from '../../model/teams.js';
import { ClientError } from '../client-error.js';
import type { ExtensibleClient, Failover, RequestOptions, RequestRules } from '../transport/failover.js';

export type { Team, TeamChange, TeamMember, TeamMention, TeamSummary } from '../../model/teams.js';

type TeamCall<T> = (service: Client<typeof TeamService>, options: CallOptions) => Promise<T>;
type TeamInGroup = { readonly name: string; readonly conversationId: string };

const changes = { add: ApiChange.ADD, remove: ApiChange.REMOVE, set: ApiChange.SET } as const;

/** Teams such as `@oncall`, named without `@`. Methods throw the same errors as those of `ChatClient`. */
export class TeamClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): TeamClient {
    return client.extend((calls) => new TeamClient(calls));
  }

  /** Ordered by name. Empty for guests, and if the server has no teams yet. */
  async list(options: RequestOptions = {}): Promise<readonly TeamSummary[]> {
    try {
      const { teams } = await this.repeat((service, call) => service.listTeams({}, call), options);
      return teams.map(({ name, memberCount }) => ({ name, memberCount }));
    } catch (error) {
      if (
        error instanceof ClientError &&
        (error.code === Code.Unimplemented || error.reason === 'MEMBERS_ONLY')
      )
        return [];
      throw error;
    }
  }

  async get(name: string, options: RequestOptions = {}): Promise<Team> {
    return decodeTeam(await this.repeat((service, call) => service.getTeam({ name }, call), options));
  }

  /** For administrators, like `update` and `delete`. */
  async create(name: string, usernames: readonly string[], options: RequestOptions = {}): Promise<Team> {
    const query = { name, usernames: [...usernames] };
    return decodeTeam(await this.once((service, call) => service.createTeam(query, call), options));
  }

  async update(
    name: string,
    change: TeamChange,
    usernames: readonly string[],
    options: RequestOptions = {},
  ): Promise<Team> {
    const query = { name, change: changes[change], usernames: [...usernames] };
    return decodeTeam(await this.repeat((service, call) => service.updateTeam(query, call), options));
  }

  async delete(name: string, options: RequestOptions = {}): Promise<void> {
    await this.once((service, call) => service.deleteTeam({ name }, call), options);
  }

  /** Usernames of the team's members who are not in the group. */
  async listAbsent(request: TeamInGroup, options: RequestOptions = {}): Promise<readonly string[]> {
    return (await this.repeat((service, call) => service.listAbsentMembers(request, call), options))
      .usernames;
  }

  /** Returns the usernames of the group's new members. */
  async addToGroup(
    request: TeamInGroup & { readonly allHistory?: boolean },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    const rules = { deadline: 60_000, ...options };
    return (await this.repeat((service, call) => service.addTeamToGroup(request, call), rules)).usernames;
  }

  /** Replaces the names of teams by the usernames of their active members. Other names stay. */
  async expand(names: readonly string[], options: RequestOptions = {}): Promise<readonly string[]> {
    const teams = new Set(names.length === 0 ? [] : (await this.list(options)).map(({ name }) => name));
    const usernames: string[] = [];
    for (const name of names) {
      const team = teams.has(name.toLowerCase()) ? await this.get(name, options) : undefined;
      usernames.push(...(team?.members.flatMap((one) => (one.disabled ? [] : [one.username])) ?? [name]));
    }
    return [...new Set(usernames)];
  }

  private async repeat<T>(call: TeamCall<T>, rules: RequestRules): Promise<T> {
    return this.#calls.repeat(
      ({ transport }, options) => call(createClient(TeamService, transport), options),
      rules,
    );
  }

  private async once<T>(call: TeamCall<T>, rules: RequestRules): Promise<T> {
    return this.#calls.once(
      ({ transport }, options) => call(createClient(TeamService, transport), options),
      rules,
    );
  }
}

function decodeTeam({ team }: { readonly team?: ApiTeam | undefined }): Team {
  const members = team?.members.map(({ accountId, username, synced, disabled }) => ({
    accountId,
    username,
    synced,
    disabled,
  }));
  return { name: team?.name ?? '', members: members ?? [] };
}
