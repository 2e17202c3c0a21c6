import { createHash } from 'node:crypto';
import { maxTeamMembers } from '../../../../model/teams.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { isTeamName, teamsOf } from '../../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { TeamRecord } from '../../../../chat/tables/team-tables.js';
import type { ServiceStore } from '../../../../chat/service/service-store.js';
import { putTeam } from '../../../workspace/teams/team-members.js';
import type { Review } from './removal-guard.js';
import { warnOnce, type Warn } from './warn-once.js';

type Person = { readonly accountId: string; readonly source: string; readonly sourceName: string };
type TeamRules = Readonly<Record<string, { readonly team?: string | undefined }>>;

/** Keeps people in the teams that their groups at a provider stand for. It removes only those whom it has added. */
export class TeamSync {
  private readonly warn: Warn;

  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'logger'>,
    private readonly service: ServiceStore,
  ) {
    this.warn = warnOnce(context);
  }

  /** Reads nothing if no rule names a team. */
  async refresh(person: Person, groups: readonly string[], rules: TeamRules, review: Review): Promise<void> {
    const wanted = new Map<string, boolean>();
    for (const [group, { team }] of Object.entries(rules)) {
      if (team === undefined) continue;
      const name = foldUsername(team.replace(/^@/, ''));
      wanted.set(name, wanted.get(name) === true || groups.includes(group));
    }
    const teams = await read(
      this.context.store,
      [...wanted.keys()].filter(isTeamName).map((name) => tables.team.at(name)),
    );
    for (const [name, belongs] of wanted) {
      const team = teams.find((one) => one?.record.name === name)?.record;
      if (belongs) review.keeps(`team ${name}`);
      if (!team)
        this.warn(
          name,
          { team: name },
          'the sign-in configuration refers to a team that does not exist. Create the team.',
        );
      else if (needsChange(team, person, belongs) && (belongs || review.loses(`team ${name}`)))
        await this.set(name, person, belongs);
    }
  }

  async withdraw(person: Person): Promise<void> {
    for (const name of await teamsOf(this.context.store, person.accountId))
      await this.set(name, person, false);
  }

  private async set(name: string, person: Person, belongs: boolean): Promise<void> {
    const { accountId, sourceName: actor } = person;
    await this.service.change({
      reads: [tables.team.at(name), tables.profile.at(accountId)],
      apply: (tx, rows) => {
        const [team, profile] = [rows[0]?.record, rows[1]?.record];
        if (!team || !profile || profile.state === 'deleting' || !needsChange(team, person, belongs)) return;
        const { username } = profile;
        if (!belongs) {
          putTeam(
            tx,
            name,
            team.members.filter(([id]) => id !== accountId),
          );
          tx.log(undefined, { action: 'team.remove', actor, subject: name, before: username });
        } else if (team.members.length < maxTeamMembers) {
          putTeam(tx, name, [...team.members, [accountId, username, sourceHash(person)]]);
          tx.log(undefined, { action: 'team.add', actor, subject: name, after: username });
        } else
          this.warn(
            name,
            { team: name },
            'a team is full, so some people from an identity provider were not added',
          );
      },
    });
  }
}

function needsChange({ members }: TeamRecord, person: Person, belongs: boolean): boolean {
  const [, , source] = members.find(([id]) => id === person.accountId) ?? [];
  return belongs ? source === undefined : source === sourceHash(person);
}

/** An issuer's URL for each member would not fit into a record. */
function sourceHash({ source }: Person): string {
  return createHash('sha256').update(source).digest('base64url').slice(0, 11);
}
