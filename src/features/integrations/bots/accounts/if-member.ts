import { isRefusal } from '../../../../chat/errors/chat-error.js';

/** Undefined if the caller is not in the conversation, or the conversation is gone. */
export async function ifMember<T>(work: Promise<T>): Promise<T | undefined> {
  return work.catch((error: unknown) => {
    if (isRefusal(error, 'CONVERSATION_NOT_FOUND')) return undefined;
    throw error;
  });
}
