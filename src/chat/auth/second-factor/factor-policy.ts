import type { Entry } from '../../../storage/kv/store.js';
import type { ServiceSettings, Time } from '../../context/types.js';
import { tables } from '../../tables/tables.js';
import { decodeSettings } from '../../service/service-settings.js';
import { Staff } from '../../service/staff.js';

/** Milliseconds that people have for setting up a second factor once it is required. */
export const grace = 7 * 24 * 3_600_000;

/** `until`: from when on nobody logs in without it. */
export type Requirement = { readonly isRequired: boolean; readonly until: Time };

/** What `requirementFor` needs to read. */
export const policyReads = () => [{ key: tables.settings.key() }, { key: tables.staff.key() }];

/** Whether the service requires a second factor of an account. New accounts have the same days of grace. */
export function requirementFor(
  account: { readonly id: string; readonly createTime: Time },
  [settings, staff]: readonly (readonly Entry[] | undefined)[],
): Requirement {
  const { secondFactor, secondFactorTime } = decodeSettings(settings?.[0]);
  const runsService = Staff.from(staff?.[0]).roleOf(account.id) !== undefined;
  return {
    isRequired: isFor(secondFactor, runsService),
    until: Math.max(secondFactorTime, account.createTime) + grace,
  };
}

function isFor(setting: ServiceSettings['secondFactor'], runsService: boolean): boolean {
  return setting === 'everybody' || (setting === 'administrators' && runsService);
}
