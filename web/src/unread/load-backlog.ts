import type { ChatClient } from '../../../src/client/chat-client.js';
import { allPages } from '../../../src/client/rpc/all-pages.js';
import { isAddition, isFor, threadCountsOf } from '../../../src/client/rules/group-changes.js';
import { withCursorAtMark } from '../../../src/client/rules/unread.js';
import type { Conversation, ListedThread, Message, Page } from '../../../src/client/types.js';
import { urgentOf } from '../model/messages/use-urgent.js';

/** The latest unread messages and all earlier unread mentions, oldest first. `isPartial`: others are left out. */
export type Excerpt = {
  readonly messages: readonly Message[];
  readonly isPartial: boolean;
  /** The unread event in which somebody added the user. */
  readonly added: Message | undefined;
};

/** What is unread in one conversation and in the threads that the user follows there. */
export type Backlog = Excerpt & {
  readonly conversation: Conversation;
  readonly threads: readonly (ListedThread & Excerpt)[];
};

type Viewer = { readonly accountId: string; readonly isBlocked: (accountId: string) => boolean };
type Span = { readonly readSeq: number; readonly lastSeq: number; readonly mentionCount: number };
type ListPage = (query: { beforeSeq: number; pageSize: number; pageToken: string }) => Promise<Page<Message>>;

const pageSize = 200;

export function isMention(message: Message, accountId: string): boolean {
  return message.senderId !== accountId && isFor(message, accountId);
}

/** Throws ClientError. */
export async function loadBacklog(
  client: ChatClient,
  conversationId: string,
  viewer: Viewer,
  signal: AbortSignal,
): Promise<Backlog> {
  const target = { conversationId };
  const conversation = withCursorAtMark(await client.getConversation(target, { signal }));
  const { readSeq, headSeq, group } = conversation;
  const span = { readSeq, lastSeq: headSeq, mentionCount: group?.mentionCount ?? 0 };
  const excerpt = await loadExcerpt(span, viewer, async (query) =>
    client.listMessages({ ...query, target, threads: true }, { signal }),
  );
  const listed = threadCountsOf(conversation)?.news.threadCount
    ? await allPages(async (page) =>
        client.threads.list({ ...page, conversationId, unread: true }, { signal }),
      )
    : [];
  const threads: (ListedThread & Excerpt)[] = [];
  for (const { thread, root } of listed.toReversed()) {
    const replies = await loadExcerpt(thread, viewer, async (query) =>
      client.threads.listAnswers({ ...query, conversationId, threadSeq: thread.seq }, { signal }),
    );
    threads.push({ thread, root, ...replies });
  }
  return { conversation, ...excerpt, threads };
}

/** Marks what was loaded as read, and nothing that has arrived since. Throws ClientError. */
export async function markBacklogRead(client: ChatClient, { conversation, threads }: Backlog): Promise<void> {
  const { id: conversationId, headSeq, markVersion = 0 } = conversation;
  for (const { thread } of threads)
    await client.threads.markRead({ conversationId, threadSeq: thread.seq, seq: thread.lastSeq });
  await client.markRead({ conversationId, seq: headSeq, threads: true, markVersion, atOnce: true });
}

async function loadExcerpt(span: Span, viewer: Viewer, list: ListPage): Promise<Excerpt> {
  const messages: Message[] = [];
  let isPartial = false;
  let added: Message | undefined;
  for (let pageToken = ''; ;) {
    const page = await list({ beforeSeq: span.lastSeq + 1, pageSize, pageToken });
    const unread = page.items.filter(({ seq }) => seq > span.readSeq);
    added ??= unread.find((message) => isAddition(message, viewer.accountId));
    for (const message of unread) {
      if (message.deleted || message.event || viewer.isBlocked(message.senderId)) continue;
      const matters = isMention(message, viewer.accountId) || urgentOf(message)?.state === 'open';
      if (messages.length < pageSize || matters) messages.push(message);
      else isPartial = true;
    }
    pageToken = page.nextPageToken;
    const isAtCursor = pageToken === '' || unread.length < page.items.length;
    if (isAtCursor || (isPartial && span.mentionCount === 0))
      return { messages: messages.toReversed(), isPartial, added };
  }
}
