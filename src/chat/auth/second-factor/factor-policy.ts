import type { ServiceSettings, Time } from '../../context/types.js';
import { tables } from '../../tables/tables.js';
import { decodeSettings } from '../../service/service-settings.js';
import { Staff } from '../../service/staff.js';
import type { Results } from '../../store-access/read-rows.js';

/** Milliseconds that people have for setting up a second factor once it is required. */
export const grace = 7 * 24 * 3_600_000;

/** `until`: from when on nobody logs in without it. */
export type Requirement = { readonly isRequired: boolean; readonly until: Time };

/** What `requirementFor` needs to read. */
export const policyQueries = [tables.settings.at(), tables.staff.at()] as const;

/** Whether the service requires a second factor of an account. New accounts have the same days of grace. */
export function requirementFor(
  account: { readonly id: string; readonly createTime: Time },
  [settings, staff]: Results<typeof policyQueries>,
): Requirement {
  const { secondFactor, secondFactorTime } = decodeSettings(settings);
  const runsService = Staff.from(staff).roleOf(account.id) !== undefined;
  return {
    isRequired: isFor(secondFactor, runsService),
    until: Math.max(secondFactorTime, account.createTime) + grace,
  };
}

function isFor(setting: ServiceSettings['secondFactor'], runsService: boolean): boolean {
  return setting === 'everybody' || (setting === 'administrators' && runsService);
}
