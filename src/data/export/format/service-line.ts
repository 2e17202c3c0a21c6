import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { ServiceSettings } from '../../../chat/context/types.js';
import { cleanLabel } from '../../../chat/people/profile-text.js';
import { tables } from '../../../chat/tables/tables.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { decodeSettings } from '../../../chat/service/service-settings.js';
import { Staff } from '../../../chat/service/staff.js';
import { adminTables } from '../../../features/admin/tables.js';
import { maxSelectedGroups, maxServiceName } from '../../../model/limits.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { conversationId, count, groupId, id, time, username } from './line-fields.js';
import { readServiceReports, serviceReportRows, serviceReports } from './service-reports-field.js';

/**
 * The service's owners and administrators, its settings, messages reported to them, and legal holds. Since
 * version 3. If there is any of this, the line comes right before the trailer.
 */
export const serviceLine = z.strictObject({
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
  /** Since version 6. Missing if none of it was ever set. */
  setup: z
    .strictObject({
      name: z.string().refine((name) => name === '' || cleanLabel(name, maxServiceName) === name),
      default_layout: z.enum(['bubbles', 'team']),
      default_groups: z
        .array(z.strictObject({ id: groupId, sponsor_id: id.optional() }))
        .max(maxSelectedGroups),
    })
    .optional(),
  /** Missing if no messages are reported. */
  reports: serviceReports.optional(),
  /** Accounts and groups under a legal hold, with the times when the holds began. Missing if there are none. */
  holds: z
    .array(z.strictObject({ id: conversationId, name: z.string().max(200), time }))
    .min(1)
    .max(100)
    .refine((all) => new Set(all.map((one) => one.id)).size === all.length)
    .optional(),
});

export type ServiceLine = z.infer<typeof serviceLine>;

/** Undefined if there are no roles, settings, reports or holds. */
export async function readServiceLine(reader: MomentReader): Promise<ServiceLine | undefined> {
  const { results } = await reader.read([
    { key: tables.staff.key() },
    { key: tables.settings.key() },
    { key: adminTables.setup.key() },
  ]);
  const [staff, settings, setup] = results.map(([entry]) => entry);
  const reports = await readServiceReports(reader);
  const holds = await readHolds(reader);
  if (!staff && !settings && !setup && reports.length === 0 && holds.length === 0) return undefined;
  const { accountIds, usernames, roles } = Staff.from(staff).record;
  const { registration, invitationDays, invitationUses, logDays, ...rules } = decodeSettings(settings);
  const { secondFactor, secondFactorTime } = rules;
  return {
    type: 'service',
    staff: accountIds.map((accountId, i) => ({
      account_id: accountId,
      username: usernames[i] ?? '',
      role: roles[i] ?? 'administrator',
    })),
    registration,
    invitation_days: invitationDays,
    invitation_uses: invitationUses,
    log_days: logDays,
    ...(secondFactor !== 'optional' && {
      second_factor: { for: secondFactor, since: isoTime(secondFactorTime) },
    }),
    ...(setup && { setup: setupField(setup.value) }),
    ...(reports.length > 0 && { reports }),
    ...(holds.length > 0 && { holds }),
  };
}

/** Only returns holds that have not ended. */
async function readHolds(reader: MomentReader): Promise<NonNullable<ServiceLine['holds']>> {
  const holds = await LegalHoldList.read(reader);
  const { ids, names, times } = holds.record;
  return ids.flatMap((id, i) =>
    holds.has(id) ? [{ id, name: names[i] ?? '', time: isoTime(times[i] ?? 0) }] : [],
  );
}

export function serviceRows(line: ServiceLine): readonly NewEntry[] {
  const settings: ServiceSettings = {
    registration: line.registration,
    invitationDays: line.invitation_days,
    invitationUses: line.invitation_uses,
    logDays: line.log_days,
    secondFactor: line.second_factor?.for ?? 'optional',
    secondFactorTime: Date.parse(line.second_factor?.since ?? isoTime(0)),
  };
  const staff = {
    accountIds: line.staff.map(({ account_id: accountId }) => accountId),
    usernames: line.staff.map(({ username: name }) => name),
    roles: line.staff.map(({ role }) => role),
  };
  return [
    { key: tables.staff.key(), value: tables.staff.encode(staff) },
    { key: tables.settings.key(), value: tables.settings.encode(settings) },
    ...serviceReportRows(line.reports),
    ...setupRows(line.setup),
    ...holdRows(line.holds),
  ];
}

function holdRows(holds: ServiceLine['holds'] = []): readonly NewEntry[] {
  if (holds.length === 0) return [];
  const record = {
    ids: holds.map(({ id }) => id),
    names: holds.map(({ name }) => name),
    times: holds.map((one) => Date.parse(one.time)),
    ending: holds.map(() => false),
  };
  return [{ key: tables.holds.key(), value: tables.holds.encode(record) }];
}

function setupField(value: Uint8Array): NonNullable<ServiceLine['setup']> {
  const { name, defaultLayout, defaultGroups } = adminTables.setup.decode(value);
  const groups = defaultGroups.map((one) => ({
    id: one.groupId,
    ...(one.sponsorId !== '' && { sponsor_id: one.sponsorId }),
  }));
  return { name, default_layout: defaultLayout, default_groups: groups };
}

function setupRows(setup: ServiceLine['setup']): readonly NewEntry[] {
  if (!setup) return [];
  const defaultGroups = setup.default_groups.map((one) => ({
    groupId: one.id,
    sponsorId: one.sponsor_id ?? '',
  }));
  const value = adminTables.setup.encode({
    name: setup.name,
    defaultLayout: setup.default_layout,
    defaultGroups,
  });
  return [{ key: adminTables.setup.key(), value }];
}
