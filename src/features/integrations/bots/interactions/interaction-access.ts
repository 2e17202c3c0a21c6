import type { Core } from '../../../../chat/chat-host.js';
import { isId } from '../../../../chat/context/ids.js';
import type { Caller } from '../../../../chat/context/types.js';
import type { Accesses } from '../../../../chat/membership/access.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import { ifMember } from '../accounts/if-member.js';

export type InteractionDependencies = Pick<
  Core,
  'context' | 'accesses' | 'views' | 'usernames' | 'blockCache'
>;

/** The rows of those conversations that the caller can see now. */
export async function visibleRows<T extends { readonly conversationId: string }>(
  accesses: Accesses,
  caller: Caller,
  rows: readonly T[],
): Promise<readonly T[]> {
  const visible = new Set<string>();
  for (const id of new Set(rows.map(({ conversationId }) => conversationId)))
    if (await ifMember(accesses.require(caller, id))) visible.add(id);
  return rows.filter(({ conversationId }) => visible.has(conversationId));
}

/** Undefined unless the account is active and in the conversation. */
export async function memberName(
  { context, accesses }: InteractionDependencies,
  accountId: string,
  conversationId: string,
): Promise<string | undefined> {
  const profile = isId(accountId) ? await findProfile(context.store, accountId) : undefined;
  return profile && (await accesses.find(accountId, conversationId)).access && profile.record.username;
}
