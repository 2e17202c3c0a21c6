import { Readable } from 'node:stream';
import {
  create,
  isMessage,
  toBinary,
  type DescMethod,
  type Message,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import type { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import type { ActivityService } from '../../src/api/holdfast/v1/activity_pb.js';
import type { AdminService } from '../../src/api/holdfast/v1/admin_pb.js';
import type { BotAdminService } from '../../src/api/holdfast/v1/bot_admin_pb.js';
import type { BotService } from '../../src/api/holdfast/v1/bot_pb.js';
import type { BreakGlassService } from '../../src/api/holdfast/v1/break_glass_pb.js';
import type { ScimService } from '../../src/api/holdfast/v1/scim_pb.js';
import type { CallService } from '../../src/api/holdfast/v1/call_pb.js';
import type { ClusterService } from '../../src/api/holdfast/v1/cluster_pb.js';
import type { ContactService } from '../../src/api/holdfast/v1/contact_pb.js';
import type { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import type { EmailInvitationService } from '../../src/api/holdfast/v1/email_invitation_pb.js';
import type { DrillService } from '../../src/api/holdfast/v1/drill_pb.js';
import type { EmojiService } from '../../src/api/holdfast/v1/emoji_pb.js';
import type { EncryptionService } from '../../src/api/holdfast/v1/encryption_pb.js';
import type { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import type { FolderService } from '../../src/api/holdfast/v1/folder_pb.js';
import type { ImportJobService } from '../../src/api/holdfast/v1/import_job_pb.js';
import type { ImportService } from '../../src/api/holdfast/v1/import_pb.js';
import type { IncidentService } from '../../src/api/holdfast/v1/incident_pb.js';
import type { MailServerService } from '../../src/api/holdfast/v1/mail_server_pb.js';
import type { PagingProviderService } from '../../src/api/holdfast/v1/paging_provider_pb.js';
import type { PasswordResetService } from '../../src/api/holdfast/v1/password_reset_pb.js';
import type { MailService } from '../../src/api/holdfast/v1/mail_pb.js';
import { SubscribeResponseSchema, type MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { IntegrationService } from '../../src/api/holdfast/v1/integration_pb.js';
import type { MonitorService } from '../../src/api/holdfast/v1/monitor_pb.js';
import type { PeopleService } from '../../src/api/holdfast/v1/people_pb.js';
import type { PersonalService } from '../../src/api/holdfast/v1/personal_pb.js';
import type { PreferenceService } from '../../src/api/holdfast/v1/preference_pb.js';
import type { PreviewService } from '../../src/api/holdfast/v1/preview_pb.js';
import type { PushService } from '../../src/api/holdfast/v1/push_pb.js';
import type { QuietService } from '../../src/api/holdfast/v1/quiet_pb.js';
import type { InteractionService } from '../../src/api/holdfast/v1/interaction_pb.js';
import type { ReminderService } from '../../src/api/holdfast/v1/reminder_pb.js';
import type { NoticeService } from '../../src/api/holdfast/v1/notice_pb.js';
import type { OnCallService } from '../../src/api/holdfast/v1/on_call_pb.js';
import type { OnCallReportService } from '../../src/api/holdfast/v1/on_call_report_pb.js';
import type { ScheduledService } from '../../src/api/holdfast/v1/scheduled_pb.js';
import type { SecurityService } from '../../src/api/holdfast/v1/security_pb.js';
import type { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import type { SignInService } from '../../src/api/holdfast/v1/sign_in_pb.js';
import type { StickerService } from '../../src/api/holdfast/v1/sticker_pb.js';
import type { TeamService } from '../../src/api/holdfast/v1/team_pb.js';
import type { ThreadService } from '../../src/api/holdfast/v1/thread_pb.js';
import type { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { routes } from '../../src/server/routes.js';
import { RequestContext, type ServerContext } from '../../src/rpc/request-context.js';
import type { Route, StreamRoute } from '../../src/rpc/route.js';

/** Without the exchange, which only carries calls of the others. */
export const publicRoutes: readonly Route[] = routes.filter((route) => route.kind !== 'exchange');

type Methods = typeof AccountService.method &
  typeof ActivityService.method &
  typeof AdminService.method &
  typeof BotService.method &
  typeof BreakGlassService.method &
  typeof ScimService.method &
  typeof DrillService.method &
  typeof EmailInvitationService.method &
  typeof BotAdminService.method &
  typeof CallService.method &
  typeof ClusterService.method &
  typeof ContactService.method &
  typeof ConversationService.method &
  typeof FileService.method &
  typeof ImportJobService.method &
  typeof ImportService.method &
  typeof IncidentService.method &
  typeof MailService.method &
  typeof MailServerService.method &
  typeof PagingProviderService.method &
  typeof PasswordResetService.method &
  typeof MessageService.method &
  typeof IntegrationService.method &
  typeof MonitorService.method &
  typeof PeopleService.method &
  typeof PersonalService.method &
  typeof PreviewService.method &
  typeof PushService.method &
  typeof PreferenceService.method &
  typeof QuietService.method &
  typeof ScheduledService.method &
  typeof StickerService.method &
  typeof UrgentService.method &
  typeof ReminderService.method &
  typeof NoticeService.method &
  typeof InteractionService.method &
  typeof EmojiService.method &
  typeof EncryptionService.method &
  typeof TeamService.method &
  typeof OnCallService.method &
  typeof OnCallReportService.method &
  typeof FolderService.method &
  typeof SecurityService.method &
  typeof SessionService.method &
  typeof SignInService.method &
  typeof ThreadService.method;

export type MethodName = keyof Methods;
export type RequestOf<Name extends MethodName> = MessageInitShape<Methods[Name]['input']>;

/** Calls routes without a transport. Of a stream, it returns the last response before the end or the live events. */
export type RouteClient = {
  readonly [Name in MethodName]: (
    request?: RequestOf<Name>,
  ) => Promise<MessageShape<Methods[Name]['output']>>;
};

export function routeClient(server: () => ServerContext, token: string): RouteClient {
  const entries = publicRoutes.map((route) => [
    route.method.localName,
    async (init?: MessageInitShape<DescMethod['input']>) => {
      const call = new RequestContext(server(), `Bearer ${token}`, undefined, () => '192.0.2.1');
      call.isLocal = () => true;
      const { input } = route.method;
      const request = create(input, init);
      if (route.kind === 'unary') return create(route.method.output, await route.handle(call, request));
      if (route.kind === 'stream') return drain(route, call, request);
      if (route.kind === 'upload')
        return route.handle(call, Readable.from([Buffer.from(toBinary(input, request))]));
      throw new Error(`${route.method.name} cannot be called without a transport`);
    },
  ]);
  return Object.fromEntries(entries) as RouteClient;
}

async function drain(
  route: StreamRoute,
  call: RequestContext,
  request: Message,
): Promise<Message | undefined> {
  const { items, onEnd } = await route.open(call, request);
  let last: Message | undefined;
  let heartbeats = 0;
  for await (const item of items) {
    last = route.encode(item);
    if (isMessage(last, SubscribeResponseSchema) && last.event.case === 'heartbeat') heartbeats += 1;
    // The second heartbeat says that a subscriber has caught up.
    if (heartbeats === 2) break;
  }
  onEnd?.();
  return last;
}
