import { z } from 'zod';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import { maxTeamMembers } from '../../../model/teams.js';
import { id, username } from '../../../export-format/line-fields.js';

const members = z
  .array(z.strictObject({ account_id: id, username, source: z.string().regex(/^[\w-]{0,11}$/) }))
  .max(maxTeamMembers)
  .refine((all) => new Set(all.map((one) => one.account_id)).size === all.length);

/** The team that has a reserved name. */
export const teamField = accountField({
  name: 'team',
  position: 80,
  ofReservedName: true,
  schema: z.strictObject({ members }),
  tables: [tables.team],
  toField(rows) {
    const team = rows.one(tables.team);
    return (
      team && {
        members: team.members.map(([id, username, source]) => ({ account_id: id, username, source })),
      }
    );
  },
  toRows(team, account) {
    const name = foldUsername(account.username);
    const members = team.members.map((one) => [one.account_id, one.username, one.source] as const);
    return [tables.team.at(name).with({ name, members })];
  },
});
