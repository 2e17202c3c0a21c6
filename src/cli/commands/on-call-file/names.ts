import { hasReason } from '../../../client/client-error.js';
import { maxNameLength, namePattern } from '../../../client/rules/limits.js';
import { withoutAt } from '../../arguments/typed-people.js';
import type { OnCallFile } from './file-schema.js';
import type { Setup, Workspace } from './workspace.js';

export type NameKind = 'person' | 'team' | 'schedule';

/** `name`: as the server spells it. */
export type Named = {
  readonly kind: NameKind;
  readonly name: string;
  readonly disabled?: boolean | undefined;
};

const profilesAtOnce = 100;

export function folded(typed: string): string {
  return withoutAt(typed.trim()).toLowerCase();
}

/** The people, teams and schedules that exist once the file is applied. They share their names. */
export class Names {
  private readonly known = new Map<string, Named>();
  /** For a team or schedule, the names that it consists of. */
  private readonly parts = new Map<string, readonly string[]>();

  static async read(workspace: Workspace, setup: Setup, file: OnCallFile): Promise<Names> {
    const { teams = [], schedules = [], policies = [], channels = [] } = file;
    const names = new Names();
    for (const { name, members } of setup.teams)
      names.add(
        'team',
        name,
        members.map((one) => one.username),
      );
    for (const { name, layers, planned, overrides } of setup.schedules) {
      const people = [...layers, ...(planned?.settings.layers ?? [])].flatMap((one) => one.people);
      names.add('schedule', name, [...people, ...overrides.map((one) => one.username)]);
    }
    const existing = new Set(names.known.keys());
    for (const { name, members } of teams) names.add('team', name, members);
    for (const { name, layers, planned, overrides = [] } of schedules) {
      const people = [...layers, ...(planned?.layers ?? [])].flatMap((one) => one.people);
      names.add('schedule', name, [...people, ...overrides.map((one) => one.person)]);
    }
    const rules = [
      ...policies,
      ...channels.flatMap(({ policy }) => (typeof policy === 'object' ? policy : [])),
    ];
    const mentioned = [
      ...[...names.parts].flat(2),
      ...[...schedules, ...policies].flatMap(({ owners = [] }) => owners),
      ...schedules.flatMap(({ overrides = [] }) => overrides.flatMap(({ replaces }) => replaces ?? [])),
      ...rules.flatMap(({ steps = [] }) => steps.flatMap(({ notify = [] }) => notify)),
      ...[...setup.policies, ...setup.channels.map(({ policy }) => policy)].flatMap(({ steps }) =>
        steps.flatMap(({ people }) => people),
      ),
    ];
    const candidates = [...new Set(mentioned.map(folded))].filter(
      (name) => !existing.has(name) && namePattern.test(name) && name.length <= maxNameLength,
    );
    const ids = (await workspace.askEach(candidates, async (name) => accountIdOf(workspace, name))).flatMap(
      (id) => id ?? [],
    );
    for (let at = 0; at < ids.length; at += profilesAtOnce) {
      const some = ids.slice(at, at + profilesAtOnce);
      for (const { username, disabled } of await workspace.ask(async () =>
        workspace.client.people.getProfiles(some),
      ))
        names.known.set(folded(username), { kind: 'person', name: username, disabled });
    }
    return names;
  }

  get all(): readonly string[] {
    return [...this.known.keys()];
  }

  find(typed: string): Named | undefined {
    return this.known.get(folded(typed));
  }

  /** Usernames of everyone whom the name can page. */
  peopleIn(typed: string, outer?: NameKind): readonly string[] {
    const found = this.find(typed);
    // Only a schedule has teams in it. An invalid file must not cause a loop.
    if (
      !found ||
      found.disabled ||
      (outer && found.kind !== 'person' && !(outer === 'schedule' && found.kind === 'team'))
    )
      return [];
    if (found.kind === 'person') return [found.name];
    return (this.parts.get(found.name) ?? []).flatMap((one) => this.peopleIn(one, found.kind));
  }

  private add(kind: NameKind, typed: string, parts: readonly string[]): void {
    const name = folded(typed);
    if (!this.known.has(name)) this.known.set(name, { kind, name });
    this.parts.set(name, [...new Set(parts)]);
  }
}

export async function accountIdOf({ client }: Workspace, username: string): Promise<string | undefined> {
  try {
    return (await client.getAccount(username)).id;
  } catch (error) {
    if (hasReason(error, 'ACCOUNT_NOT_FOUND')) return undefined;
    throw error;
  }
}
