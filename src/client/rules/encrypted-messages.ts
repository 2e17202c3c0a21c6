import { isEncrypted } from '../../model/content/encryption.js';
import type { Message } from '../types.js';

/** Whether a stored message has a placeholder or a warning that may be out of date. Older versions store no state. */
export function needsDecrypting(message: Message | undefined): boolean {
  if (!message || !isEncrypted(message.conversationId) || message.event || message.deleted) return false;
  return message.encryption !== 'confirmed' && message.encryption !== 'historical';
}
