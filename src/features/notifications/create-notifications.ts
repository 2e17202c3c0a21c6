import type { ChatContext } from '../../chat/context/chat-context.js';
import type { ConversationStore } from '../../chat/conversations/conversation-store.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { MessageViews } from '../../chat/message-views/message-views.js';
import type { ProfileStore } from '../../chat/people/profile-store.js';
import type { PresenceTracker } from '../../chat/presence/presence-tracker.js';
import type { ThreadReaders } from '../../chat/threads/thread-readers.js';
import type { ThreadStore } from '../../chat/threads/thread-store.js';
import { DigestMaker } from './email/digest-maker.js';
import { MailJob } from './email/mail-job.js';
import type { MailOptions } from './email/mail-service.js';
import { MailStore } from './email/mail-store.js';
import type { Mail } from './email/mail.js';
import { NewDeviceNotices } from './new-device-notices.js';
import { AlertMaker } from './push/alert-maker.js';
import { DevicePush } from './push/device-push.js';
import { PushJob } from './push/push-job.js';
import type { PushKeyPair, PushServices } from './push/push-service.js';
import { PushStore } from './push/push-store.js';
import { QuietStore } from './quiet-hours/quiet-store.js';
import type { Quiet } from './quiet-hours/quiet.js';

type NotificationsDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly conversations: ConversationStore;
  readonly live: PresenceTracker;
  readonly profiles: ProfileStore;
  readonly threadReaders: ThreadReaders;
  readonly threads: ThreadStore;
  readonly views: MessageViews;
  readonly isMyTurn: () => boolean;
};

export type NotificationsModule = {
  readonly push: PushStore;
  readonly devicePush: DevicePush;
  readonly mail: Mail;
  readonly quiet: Quiet;
  readonly notices: NewDeviceNotices;
  readonly pushJob: PushJob | undefined;
  readonly mailJob: MailJob | undefined;
};

export function createNotifications(
  dependencies: NotificationsDependencies,
  services: PushServices | undefined,
  mail: MailOptions | undefined,
): NotificationsModule {
  const { context, accesses, conversations, live } = dependencies;
  const { profiles, threadReaders, threads, views, isMyTurn } = dependencies;
  const push = new PushStore(context, services);
  const keys = async (): Promise<PushKeyPair> => push.keys();
  const isInUse = (accountId: string): boolean => live.isInUse(accountId);
  const alerts = new AlertMaker(context, accesses, conversations, profiles, threadReaders);
  const digests = new DigestMaker(context, accesses, conversations, views, profiles, threads);
  const devicePush = new DevicePush(context, push, services);
  return {
    push,
    devicePush,
    mail: new MailStore(context, mail?.service),
    quiet: new QuietStore(context),
    notices: new NewDeviceNotices({ context, push: devicePush, mail }),
    pushJob:
      services &&
      new PushJob({
        context,
        alerts,
        services,
        isMyTurn,
        keys,
        isActive: isInUse,
        onGone: (device, endpoint) => void push.unsubscribe(device, endpoint).catch(() => undefined),
      }),
    mailJob: mail && new MailJob({ ...mail, context, digests, isMyTurn, isInUse }),
  };
}
