import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import { ErrorInfoSchema } from '../../../src/api/google/rpc/error_details_pb.js';
import { AccountService } from '../../../src/api/holdfast/v1/account_pb.js';
import { ActivityService } from '../../../src/api/holdfast/v1/activity_pb.js';
import { BotService } from '../../../src/api/holdfast/v1/bot_pb.js';
import { CallService } from '../../../src/api/holdfast/v1/call_pb.js';
import { ClusterService } from '../../../src/api/holdfast/v1/cluster_pb.js';
import { ContactService } from '../../../src/api/holdfast/v1/contact_pb.js';
import { ConversationService } from '../../../src/api/holdfast/v1/conversation_pb.js';
import { EmojiService } from '../../../src/api/holdfast/v1/emoji_pb.js';
import { FileService } from '../../../src/api/holdfast/v1/file_pb.js';
import { FolderService } from '../../../src/api/holdfast/v1/folder_pb.js';
import { MessageService } from '../../../src/api/holdfast/v1/message_pb.js';
import { OnCallService } from '../../../src/api/holdfast/v1/on_call_pb.js';
import { PeopleService } from '../../../src/api/holdfast/v1/people_pb.js';
import { PushService } from '../../../src/api/holdfast/v1/push_pb.js';
import { QuietService } from '../../../src/api/holdfast/v1/quiet_pb.js';
import { ReminderService } from '../../../src/api/holdfast/v1/reminder_pb.js';
import { ScheduledService } from '../../../src/api/holdfast/v1/scheduled_pb.js';
import { SecurityService } from '../../../src/api/holdfast/v1/security_pb.js';
import { SessionService } from '../../../src/api/holdfast/v1/session_pb.js';
import { StickerService } from '../../../src/api/holdfast/v1/sticker_pb.js';
import { TeamService } from '../../../src/api/holdfast/v1/team_pb.js';
import { ThreadService } from '../../../src/api/holdfast/v1/thread_pb.js';
import { UrgentService } from '../../../src/api/holdfast/v1/urgent_pb.js';
import { lifetime } from '../lifetime.js';

export const password = 'correct horse';

/** Plain clients of one server, without failover or retries. `ca`: of a server with TLS. */
export function connect(address: string, ca?: Buffer, ends = lifetime()) {
  const baseUrl = `${ca ? 'https' : 'http'}://${address}`;
  const sessionManager = new Http2SessionManager(baseUrl, {}, ca && { ca });
  ends(() => sessionManager.abort());
  const transport = createGrpcTransport({ baseUrl, sessionManager });
  return {
    accounts: createClient(AccountService, transport),
    sessions: createClient(SessionService, transport),
    conversations: createClient(ConversationService, transport),
    messages: createClient(MessageService, transport),
    threads: createClient(ThreadService, transport),
    people: createClient(PeopleService, transport),
    teams: createClient(TeamService, transport),
    files: createClient(FileService, transport),
    push: createClient(PushService, transport),
    quiet: createClient(QuietService, transport),
    activity: createClient(ActivityService, transport),
    urgent: createClient(UrgentService, transport),
    onCall: createClient(OnCallService, transport),
    stickers: createClient(StickerService, transport),
    reminders: createClient(ReminderService, transport),
    emoji: createClient(EmojiService, transport),
    folders: createClient(FolderService, transport),
    scheduled: createClient(ScheduledService, transport),
    bots: createClient(BotService, transport),
    calls: createClient(CallService, transport),
    contacts: createClient(ContactService, transport),
    security: createClient(SecurityService, transport),
    cluster: createClient(ClusterService, transport),
  };
}

export type ApiClient = ReturnType<typeof connect>;

/** Call options of a new account. */
export async function join(client: ApiClient, username: string) {
  await client.accounts.createAccount({ username, password });
  return login(client, username);
}

export async function login(client: ApiClient, username: string) {
  const { token } = await client.sessions.login({ username, password, deviceName: 'test' });
  return withToken(token);
}

export function withToken(token: string) {
  return { headers: { authorization: `Bearer ${token}` } };
}

/** Status and reason of a refused call. */
export async function refusalOf(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'not refused';
  } catch (error) {
    return refusalText(error);
  }
}

/** The status and the reason of a refusal. Throws any other error. */
export function refusalText(error: unknown): string {
  if (!(error instanceof ConnectError)) throw error;
  const [info] = error.findDetails(ErrorInfoSchema);
  return `${Code[error.code]} ${info?.reason ?? 'without a reason'}`;
}
