// Holdfast's own account and channel are ordinary rows with fixed IDs. All other IDs are random or hashed, so nobody can
// choose one of these, and recognizing them takes no read.
import { ChatError } from '../errors/chat-error.js';

const prefix = 'holdfast-system-';

export const systemAccountId = `${prefix}00000A`;

/** `generation` counts from 1. The ID of a deleted group can't be used again. */
export function systemGroupId(generation: number): string {
  return `g${prefix}${String(generation).padStart(5, '0')}A`;
}

export function isSystemGroup(conversationId: string): boolean {
  return conversationId.startsWith(`g${prefix}`);
}

/** Whether a bot with this name, without the mark, would look like Holdfast's own account. */
export function isSystemName(name: string): boolean {
  return /^holdfast(?:-\d+)?$/i.test(name);
}

/** For changes that would open the system channel to other people, or silence it. Throws SYSTEM_CHANNEL_MANAGED. */
export function requireOrdinaryGroup(groupId: string): void {
  if (isSystemGroup(groupId)) throw new ChatError('SYSTEM_CHANNEL_MANAGED');
}
