import * as api from '../../api/holdfast/v1/admin_pb.js';
import { ConversationKind } from '../../api/holdfast/v1/conversation_pb.js';
import { decodePlain, ifSet } from '../../wire/decode-plain.js';
import { accountStates, serviceRoles, suspensionCauses } from '../../wire/service-names.js';
import type {
  AuditEntry,
  ManagedAccount,
  ManagedGroup,
  ServiceInvitation,
  ServiceReport,
  ServiceRole,
  ServiceSettings,
  Suspension,
} from '../types.js';
import { decodeMember } from './decode-group.js';
import { decodeReports } from './decode-reports.js';
import { decodeTime } from './decode-time.js';
import { decodeAccount } from './decode.js';
import { pick, pickIfSet } from './pick.js';
import { requiredField } from './required-field.js';

// Converts what only administrators see from the API's types to the client's.

export function decodeServiceRole({ role }: { readonly role: api.ServiceRole }): ServiceRole {
  return serviceRoles.nameOf(role) ?? 'member';
}

export function decodeManagedAccount(response: {
  readonly account?: api.ManagedAccount | undefined;
}): ManagedAccount {
  const managed = requiredField(response.account);
  return {
    ...decodeAccount(requiredField(managed.account)),
    role: decodeServiceRole(managed),
    state: accountStates.nameOf(managed.state) ?? 'active',
    ...pick(managed, 'silenced', 'withoutPassword', 'secondFactor'),
    ...(managed.suspension && { suspension: decodeSuspension(managed.suspension) }),
  };
}

function decodeSuspension({ provider, cause, createTime }: api.Suspension): Suspension {
  return {
    provider,
    cause: suspensionCauses.nameOf(cause) ?? 'token_refused',
    createTime: decodeTime(createTime),
  };
}

export function decodeServiceSettings(settings: api.ServiceSettings | undefined): ServiceSettings {
  return decodePlain(api.ServiceSettingsSchema, settings, {
    registration: 'open',
    invitationDays: 0,
    invitationUses: 0,
    logDays: 0,
    secondFactor: 'optional',
    secondFactorTime: 0,
  });
}

export function decodeServiceInvitation(invitation: api.ServiceInvitation): ServiceInvitation {
  return decodePlain(api.ServiceInvitationSchema, invitation, {
    createTime: 0,
    expireTime: 0,
    groupIds: ifSet,
    role: 'member',
  });
}

export function decodeManagedGroup(group: api.ManagedGroup): ManagedGroup {
  return decodePlain(api.ManagedGroupSchema, group, {
    createTime: 0,
    readOnly: ifSet,
    orphaned: ifSet,
    open: ifSet,
    preview: ifSet,
  });
}

export function decodeServiceReport(report: api.ServiceReport): ServiceReport | undefined {
  if (!report.sender) return undefined;
  return {
    ...pick(report, 'conversationId', 'seq', 'text', 'senderSilenced', 'createTime'),
    ...pickIfSet(report, 'editTime', 'urgent'),
    sender: decodeMember(report.sender),
    groupTitle: report.kind === ConversationKind.GROUP ? report.groupTitle : undefined,
    reports: decodeReports(report.reports),
  };
}

export function decodeAuditEntry(entry: api.AuditEntry): AuditEntry {
  return decodePlain(api.AuditEntrySchema, entry, { time: 0, by: 'nobody' });
}
