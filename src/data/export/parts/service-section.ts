import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { tables } from '../../../chat/tables/tables.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { defaultSettings } from '../../../chat/service/service-settings.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { conversationId, count, id, time, username } from '../../../export-format/line-fields.js';
import {
  fieldsIn,
  section,
  serviceField,
  shapeOf,
  hasNewestField,
  type Section,
  type ServiceField,
} from '../../../export-format/export-part.js';
import type { RowReader } from '../../../export-format/row-reader.js';
import type { NewEntry } from '../../../storage/kv/store.js';

/** Without the declared fields. */
const serviceLine = z.strictObject({
  type: z.literal('service'),
  staff: z
    .array(z.strictObject({ account_id: id, username, role: z.enum(['owner', 'administrator']) }))
    .max(100),
  registration: z.enum(['open', 'invited', 'closed']),
  invitation_days: count.min(1).max(30),
  invitation_uses: count.max(1_000_000),
  log_days: count.min(1).max(3_650),
  /** Who needs a second factor, since when. Missing if it is optional. */
  second_factor: z.strictObject({ for: z.enum(['administrators', 'everybody']), since: time }).optional(),
});

type ServiceLine = z.infer<typeof serviceLine>;

/** One line with the service's owners and administrators, its settings and these fields, if there is any of this. */
export function serviceSection(fields: readonly ServiceField[]): Section {
  return section({
    position: Number.POSITIVE_INFINITY,
    needsNewestVersion: (line) => hasNewestField(line, fields),
    title: 'the workspace settings',
    schemas: [serviceLine.extend(shapeOf(fields)) as typeof serviceLine],
    read: (reader) => readServiceLine(reader, fields),
    toRows: (line) => [
      ...serviceRows(line),
      ...fieldsIn(line, fields).flatMap(([field, value]) => field.toRows(value)),
    ],
    problem: (_, previous) => previous && 'comes after the workspace settings',
  });
}

async function* readServiceLine(
  reader: RowReader,
  fields: readonly ServiceField[],
): AsyncGenerator<ServiceLine> {
  const [staff, settings] = await read(reader, [tables.staff.at(), tables.settings.at()]);
  const values: Record<string, unknown> = {};
  for (const field of fields) {
    const value = await field.read(reader);
    if (value !== undefined) values[field.name] = value;
  }
  if (!staff && !settings && Object.keys(values).length === 0) return;
  const { accountIds = [], usernames = [], roles = [] } = staff?.record ?? {};
  const rules = settings?.record ?? defaultSettings;
  yield {
    type: 'service',
    staff: accountIds.map((accountId, i) => ({
      account_id: accountId,
      username: usernames[i] ?? '',
      role: roles[i] ?? 'administrator',
    })),
    registration: rules.registration,
    invitation_days: rules.invitationDays,
    invitation_uses: rules.invitationUses,
    log_days: rules.logDays,
    ...(rules.secondFactor !== 'optional' && {
      second_factor: { for: rules.secondFactor, since: isoTime(rules.secondFactorTime) },
    }),
    ...values,
  };
}

function serviceRows({ staff, second_factor: secondFactor, ...line }: ServiceLine): readonly NewEntry[] {
  return [
    tables.staff.at().with({
      accountIds: staff.map((one) => one.account_id),
      usernames: staff.map((one) => one.username),
      roles: staff.map((one) => one.role),
    }),
    tables.settings.at().with({
      registration: line.registration,
      invitationDays: line.invitation_days,
      invitationUses: line.invitation_uses,
      logDays: line.log_days,
      secondFactor: secondFactor?.for ?? 'optional',
      secondFactorTime: secondFactor ? Date.parse(secondFactor.since) : 0,
    }),
  ];
}

/** Accounts and groups under a legal hold that has not ended, with the times when the holds began. */
export const holdsField = serviceField({
  name: 'holds',
  position: 30,
  schema: z
    .array(z.strictObject({ id: conversationId, name: z.string().max(200), time }))
    .min(1)
    .max(100)
    .refine((all) => new Set(all.map((one) => one.id)).size === all.length),
  async read(reader) {
    const holds = await LegalHoldList.read(reader);
    const { ids, names, times } = holds.record;
    const current = ids.flatMap((id, i) =>
      holds.has(id) ? [{ id, name: names[i] ?? '', time: isoTime(times[i] ?? 0) }] : [],
    );
    return current.length > 0 ? current : undefined;
  },
  toRows: (holds) => [
    tables.holds.at().with({
      ids: holds.map((one) => one.id),
      names: holds.map((one) => one.name),
      times: holds.map((one) => Date.parse(one.time)),
      ending: holds.map(() => false),
    }),
  ],
});
