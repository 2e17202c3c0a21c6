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

/** Throws CONVERSATION_NOT_FOUND. */
export function requireReach(caller: Caller, conversationId: string): void {
  if (!reaches(caller, conversationId)) throw new ChatError('CONVERSATION_NOT_FOUND');
}
