import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';

// Checks what administrators have decided about the caller. The session has a copy of it, so no further read
// is needed.

/** Call this before publishing anything of the caller. Throws SILENCED. */
export function assertNotSilenced({ silenced }: Pick<Caller, 'silenced'>): void {
  if (silenced) throw new ChatError('SILENCED');
}

/** Whether the caller may find open groups without being in them. Guests and bots may not. */
export function mayBrowse({ guest, scope }: Caller): boolean {
  return !guest && scope === undefined;
}

/**
 * Call this for what guests can't do: finding people and groups, and starting conversations. Throws
 * MEMBERS_ONLY.
 */
export function requireMember({ guest }: Caller): void {
  if (guest) throw new ChatError('MEMBERS_ONLY');
}
