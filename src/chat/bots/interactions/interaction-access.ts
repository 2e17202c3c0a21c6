import type { BlockCache } from '../../blocking/block-cache.js';
import type { ChatContext } from '../../context/chat-context.js';
import { isId } from '../../context/ids.js';
import type { Caller } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { Accesses } from '../../membership/access.js';
import type { MessageViews } from '../../message-views/message-views.js';
import { findProfile } from '../../people/account-lookup.js';
import type { Usernames } from '../../people/usernames.js';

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
      if (!(error instanceof ChatError && error.reason === 'CONVERSATION_NOT_FOUND')) throw error;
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
