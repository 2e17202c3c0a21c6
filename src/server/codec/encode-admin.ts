import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type {
  AuditEntrySchema,
  ManagedAccountSchema,
  ServiceInvitationSchema,
  ServiceReportSchema,
  ServiceSettingsSchema,
  ServiceSetupSchema,
} from '../../api/holdfast/v1/admin_pb.js';
import { ConversationKind } from '../../api/holdfast/v1/conversation_pb.js';
import type {
  AuditEntry,
  ManagedAccount,
  ServiceInvitation,
  ServiceReport,
  ServiceSettings,
} from '../../chat/context/types.js';
import type { ServiceSetup } from '../../model/service-setup.js';
import { layouts } from '../../wire/layouts.js';
import {
  accountStates,
  auditActors,
  registrations,
  secondFactorRules,
  serviceRoles,
  suspensionCauses,
} from '../../wire/service-names.js';
import { encodeMember, encodeReports } from './encode-group.js';
import { encodeAccount } from './encode.js';

// Converts what only administrators see from the domain's types to the API's.

export function encodeManagedAccount(account: ManagedAccount): MessageInitShape<typeof ManagedAccountSchema> {
  const { role, state, silenced, withoutPassword, secondFactor, suspension } = account;
  return {
    account: encodeAccount(account),
    role: serviceRoles.valueOf(role),
    state: accountStates.valueOf(state),
    silenced,
    withoutPassword,
    secondFactor,
    ...(suspension && {
      suspension: {
        provider: suspension.provider,
        cause: suspensionCauses.valueOf(suspension.cause),
        createTime: timestampFromMs(suspension.createTime),
      },
    }),
  };
}

export function encodeServiceSettings(
  settings: ServiceSettings,
): MessageInitShape<typeof ServiceSettingsSchema> {
  const { registration, secondFactor, secondFactorTime: time, ...numbers } = settings;
  return {
    ...numbers,
    registration: registrations.valueOf(registration),
    secondFactor: secondFactorRules.valueOf(secondFactor),
    ...(time > 0 && { secondFactorTime: timestampFromMs(time) }),
  };
}

export function encodeServiceSetup(setup: ServiceSetup): MessageInitShape<typeof ServiceSetupSchema> {
  const { name = '', defaultLayout, defaultGroups } = setup;
  return { name, defaultLayout: layouts.valueOf(defaultLayout), defaultGroups: [...defaultGroups] };
}

export function encodeServiceInvitation({
  createTime,
  expireTime,
  role,
  groupIds = [],
  ...invitation
}: ServiceInvitation): MessageInitShape<typeof ServiceInvitationSchema> {
  return {
    ...invitation,
    groupIds: [...groupIds],
    createTime: timestampFromMs(createTime),
    expireTime: timestampFromMs(expireTime),
    role: serviceRoles.valueOf(role),
  };
}

export function encodeAuditEntry({
  number,
  time,
  by,
  ...entry
}: AuditEntry): MessageInitShape<typeof AuditEntrySchema> {
  return { ...entry, number: BigInt(number), time: timestampFromMs(time), by: auditActors.valueOf(by) };
}

export function encodeServiceReport({
  seq,
  sender,
  createTime,
  editTime,
  groupTitle,
  reports,
  ...report
}: ServiceReport): MessageInitShape<typeof ServiceReportSchema> {
  return {
    ...report,
    seq: BigInt(seq),
    sender: encodeMember(sender),
    createTime: timestampFromMs(createTime),
    ...(editTime !== undefined && { editTime: timestampFromMs(editTime) }),
    kind: groupTitle === undefined ? ConversationKind.DIRECT : ConversationKind.GROUP,
    groupTitle: groupTitle ?? '',
    reports: encodeReports(reports),
  };
}
