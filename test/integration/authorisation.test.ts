import { readdirSync } from 'node:fs';
import { Code, createClient, type CallOptions, type Transport } from '@connectrpc/connect';
import { Http2SessionManager, createConnectTransport, createGrpcTransport } from '@connectrpc/connect-node';
import { fromBinary, type DescMethod, type DescService } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { pino } from 'pino';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { PagingProvider } from '../../src/api/holdfast/v1/paging_provider_pb.js';
import type { ExchangeResponse } from '../../src/api/holdfast/v1/stream_pb.js';
import type { ServiceRole } from '../../src/chat/context/types.js';
import { ChatError, knownReasons } from '../../src/chat/errors/chat-error.js';
import type { Chat } from '../../src/features/create-chat.js';
import { machineClock } from '../../src/node/clock/machine-clock.js';
import { ServiceClock } from '../../src/node/clock/service-clock.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { TunnelRelay } from '../../src/node/detours/tunnel-relay.js';
import { GrpcServer } from '../../src/transport/grpc/grpc-server.js';
import { WebFiles } from '../../src/transport/http/web-files.js';
import { WebServer } from '../../src/transport/http/web-server.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import { nodeRoutes, routes } from '../../src/server/routes.js';
import { Refusal } from '../../src/rpc/refusal.js';
import { RequestLog } from '../../src/rpc/request-log.js';
import { requireValidUtf8 } from '../../src/rpc/strict-utf8.js';
import { password, refusalOf } from '../testkit/client/api-client.js';
import { openApi } from '../testkit/client/openapi.js';
import {
  RawExchange,
  frameOf,
  type ExchangeTarget,
  type exchangeTransports,
} from '../testkit/client/raw-exchange.js';
import { operator } from '../testkit/domain/admin.js';
import { createEncrypted, setUpEncryption } from '../testkit/domain/encryption.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { accessWith } from '../testkit/network/peer-access.js';

const secret = 'what the nodes share';
/** Anybody can send these, so every caller does. */
const asNode = { 'holdfast-sender': 'n1', 'holdfast-node': 'node1', 'holdfast-cluster': 'c1' };
const day = 24 * 60 * 60 * 1_000;
const said = 'only between ann and ben';

/** Who may call. `former`: has the name, but not the account, of one who was in the conversation. */
type Who =
  | 'nobody'
  | 'malformed'
  | 'expired'
  | 'revoked'
  | 'deleted'
  | 'node'
  | 'former'
  | 'other'
  | 'member';

type World = {
  readonly authorization: Readonly<Record<Who, string | undefined>>;
  /** Of ann's: with one who has gone, and with one who is there. */
  readonly conversations: Readonly<Record<'closed' | 'open' | 'group' | 'encrypted', string>>;
  readonly annsId: string;
  readonly annsSession: string;
  /** Of a message in each conversation, by conversation id. */
  readonly files: ReadonlyMap<string, { readonly fileId: string; readonly seq: bigint }>;
  readonly transports: Readonly<Record<'grpc' | 'web', Transport>>;
  readonly ports: ExchangeTarget;
  readonly chat: Chat;
  /** The time on the chat's clock. */
  readonly now: number;
  /** All that ann has. */
  readonly annsView: () => Promise<unknown>;
};

const noToken = {
  nobody: 'Unauthenticated TOKEN_MISSING',
  malformed: 'Unauthenticated TOKEN_MALFORMED',
  expired: 'Unauthenticated SESSION_EXPIRED',
  revoked: 'Unauthenticated SESSION_ENDED',
  deleted: 'Unauthenticated SESSION_ENDED',
  // It opens nothing but what is between nodes.
  node: 'Unauthenticated TOKEN_MALFORMED',
};
/** Who may come last: what they do is done. */
const callers = [...(Object.keys(noToken) as Who[]), 'former', 'other', 'member'] as const;
const everybody = Object.fromEntries(callers.map((who) => [who, 'OK'])) as Record<Who, string>;
const everyoneBut = (outcome: string) =>
  Object.fromEntries(callers.map((who) => [who, outcome])) as Record<Who, string>;
/** What is the caller's own, or everyone's. */
const loggedIn: Record<Who, string> = { ...noToken, former: 'OK', other: 'OK', member: 'OK' };
/** For everybody who is logged in, with this outcome. */
const loggedInBut = (outcome: string): Record<Who, string> => ({
  ...noToken,
  former: outcome,
  other: outcome,
  member: outcome,
});
/** What belongs to the conversation's members, or to a group's. */
const members: Record<Who, string> = {
  ...loggedIn,
  former: 'NotFound CONVERSATION_NOT_FOUND',
  other: 'NotFound CONVERSATION_NOT_FOUND',
};
/** What is for those who run the service, as ann does. */
const staff: Record<Who, string> = {
  ...loggedIn,
  former: 'PermissionDenied ADMINISTRATORS_ONLY',
  other: 'PermissionDenied ADMINISTRATORS_ONLY',
};
const malformed = 'Unauthenticated TOKEN_MALFORMED';
const ended = 'NotFound INVITATION_ENDED';
const serviceEnded = 'NotFound SERVICE_INVITATION_ENDED';
const nodes = {
  ...(Object.fromEntries(callers.map((who) => [who, malformed])) as Record<Who, string>),
  node: 'OK',
};

const noFile = 'NotFound FILE_NOT_FOUND';
/** Who can read the message with the file. */
const fileReaders = { ...loggedIn, former: noFile, other: noFile };
/** Nobody has this file. */
const fileOwners = { ...fileReaders, member: noFile };

function fileIn({ files }: World, conversationId: string): object {
  return { place: { conversationId, ...files.get(conversationId) } };
}

type Rule = {
  readonly may: Record<Who, string>;
  readonly request?: (world: World, conversationId: string) => object;
  /** It is about a group, and ann owns it. */
  readonly group?: true;
  /** Whoever may do it can't call again after it, or not about the same message. */
  readonly once?: true;
};

const inside = (value: string) => ({ case: 'conversationId' as const, value });
let made = 0;

const aboutNoBot: Rule = {
  may: { ...members, member: 'NotFound BOT_NOT_FOUND' },
  group: true,
  request: (_, conversationId) => ({ conversationId, name: 'nobody' }),
};
const aboutNoHook: Rule = {
  may: { ...members, member: 'NotFound HOOK_NOT_FOUND' },
  group: true,
  request: (_, conversationId) => ({ conversationId }),
};

const aboutEncrypted: Rule = {
  may: members,
  request: ({ conversations }) => ({
    conversationId: conversations.encrypted,
    entry: { statement: 'next', signature: 'signed' },
  }),
};
/** Being signed in isn't enough, not even for ann, who has keys. */
const withoutProof: Rule = {
  may: loggedInBut('FailedPrecondition ENCRYPTION_DEVICE_UNAPPROVED'),
  request: ({ annsId }) => ({
    keyProof: 'guessed',
    secrets: '{}',
    inbox: 'history',
    accountId: annsId,
    signature: 'signed',
    device: { deviceId: 'phone', keys: '{}', fallbackKey: '{}' },
  }),
};

function aboutMonitors(member: string, fields: object = {}): Rule {
  return {
    may: { ...members, member },
    group: true,
    request: (_, conversationId) => ({ conversationId, ...fields }),
  };
}

function aboutThread(_: World, conversationId: string): object {
  return { conversationId, threadSeq: 2n, seq: 2n, seqs: [2n], title: 'Pumps' };
}

/** Every method, and who may call it. One that is missing here fails the test. */
const rules: Record<string, Rule> = {
  'holdfast.v1.StreamService.Exchange': {
    may: loggedIn,
    request: () => ({ method: 'holdfast.v1.SessionService/ListSessions' }),
  },
  'holdfast.v1.AccountService.CreateAccount': {
    may: everybody,
    request: () => ({ username: `new${(made += 1)}`, password }),
  },
  'holdfast.v1.SessionService.Login': { may: everybody, request: () => ({ username: 'ann', password }) },
  'holdfast.v1.SessionService.Logout': { may: loggedIn, once: true },
  'holdfast.v1.SessionService.ListSessions': { may: loggedIn },
  'holdfast.v1.SessionService.CreateOnCallToken': { may: loggedIn },
  'holdfast.v1.SessionService.RevokeSession': {
    may: loggedIn,
    request: ({ annsSession }) => ({ sessionId: annsSession }),
    once: true,
  },
  'holdfast.v1.SessionService.RevokeOtherSessions': { may: loggedIn },
  'holdfast.v1.SessionService.UpdateSession': {
    // It is the member's own.
    may: { ...loggedInBut('InvalidArgument SESSION_ID_INVALID'), member: 'OK' },
    request: ({ annsSession }) => ({ sessionId: annsSession, deviceName: 'mine', confirm: true }),
  },
  'holdfast.v1.AccountService.GetAccount': { may: loggedIn, request: () => ({ username: 'ann' }) },
  'holdfast.v1.AccountService.ListAccounts': { may: loggedIn },
  'holdfast.v1.AccountService.ChangePassword': {
    may: loggedIn,
    request: () => ({ oldPassword: password, newPassword: 'another one' }),
    once: true,
  },
  'holdfast.v1.AccountService.ConnectDirectory': {
    may: loggedInBut('FailedPrecondition DIRECTORY_OFF'),
    request: () => ({ username: 'ann', password }),
  },
  'holdfast.v1.AccountService.DeleteAccount': {
    may: loggedIn,
    request: () => ({ password }),
    once: true,
  },
  'holdfast.v1.AccountService.ExportAccount': { may: loggedIn },
  'holdfast.v1.AdminService.SetLegalHold': {
    may: staff,
    request: () => ({ subject: { case: 'username', value: 'sub' } }),
  },
  'holdfast.v1.BotAdminService.ListManagedBots': { may: staff },
  'holdfast.v1.BotAdminService.RevokeBotCredentials': {
    may: { ...staff, member: 'NotFound ACCOUNT_NOT_FOUND' },
  },
  'holdfast.v1.EmailInvitationService.ReadAddressList': { may: staff },
  'holdfast.v1.EmailInvitationService.InviteByEmail': { may: staff },
  'holdfast.v1.EmailInvitationService.ListInvitees': { may: staff },
  'holdfast.v1.EmailInvitationService.RevokeEmailInvitation': { may: staff },
  'holdfast.v1.EmailInvitationService.GetEmailInvitation': {
    may: everyoneBut('NotFound EMAIL_INVITATION_ENDED'),
  },
  'holdfast.v1.EmailInvitationService.AcceptEmailInvitation': {
    may: everyoneBut('NotFound EMAIL_INVITATION_ENDED'),
  },
  'holdfast.v1.DrillService.StartDrill': { may: staff, request: () => ({ id: 'one' }) },
  'holdfast.v1.DrillService.SetDrillSchedule': { may: staff },
  'holdfast.v1.DrillService.ListDrills': { may: staff },
  'holdfast.v1.DrillService.ListDrillResults': { may: { ...staff, member: 'NotFound DRILL_NOT_FOUND' } },
  'holdfast.v1.DrillService.GetPendingDrill': { may: loggedIn },
  'holdfast.v1.DrillService.AnswerDrill': { may: loggedIn },
  'holdfast.v1.MonitorService.ListHeartbeatMonitors': aboutMonitors('OK'),
  'holdfast.v1.MonitorService.CreateHeartbeatMonitor': aboutMonitors(
    'InvalidArgument HEARTBEAT_NAME_INVALID',
  ),
  'holdfast.v1.MonitorService.UpdateHeartbeatMonitor': aboutMonitors('NotFound HEARTBEAT_NOT_FOUND'),
  'holdfast.v1.MonitorService.ReplaceHeartbeatUrl': aboutMonitors('NotFound HEARTBEAT_NOT_FOUND'),
  'holdfast.v1.MonitorService.DeleteHeartbeatMonitor': aboutMonitors('OK'),
  'holdfast.v1.MonitorService.ListAlertSources': aboutMonitors('OK'),
  'holdfast.v1.MonitorService.ListMaintenanceWindows': aboutMonitors('OK'),
  'holdfast.v1.MonitorService.StartMaintenanceWindow': aboutMonitors(
    'InvalidArgument MAINTENANCE_ID_INVALID',
    { source: { kind: 1 } },
  ),
  'holdfast.v1.MonitorService.EndMaintenanceWindow': aboutMonitors('OK', { id: 'w' }),
  'holdfast.v1.IntegrationService.ListIntegrations': aboutMonitors('OK'),
  'holdfast.v1.IntegrationService.CreateIntegration': aboutMonitors('InvalidArgument BOT_NAME_INVALID'),
  'holdfast.v1.IntegrationService.UpdateIntegration': aboutMonitors('NotFound INTEGRATION_NOT_FOUND'),
  'holdfast.v1.IntegrationService.ReplaceIntegrationUrl': aboutMonitors('NotFound INTEGRATION_NOT_FOUND'),
  'holdfast.v1.IntegrationService.DeleteIntegration': aboutMonitors('OK'),
  'holdfast.v1.IntegrationService.PreviewAlertRules': aboutMonitors('NotFound INTEGRATION_NOT_FOUND'),
  'holdfast.v1.IntegrationService.GetJsonExample': aboutMonitors('NotFound INTEGRATION_NOT_FOUND'),
  'holdfast.v1.IntegrationService.TestIntegration': aboutMonitors('NotFound INTEGRATION_NOT_FOUND'),
  'holdfast.v1.BreakGlassService.ListBreakGlass': { may: staff },
  'holdfast.v1.BreakGlassService.SetBreakGlass': { may: staff, request: () => ({ username: 'ann' }) },
  'holdfast.v1.BreakGlassService.TestPasskey': { may: loggedInBut('PermissionDenied PASSKEY_REFUSED') },
  'holdfast.v1.ScimService.GetScimStatus': { may: staff },
  'holdfast.v1.ScimService.CreateScimToken': { may: staff },
  'holdfast.v1.ScimService.RevokeScimToken': { may: staff },
  'holdfast.v1.ScimService.MatchScimUser': {
    may: staff,
    request: () => ({ scimUserName: 'ann@example.org', username: 'ann' }),
  },
  'holdfast.v1.AdminService.ListLegalHolds': { may: staff },
  'holdfast.v1.ImportService.ImportPeople': { may: staff, request: () => ({ source: 'slack' }) },
  'holdfast.v1.ImportService.GetImported': {
    may: staff,
    request: () => ({ place: { source: 'slack', key: 'C1' } }),
  },
  ...Object.fromEntries(
    ['Group', 'File', 'Emoji', 'Messages', 'Changes', 'Members'].map((name) => [
      `holdfast.v1.ImportService.Import${name}`,
      { may: { ...staff, member: 'InvalidArgument IMPORT_INVALID' } },
    ]),
  ),
  'holdfast.v1.ImportJobService.GetImportJob': { may: staff },
  'holdfast.v1.ImportJobService.DeleteImportJob': { may: staff },
  'holdfast.v1.ImportJobService.CreateImportJob': {
    may: staff,
    request: () => ({ id: 'job', fileName: 'export.zip', size: 1n }),
  },
  ...Object.fromEntries(
    ['GetImportReport', 'RunImportJob', 'CancelImportJob'].map((name) => [
      `holdfast.v1.ImportJobService.${name}`,
      { may: { ...staff, member: 'NotFound IMPORT_JOB_NOT_FOUND' } },
    ]),
  ),
  'holdfast.v1.AdminService.ArchiveGroup': {
    may: { ...staff, member: 'NotFound GROUP_NOT_FOUND' },
    request: () => ({ group: { case: 'handle', value: 'nothing' } }),
  },
  'holdfast.v1.AdminService.SetGroupPreview': {
    may: { ...staff, member: 'NotFound GROUP_NOT_FOUND' },
    request: () => ({ group: { case: 'handle', value: 'nothing' } }),
  },
  'holdfast.v1.AdminService.AssignGroupOwner': {
    may: { ...staff, member: 'NotFound GROUP_NOT_FOUND' },
    request: () => ({ group: { case: 'handle', value: 'nothing' } }),
  },
  'holdfast.v1.AdminService.SetGroupRetention': {
    may: { ...staff, member: 'NotFound GROUP_NOT_FOUND' },
    request: () => ({ group: { case: 'handle', value: 'nothing' } }),
  },
  'holdfast.v1.AdminService.ExportManagedAccount': { may: staff, request: () => ({ username: 'sub' }) },
  'holdfast.v1.PeopleService.SetProfile': { may: loggedIn, request: () => ({ displayName: 'Somebody' }) },
  'holdfast.v1.PeopleService.GetProfiles': { may: loggedIn },
  'holdfast.v1.PeopleService.FindPeople': { may: loggedIn, request: () => ({ text: 'ann' }) },
  'holdfast.v1.AccountService.GetRegistration': { may: everybody },
  'holdfast.v1.AccountService.ResetPassword': {
    may: Object.fromEntries(callers.map((who) => [who, 'NotFound RESET_ENDED'])) as Record<Who, string>,
    request: () => ({ code: `${'A'.repeat(22)}.${'A'.repeat(22)}`, newPassword: password }),
  },
  'holdfast.v1.AdminService.SilenceAccount': {
    may: staff,
    request: () => ({ username: 'sub', silenced: true }),
  },
  'holdfast.v1.AdminService.EraseMessages': {
    may: staff,
    request: (_, conversationId) => ({ conversationId, seqs: [1n] }),
    once: true,
  },
  'holdfast.v1.AdminService.ListServiceReports': { may: staff },
  'holdfast.v1.AdminService.DismissServiceReport': {
    may: staff,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.AdminService.AcceptServiceInvitation': {
    may: { ...loggedIn, former: serviceEnded, other: serviceEnded, member: serviceEnded },
    request: () => ({ invitation: 'A'.repeat(22) }),
  },
  'holdfast.v1.AdminService.SetLogLevel': {
    may: { ...staff, member: 'InvalidArgument LOG_LEVEL_INVALID' },
  },
  'holdfast.v1.AdminService.ConfirmDate': { may: { ...staff, member: 'FailedPrecondition DATE_DIFFERS' } },
  'holdfast.v1.AdminService.SendTestMail': {
    may: { ...staff, member: 'FailedPrecondition MAIL_OFF' },
  },
  'holdfast.v1.AdminService.OpenSystemChannel': { may: staff },
  // A real page would change what Ann sees while later methods are checked.
  'holdfast.v1.AdminService.SendTestAlert': {
    may: { ...staff, member: 'InvalidArgument CLIENT_MESSAGE_ID_INVALID' },
  },
  'holdfast.v1.AdminService.GetOverview': { may: staff },
  'holdfast.v1.AdminService.GetLastBackup': { may: staff },
  'holdfast.v1.AdminService.NoteBackup': { may: staff },
  'holdfast.v1.AdminService.CreateResetLink': { may: staff, request: () => ({ username: 'sub' }) },
  'holdfast.v1.AdminService.GetServiceSetup': { may: staff },
  'holdfast.v1.AdminService.UpdateServiceSetup': { may: staff, request: () => ({ name: 'Acme' }) },
  'holdfast.v1.AdminService.GetServiceSettings': { may: staff },
  'holdfast.v1.AdminService.UpdateServiceSettings': {
    may: staff,
    request: () => ({ settings: { logDays: 100 } }),
  },
  'holdfast.v1.AdminService.CreateServiceInvitation': { may: staff },
  'holdfast.v1.AdminService.ListServiceInvitations': { may: staff },
  'holdfast.v1.AdminService.RevokeServiceInvitation': {
    may: staff,
    request: () => ({ invitationId: 'A'.repeat(22) }),
  },
  'holdfast.v1.AdminService.ListAuditLog': { may: staff },
  'holdfast.v1.PeopleService.SignalPresence': { may: loggedIn },
  'holdfast.v1.PeopleService.GetPresence': { may: loggedIn },
  'holdfast.v1.PeopleService.GetPrivacy': { may: loggedIn },
  'holdfast.v1.PeopleService.SetPrivacy': { may: loggedIn, request: () => ({ hideTyping: true }) },
  'holdfast.v1.MessageService.SignalTyping': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.AdminService.GetServiceRole': { may: loggedIn },
  'holdfast.v1.AdminService.SetServiceRole': {
    may: staff,
    request: () => ({ username: 'sub', role: 4 }),
  },
  'holdfast.v1.AdminService.ListManagedAccounts': { may: staff },
  'holdfast.v1.AdminService.ListManagedGroups': { may: staff },
  'holdfast.v1.AdminService.AddAccount': {
    may: staff,
    request: () => ({ username: `new${(made += 1)}`, password }),
  },
  'holdfast.v1.AdminService.DisableAccount': { may: staff, request: () => ({ username: 'sub' }) },
  'holdfast.v1.AdminService.EnableAccount': { may: staff, request: () => ({ username: 'sub' }) },
  'holdfast.v1.AdminService.EndSessions': { may: staff, request: () => ({ username: 'sub' }) },
  'holdfast.v1.AdminService.RemoveAccount': {
    may: staff,
    request: () => ({ username: 'sub' }),
    once: true,
  },
  'holdfast.v1.AdminService.ReleaseUsername': {
    may: { ...staff, member: 'FailedPrecondition ACCOUNT_NOT_DELETED' },
    request: () => ({ username: 'sub' }),
  },
  'holdfast.v1.PeopleService.Block': { may: loggedIn, request: () => ({ username: 'cat' }) },
  'holdfast.v1.PeopleService.Unblock': { may: loggedIn, request: () => ({ username: 'cat' }) },
  'holdfast.v1.PeopleService.ListBlocked': { may: loggedIn },
  'holdfast.v1.ConversationService.ListConversations': { may: loggedIn },
  'holdfast.v1.ConversationService.MarkRead': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.PersonalService.MarkAllRead': { may: loggedIn },
  'holdfast.v1.PersonalService.MarkUnread': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.PersonalService.SetSection': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.ScheduledService.ScheduleMessage': {
    may: members,
    request: (_, value) => ({
      id: 'later',
      target: { case: 'conversationId', value },
      text: 'later',
      sendTime: { seconds: 1_730_000_000n },
    }),
  },
  'holdfast.v1.ScheduledService.UpdateScheduled': {
    may: loggedInBut('NotFound SCHEDULED_NOT_FOUND'),
    request: () => ({ id: 'none', now: true }),
  },
  'holdfast.v1.ScheduledService.CancelScheduled': { may: loggedIn, request: () => ({ id: 'none' }) },
  'holdfast.v1.ScheduledService.ListScheduled': { may: loggedIn },
  'holdfast.v1.ReminderService.SetReminder': {
    may: { ...members, member: 'NotFound MESSAGE_NOT_FOUND' },
    request: (_, conversationId) => ({ conversationId, seq: 9_999n }),
  },
  'holdfast.v1.ReminderService.SetTextReminder': {
    may: loggedIn,
    request: ({ now }) => ({ id: 'milk', text: 'Buy milk', remindTime: timestampFromMs(now + day) }),
  },
  'holdfast.v1.ReminderService.ListReminders': { may: loggedIn },
  'holdfast.v1.IncidentService.DeclareIncident': {
    may: loggedIn,
    request: () => ({ title: 'Down', visibility: 2, clientRequestId: 'r' }),
  },
  'holdfast.v1.IncidentService.ChangeIncident': {
    may: { ...members, member: 'NotFound INCIDENT_NOT_FOUND' },
    request: (_, conversationId) => ({ conversationId, clientRequestId: 'r' }),
  },
  'holdfast.v1.IncidentService.AttachAlert': {
    may: { ...members, member: 'NotFound INCIDENT_NOT_FOUND' },
    request: (_, conversationId) => ({ conversationId, alert: { conversationId, seq: 1n } }),
  },
  'holdfast.v1.IncidentService.MarkIncidentMessage': {
    may: { ...members, member: 'NotFound INCIDENT_NOT_FOUND' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, mark: 1 }),
  },
  'holdfast.v1.IncidentService.GetIncident': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.IncidentService.ListIncidentTimeline': {
    may: { ...members, member: 'NotFound INCIDENT_NOT_FOUND' },
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.IncidentService.ListIncidents': {
    may: members,
    request: (_, conversationId) => ({ alert: { conversationId, seq: 1n } }),
  },
  'holdfast.v1.NoticeService.ListNotices': { may: loggedIn },
  'holdfast.v1.NoticeService.DismissNotices': { may: loggedIn },
  'holdfast.v1.ReminderService.RemoveReminder': {
    may: loggedIn,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.InteractionService.PressButton': {
    may: { ...members, member: 'NotFound BUTTON_NOT_FOUND' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, buttonId: 'a', clientPressId: 'p' }),
  },
  'holdfast.v1.InteractionService.ListPresses': { may: loggedInBut('PermissionDenied BOTS_ONLY') },
  'holdfast.v1.InteractionService.ConfirmPresses': { may: loggedInBut('PermissionDenied BOTS_ONLY') },
  'holdfast.v1.InteractionService.PostEphemeral': { may: loggedInBut('PermissionDenied BOTS_ONLY') },
  'holdfast.v1.InteractionService.ReplaceEphemeral': { may: loggedInBut('PermissionDenied BOTS_ONLY') },
  'holdfast.v1.InteractionService.SetCommands': { may: loggedInBut('PermissionDenied BOTS_ONLY') },
  'holdfast.v1.InteractionService.ListEphemeral': { may: loggedIn },
  'holdfast.v1.InteractionService.DismissEphemeral': { may: loggedIn },
  'holdfast.v1.InteractionService.ListCommands': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.EncryptionService.GetEncryption': { may: loggedIn },
  'holdfast.v1.EncryptionService.SetEncryptionPolicy': { may: staff, request: () => ({ allowed: true }) },
  'holdfast.v1.EncryptionService.PutIdentity': { may: loggedInBut('InvalidArgument ENCRYPTION_INVALID') },
  ...Object.fromEntries(
    [
      'PutSecrets',
      'PutDehydratedDevice',
      'DeleteInboxItems',
      'PutBackupKeys',
      'PutSignature',
      'PutTrust',
      'PutDevice',
    ].map((name) => [`holdfast.v1.EncryptionService.${name}`, withoutProof]),
  ),
  'holdfast.v1.EncryptionService.GetKeys': { may: loggedIn, request: () => ({ usernames: ['ann'] }) },
  'holdfast.v1.EncryptionService.GetTrust': { may: loggedIn, request: () => ({ identityId: 'one' }) },
  'holdfast.v1.EncryptionService.AdvanceDevice': { may: loggedInBut('InvalidArgument ENCRYPTION_INVALID') },
  'holdfast.v1.EncryptionService.ListInbox': { may: loggedIn, request: () => ({ inbox: 'history' }) },
  'holdfast.v1.EncryptionService.ListBackupKeys': { ...aboutEncrypted, may: loggedIn },
  'holdfast.v1.EncryptionService.SendToInboxes': aboutEncrypted,
  'holdfast.v1.EncryptionService.GetRoster': aboutEncrypted,
  'holdfast.v1.EncryptionService.AppendToRoster': {
    ...aboutEncrypted,
    may: { ...members, member: 'FailedPrecondition ENCRYPTION_OUTDATED' },
  },
  'holdfast.v1.EncryptionService.CreateEncryptedConversation': {
    may: { ...loggedInBut('FailedPrecondition ENCRYPTION_KEYS_MISSING'), member: 'OK' },
    request: () => ({ title: 'Ours', entry: { statement: `${(made += 1)}`, signature: 'signed' } }),
  },
  'holdfast.v1.EmojiService.AddEmoji': { may: loggedInBut('InvalidArgument EMOJI_NAME_INVALID') },
  'holdfast.v1.EmojiService.ListEmoji': { may: loggedIn },
  'holdfast.v1.EmojiService.RemoveEmoji': { may: loggedIn, request: () => ({ name: 'none' }) },
  'holdfast.v1.CallService.GetCallSettings': { may: loggedIn },
  'holdfast.v1.CallService.SignalCall': {
    may: members,
    request: (_, conversationId) => ({ signal: { conversationId, content: '{}' } }),
  },
  'holdfast.v1.CallService.RecordCall': {
    may: { ...members, member: 'FailedPrecondition NOT_A_GROUP' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.CallService.RingMember': {
    may: { ...members, member: 'FailedPrecondition NOT_A_GROUP' },
    request: (_, conversationId) => ({ conversationId, username: 'nobody' }),
  },
  'holdfast.v1.PreviewService.GetLinkPreview': { may: loggedInBut('FailedPrecondition LINK_PREVIEWS_OFF') },
  'holdfast.v1.PersonalService.SaveDraft': {
    may: members,
    request: (_, conversationId) => ({ conversationId, text: 'I think' }),
  },
  'holdfast.v1.PersonalService.ListDrafts': { may: loggedIn },
  'holdfast.v1.PushService.GetPush': { may: loggedIn },
  'holdfast.v1.PushService.SetPushSubscription': { may: loggedInBut('FailedPrecondition PUSH_OFF') },
  'holdfast.v1.PushService.RemovePushSubscription': { may: loggedIn },
  'holdfast.v1.SecurityService.GetSecurity': { may: loggedIn },
  'holdfast.v1.SecurityService.StartProof': { may: loggedIn },
  'holdfast.v1.SecurityService.Prove': {
    may: loggedIn,
    request: () => ({ proof: { case: 'password', value: password } }),
  },
  'holdfast.v1.SecurityService.StartCodes': { may: loggedIn },
  'holdfast.v1.SecurityService.ConfirmCodes': { may: loggedInBut('FailedPrecondition SETUP_TOO_OLD') },
  'holdfast.v1.SecurityService.RemoveCodes': { may: loggedIn },
  'holdfast.v1.SecurityService.RenewRecoveryCodes': { may: loggedIn },
  'holdfast.v1.SecurityService.StartPasskey': { may: loggedIn, request: () => ({ pageHost: 'localhost' }) },
  'holdfast.v1.SecurityService.AddPasskey': {
    may: loggedInBut('PermissionDenied PASSKEY_REFUSED'),
    request: () => ({ name: 'Phone', passkey: '{}' }),
  },
  'holdfast.v1.SecurityService.RenamePasskey': { may: loggedIn, request: () => ({ name: 'Phone' }) },
  'holdfast.v1.SecurityService.RemovePasskey': { may: loggedIn },
  'holdfast.v1.SecurityService.ForgetDevices': { may: loggedIn },
  'holdfast.v1.SecurityService.DismissReset': { may: loggedIn },
  'holdfast.v1.SecurityService.StartPasskeyLogin': {
    may: everybody,
    request: () => ({ pageHost: 'localhost' }),
  },
  'holdfast.v1.AdminService.ResetSecondFactor': { may: staff, request: () => ({ username: 'sub' }) },
  'holdfast.v1.MailServerService.GetMailServer': { may: staff },
  'holdfast.v1.MailServerService.SetMailServer': {
    may: { ...staff, member: 'InvalidArgument MAIL_HOST_INVALID' },
  },
  'holdfast.v1.MailServerService.RemoveMailServer': { may: staff },
  'holdfast.v1.PagingProviderService.ListPagingProviders': { may: staff },
  'holdfast.v1.PagingProviderService.SetPagingProvider': {
    may: { ...staff, member: 'InvalidArgument PAGING_URL_INVALID' },
    request: () => ({ provider: PagingProvider.NTFY }),
  },
  'holdfast.v1.PagingProviderService.RemovePagingProvider': {
    may: staff,
    request: () => ({ provider: PagingProvider.NTFY }),
  },
  'holdfast.v1.PasswordResetService.GetPasswordReset': { may: everybody },
  'holdfast.v1.PasswordResetService.SetPasswordReset': { may: staff, request: () => ({ enabled: true }) },
  'holdfast.v1.PasswordResetService.RequestPasswordReset': {
    may: everyoneBut('FailedPrecondition RESET_BY_EMAIL_OFF'),
    request: () => ({ account: 'ann' }),
  },
  'holdfast.v1.MailService.GetMail': { may: loggedIn },
  'holdfast.v1.MailService.SetMail': { may: loggedInBut('FailedPrecondition MAIL_OFF') },
  'holdfast.v1.MailService.ConfirmMail': { may: loggedInBut('InvalidArgument MAIL_CODE_WRONG') },
  'holdfast.v1.MailService.RemoveMail': { may: loggedIn },
  'holdfast.v1.ContactService.GetContacts': { may: loggedIn },
  'holdfast.v1.ContactService.AddContactMethod': { may: loggedInBut('FailedPrecondition CONTACT_KIND_OFF') },
  'holdfast.v1.ContactService.SendContactCode': { may: loggedInBut('NotFound CONTACT_NOT_FOUND') },
  'holdfast.v1.ContactService.VerifyContactMethod': { may: loggedInBut('NotFound CONTACT_NOT_FOUND') },
  'holdfast.v1.ContactService.UpdateContacts': { may: loggedIn },
  'holdfast.v1.ContactService.TestContactMethod': { may: loggedInBut('NotFound CONTACT_NOT_FOUND') },
  'holdfast.v1.ContactService.RemoveContactMethod': { may: loggedIn },
  'holdfast.v1.ContactService.GetPaging': { may: staff },
  'holdfast.v1.ContactService.UpdatePaging': { may: staff },
  'holdfast.v1.BotService.CreateBot': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId, name: `bot${(made += 1)}` }),
  },
  'holdfast.v1.BotService.ListBots': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.BotService.UpdateBot': aboutNoBot,
  'holdfast.v1.BotService.AddBot': {
    ...aboutNoBot,
    may: { ...members, member: 'NotFound BOT_NOT_AVAILABLE' },
  },
  'holdfast.v1.BotService.ListAvailableBots': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.BotService.RemoveBot': aboutNoBot,
  'holdfast.v1.BotService.CreateBotToken': aboutNoBot,
  'holdfast.v1.BotService.RevokeBotToken': aboutNoBot,
  'holdfast.v1.BotService.CreateHook': aboutNoBot,
  'holdfast.v1.BotService.DeleteHook': aboutNoHook,
  'holdfast.v1.BotService.ResumeHook': aboutNoHook,
  ...Object.fromEntries(
    ['ListAnswers', 'ListThreads', 'GetThreads', 'MarkThreadRead', 'FollowThread'].map((name) => [
      `holdfast.v1.ThreadService.${name}`,
      { may: members, group: true, request: aboutThread } as const,
    ]),
  ),
  'holdfast.v1.ThreadService.MoveMessage': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId, seq: 2n }),
  },
  'holdfast.v1.ThreadService.SetThreadTitle': { may: members, group: true, request: aboutThread },
  'holdfast.v1.QuietService.GetQuietHours': { may: loggedIn },
  'holdfast.v1.QuietService.UpdateQuietHours': { may: loggedIn },
  'holdfast.v1.SignInService.ListSignInWays': { may: everybody },
  'holdfast.v1.SignInService.BeginSignIn': { may: everyoneBut('FailedPrecondition SIGN_IN_ADDRESS_UNKNOWN') },
  'holdfast.v1.SignInService.FinishSignIn': { may: everyoneBut('FailedPrecondition SIGN_IN_ENDED') },
  'holdfast.v1.SignInService.BeginLink': { may: loggedInBut('FailedPrecondition SIGN_IN_ADDRESS_UNKNOWN') },
  'holdfast.v1.SignInService.FinishLink': { may: loggedInBut('FailedPrecondition SIGN_IN_ENDED') },
  'holdfast.v1.SignInService.ListLinks': { may: loggedIn },
  'holdfast.v1.SignInService.RemovePassword': { may: loggedInBut('PermissionDenied PASSKEY_REFUSED') },
  'holdfast.v1.SignInService.RemoveLink': { may: loggedIn },
  'holdfast.v1.SignInService.SetFirstPassword': {
    may: loggedInBut('FailedPrecondition PASSWORD_EXISTS'),
    request: () => ({ password: 'another one' }),
  },
  'holdfast.v1.ConversationService.GetConversation': {
    may: members,
    request: (_, id) => ({ target: inside(id) }),
    group: true,
  },
  'holdfast.v1.ConversationService.SetNotifications': {
    may: members,
    request: (_, conversationId) => ({ conversationId, level: 2 }),
  },
  'holdfast.v1.ConversationService.CreateGroup': { may: loggedIn, request: () => ({ title: 'Ours' }) },
  'holdfast.v1.ConversationService.UpdateGroup': {
    may: members,
    request: (_, conversationId) => ({ conversationId, title: 'Mine' }),
    group: true,
  },
  'holdfast.v1.ConversationService.DeleteGroup': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
    group: true,
    once: true,
  },
  'holdfast.v1.ConversationService.ListGroups': { may: loggedIn },
  'holdfast.v1.ConversationService.JoinGroup': {
    may: { ...loggedIn, former: 'NotFound GROUP_NOT_FOUND', other: 'NotFound GROUP_NOT_FOUND' },
    request: (_, id) => ({ target: inside(id) }),
    group: true,
  },
  'holdfast.v1.ConversationService.LeaveGroup': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
    group: true,
    once: true,
  },
  'holdfast.v1.ConversationService.AddMembers': {
    may: members,
    request: (_, conversationId) => ({ conversationId, usernames: ['cat'] }),
    group: true,
  },
  'holdfast.v1.ConversationService.RemoveMember': {
    may: members,
    request: (_, conversationId) => ({ conversationId, username: 'late', ban: true }),
    group: true,
  },
  'holdfast.v1.ConversationService.SetRole': {
    may: members,
    request: (_, conversationId) => ({ conversationId, username: 'cat', role: 2 }),
    group: true,
  },
  'holdfast.v1.ConversationService.ListMembers': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
    group: true,
  },
  'holdfast.v1.ConversationService.CreateInvitation': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
    group: true,
  },
  // Whoever has the code may see what it leads to.
  'holdfast.v1.ConversationService.GetInvitation': {
    may: { ...loggedIn, former: ended, other: ended, member: ended },
    request: () => ({ invitation: `g${'A'.repeat(22)}.${'A'.repeat(22)}` }),
  },
  'holdfast.v1.ConversationService.ListInvitations': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
    group: true,
  },
  'holdfast.v1.ConversationService.RevokeInvitation': {
    may: members,
    request: (_, conversationId) => ({ conversationId, invitationId: 'A'.repeat(22) }),
    group: true,
  },
  'holdfast.v1.ConversationService.ListReports': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
    group: true,
  },
  'holdfast.v1.ConversationService.DismissReport': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 2n }),
    group: true,
  },
  'holdfast.v1.MessageService.SendMessage': {
    may: members,
    request: (_, id) => ({ target: inside(id), text: 'mine', clientMessageId: 'new' }),
  },
  'holdfast.v1.MessageService.ListMessages': {
    may: members,
    request: (_, id) => ({ target: inside(id) }),
  },
  'holdfast.v1.MessageService.ListUnread': { may: loggedIn },
  'holdfast.v1.MessageService.DeleteMessages': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seqs: [1n], forEveryone: true }),
    once: true,
  },
  'holdfast.v1.MessageService.GetMessages': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seqs: [1n] }),
  },
  'holdfast.v1.MessageService.SearchMessages': {
    may: members,
    request: (_, conversationId) => ({ conversationId, query: said }),
  },
  'holdfast.v1.MessageService.EditMessage': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n, text: 'better', clientEditId: 'e' }),
  },
  'holdfast.v1.MessageService.ListVersions': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.MessageService.React': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n, emoji: '👍' }),
  },
  'holdfast.v1.MessageService.ListReaders': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.MessageService.ListReactions': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n, emoji: '👍' }),
  },
  'holdfast.v1.MessageService.Vote': {
    may: { ...members, member: 'FailedPrecondition NOT_A_POLL' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, optionId: 1 }),
  },
  'holdfast.v1.MessageService.ListVoters': {
    may: { ...members, member: 'FailedPrecondition NOT_A_POLL' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, optionId: 1 }),
  },
  'holdfast.v1.MessageService.ClosePoll': {
    may: { ...members, member: 'FailedPrecondition NOT_A_POLL' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.UrgentService.AcknowledgeMessage': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.UrgentService.CancelUrgent': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.UrgentService.ResolveUrgent': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.UrgentService.SnoozeUrgent': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, clientRequestId: 'r', seconds: 60 }),
  },
  'holdfast.v1.UrgentService.EscalateUrgent': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, clientRequestId: 'r' }),
  },
  'holdfast.v1.UrgentService.HandOverUrgent': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n, clientRequestId: 'r', to: 'ann' }),
  },
  'holdfast.v1.UrgentService.ListUnresolvedAlerts': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.UrgentService.ListAlertHistory': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.UrgentService.GetUrgent': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.UrgentService.ListUrgentTimeline': {
    may: { ...members, member: 'FailedPrecondition NOT_URGENT' },
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.UrgentService.ListPendingUrgent': { may: loggedIn },
  'holdfast.v1.UrgentService.PreviewUrgent': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.UrgentService.GetEscalationPolicy': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.UrgentService.ListEscalationPaths': { may: loggedIn },
  'holdfast.v1.UrgentService.ListSharedPolicies': { may: loggedIn },
  'holdfast.v1.UrgentService.SetSharedPolicy': { may: loggedInBut('InvalidArgument SHARED_POLICY_INVALID') },
  'holdfast.v1.UrgentService.DeleteSharedPolicy': {
    may: loggedInBut('InvalidArgument SHARED_POLICY_NAME_INVALID'),
  },
  'holdfast.v1.UrgentService.PreviewEscalationPolicy': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.UrgentService.SetEscalationPolicy': {
    may: members,
    group: true,
    request: (_, conversationId) => ({ conversationId, policy: {} }),
  },
  'holdfast.v1.MessageService.PinMessage': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.MessageService.ListPinned': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.PersonalService.SaveMessage': {
    may: members,
    request: (_, conversationId) => ({ conversationId, seq: 1n }),
  },
  'holdfast.v1.PersonalService.ListSaved': { may: loggedIn },
  'holdfast.v1.MessageService.ListChanges': {
    may: members,
    request: (_, conversationId) => ({ conversationId, after: 0n }),
  },
  // It is her own message.
  'holdfast.v1.MessageService.ReportMessage': {
    may: { ...members, member: 'FailedPrecondition OWN_MESSAGE_REPORTED' },
    request: (_, conversationId) => ({ conversationId, seq: 2n }),
    group: true,
  },
  'holdfast.v1.MessageService.Subscribe': {
    may: loggedIn,
    request: (_, conversationId) => ({ cursors: { [conversationId]: 0n } }),
  },
  'holdfast.v1.FileService.CreateFile': {
    may: loggedIn,
    request: () => ({ name: 'empty', clientFileId: `file${(made += 1)}` }),
  },
  'holdfast.v1.FileService.Upload': { may: fileOwners, request: () => ({ fileId: 'A'.repeat(22) }) },
  'holdfast.v1.FileService.DeleteFile': { may: fileOwners, request: () => ({ fileId: 'A'.repeat(22) }) },
  'holdfast.v1.FileService.GetFile': { may: fileReaders, request: fileIn },
  'holdfast.v1.FileService.Download': { may: fileReaders, request: fileIn },
  'holdfast.v1.FileService.CreateFileLink': { may: fileReaders, request: fileIn },
  'holdfast.v1.FileService.ListFiles': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.ActivityService.ListActivity': { may: loggedIn },
  'holdfast.v1.ActivityService.ListKeywords': { may: loggedIn },
  'holdfast.v1.ActivityService.UpdateKeywords': { may: loggedIn },
  'holdfast.v1.PreferenceService.GetPreferences': { may: loggedIn },
  'holdfast.v1.PreferenceService.SetLayout': { may: loggedIn },
  'holdfast.v1.OnCallService.GetSchedule': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.GetOnCall': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.UpdateSchedule': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.DeleteSchedule': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.AddOverride': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.RemoveOverride': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.SwapShifts': { may: loggedInBut('NotFound SCHEDULE_NOT_FOUND') },
  'holdfast.v1.OnCallService.CreateSchedule': { may: loggedInBut('InvalidArgument TEAM_NAME_INVALID') },
  'holdfast.v1.OnCallService.PreviewSchedule': { may: loggedInBut('InvalidArgument TEAM_NAME_INVALID') },
  'holdfast.v1.OnCallService.ListSchedules': { may: loggedIn },
  'holdfast.v1.OnCallReportService.GetOnCallReport': { may: loggedIn },
  'holdfast.v1.OnCallService.GetOnCallSettings': { may: loggedIn },
  'holdfast.v1.OnCallService.SetShiftReminder': { may: loggedIn },
  'holdfast.v1.OnCallService.CreateCalendarFeed': { may: loggedIn },
  'holdfast.v1.OnCallService.RevokeCalendarFeed': { may: loggedIn },
  'holdfast.v1.TeamService.CreateTeam': {
    may: { ...staff, member: 'AlreadyExists TEAM_NAME_TAKEN' },
    request: () => ({ name: 'ann' }),
  },
  'holdfast.v1.TeamService.UpdateTeam': {
    may: { ...staff, member: 'NotFound TEAM_NOT_FOUND' },
    request: () => ({ name: 'oncall', change: 1 }),
  },
  'holdfast.v1.TeamService.DeleteTeam': {
    may: { ...staff, member: 'NotFound TEAM_NOT_FOUND' },
    request: () => ({ name: 'oncall' }),
  },
  'holdfast.v1.TeamService.ListTeams': { may: loggedIn },
  'holdfast.v1.TeamService.GetTeam': {
    may: loggedInBut('NotFound TEAM_NOT_FOUND'),
    request: () => ({ name: 'oncall' }),
  },
  'holdfast.v1.TeamService.ListAbsentMembers': {
    may: loggedInBut('NotFound TEAM_NOT_FOUND'),
    request: () => ({ name: 'oncall' }),
  },
  'holdfast.v1.TeamService.AddTeamToGroup': {
    may: loggedInBut('NotFound TEAM_NOT_FOUND'),
    request: () => ({ name: 'oncall' }),
  },
  'holdfast.v1.StickerService.AddSticker': {
    // Only a reader learns that the file is no sticker.
    may: { ...fileReaders, member: 'InvalidArgument FILE_KIND_INVALID' },
    request: fileIn,
  },
  'holdfast.v1.FolderService.ListFolders': { may: loggedIn },
  'holdfast.v1.FolderService.CreateFolder': { may: loggedIn, request: () => ({ name: 'Work' }) },
  'holdfast.v1.FolderService.UpdateFolder': { may: loggedInBut('NotFound FOLDER_NOT_FOUND') },
  'holdfast.v1.FolderService.DeleteFolder': { may: loggedIn },
  'holdfast.v1.FolderService.SetFolder': {
    may: members,
    request: (_, conversationId) => ({ conversationId }),
  },
  'holdfast.v1.StickerService.ListStickers': { may: loggedIn },
  'holdfast.v1.StickerService.RemoveSticker': { may: loggedIn, request: () => ({ stickerId: '00000001' }) },
  'holdfast.v1.ClusterService.GetStatus': { may: loggedIn },
  'holdfast.v1.ClusterService.Ping': { may: everybody },
  'holdfast.internal.v1.NodeService.GetNode': { may: nodes },
  'holdfast.internal.v1.NodeService.AskReadiness': { may: nodes },
  'holdfast.internal.v1.NodeService.Tunnel': { may: nodes },
  'holdfast.internal.v1.NodeService.GetCandidacy': { may: nodes },
  'holdfast.internal.v1.NodeService.Campaign': { may: nodes },
  'holdfast.internal.v1.NodeService.StayAside': { may: nodes },
  'holdfast.internal.v1.NodeService.ProbeRaftPort': { may: nodes },
  'holdfast.internal.v1.NodeService.Witness': { may: nodes },
  'holdfast.internal.v1.NodeService.ShareLive': { may: nodes },
  'holdfast.internal.v1.NodeService.StreamLive': { may: nodes },
  'holdfast.internal.v1.NodeService.CheckRows': { may: nodes },
  'holdfast.internal.v1.NodeService.TakePiece': { may: nodes },
  'holdfast.internal.v1.NodeService.ReadPiece': { may: nodes },
  'holdfast.internal.v1.NodeService.RemovePieces': { may: nodes },
  'holdfast.internal.v1.NodeService.SearchIndex': {
    may: nodes,
    request: () => ({
      query: JSON.stringify({ terms: [], has: [], conversations: [], limit: 1, revision: 0 }),
    }),
  },
  // It goes on only for who proves to know another secret, too (test/etcd-store/forwarding.test.ts).
  'holdfast.internal.v1.NodeService.Commit': { may: nodes, request: () => ({ nonce: Buffer.alloc(32) }) },
};

/** All services that the API's definition has, in whichever file. */
const services: DescService[] = [];

beforeAll(async () => {
  requireValidUtf8();
  const api = new URL('../../src/api/holdfast/', import.meta.url);
  for (const name of readdirSync(api, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('_pb.ts')) continue;
    const file = (await import(new URL(name, api).href)) as Record<string, { kind?: string }>;
    for (const one of Object.values(file)) if (one.kind === 'service') services.push(one as DescService);
  }
});

async function createWorld(): Promise<World> {
  const { chat, clock } = await startChat({ search: { index: directIndex() } });
  const login = async (username: string) => {
    const { token } = await chat.sessions.login({ username, password, deviceName: '' });
    return { token, caller: await chat.sessions.authenticate(token) };
  };
  for (const username of ['ann', 'ben', 'cat', 'eve', 'late', 'old', 'sub'])
    await chat.accounts.create({ username, password });
  // Of an account that does not log in again, as that would clear it away.
  const expired = await login('late');
  clock.now += 91 * day;
  const [ann, second] = [await login('ann'), await login('ann')];
  const [ben, eve, old] = [await login('ben'), await login('eve'), await login('old')];
  await chat.sessions.logout(second.caller);
  const say = async (username: string) => {
    const target = { username };
    const request = { target, text: said, clientMessageId: username, knownSeq: undefined };
    return (await chat.messages.send(ann.caller, request)).conversationId;
  };
  const closed = await say('ben');
  await chat.accounts.delete(old.caller, { password });
  await chat.accounts.delete(ben.caller, { password });
  await chat.accounts.create({ username: 'ben', password });
  const former = await login('ben');
  const open = await say('cat');
  for (const username of ['cat', 'ann'])
    await chat.administration.setRole(operator, { username, role: 'owner' });
  const group = await chat.groups.create(ann.caller, {
    title: 'Ann and Cat',
    usernames: ['cat'],
    clientGroupId: '',
  });
  await setUpEncryption(chat, ann.caller);
  const encrypted = await createEncrypted(chat, ann.caller, []);
  const inGroup = {
    target: { conversationId: group.id },
    text: said,
    clientMessageId: 'g',
    knownSeq: undefined,
  };
  await chat.messages.send(ann.caller, inGroup);

  const files = new Map<string, { fileId: string; seq: bigint }>();
  for (const conversationId of [open, group.id]) {
    const file = { name: said, size: 0, clientFileId: conversationId, keepDetails: false };
    const { id: fileId } = await chat.files.create(ann.caller, file);
    const letter = { ...inGroup, target: { conversationId }, text: '', clientMessageId: 'f' };
    const { seq } = await chat.messages.send(ann.caller, { ...letter, fileIds: [fileId] });
    files.set(conversationId, { fileId, seq: BigInt(seq) });
  }
  // Nobody can send anything there any more.
  files.set(closed, { fileId: 'A'.repeat(22), seq: 1n });

  const base = {
    chat,
    cluster: {
      status: () =>
        Promise.resolve({ nodeId: 'node1', nodes: [], faultsToleratedNow: 0, faultsToleratedMax: 0 }),
      node: () => Promise.resolve({ id: 'node1' }),
      ready: false,
      quotaBytes: 0,
      leaderChanges: 0,
      reports: { unindexedMessages: 0 },
      clock: new ServiceClock(machineClock(), true),
      identity: { nodeId: 'node1', clusterId: 'c1' },
      peerAccess: accessWith(secret),
      forwardingTarget: {
        commit: () => Promise.reject(new Error('nobody has proven anything')),
      },
      detours: { relay: new TunnelRelay({}) },
      rowCopies: { respond: () => Promise.resolve({ digest: new Uint8Array(), hasDamage: false }) },
      localChunks: {
        take: () => Promise.resolve(),
        removeHere: () => Promise.resolve(),
        async *readHere() {
          yield await Promise.resolve(Buffer.from('a'));
          return undefined;
        },
      },
    },
    addresses: { servers: [], webServers: [] },
    limits: new RequestLimits(defaultLimits, Date.now),
    isLocal: () => true,
  };
  const logger = pino({ level: 'silent' });
  const grpc = new GrpcServer([...routes, ...nodeRoutes], base, new RequestLog(logger));
  const web = new WebServer(routes, await WebFiles.load(), base, new RequestLog(logger), logger);
  onTestFinished(async () => {
    await Promise.all([grpc.close(0), web.close(0)]);
  });
  const baseUrl = `http://127.0.0.1:${await grpc.listen('127.0.0.1', 0)}`;
  const webUrl = `http://127.0.0.1:${await web.listen('127.0.0.1', 0)}`;
  const sessionManager = new Http2SessionManager(baseUrl);
  onTestFinished(() => sessionManager.abort());
  const all = { pageSize: 0, pageToken: '' };
  return {
    chat,
    now: clock.now,
    authorization: {
      nobody: undefined,
      malformed: 'Bearer something',
      expired: `Bearer ${expired.token}`,
      revoked: `Bearer ${second.token}`,
      deleted: `Bearer ${old.token}`,
      node: `Bearer ${secret}`,
      former: `Bearer ${former.token}`,
      other: `Bearer ${eve.token}`,
      member: `Bearer ${ann.token}`,
    },
    conversations: { closed, open, group: group.id, encrypted },
    annsId: ann.caller.accountId,
    annsSession: ann.caller.sessionId,
    files,
    ports: { address: new URL(baseUrl).host, webAddress: webUrl },
    transports: {
      grpc: createGrpcTransport({ baseUrl, sessionManager }),
      web: createConnectTransport({ baseUrl: webUrl, httpVersion: '1.1' }),
    },
    annsView: async () => [
      await chat.accounts.get('ann'),
      (await chat.sessions.list(ann.caller)).filter(({ current }) => current),
      await chat.conversations.list(ann.caller, { ...all, kinds: ['direct', 'group'] }),
      await chat.messages.list(ann.caller, {
        ...all,
        target: { conversationId: open },
        beforeSeq: undefined,
        afterSeq: undefined,
      }),
    ],
  };
}

async function* only(request: object) {
  yield await Promise.resolve(request);
}

type AnyCall = (request: object, options: CallOptions) => Promise<unknown> & AsyncIterable<unknown>;

/** What a call answers; of a stream, what it has caught up with. */
async function call(method: DescMethod, transport: Transport, request: object, who: string | undefined) {
  const client = createClient(method.parent, transport) as unknown as Record<string, AnyCall>;
  const stop = new AbortController();
  const options = {
    headers: who === undefined ? {} : { authorization: who, ...asNode },
    signal: stop.signal,
  };
  const isExchange = method.methodKind === 'bidi_streaming';
  const takesMany = isExchange || method.methodKind === 'client_streaming';
  const calling = client[method.localName]?.(takesMany ? only(request) : request, options);
  if (method.methodKind === 'unary' || method.methodKind === 'client_streaming') return calling;
  const events: unknown[] = [];
  if (isExchange) {
    for await (const answer of calling ?? []) {
      const { error } = answer as Partial<ExchangeResponse>;
      if (error)
        throw new Refusal(new ChatError(knownReasons.get(error.reason) ?? 'INTERNAL')).toConnectError();
      events.push(answer);
    }
    return events;
  }
  let heartbeats = 0;
  for await (const event of calling ?? []) {
    events.push(event);
    if ((event as { event?: { case: string } }).event?.case === 'heartbeat') heartbeats += 1;
    if (heartbeats === 2) break;
  }
  stop.abort();
  return events;
}

function toText(value: unknown): string {
  return JSON.stringify([value], (_, one: unknown) => (typeof one === 'bigint' ? Number(one) : one));
}

/** Only on the operator's socket or the peer port. */
const unserved = () =>
  services.filter(({ name }) =>
    [
      'AuthorityService',
      'BackupService',
      'CertificateService',
      'JoinService',
      'JoinTokenService',
      'LeadershipService',
      'MaintenanceService',
      'SecretService',
      'SupportService',
      'UpgradeService',
    ].includes(name),
  );
const served = () => services.filter((service) => !unserved().includes(service));

it('needs no token exactly where the API reference says so', () => {
  for (const [path, { post }] of Object.entries(openApi.paths)) {
    const rule = rules[path.slice(1).replace('/', '.')];
    expect(post.security?.length === 0, path).toBe(rule?.may.nobody !== noToken.nobody);
  }
});

it("serves nobody the methods for operators and for joining on the clients' ports", async () => {
  const { transports, authorization } = await createWorld();
  expect(unserved()).toHaveLength(10);
  for (const method of unserved().flatMap(({ methods }) => methods))
    for (const transport of [transports.grpc, transports.web])
      for (const who of callers)
        await expect(call(method, transport, {}, authorization[who])).rejects.toThrow('[unimplemented]');
});

it('lists every method of the API', () => {
  const methods = served().flatMap(({ methods }) => methods);
  const names = methods.map(({ parent, name }) => `${parent.typeName}.${name}`);
  expect(names.length).toBeGreaterThan(15);
  expect(Object.keys(rules).sort()).toEqual(names.sort());
});

async function checkCalls(protocol: 'grpc' | 'web') {
  const methods = served().flatMap((service) => service.methods);
  let world = await createWorld();
  for (const method of methods) {
    const name = `${method.parent.typeName}.${method.name}`;
    const { may, request, group, once = false } = rules[name] ?? { may: everybody };
    const before = await world.annsView();
    for (const who of callers) {
      const target = world.conversations[group ? 'group' : who === 'former' ? 'closed' : 'open'];
      let answer: unknown;
      const calling = call(
        method,
        world.transports[protocol],
        request?.(world, target) ?? {},
        world.authorization[who],
      ).then((given) => (answer = given));
      const outcome = (await refusalOf(calling)).replace('not refused', 'OK');
      // The protocol of the web port has no such streams.
      const isMissing = protocol === 'web' && /^(bidi|client)_streaming$/.test(method.methodKind);
      const isForNodes = protocol === 'web' && method.parent.name === 'NodeService';
      const unknown = `Unimplemented ${method.methodKind === 'unary' ? 'METHOD_UNKNOWN' : 'without a reason'}`;
      expect([name, who, outcome]).toEqual([name, who, isMissing || isForNodes ? unknown : may[who]]);
      if (who === 'member') continue;
      for (const hidden of [said, world.annsSession]) expect(toText(answer)).not.toContain(hidden);
      expect(await world.annsView()).toEqual(before);
    }
    if (once) world = await createWorld();
  }
}

it('lets nobody do over grpc but what they may', async () => checkCalls('grpc'));
it('lets nobody do over web but what they may', async () => checkCalls('web'));

/** Like `call`, with the status and the reason. */
async function callInExchange(exchange: RawExchange, method: DescMethod, request: object) {
  exchange.send(frameOf(1, method, { ...request }));
  const answers: unknown[] = [];
  for (;;) {
    const { error, body, more, closing } = await exchange.next(1);
    if (error) return { outcome: `${Code[error.code]} ${error.reason}`, answers, closing };
    answers.push(fromBinary(method.output, body));
    const heartbeats = answers.filter((one) => toText(one).includes('"case":"heartbeat"'));
    if (!more || heartbeats.length === 2) return { outcome: 'OK', answers, closing };
  }
}

async function checkExchange(transport: (typeof exchangeTransports)[number]) {
  let world = await createWorld();
  for (const method of services.flatMap((service) => service.methods)) {
    const name = `${method.parent.typeName}.${method.name}`;
    const isCarried = name in rules && !/\.internal\.|\.(Exchange|Upload|Download|ImportFile)$/.test(name);
    const { may, request, group, once = false } = rules[name] ?? { may: everybody };
    const before = await world.annsView();
    for (const who of callers) {
      const target = world.conversations[group ? 'group' : who === 'former' ? 'closed' : 'open'];
      const exchange = await RawExchange.open(transport, world.ports, world.authorization[who] ?? '');
      const { outcome, answers, closing } = await callInExchange(
        exchange,
        method,
        request?.(world, target) ?? {},
      );
      exchange.wire.close();
      const expected = isCarried ? may[who] : 'Unimplemented METHOD_UNKNOWN';
      // Without a login the exchange ends, which may come before its call.
      expect([name, who, outcome]).toEqual([name, who, closing ? loggedIn[who] : expected]);
      if (who === 'member') continue;
      for (const hidden of [said, world.annsSession]) expect(toText(answers)).not.toContain(hidden);
      expect(await world.annsView()).toEqual(before);
    }
    if (once) world = await createWorld();
  }
}

it('lets nobody do in an exchange over websocket but what they may', async () => checkExchange('websocket'));
it('lets nobody do in an exchange over grpc but what they may', async () => checkExchange('grpc'));

/** What somebody is in the whole service. */
type Standing = ServiceRole | 'silenced' | 'disabled';

const standings = ['owner', 'administrator', 'member', 'guest', 'silenced', 'disabled'] as const;
/** Reasons that have to do with it. */
const aboutStanding = /(ADMINISTRATORS_ONLY|SERVICE_OWNERS_ONLY|MEMBERS_ONLY|SILENCED|SESSION_ENDED)$/;

/** What not everybody may do who is logged in; all else, each of them may (docs/admin/people.md). */
const refused: Readonly<Partial<Record<Standing, readonly string[]>>> = {
  guest: [
    'EmojiService.AddEmoji',
    'EncryptionService.CreateEncryptedConversation',
    'EncryptionService.GetKeys',
    'AccountService.ListAccounts',
    'ConversationService.AddMembers',
    'ConversationService.CreateGroup',
    'ConversationService.CreateInvitation',
    'ConversationService.JoinGroup',
    'ConversationService.ListGroups',
    'IncidentService.DeclareIncident',
    'PeopleService.FindPeople',
    'SessionService.CreateOnCallToken',
    'OnCallService.GetSchedule',
    'OnCallService.GetOnCall',
    'OnCallService.UpdateSchedule',
    'OnCallService.DeleteSchedule',
    'OnCallService.AddOverride',
    'OnCallService.RemoveOverride',
    'OnCallService.SwapShifts',
    'OnCallService.CreateSchedule',
    'OnCallService.PreviewSchedule',
    'OnCallService.ListSchedules',
    'OnCallService.CreateCalendarFeed',
    'OnCallReportService.GetOnCallReport',
    'UrgentService.ListSharedPolicies',
    'UrgentService.SetSharedPolicy',
    'UrgentService.DeleteSharedPolicy',
    'TeamService.ListTeams',
    'TeamService.GetTeam',
    'TeamService.ListAbsentMembers',
    'TeamService.AddTeamToGroup',
    'UrgentService.ListEscalationPaths',
  ],
  silenced: [
    'EmojiService.AddEmoji',
    'EncryptionService.CreateEncryptedConversation',
    'IntegrationService.CreateIntegration',
    'IntegrationService.TestIntegration',
    'MonitorService.CreateHeartbeatMonitor',
    'MonitorService.StartMaintenanceWindow',
    'CallService.SignalCall',
    'CallService.RecordCall',
    'CallService.RingMember',
    'ScheduledService.ScheduleMessage',
    'ScheduledService.UpdateScheduled',
    'BotService.AddBot',
    'BotService.CreateBot',
    'BotService.CreateBotToken',
    'BotService.CreateHook',
    'ConversationService.AddMembers',
    'ConversationService.CreateInvitation',
    'ConversationService.CreateGroup',
    'ConversationService.UpdateGroup',
    'FileService.CreateFile',
    'FileService.Upload',
    'IncidentService.DeclareIncident',
    'IncidentService.ChangeIncident',
    'IncidentService.AttachAlert',
    'IncidentService.MarkIncidentMessage',
    'InteractionService.PressButton',
    'MessageService.EditMessage',
    'MessageService.React',
    'MessageService.SendMessage',
    'MessageService.Vote',
    'OnCallService.CreateSchedule',
    'OnCallService.UpdateSchedule',
    'OnCallService.DeleteSchedule',
    'UrgentService.SetSharedPolicy',
    'UrgentService.DeleteSharedPolicy',
    'PeopleService.SetProfile',
    'ThreadService.MoveMessage',
    'ThreadService.SetThreadTitle',
  ],
};

function expectedFor(who: Standing, name: string, may: Record<Who, string>): string {
  if (who === 'disabled') return may.nobody === noToken.nobody ? 'SESSION_ENDED' : '';
  const isStaff = who === 'owner' || who === 'administrator';
  if (who === 'administrator' && /^Import(?:Job)?Service\./.test(name)) return 'SERVICE_OWNERS_ONLY';
  if (who === 'administrator' && name === 'BreakGlassService.SetBreakGlass') return 'SERVICE_OWNERS_ONLY';
  if (who === 'administrator' && /^ScimService\.(?!Get)/.test(name)) return 'SERVICE_OWNERS_ONLY';
  if (who === 'administrator' && /^MailServerService\.(?!Get)/.test(name)) return 'SERVICE_OWNERS_ONLY';
  if (who === 'administrator' && /^PagingProviderService\.(?!List)/.test(name)) return 'SERVICE_OWNERS_ONLY';
  if (may.other === staff.other) return isStaff ? '' : 'ADMINISTRATORS_ONLY';
  if (!refused[who]?.includes(name)) return '';
  return who === 'guest' ? 'MEMBERS_ONLY' : 'SILENCED';
}

it('lets each role of the service do what docs/admin/people.md says', async () => {
  const world = await createWorld();
  const { chat } = world;
  const ann = await chat.sessions.authenticate(world.authorization.member?.slice(7) ?? '');
  const tokenOf = async (username: string) => {
    const request = { username, deviceName: '' };
    // One of the methods changes it.
    const login = chat.sessions
      .login({ ...request, password })
      .catch(() => chat.sessions.login({ ...request, password: 'another one' }));
    return `Bearer ${(await login).token}`;
  };
  const people = new Map<Standing, { token: string; open: string }>();
  for (const who of standings) {
    await chat.accounts.create({ username: who, password });
    const target = { username: who };
    const letter = { target, text: said, clientMessageId: who, knownSeq: undefined };
    const { conversationId } = await chat.messages.send(ann, letter);
    const isRole = who !== 'silenced' && who !== 'disabled';
    if (isRole) await chat.administration.setRole(operator, { username: who, role: who });
    people.set(who, { token: await tokenOf(who), open: conversationId });
  }
  const { group } = world.conversations;
  const usernames = standings.filter((who) => who !== 'disabled');
  await chat.groups.addMembers(ann, { conversationId: group, usernames, allHistory: true });
  await chat.administration.silence(operator, { username: 'silenced', silenced: true });
  await chat.administration.disable(operator, { username: 'disabled' });
  const found: string[] = [];
  const wanted: string[] = [];
  const named = services
    .flatMap(({ methods }) => methods)
    .map((method) => {
      const name = `${method.parent.typeName}.${method.name}`;
      return { method, name, rule: rules[name] ?? { may: everybody } };
    });
  // What can be done only once comes last, with a session of its own.
  const ofOnce = (once: boolean) => named.filter(({ rule }) => (rule.once ?? false) === once);
  for (const { method, name, rule } of [...ofOnce(false), ...ofOnce(true)]) {
    if (rule.may === nodes) continue;
    const short = name.replace('holdfast.v1.', '');
    for (const who of standings) {
      const { token = '', open = '' } = people.get(who) ?? {};
      const own = rule.once && who !== 'disabled' ? await tokenOf(who) : token;
      const request = rule.request?.(world, rule.group ? group : open) ?? {};
      const outcome = await refusalOf(call(method, world.transports.grpc, request, own));
      found.push(`${short} ${who} ${aboutStanding.exec(outcome)?.[0] ?? ''}`);
      wanted.push(`${short} ${who} ${expectedFor(who, short, rule.may)}`);
    }
  }
  expect(found).toEqual(wanted);
});
