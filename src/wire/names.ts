import {
  GroupEventKindSchema,
  GroupHistorySchema,
  GroupJoinSchema,
  GroupPermissionSchema,
  ListSectionSchema,
  MemberRoleSchema,
  NotificationLevelSchema,
  ReadReceiptsSchema,
} from '../api/holdfast/v1/conversation_pb.js';
import { PresenceState } from '../api/holdfast/v1/people_pb.js';
import { ClientKind } from '../api/holdfast/v1/session_pb.js';
import type { ClientKind as Client, Presence } from '../model/types.js';
import { Names, namesOf } from './enum-names.js';

// Names for the values of the API's enumerations, for the server and its clients.

export const joins = namesOf(GroupJoinSchema);

export const histories = namesOf(GroupHistorySchema);

export const permissions = namesOf(GroupPermissionSchema);

export const receipts = namesOf(ReadReceiptsSchema);

export const roles = namesOf(MemberRoleSchema);

export const levels = namesOf(NotificationLevelSchema);

export const sections = namesOf(ListSectionSchema);

export const events = namesOf(GroupEventKindSchema);

export const presences = new Names<Presence, PresenceState>({
  active: PresenceState.ACTIVE,
  away: PresenceState.AWAY,
  offline: PresenceState.UNSPECIFIED,
});

export const clientKinds = new Names<Client, ClientKind>({
  browser: ClientKind.BROWSER,
  'command-line': ClientKind.COMMAND_LINE,
  terminal: ClientKind.TERMINAL,
  program: ClientKind.PROGRAM,
});
