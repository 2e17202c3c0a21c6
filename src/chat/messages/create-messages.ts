import { UrgentSends } from '../urgent/urgent-sends.js';
import type { Attachments } from '../attachments/attachments.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Accesses } from '../membership/access.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import type { MessageViews } from '../message-views/message-views.js';
import type { Usernames } from '../people/usernames.js';
import type { PresenceTracker } from '../presence/presence-tracker.js';
import type { ThreadedPages } from '../threads/threaded-pages.js';
import type { UnreadList } from '../unread/unread-list.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { MentionResolver } from './mention-resolver.js';
import { MessageChangeStore } from './message-change-store.js';
import type { ShortcodeCheck } from './message-change-store.js';
import { MessageStore } from './message-store.js';
import { SentMessages } from './sent-messages.js';

type MessagesDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly attachments: Attachments;
  readonly directs: DirectConversations;
  readonly ignored: IgnoredReactions;
  readonly live: PresenceTracker;
  readonly threadedPages: ThreadedPages;
  readonly unread: UnreadList;
  readonly usernames: Usernames;
  readonly views: MessageViews;
  readonly writers: ConversationWriters;
};

export type MessagesModule = {
  readonly messages: MessageStore;
  readonly changes: MessageChangeStore;
  readonly sent: SentMessages;
};

export function createMessages(
  dependencies: MessagesDependencies,
  isShortcode: ShortcodeCheck,
): MessagesModule {
  const { context, accesses, attachments, directs, ignored } = dependencies;
  const { live, threadedPages, unread, usernames, views, writers } = dependencies;
  const mentions = new MentionResolver(context.store, accesses, live, views);
  return {
    messages: new MessageStore(
      context,
      directs,
      writers,
      accesses,
      usernames,
      unread,
      views,
      mentions,
      attachments,
      threadedPages,
      new UrgentSends(context, accesses),
    ),
    changes: new MessageChangeStore(
      context,
      writers,
      accesses,
      usernames,
      views,
      mentions,
      ignored,
      isShortcode,
    ),
    sent: new SentMessages(context, writers),
  };
}
