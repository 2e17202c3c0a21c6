import { maxTeams } from '../../../client/rpc/team-client.js';
import { maxNameLength, namePattern } from '../../../client/rules/limits.js';
import { aliasesOfAll, bareName } from '../../../client/rules/text-validation.js';
import { difference } from './difference.js';
import { sortedNames } from './entries.js';
import { folded, type NameKind } from './names.js';
import type { Plan } from './plan.js';
import type { Path } from './yaml-text.js';

/** Teams have other uses too, so they are never deleted. */
export function planTeams(plan: Plan): void {
  const { workspace, setup, file } = plan;
  const { teams = [] } = file.data;
  plan.requireRoom(
    ['teams'],
    'teams',
    [...setup.teams, ...teams].map(({ name }) => name),
    maxTeams,
  );
  for (const [i, entry] of teams.entries()) {
    const at = ['teams', i];
    const name = sharedName(plan, at, entry.name, 'team');
    const saved = setup.teams.find((one) => one.name === name);
    const listed = plan.nameSet([...at, 'members'], entry.members, 'person');
    // The provider would add them again.
    const synced = (saved?.members ?? []).flatMap((one) =>
      one.synced && !listed.includes(one.username) ? one.username : [],
    );
    if (synced.length > 0)
      plan.notes.push(`@${name} keeps members that your sign-in provider manages: ${synced.join(', ')}.`);
    const members = sortedNames([...listed, ...synced]);
    const details = difference(saved && { members: sortedNames(saved.members.map((one) => one.username)) }, {
      members,
    });
    const isChanged = !saved || details.length > 0;
    plan.settle(isChanged);
    if (!isChanged) continue;
    if (!plan.isAdmin) file.report(at, `Only admins can ${saved ? 'change' : 'create'} the team @${name}.`);
    for (const schedule of setup.schedules)
      if (schedule.currentShifts.some(({ team }) => team === name))
        details.push(`This changes who is on call now for @${schedule.name}.`);
    const run = async () =>
      workspace.ask(async () =>
        saved ? workspace.teams.update(name, 'set', members) : workspace.teams.create(name, members),
      );
    plan.changes.push({
      action: saved ? 'update' : 'create',
      kind: 'team',
      name: `@${name}`,
      at,
      details,
      run,
    });
  }
}

/** The name of a team, schedule or policy. `kind`: it shares its name with people, teams and schedules. */
export function sharedName(plan: Plan, at: Path, typed: string, kind?: NameKind): string {
  const name = folded(typed);
  const holder = kind && plan.names.find(name)?.kind;
  const isWord = name.length <= maxNameLength && namePattern.test(name) && bareName(name) === name;
  if (!isWord || ['all', 'here', ...aliasesOfAll].includes(name))
    plan.file.report(
      [...at, 'name'],
      `${JSON.stringify(typed)} can't be used as a name. Use up to 32 letters, numbers, periods, hyphens and underscores, end with a letter or number, and avoid words such as "all" and "here".`,
    );
  else if (holder !== kind) plan.file.report([...at, 'name'], `A ${holder} already has the name ${name}.`);
  return name;
}
