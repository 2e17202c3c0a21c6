import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { DirectConversations } from '../../chat/membership/direct-conversations.js';
import type { MessageStore } from '../../chat/messages/message-store.js';
import type { SentMessages } from '../../chat/messages/sent-messages.js';
import { ScheduledJob } from './scheduled-job.js';
import { ScheduledStore } from './scheduled-store.js';

type ScheduledMessagesDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly directs: DirectConversations;
  readonly messages: MessageStore;
  readonly sent: SentMessages;
  readonly isMyTurn: () => boolean;
};

export type ScheduledMessagesModule = {
  readonly scheduled: ScheduledStore;
  readonly scheduler: ScheduledJob;
};

export function createScheduledMessages(
  dependencies: ScheduledMessagesDependencies,
): ScheduledMessagesModule {
  const { context, accesses, directs, messages, sent, isMyTurn } = dependencies;
  const scheduler = new ScheduledJob({ context, accesses, messages, sent, isMyTurn });
  const scheduled = new ScheduledStore(context, directs, accesses, (...due) => scheduler.hurry(...due));
  return { scheduled, scheduler };
}
