import { maxTeamMembers, maxTeams } from '../../../client/rpc/team-client.js';
import { uniqueNames } from './names.js';
import { quoted, type Omissions } from './omissions.js';
import type { Party, SourceSetup } from './source-setup.js';
import type { Match, Workspace } from './workspace.js';

/** What the source's people, teams and schedules are called in Holdfast. */
export class Directory {
  /** Usernames by the team's name. */
  readonly teams = new Map<string, readonly string[]>();
  /** By ID. */
  readonly scheduleNames: ReadonlyMap<string, string>;
  /** Addresses of the people who are needed, and have no account. */
  readonly unmatched = new Set<string>();
  private readonly teamNames: ReadonlyMap<string, string>;
  private readonly addresses: ReadonlyMap<string, string>;
  private readonly members: ReadonlyMap<string, readonly Party[]>;

  constructor(
    { people, teams, schedules }: SourceSetup,
    workspace: Workspace,
    private readonly matches: ReadonlyMap<string, Match>,
    private readonly omissions: Omissions,
  ) {
    this.addresses = new Map(people.map(({ id, email }) => [id, email.toLowerCase()]));
    this.members = new Map(teams.map(({ id, members }) => [id, members]));
    // Accounts, teams and schedules share their names. A name of the same kind is reused, so that a second import updates it.
    const { usernames } = workspace;
    this.scheduleNames = uniqueNames(schedules, {
      noun: 'schedule',
      taken: new Set([...usernames, ...workspace.teams]),
    });
    const taken = new Set([...usernames, ...workspace.schedules, ...this.scheduleNames.values()]);
    const inTurns = new Set(
      schedules.flatMap(({ rotations }) => rotations.flatMap(({ turns }) => turns.map((one) => one?.id))),
    );
    const byUse = teams.toSorted((a, b) => Number(inTurns.has(b.id)) - Number(inTurns.has(a.id)));
    this.teamNames = uniqueNames(byUse.slice(0, maxTeams), { noun: 'team', taken });
    for (const team of teams) {
      const note = (text: string): void => omissions.add(`Team ${quoted(team.name)}`, text);
      const name = this.teamNames.get(team.id);
      if (name === undefined) {
        note(`It isn't imported, because a workspace can have ${maxTeams} teams.`);
        continue;
      }
      const members = [...new Set(team.members.flatMap((one) => this.nameOf(one) ?? []))].sort();
      if (members.length > maxTeamMembers)
        note(
          `A team can have ${maxTeamMembers} members, so these are left out: ${members.splice(maxTeamMembers).join(', ')}.`,
        );
      this.teams.set(name, members);
    }
  }

  /** Of a person or a team. Undefined if there is none, and such a person is listed. */
  nameOf(party: Party): string | undefined {
    if (party.kind === 'team') return this.teamNames.get(party.id);
    if (party.kind !== 'person') return undefined;
    const address = this.addresses.get(party.id);
    const match = address === undefined ? undefined : this.matches.get(address);
    if (match && 'username' in match) return match.username;
    if (address !== undefined) this.unmatched.add(address);
    this.omissions.add(
      `Person ${quoted(address ?? party.name)}`,
      `${match?.problem ?? "The source's list of users doesn't have this person."} Their turns stay vacant, and they're left out of teams, overrides and policies.`,
    );
    return undefined;
  }

  /** Who is on call when the source names this party. Usernames have no spaces, so they differ from the descriptions. */
  whoIs(party: Party): readonly string[] {
    const members = party.kind === 'team' ? this.members.get(party.id) : undefined;
    if (members) return members.flatMap((one) => this.whoIs(one));
    if (party.kind !== 'person') return [`${party.name} (not imported)`];
    return [this.nameOf(party) ?? `${this.addresses.get(party.id) ?? party.name} (no account)`];
  }
}
