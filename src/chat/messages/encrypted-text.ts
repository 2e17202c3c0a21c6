import { encryptionLimits, isEncrypted } from '../../model/content/encryption.js';
import { maxMentions } from '../../model/markup/mentions.js';
import { ChatError } from '../errors/chat-error.js';

/** What a client sends in place of a text. The ciphertext is stored as the message's text. */
export type EncryptedText = {
  readonly ciphertext: string;
  /** The names that the text mentions, without `@`. */
  readonly mentions: readonly string[];
  /** `changes` of the group's head when the sender shared its key with the members. */
  readonly membersVersion: number;
};

/** No plain poll or call begins like this, so nothing that interprets texts takes a ciphertext for one. */
const ciphertextForm = /^\{[\x20-\x7e]+$/;

/** Throws ENCRYPTION_REQUIRED, ENCRYPTION_EXCLUDES or ENCRYPTION_INVALID unless the request suits the conversation. */
export function checkEncryption(
  conversationId: string | undefined,
  request: {
    readonly text: string;
    readonly content?: { readonly type: string } | undefined;
    readonly encrypted?: EncryptedText | undefined;
  },
): void {
  const { text, content, encrypted } = request;
  if (!isEncrypted(conversationId)) {
    if (encrypted) throw new ChatError('ENCRYPTION_INVALID');
    return;
  }
  if (!encrypted || text !== '') throw new ChatError('ENCRYPTION_REQUIRED');
  if (content && content.type !== 'urgent') throw new ChatError('ENCRYPTION_EXCLUDES');
  const { ciphertext, mentions } = encrypted;
  if (ciphertext.length > encryptionLimits.ciphertextBytes) throw new ChatError('TEXT_TOO_LONG');
  const isValid =
    ciphertextForm.test(ciphertext) &&
    mentions.length <= maxMentions &&
    mentions.every((name) => /^[\w.-]{1,32}$/.test(name));
  if (!isValid) throw new ChatError('ENCRYPTION_INVALID');
}

/** The text in which to look for mentions. */
export function mentionSource(text: string, encrypted: EncryptedText | undefined): string {
  return encrypted ? encrypted.mentions.map((name) => `@${name}`).join(' ') : text;
}

/** Whether a text has only mentions, like the `mentionSource` of an encrypted message. */
export function isMentionSource(text: string): boolean {
  return text === '' || text.split(' ').every((word) => /^@[\w.-]{1,32}$/.test(word));
}
