import type { BlockCache } from '../../../chat/blocking/block-cache.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isId } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import type { Accesses } from '../../../chat/membership/access.js';
import type { MessageViews } from '../../../chat/message-views/message-views.js';
import { findProfile } from '../../../chat/people/account-lookup.js';
import type { Usernames } from '../../../chat/people/usernames.js';

export type InteractionDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly views: MessageViews;
  readonly usernames: Usernames;
  readonly blockCache: BlockCache;
};

/** The rows of those conversations that the caller can see now. */
export async function visibleRows<T extends { readonly conversationId: string }>(
  accesses: Accesses,
  caller: Caller,
  rows: readonly T[],
): Promise<readonly T[]> {
  const visible = new Set<string>();
  for (const id of new Set(rows.map(({ conversationId }) => conversationId))) {
    try {
      await accesses.require(caller, id);
      visible.add(id);
    } catch (error) {
      if (!isRefusal(error, 'CONVERSATION_NOT_FOUND')) throw error;
    }
  }
  return rows.filter(({ conversationId }) => visible.has(conversationId));
}

/** Undefined unless the account is active and in the conversation. */
export async function memberName(
  { context, accesses }: InteractionDependencies,
  accountId: string,
  conversationId: string,
): Promise<string | undefined> {
  const profile = isId(accountId) ? await findProfile(context.store, accountId) : undefined;
  if (!profile) return undefined;
  const { results } = await context.store.read(await accesses.requests(accountId, conversationId));
  return accesses.decode(accountId, conversationId, results) && profile.record.username;
}
