import { z } from 'zod';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import type { StoredTeamMention, TeamRecord } from '../../../chat/tables/team-tables.js';
import { maxMentions } from '../../../model/markup/mentions.js';
import { maxTeamMembers, maxTeamMentions } from '../../../model/teams.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import { count, id, username } from './line-fields.js';

/** The team that has a reserved name. Since version 6. */
export const teamField = z.strictObject({
  members: z
    .array(z.strictObject({ account_id: id, username, source: z.string().regex(/^[\w-]{0,11}$/) }))
    .max(maxTeamMembers)
    .refine((members) => new Set(members.map((one) => one.account_id)).size === members.length),
});

/** The teams that a message mentions. Since version 6. */
export const teamMentionsField = z
  .array(z.strictObject({ name: username, members: z.array(count).max(maxTeamMembers), skipped: count }))
  .min(1)
  .max(maxMentions)
  .refine((teams) => teams.flatMap(({ members }) => members).length <= maxTeamMentions);

export function exportTeam({ members }: TeamRecord): z.infer<typeof teamField> {
  return { members: members.map(([account_id, name, source]) => ({ account_id, username: name, source })) };
}

export function teamRow(reserved: string, field: z.infer<typeof teamField>): NewEntry {
  const name = foldUsername(reserved);
  const members = field.members.map((one) => [one.account_id, one.username, one.source] as const);
  return { key: tables.team.key(name), value: tables.team.encode({ name, members }) };
}

export function exportTeamMentions(teams: readonly StoredTeamMention[]): z.infer<typeof teamMentionsField> {
  return teams.map(([name, members, skipped]) => ({ name, members: [...members], skipped }));
}
