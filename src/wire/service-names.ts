import { RegistrationSchema } from '../api/holdfast/v1/account_pb.js';
import {
  AccountStateSchema,
  SecondFactorRuleSchema,
  ServiceRoleSchema,
  SuspensionCause,
} from '../api/holdfast/v1/admin_pb.js';
import type { Suspension } from '../model/types.js';
import { Names, namesOf } from './enum-names.js';

// Like names.ts, for the parts of the API that only administrators use.

export const serviceRoles = namesOf(ServiceRoleSchema);

export const registrations = namesOf(RegistrationSchema);

export const accountStates = namesOf(AccountStateSchema);

export const suspensionCauses = new Names<Suspension['cause'], SuspensionCause>({
  token_refused: SuspensionCause.TOKEN_REFUSED,
  logout: SuspensionCause.LOGOUT,
  not_admitted: SuspensionCause.NOT_ADMITTED,
});

export const secondFactorRules = namesOf(SecondFactorRuleSchema);
