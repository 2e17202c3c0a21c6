import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { accountField, section } from '../../../export-format/export-part.js';
import { id, time } from '../../../export-format/line-fields.js';
import { maxTeamMembers } from '../../../model/teams.js';
import { scimLimits } from './limits.js';
import { groupNameRow, groupTeamRow } from './scim-groups.js';
import { scimTables } from './tables.js';
import { attributesOf, indexRows, nameRow } from './user-rows.js';

const text = z.string().max(scimLimits.textLength);
const optional = text.optional();

const attributes = z
  .looseObject({
    userName: text.min(1),
    externalId: optional,
    displayName: optional,
    title: optional,
    name: z.record(z.string(), text).optional(),
    emails: z
      .array(z.looseObject({ value: optional, type: optional }))
      .max(scimLimits.values)
      .optional(),
  })
  .refine((all) => Buffer.byteLength(JSON.stringify(all)) <= scimLimits.userBytes);

/** The token is left out, like every credential of a program. */
export const scimUserField = accountField({
  name: 'scim',
  position: 260,
  schema: z.strictObject({
    user: z.strictObject({ attributes, create_time: time, update_time: time }).optional(),
    disable_time: time.optional(),
  }),
  tables: [scimTables.user, scimTables.disabled],
  toField(rows) {
    const [user, disabled] = [rows.one(scimTables.user), rows.one(scimTables.disabled)];
    if (!user && !disabled) return undefined;
    return {
      ...(user && {
        user: {
          attributes: JSON.parse(user.attributes) as z.infer<typeof attributes>,
          create_time: isoTime(user.createTime),
          update_time: isoTime(user.updateTime),
        },
      }),
      ...(disabled && { disable_time: isoTime(disabled.time) }),
    };
  },
  toRows({ user, disable_time: disableTime }, { id: accountId, username }) {
    const disabled = disableTime
      ? [scimTables.disabled.at(accountId).with({ time: Date.parse(disableTime) })]
      : [];
    if (!user) return disabled;
    const times = { createTime: Date.parse(user.create_time), updateTime: Date.parse(user.update_time) };
    const record = { username, attributes: JSON.stringify(user.attributes), ...times };
    return [
      ...disabled,
      scimTables.user.at(accountId).with(record),
      nameRow(user.attributes.userName).with({ id: accountId }),
      ...indexRows(accountId, attributesOf(record)).map((row) => row.with({})),
    ];
  },
});

export const scimGroupLines = section({
  position: 90,
  title: 'the SCIM groups',
  schemas: [
    z.strictObject({
      type: z.literal('scim_group'),
      id,
      display_name: text.min(1),
      external_id: text,
      members: z.array(id).max(maxTeamMembers),
      team: z.string().refine(isTeamName),
      owns_team: z.boolean(),
      create_time: time,
      update_time: time,
    }),
  ],
  async *read(reader) {
    for await (const { parts, record } of reader.rows(scimTables.group.range()))
      yield {
        type: 'scim_group' as const,
        id: parts[0],
        display_name: record.displayName,
        external_id: record.externalId,
        members: [...record.members],
        team: record.team,
        owns_team: record.ownsTeam,
        create_time: isoTime(record.createTime),
        update_time: isoTime(record.updateTime),
      };
  },
  toRows: (line) => [
    scimTables.group.at(line.id).with({
      displayName: line.display_name,
      externalId: line.external_id,
      members: line.members,
      team: line.team,
      ownsTeam: line.owns_team,
      createTime: Date.parse(line.create_time),
      updateTime: Date.parse(line.update_time),
    }),
    groupNameRow(line.display_name).with({ id: line.id }),
    groupTeamRow(line.team).with({ id: line.id }),
  ],
  problem: (line, previous) => (previous && line.id <= previous.id ? 'is out of order' : undefined),
});
