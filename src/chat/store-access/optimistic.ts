import { ChatError } from '../errors/chat-error.js';

const attempts = 100;

/**
 * Repeats `attempt` until its commit succeeds. An attempt reads its data again and returns undefined if a
 * check has failed. Throws CONTENDED after 100 attempts.
 */
export async function optimistically<T>(attempt: () => Promise<T | undefined>): Promise<T> {
  for (let i = 0; i < attempts; i += 1) {
    const outcome = await attempt();
    if (outcome !== undefined) return outcome;
  }
  throw new ChatError('CONTENDED');
}
