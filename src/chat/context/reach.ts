import { ChatError } from '../errors/chat-error.js';
import type { Caller } from './types.js';

/** The one group to which a bot's token is confined. Undefined for people, and for tokens that reach all. */
export function onlyGroupOf({ homeId, reach }: Caller): string | undefined {
  return reach === 'all' ? undefined : homeId;
}

/** Whether the caller's token works in a conversation. Says nothing about membership. */
export function reaches(caller: Caller, conversationId: string): boolean {
  return (onlyGroupOf(caller) ?? conversationId) === conversationId;
}

export type Uploader = Pick<Caller, 'accountId' | 'reach'>;

/** What a token of reach `all` has uploaded may be meant for any conversation, so it is closed to the bot's other tokens. */
export function ownsFile(
  { accountId, reach }: Uploader,
  file: { readonly ownerId: string; readonly reach?: 'all' | undefined },
): boolean {
  return file.ownerId === accountId && (file.reach === undefined || reach === 'all');
}

/** Throws CONVERSATION_NOT_FOUND. */
export function requireReach(caller: Caller, conversationId: string): void {
  if (!reaches(caller, conversationId)) throw new ChatError('CONVERSATION_NOT_FOUND');
}
