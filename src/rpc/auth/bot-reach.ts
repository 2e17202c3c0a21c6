import { onlyGroupOf, requireReach } from '../../chat/context/reach.js';
import type { Caller } from '../../chat/context/types.js';

/** Refuses a request that names, at any depth, a conversation beyond the token's reach. Throws CONVERSATION_NOT_FOUND. */
export function requireRequestInReach(caller: Caller, request: unknown): void {
  if (onlyGroupOf(caller) === undefined) return;
  for (const id of conversationIds(request)) requireReach(caller, id);
}

export function conversationIds(value: unknown, field = ''): readonly string[] {
  if (typeof value === 'string') return value !== '' && /conversationIds?$/i.test(field) ? [value] : [];
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  if (Array.isArray(value)) return value.flatMap((one) => conversationIds(one, field));
  if ('case' in value && 'value' in value) return conversationIds(value.value, String(value.case));
  return Object.entries(value).flatMap(([name, one]) => conversationIds(one, name));
}
