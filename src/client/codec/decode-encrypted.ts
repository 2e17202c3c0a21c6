import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import { t } from '../../model/i18n/client-messages.js';
import type { EncryptionState } from '../../model/content/encryption.js';
import type { Message } from '../types.js';

/** What a device has made of a ciphertext. Without `text`, the message is unreadable. */
export type Decrypted = Partial<Pick<Message, 'text' | 'files' | 'withoutText'>> & {
  readonly encryption: EncryptionState;
};

/** Decryption is asynchronous, so it runs before a response is decoded, and leaves its results here. */
export const decrypted = new WeakMap<api.Message, Decrypted>();

const written = new Set(['text', 'files', 'withoutText', 'title', 'forwardedFrom', 'content']);

/** A message of an encrypted conversation. It keeps no text that the server could have written. */
export function withDecrypted(decoded: Message, message: api.Message): Message {
  const { content } = decoded;
  const envelope = Object.fromEntries(
    Object.entries(decoded).filter(([name]) => !written.has(name)),
  ) as Message;
  if (decoded.deleted || decoded.event) return { ...envelope, text: '' };
  return {
    ...envelope,
    ...(content?.type === 'urgent' && { content }),
    text: t('encryption.placeholder'),
    ...(decrypted.get(message) ?? { encryption: message.ciphertext === '' ? 'invalid' : 'locked' }),
  };
}
