import type { ChatClient } from '../chat-client.js';
import { hasReason } from '../client-error.js';

/**
 * Like `ChatClient.logOut`, but returns false if only servers with an older history respond. The caller forgets the login
 * all the same, because that is the way back to them.
 */
export async function logOut(client: ChatClient): Promise<boolean> {
  try {
    await client.logOut();
    return true;
  } catch (error) {
    if (hasReason(error, 'SERVER_SUPERSEDED')) return false;
    throw error;
  }
}
